import { majorityOf } from "../../raft/index.ts";
import { Chance } from "../../sources/simulator/index.ts";
import type { Film, CitedSentence, Spot } from "../../views/practice/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { boardOfLogs } from "./board-of-logs.ts";
import { mistakesBeside, nodeOption, noneOption, orNone } from "./parts.ts";
import type { AskedPart, Question } from "./question.ts";
import { isAsUpToDate, oneOf, type DrawnLog } from "./reachable.ts";
import { drawReigns } from "./reigns.ts";
import { Retelling } from "./retelling.ts";
import {
  canWin,
  guardOf,
  holdsEntry,
  isOnMajority,
  nodeNamesOf,
  prefixesOf,
  rivalsOf,
  whyGuarded,
  whyRivalWins,
  type LogPrefix,
} from "./survival.ts";

/**
 * Can the marked entry still be lost (§5.4)? No node leads, and current terms are not shown.
 *
 * 1. The nodes that lack the entry and can be the next leader. Ids: `n1` …, and `none`, which is right only
 *    if no chain of leaders loses the entry. The part marks the entry in every log that has it.
 */
export function lostQuestion(seed: number, say: Say): Question {
  const asked = drawCase(new Chance(seed));
  return {
    situation: say(
      "These {0} nodes have no leader, and no message is under way. Any node may start elections, crash and come back, and any message may be lost.",
      asked.nodes.length,
    ),
    board: boardOfLogs(asked.nodes),
    parts: [rivalsPart(asked, say)],
    proof: () => proofOf(asked, say),
  };
}

interface Case {
  readonly nodes: readonly DrawnLog[];
  readonly entry: LogPrefix;
}

/** Figure 8 (c). */
function isLosableOnMajority({ entry, nodes }: Case): boolean {
  return isOnMajority(entry, nodes) && rivalsOf(entry, nodes).length > 0;
}

/** The entry is on a minority, but not every node that lacks it can win. */
function isLosableBySome(asked: Case): boolean {
  const { entry, nodes } = asked;
  return !isOnMajority(entry, nodes) && rivalsOf(entry, nodes).length < lackersOf(asked).length;
}

/** Figure 8 (e): only a newer entry keeps a node out that would beat this entry. */
function isGuardedFromBehind(asked: Case): boolean {
  return newerLackersOf(asked).length > 0 && guardOf(asked.entry, asked.nodes) !== undefined;
}

