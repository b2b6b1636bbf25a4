import { RandomGenerator } from "../../../sources/simulator/index.ts";
import type { Film } from "../pages/practice/index.ts";
import { joinWithAnd, type CitedSentence } from "../../../views/wording/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import { boardOfLogs } from "./board-of-logs.ts";
import {
  explainLogFlaw,
  findLogFlaws,
  logInvariants,
  nodePairsOf,
  type LogFlaw,
  type LogInvariant,
} from "./log-flaws.ts";
import { distinctWrongAnswers, nodeOption } from "./answer-options.ts";
import type { PartWithAnswer, Question } from "./question.ts";
import { commonPrefixLength, pickRandom, shuffled, type GeneratedLog } from "./reachable-states.ts";
import { refusalFilm } from "./refusal-film.ts";
import { generateLeaderships, type GeneratedLeadership } from "./leaderships.ts";
import { FilmRecorder } from "./film-recorder.ts";

/**
 * Can these three logs occur at the same moment (§5.3)? Logs that can are the end of a history. Logs that
 * cannot differ from such an end in one entry, and break exactly one of three rules.
 *
 * 1. Ids: `yes`, `no`.
 * 2. Only after a no, one of these:
 *    - The smallest set of logs that cannot occur; there is only one. Ids: `n1`, `n2`, `n3`.
 *    - The broken rule. Ids: `falling` (terms decrease within a log), `matching` (two logs have the same term at
 *      an index, and differ before it), `start` (a term begins at different indexes in two logs).
 */
export function possibleLogsQuestion(seed: number): Question {
  const random = new RandomGenerator(seed);
  const situation =
    "These 3 nodes follow every rule of Raft. Messages can be lost, and nodes can crash and come back.";
  if (random.happens(0.5)) {
    const { leaderships, nodes } = generatePossible(random);
    const why = whyPossible(leaderships);
    return {
      situation,
      board: boardOfLogs(nodes),
      parts: [possiblePart("yes", why)],
      proof: () => historyFilm(leaderships),
    };
  }
  const asksWhichLogs = random.happens(0.5);
  const { nodes, flaw } = generateImpossible(random, asksWhichLogs);
  return {
    situation,
    board: boardOfLogs(nodes),
    parts: [
      possiblePart("no", whyNot()),
      asksWhichLogs ? whichLogsPart(nodes, flaw) : rulePart(shuffled(random, logInvariants), flaw),
    ],
    proof: () => refusalFilm(nodes, flaw),
  };
}

const newestTerm = 5;

function generatePossible(random: RandomGenerator): {
  leaderships: readonly GeneratedLeadership[];
  nodes: readonly GeneratedLog[];
} {
  for (;;) {
    const leaderships = generateLeaderships(random, 3, 3 + random.below(2));
    const { term, after: nodes } = leaderships.at(-1) ?? { term: 0, after: [] };
    if (term <= newestTerm && looksSuspicious(nodes)) return { leaderships, nodes };
  }
}

/** With `hasOneFlaw`, only one log or one pair of logs breaks the rule. */
function generateImpossible(
  random: RandomGenerator,
  hasOneFlaw: boolean,
): { nodes: readonly GeneratedLog[]; flaw: LogFlaw } {
  const rule = pickRandom(random, logInvariants);
  for (;;) {
    const possible = generatePossible(random).nodes;
    for (let tries = 0; tries < 30; tries++) {
      const nodes = withOneChange(random, possible);
      const flaws = findLogFlaws(nodes);
      const [flaw] = flaws;
      if (flaw === undefined || (hasOneFlaw && flaws.length > 1)) continue;
      if (flaws.every((each) => each.rule === rule) && looksSuspicious(nodes))
        return { nodes, flaw };
    }
  }
}

/** One entry gets the term of another. First entries stay, because they are equal in all possible boards. */
function withOneChange(
  random: RandomGenerator,
  nodes: readonly GeneratedLog[],
): readonly GeneratedLog[] {
  const changed = pickRandom(random, nodes);
  const position = 1 + random.below(changed.log.length - 1);
  const term = pickRandom(random, [...new Set(nodes.flatMap(({ log }) => log))]);
  const log = changed.log.map((old, at) => (at === position ? term : old));
  return nodes.map((node) => (node === changed ? { ...node, log } : node));
}

