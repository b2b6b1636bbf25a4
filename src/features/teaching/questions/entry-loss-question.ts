import { majorityOf } from "../../../raft/index.ts";
import { RandomGenerator } from "../../../sources/simulator/index.ts";
import type { Film } from "../pages/practice/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";
import { boardOfLogs } from "./board-of-logs.ts";
import {
  distinctWrongAnswers,
  nodeNamesOf,
  nodeOption,
  noneOption,
  orNone,
} from "./answer-options.ts";
import type { PartWithAnswer, Question } from "./question.ts";
import { canWin, isAsUpToDate, pickRandom, type GeneratedLog } from "./reachable-states.ts";
import { generateLeaderships } from "./leaderships.ts";
import { FilmRecorder } from "./film-recorder.ts";
import {
  electableNodesWithoutEntry,
  entryCopySpots,
  entryNameOf,
  explainGuardEntry,
  explainRivalWin,
  findGuardEntry,
  holdsEntry,
  isOnMajority,
  majorityMisconceptionText,
  prefixesOf,
  type LogPrefix,
} from "./entry-survival.ts";

/**
 * Can the marked entry still be lost (§5.4)? No node leads, and current terms are not shown.
 *
 * 1. The nodes that lack the entry and can be the next leader. Ids: `n1` …, and `none`, which is right only
 *    if no chain of leaders loses the entry. The part marks the entry in every log that has it.
 */
export function entryLossQuestion(seed: number): Question {
  const asked = generateCase(new RandomGenerator(seed));
  return {
    situation: `These ${asked.nodes.length} nodes have no leader, and no message is under way. Any node may start elections, crash and come back, and any message may be lost.`,
    board: boardOfLogs(asked.nodes),
    parts: [rivalsPart(asked)],
    proof: () => proofOf(asked),
  };
}

interface EntryAndLogs {
  readonly nodes: readonly GeneratedLog[];
  readonly entry: LogPrefix;
}

/** Figure 8 (c). */
function isLosableOnMajority({ entry, nodes }: EntryAndLogs): boolean {
  return isOnMajority(entry, nodes) && electableNodesWithoutEntry(entry, nodes).length > 0;
}

/** The entry is on a minority, but not every node that lacks it can win. */
function isLosableBySome(asked: EntryAndLogs): boolean {
  const { entry, nodes } = asked;
  return (
    !isOnMajority(entry, nodes) &&
    electableNodesWithoutEntry(entry, nodes).length < lackersOf(asked).length
  );
}

/** Figure 8 (e): only a newer entry keeps a node out that would beat this entry. */
function isGuardedFromBehind(asked: EntryAndLogs): boolean {
  return newerLackersOf(asked).length > 0 && findGuardEntry(asked.entry, asked.nodes) !== undefined;
}

/** A node has another entry at this index, and still cannot win. */
function isGuardedInConflict(asked: EntryAndLogs): boolean {
  const { entry, nodes } = asked;
  const isContested = lackersOf(asked).some(({ log }) => log.length >= entry.length);
  return isContested && findGuardEntry(entry, nodes) !== undefined;
}

const lessons = [
  isLosableOnMajority,
  isLosableOnMajority,
  isLosableOnMajority,
  isLosableBySome,
  isLosableBySome,
  isLosableBySome,
  isGuardedFromBehind,
  isGuardedInConflict,
];

function generateCase(random: RandomGenerator): EntryAndLogs {
  const size = pickRandom(random, [3, 5, 5]);
  const teaches = pickRandom(random, lessons);
  for (;;) {
    const nodes = generateLeaderships(random, size, 4 + random.below(2)).at(-1)?.after ?? [];
    const entries = nodes.flatMap(({ log }, at) =>
      prefixesOf(log).filter((entry) => nodes.findIndex((node) => holdsEntry(node, entry)) === at),
    );
    const cases = entries.map((entry) => ({ nodes, entry })).filter(teaches);
    if (cases.length > 0) return pickRandom(random, cases);
  }
}

