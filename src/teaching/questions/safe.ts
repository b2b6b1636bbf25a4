import { invariant, type LogIndex } from "../../raft/index.ts";
import { Chance } from "../../sources/simulator/index.ts";
import type { Film, Option, CitedSentence } from "../../views/practice/index.ts";
import type { Say } from "../../views/wording/index.ts";
import { nodeName } from "../board/index.ts";
import { boardOfLogs } from "./board-of-logs.ts";
import { mistakesBeside, noneOption, orNone } from "./parts.ts";
import type { AskedPart, Question } from "./question.ts";
import { agreedLength, oneOf, type DrawnLog } from "./reachable.ts";
import { drawReigns, type DrawnReign } from "./reigns.ts";
import { Retelling } from "./retelling.ts";
import {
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
 * Which of the leader's entries are committed, and which are safe (§5.4.2)? The leader has the newest term,
 * and its commit index is 0.
 *
 * 1. The entries that the leader may commit by Figure 2, if it knows all logs.
 * 2. The entries that no chain of leaders can lose.
 *
 * Ids in both parts: the leader's entries, such as `n2:4` for index 4 of the leader `n2`, and `none`.
 */
export function safeQuestion(seed: number, say: Say): Question {
  const asked = drawCase(new Chance(seed));
  const { leader, term, after } = asked.reign;
  return {
    situation: say(
      "{0} leads these {1} nodes in term {2}. Its commit index is still 0, and no message is under way.",
      nodeName(leader),
      after.length,
      term,
    ),
    board: boardOfLogs(after, leader),
    parts: [committedPart(asked, say), safePart(asked, say)],
    proof: () => proofOf(asked, say),
  };
}

/** A leader, and up to which index its entries have each property. */
interface Case {
  readonly reign: DrawnReign;
  readonly onAll: LogIndex;
  readonly onMajority: LogIndex;
  readonly committed: LogIndex;
  readonly safe: LogIndex;
}

/** An entry of the leader's term commits older ones, although some node lacks it. */
function isCommittedAlong({ onAll, committed }: Case): boolean {
  return committed > onAll;
}

/** Figure 8 (c). */
function isUnsafeOnMajority({ onMajority, safe }: Case): boolean {
  return safe < onMajority;
}

/** Figure 2 is more careful than it has to be: no rival exists, but the leader does not count on that. */
function isSafeUncommitted({ onAll, committed, safe }: Case): boolean {
  return committed === 0 && safe > onAll;
}

/** The last two have `none` as the first answer, so together they must stay well below a half. */
const lessons = [
  ...Array.from({ length: 6 }, () => isCommittedAlong),
  isUnsafeOnMajority,
  isUnsafeOnMajority,
  isSafeUncommitted,
];

function drawCase(chance: Chance): Case {
  const size = oneOf(chance, [3, 5, 5]);
  const teaches = oneOf(chance, lessons);
  // Otherwise the last entry would nearly always be committed if any is.
  const hasLoneEnd = chance.happens(0.7);
  for (;;) {
    const reign = drawReigns(chance, size, 3 + chance.below(3)).at(-1);
    const asked = reign && caseOf(reign);
    if (asked === undefined || !teaches(asked)) continue;
    if (!hasLoneEnd || asked.safe < asked.reign.log.length) return asked;
  }
}

/** Undefined if some entry has neither a proof that it is safe nor a proof that it can be lost. */
function caseOf(reign: DrawnReign): Case | undefined {
  const { log, term, after } = reign;
  const entries = prefixesOf(log);
  const onAll = Math.min(...after.map((node) => agreedLength(log, node.log)));
  const onMajority = entries.filter((entry) => isOnMajority(entry, after)).length;
  const committed = log[onMajority - 1] === term ? onMajority : 0;
  const safe = entries.filter((entry) => rivalsOf(entry, after).length === 0).length;
  const isProven = guardOf(log.slice(0, safe), after) !== undefined;
  return isProven ? { reign, onAll, onMajority, committed, safe } : undefined;
}

function optionsOf({ leader, log }: DrawnReign, say: Say): readonly Option[] {
  const entries = log.map((term, at): Option => {
    const index = at + 1;
    const label = say("Entry {0} of term {1}", index, term);
    return { id: `${leader}:${index}`, at: { kind: "entry", node: leader, index }, label };
  });
  return [...entries, noneOption(say)];
}

/** The ids of the leader's entries up to `last`, without the first `skipped`. */
function upTo({ leader, log }: DrawnReign, last: LogIndex, skipped = 0): readonly string[] {
  return orNone(log.map((_, at) => `${leader}:${at + 1}`).slice(skipped, last));
}

/** The mistakes that both parts have in common. */
function countingMistakes({ reign, onAll, committed }: Case, say: Say): AskedPart["mistakes"] {
  const ownTermOnly = {
    picked: upTo(reign, committed, reign.log.indexOf(reign.term)),
    text: say(
      "An entry of the leader's term takes all earlier entries along, whatever their terms.",
    ),
  };
  return [
    ...(committed > 0 ? [ownTermOnly] : []),
    {
      picked: upTo(reign, reign.log.length),
      text: say("It is not enough that the leader has an entry. The leader can crash."),
    },
    {
      picked: upTo(reign, onAll),
      text: say(
        "It does not matter whether all nodes have an entry. Raft never waits for all of them.",
      ),
    },
  ];
}

function committedPart(asked: Case, say: Say): AskedPart {
  const { reign, onMajority, committed } = asked;
  const right = upTo(reign, committed);
  return {
    prompt: say(
      "Suppose that {0} knows what each node stores. Which of its entries may it count as committed?",
      nodeName(reign.leader),
    ),
    picks: "many",
    options: optionsOf(reign, say),
    marked: [{ kind: "node", node: reign.leader }],
    right,
    why: whyCommitted(asked, say),
    mistakes: mistakesBeside(right, [
      {
        picked: upTo(reign, onMajority),
        text: say("A majority is not enough for an entry of an earlier term (Figure 8)."),
      },
      ...countingMistakes(asked, say),
    ]),
  };
}

function whyCommitted({ reign, onMajority, committed }: Case, say: Say): readonly CitedSentence[] {
  const { log, term, after } = reign;
  const entry = log.slice(0, onMajority);
  const holders = after.filter((node) => holdsEntry(node, entry));
  const counted = say(
    "The leader's last entry on a majority is entry {0} of term {1}. It is on {2}.",
    onMajority,
    entry.at(-1) ?? 0,
    nodeNamesOf(holders, say),
  );
  const judged =
    committed > 0
      ? say("That is the leader's own term. So it commits this entry, and all entries before it.")
      : say(
          "A leader counts replicas only for entries of its own term, {0}. So it commits nothing yet.",
          term,
        );
  return [
    { text: counted, section: "§5.3" },
    { text: judged, section: "§5.4.2" },
  ];
}

function safePart(asked: Case, say: Say): AskedPart {
  const { reign, onMajority, committed, safe } = asked;
  const right = upTo(reign, safe);
  return {
    prompt: say(
      "From now on any message may be lost, and any node may crash and come back. Which entries of {0} can never be lost?",
      nodeName(reign.leader),
    ),
    picks: "many",
    options: optionsOf(reign, say),
    marked: [{ kind: "node", node: reign.leader }],
    right,
    why: whySafe(asked, say),
    mistakes: mistakesBeside(right, [
      {
        picked: upTo(reign, onMajority),
        text: say(
          "An entry on a majority is not always safe. Voters compare only the last entries of the logs (Figure 8).",
        ),
      },
      {
        picked: upTo(reign, committed),
        text: say(
          "Every committed entry is safe, but an entry can be safe before it is committed.",
        ),
      },
      ...countingMistakes(asked, say),
    ]),
  };
}

/** The first entry that can be lost, and a node that would overwrite it. Undefined if all are safe. */
function firstLoss({ reign, safe }: Case): { entry: LogPrefix; rival: DrawnLog } | undefined {
  const entry = reign.log.slice(0, safe + 1);
  const [rival] = rivalsOf(entry, reign.after);
  return rival && { entry, rival };
}

function whySafe(asked: Case, say: Say): readonly CitedSentence[] {
  const { log, after: nodes } = asked.reign;
  const guard = guardOf(log.slice(0, asked.safe), nodes);
  invariant(guard !== undefined, "only proven cases are asked");
  const kept = whyGuarded(guard, nodes, say);
  const loss = firstLoss(asked);
  if (loss === undefined) return kept;
  const overwritten = say(
    "As leader, {0} would remove that entry and all entries after it.",
    nodeName(loss.rival.id),
  );
  return [
    ...kept,
    whyRivalWins(loss.rival, { entry: loss.entry, nodes }, say),
    { text: overwritten, section: "§5.3" },
  ];
}

function* proofOf(asked: Case, say: Say): Generator<void, Film> {
  const { reign, safe } = asked;
  const retelling = new Retelling(reign.before, say, { isStepwise: true });
  retelling.show("");
  yield* retelling.showReign(reign);
  const commitIndex = retelling.board.nodes.find(({ id }) => id === reign.leader)?.commitIndex ?? 0;
  retelling.show(
    say(
      "These are the logs of the question. The commit index of {0} is {1}.",
      nodeName(reign.leader),
      commitIndex,
    ),
    whyCommitted(asked, say),
    [{ kind: "node", node: reign.leader }],
  );
  yield;
  retelling.showBestRefused(reign.log.slice(0, safe));
  yield;
  const loss = firstLoss(asked);
  if (loss !== undefined) retelling.showTakeover(loss.rival.id, loss.entry.length);
  const text = say("One run cannot prove that an entry is never lost. The rule proves it.");
  return retelling.film(say("How these logs came about, and what can follow"), [
    { text, section: "" },
    ...whySafe(asked, say),
  ]);
}