function isInConflict([one, other]: readonly [GeneratedLog, GeneratedLog]): boolean {
  return commonPrefixLength(one.log, other.log) < Math.min(one.log.length, other.log.length);
}

/**
 * The looks must not tell the answer. So both answers need logs that contradict each other, and a log with
 * three entries: shorter logs can always occur.
 */
function looksSuspicious(nodes: readonly GeneratedLog[]): boolean {
  const lengths = nodes.map(({ log }) => log.length);
  return (
    Math.min(...lengths) > 1 && Math.max(...lengths) > 2 && nodePairsOf(nodes).some(isInConflict)
  );
}

function possiblePart(answer: "yes" | "no", why: readonly CitedSentence[]): PartWithAnswer {
  return {
    prompt: "Can these logs occur at the same moment?",
    picks: "one",
    options: [
      { id: "yes", at: null, label: "Yes" },
      { id: "no", at: null, label: "No" },
    ],
    marked: [],
    right: [answer],
    why,
    mistakes: distinctWrongAnswers(
      [answer],
      [
        {
          picked: ["yes"],
          text: "Lost messages and crashes explain many differences between logs, but not all.",
        },
        {
          picked: ["no"],
          text: "Logs can have different entries at one index until a leader repairs them (Figure 7).",
        },
      ],
    ),
  };
}

function whichLogsPart(nodes: readonly GeneratedLog[], flaw: LogFlaw): PartWithAnswer {
  const right = nodes
    .filter((node) => node === flaw.node || node === flaw.witness)
    .map(({ id }) => id);
  const harmless = nodePairsOf(nodes).filter(
    (pair) => isInConflict(pair) && findLogFlaws(pair).length === 0,
  );
  return {
    prompt:
      "Whose log is impossible by itself? If there is no such node: which two nodes have logs that cannot occur together?",
    picks: "many",
    options: nodes.map(({ id }) => nodeOption(id)),
    marked: [],
    right,
    why: explainLogFlaw(flaw),
    mistakes: harmless.map((pair) => ({
      picked: pair.map(({ id }) => id),
      text: "These two logs differ, but different leaders can have written their ends (Figure 7).",
    })),
  };
}

function rulePart(order: readonly LogInvariant[], flaw: LogFlaw): PartWithAnswer {
  const labels: Record<LogInvariant, string> = {
    falling: "In one log, an entry has a lower term than the entry before it.",
    matching: "Two logs have the same term at one index, but differ before it.",
    start: "The entries of one term begin at different indexes in two logs.",
  };
  return {
    prompt: "What is wrong with these logs?",
    picks: "one",
    options: order.map((id) => ({ id, at: null, label: labels[id] })),
    marked: [],
    right: [flaw.rule],
    why: explainLogFlaw(flaw),
    mistakes: [],
  };
}

/** It names all rules at once, so that it does not answer the second part. */
function whyNot(): readonly CitedSentence[] {
  return [
    { text: "No: some node has an entry that it could never have received.", section: "" },
    {
      text: "Each term has at most one leader. A follower accepts a leader's entry only if it knows no newer term, and if the entry before it matches the leader's.",
      section: "§5.3",
    },
    { text: "The next part asks what is wrong here.", section: "" },
  ];
}

function whyPossible(leaderships: readonly GeneratedLeadership[]): readonly CitedSentence[] {
  const leaders = leaderships.map(({ leader, term }) => `${nodeName(leader)} in term ${term}`);
  return [
    {
      text: `Yes. They arise if some messages are lost, and the leaders are ${joinWithAnd(leaders)}.`,
      section: "",
    },
    {
      text: "Terms never decrease along these logs, and logs with the same entry agree on all earlier entries.",
      section: "§5.3",
    },
  ];
}

function* historyFilm(leaderships: readonly GeneratedLeadership[]): Generator<void, Film> {
  const recorder = new FilmRecorder(leaderships[0]?.before ?? [], { isStepwise: true });
  recorder.showStart("This run begins with empty logs, and ends with those of the question.");
  for (const leadership of leaderships) yield* recorder.showLeadership(leadership);
  const text = "These are the logs of the question, and every node has followed every rule.";
  return recorder.film("How these logs come about", [{ text, section: "" }]);
}