function lackersOf({ entry, nodes }: EntryAndLogs): readonly GeneratedLog[] {
  return nodes.filter((node) => !holdsEntry(node, entry));
}

/** The nodes that lack the entry, and whose logs end in a later term. */
function newerLackersOf(asked: EntryAndLogs): readonly GeneratedLog[] {
  return lackersOf(asked).filter(({ log }) => isAsUpToDate(log, asked.entry));
}

function pickOf(nodes: readonly GeneratedLog[]): readonly string[] {
  return orNone(nodes.map(({ id }) => id));
}

function rivalsPart(asked: EntryAndLogs): PartWithAnswer {
  const { entry, nodes } = asked;
  const right = pickOf(electableNodesWithoutEntry(entry, nodes));
  return {
    prompt: `Which nodes could be the next leader, and then overwrite ${entryNameOf(entry)}?`,
    picks: "many",
    options: [...nodes.map(({ id }) => nodeOption(id)), noneOption()],
    marked: entryCopySpots(entry, nodes),
    right,
    why: whyOf(asked),
    mistakes: distinctWrongAnswers(right, mistakesOf(asked)),
  };
}

function whyOf(asked: EntryAndLogs): readonly CitedSentence[] {
  const { entry, nodes } = asked;
  const guard = findGuardEntry(entry, nodes);
  if (guard !== undefined) {
    const text = "No node can overwrite this entry, now or later.";
    return [{ text, section: "" }, explainGuardEntry(guard, nodes)];
  }
  const losers = lackersOf(asked).filter((node) => !canWin(node, nodes));
  const tooOld = `${nodeNamesOf(losers)} cannot win: a majority has logs that are more up-to-date.`;
  return [
    { text: "This entry can be lost: a leader that lacks it overwrites it.", section: "§5.3" },
    ...electableNodesWithoutEntry(entry, nodes).map((rival) => explainRivalWin(rival, nodes)),
    ...(losers.length > 0 ? [{ text: tooOld, section: "" }] : []),
  ];
}

function mistakesOf(asked: EntryAndLogs): PartWithAnswer["mistakes"] {
  const { entry, nodes } = asked;
  const lackers = lackersOf(asked);
  const isLongEnough = ({ log }: GeneratedLog): boolean =>
    nodes.filter((voter) => log.length >= voter.log.length).length >= majorityOf(nodes.length);
  const onMajority = { picked: pickOf([]), text: majorityMisconceptionText() };
  return [
    ...(isOnMajority(entry, nodes) ? [onMajority] : []),
    {
      picked: pickOf(lackers),
      text: "It is not enough to lack the entry. The node must also win an election.",
    },
    {
      picked: pickOf(newerLackersOf(asked)),
      text: "This entry does not decide an election. Voters look only at the last entry of each log.",
    },
    {
      picked: pickOf(lackers.filter(isLongEnough)),
      text: "The length of a log counts only if the last terms are equal.",
    },
    {
      picked: pickOf(nodes.filter((node) => canWin(node, nodes))),
      text: "A leader that has the entry keeps it. A leader never overwrites its own log.",
    },
  ];
}

function* proofOf(asked: EntryAndLogs): Generator<void, Film> {
  const { entry, nodes } = asked;
  // The board shows no current terms. With equal ones, no election fails because of its term.
  const currentTerm = Math.max(...nodes.map((node) => node.currentTerm));
  const recorder = new FilmRecorder(nodes.map(({ id, log }) => ({ id, log, currentTerm })));
  const name = entryNameOf(entry);
  recorder.showStart(
    `These are the logs of the question. Watch ${name}.`,
    entryCopySpots(entry, nodes),
  );
  yield;
  const [rival] = electableNodesWithoutEntry(entry, nodes);
  if (rival === undefined) {
    recorder.showBestRefused(entry);
    return recorder.film("The best rival is refused", whyOf(asked));
  }
  yield* recorder.showLoss(rival.id, entry);
  const text = `No log has ${name} any more. It was never committed, so no leader has confirmed it to a client.`;
  return recorder.film("The entry is lost", [{ text, section: "§5.4.2" }]);
}