/** A node has another entry at this index, and still cannot win. */
function isGuardedInConflict(asked: Case): boolean {
  const { entry, nodes } = asked;
  const isContested = lackersOf(asked).some(({ log }) => log.length >= entry.length);
  return isContested && guardOf(entry, nodes) !== undefined;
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

function drawCase(chance: Chance): Case {
  const size = oneOf(chance, [3, 5, 5]);
  const teaches = oneOf(chance, lessons);
  for (;;) {
    const nodes = drawReigns(chance, size, 4 + chance.below(2)).at(-1)?.after ?? [];
    const entries = nodes.flatMap(({ log }, at) =>
      prefixesOf(log).filter((entry) => nodes.findIndex((node) => holdsEntry(node, entry)) === at),
    );
    const cases = entries.map((entry) => ({ nodes, entry })).filter(teaches);
    if (cases.length > 0) return oneOf(chance, cases);
  }
}

function lackersOf({ entry, nodes }: Case): readonly DrawnLog[] {
  return nodes.filter((node) => !holdsEntry(node, entry));
}

/** The nodes that lack the entry, and whose logs end in a later term. */
function newerLackersOf(asked: Case): readonly DrawnLog[] {
  return lackersOf(asked).filter(({ log }) => isAsUpToDate(log, asked.entry));
}

function spotsOf({ entry, nodes }: Case): readonly Spot[] {
  return nodes
    .filter((node) => holdsEntry(node, entry))
    .map(({ id }) => ({ kind: "entry", node: id, index: entry.length }));
}

function pickOf(nodes: readonly DrawnLog[]): readonly string[] {
  return orNone(nodes.map(({ id }) => id));
}

function rivalsPart(asked: Case, say: Say): AskedPart {
  const { entry, nodes } = asked;
  const right = pickOf(rivalsOf(entry, nodes));
  return {
    prompt: say(
      "Can entry {0} of term {1} still be lost? Click every node that could be the next leader and then overwrite it, or None.",
      entry.length,
      entry.at(-1) ?? 0,
    ),
    picks: "many",
    options: [...nodes.map(({ id }) => nodeOption(id)), noneOption(say)],
    marked: spotsOf(asked),
    right,
    why: whyOf(asked, say),
    mistakes: mistakesBeside(right, mistakesOf(asked, say)),
  };
}

function whyOf(asked: Case, say: Say): readonly CitedSentence[] {
  const { entry, nodes } = asked;
  const guard = guardOf(entry, nodes);
  if (guard !== undefined) return whyGuarded(guard, nodes, say);
  const losers = lackersOf(asked).filter((node) => !canWin(node, nodes));
  const tooOld = say(
    "{0} cannot win: a majority of the logs is more up-to-date.",
    nodeNamesOf(losers, say),
  );
  return [
    ...rivalsOf(entry, nodes).map((rival) => whyRivalWins(rival, asked, say)),
    ...(losers.length > 0 ? [{ text: tooOld, section: "§5.4.1" }] : []),
    {
      text: say("A leader makes all logs match its own. So it removes every entry that it lacks."),
      section: "§5.3",
    },
  ];
}

function mistakesOf(asked: Case, say: Say): AskedPart["mistakes"] {
  const { entry, nodes } = asked;
  const lackers = lackersOf(asked);
  const isLongEnough = ({ log }: DrawnLog): boolean =>
    nodes.filter((voter) => log.length >= voter.log.length).length >= majorityOf(nodes.length);
  const onMajority = {
    picked: pickOf([]),
    text: say(
      "An entry on a majority is not always safe. Voters compare only the last entries of the logs (Figure 8).",
    ),
  };
  return [
    ...(isOnMajority(entry, nodes) ? [onMajority] : []),
    {
      picked: pickOf(lackers),
      text: say("It is not enough to lack the entry. The node must also win an election."),
    },
    {
      picked: pickOf(newerLackersOf(asked)),
      text: say(
        "A voter compares the candidate's log with its own last entry, not with this entry.",
      ),
    },
    {
      picked: pickOf(lackers.filter(isLongEnough)),
      text: say("The length of a log counts only if the last terms are equal."),
    },
    {
      picked: pickOf(nodes.filter((node) => canWin(node, nodes))),
      text: say("A leader that has the entry keeps it. A leader never overwrites its own log."),
    },
  ];
}

function* proofOf(asked: Case, say: Say): Generator<void, Film> {
  const { entry, nodes } = asked;
  // The board shows no current terms. With equal ones, no election fails because of its term.
  const currentTerm = Math.max(...nodes.map((node) => node.currentTerm));
  const retelling = new Retelling(
    nodes.map(({ id, log }) => ({ id, log, currentTerm })),
    say,
  );
  retelling.show("", [], spotsOf(asked));
  yield;
  const [rival] = rivalsOf(entry, nodes);
  if (rival === undefined) {
    retelling.showBestRefused(entry);
    const text = say("One run cannot prove that an entry is never lost. The rule proves it.");
    return retelling.film(say("The best rival is refused"), [
      { text, section: "" },
      ...whyOf(asked, say),
    ]);
  }
  retelling.showTakeover(rival.id, entry.length);
  const text = say(
    "Entry {0} of term {1} is gone from every log. It was never committed, so no client was told that it is safe.",
    entry.length,
    entry.at(-1) ?? 0,
  );
  return retelling.film(say("The entry is lost"), [{ text, section: "§5.4.2" }]);
}
