import { invariant, majorityOf, type LogIndex, type NodeId } from "../../../raft/index.ts";
import { RandomGenerator } from "../../../sources/simulator/index.ts";
import type { AnswerOption, Film } from "../pages/practice/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import { boardOfLogs, withMatchIndexes } from "./board-of-logs.ts";
import { distinctWrongAnswers, noneOption, orNone } from "./answer-options.ts";
import type { PartWithAnswer, Question } from "./question.ts";
import { commonPrefixLength, pickRandom, type GeneratedLog } from "./reachable-states.ts";
import { generateLeaderships, updatedFollowers, type GeneratedLeadership } from "./leaderships.ts";
import { FilmRecorder } from "./film-recorder.ts";
import {
  electableNodesWithoutEntry,
  entryNameOf,
  explainGuardEntry,
  explainRivalWin,
  findGuardEntry,
  isOnMajority,
  majorityMisconceptionText,
  prefixesOf,
  type LogPrefix,
} from "./entry-survival.ts";

/**
 * Which of the leader's entries does it commit, and which are safe (§5.4.2)? The leader has the newest term,
 * and its commit index is 0. Each follower has its matchIndex as a note.
 *
 * 1. The entries that the leader commits by Figure 2.
 * 2. The entries that no chain of leaders can lose.
 *
 * Ids in both parts: the leader's entries, such as `n2:4` for index 4 of the leader `n2`, and `none`.
 */
export function safeEntriesQuestion(seed: number): Question {
  const asked = generateCase(new RandomGenerator(seed));
  const { leader, term, after } = asked.leadership;
  return {
    situation: `${nodeName(leader)} leads term ${term}, and no message is under way. A matchIndex is the last index for which that follower's reply has reached the leader. Replies can be lost.`,
    board: withMatchIndexes(boardOfLogs(after, leader), asked.matchIndexOf),
    parts: [committedPart(asked), safePart(asked)],
    proof: () => proofOf(asked),
  };
}

/** A leader, and up to which index its entries have each property. */
interface LeaderProgress {
  readonly leadership: GeneratedLeadership;
  /** The followers whose last reply was lost. */
  readonly unheard: readonly GeneratedLog[];
  readonly matchIndexOf: (id: NodeId) => LogIndex;
  readonly onAll: LogIndex;
  readonly onMajority: LogIndex;
  /** The leader knows that these entries are on a majority. */
  readonly acknowledged: LogIndex;
  readonly committed: LogIndex;
  readonly safe: LogIndex;
}

/** An entry of the leader's term commits older ones, although some node lacks it. */
function isCommittedAlong({ onAll, committed, safe }: LeaderProgress): boolean {
  return committed > onAll && committed === safe;
}

/** The last entry is not committed, although it has the leader's term. */
function hasLoneEnd(asked: LeaderProgress): boolean {
  return isCommittedAlong(asked) && asked.safe < asked.leadership.log.length;
}

/** One more entry is on a majority than the leader knows of. */
function isSafeUnheard({ committed, safe }: LeaderProgress): boolean {
  return committed > 0 && safe > committed;
}

/** Figure 8 (c). */
function isUnsafeOnMajority({ onMajority, safe }: LeaderProgress): boolean {
  return safe < onMajority;
}

/** Figure 2 is more careful than it has to be: no rival exists, but the leader does not count on that. */
function isSafeUncommitted({ onAll, committed, safe }: LeaderProgress): boolean {
  return committed === 0 && safe > onAll;
}

/**
 * Only the first two lessons have the same answer in both parts. The last two have `none` as the first
 * answer, so together they must stay below a third.
 */
const lessons = [
  isCommittedAlong,
  ...Array.from({ length: 3 }, () => hasLoneEnd),
  ...Array.from({ length: 3 }, () => isSafeUnheard),
  isUnsafeOnMajority,
  isUnsafeOnMajority,
  isSafeUncommitted,
];

function generateCase(random: RandomGenerator): LeaderProgress {
  const size = pickRandom(random, [3, 5, 5]);
  const teaches = pickRandom(random, lessons);
  for (;;) {
    const leadership = generateLeaderships(random, size, 3 + random.below(3)).at(-1);
    const asked = leadership && caseOf(leadership, pickUnheard(random, leadership));
    if (asked !== undefined && teaches(asked)) return asked;
  }
}

/** Only followers that got several entries, so that the leader has heard of all but the last one. */
function pickUnheard(
  random: RandomGenerator,
  leadership: GeneratedLeadership,
): readonly GeneratedLog[] {
  return updatedFollowers(leadership).filter(
    ({ id, log }) =>
      leadership.before.some(
        (old) => old.id === id && commonPrefixLength(log, old.log) < log.length - 1,
      ) && random.happens(0.4),
  );
}

/** Undefined for a board that teaches nothing, or whose answer is debatable or has no proof. */
function caseOf(
  leadership: GeneratedLeadership,
  unheard: readonly GeneratedLog[],
): LeaderProgress | undefined {
  const { leader, log, term, after } = leadership;
  const reached = updatedFollowers(leadership);
  const matchIndexOf = (id: NodeId): LogIndex => {
    if (id === leader) return log.length;
    const node = reached.find((each) => each.id === id);
    return node === undefined ? 0 : node.log.length - (unheard.includes(node) ? 1 : 0);
  };
  const known = after.map(({ id }) => matchIndexOf(id)).toSorted((one, other) => other - one);
  const acknowledged = known[majorityOf(after.length) - 1] ?? 0;
  const committed = log[acknowledged - 1] === term ? acknowledged : 0;
  // §5.4.2 would let a leader commit an older entry that it knows to be on every node. Figure 2 does not.
  if (acknowledged === 0 || Math.min(...known) > committed) return undefined;
  const entries = prefixesOf(log);
  const onAll = Math.min(...after.map((node) => commonPrefixLength(log, node.log)));
  const onMajority = entries.filter((entry) => isOnMajority(entry, after)).length;
  const safe = entries.filter(
    (entry) => electableNodesWithoutEntry(entry, after).length === 0,
  ).length;
  if (findGuardEntry(log.slice(0, safe), after) === undefined) return undefined;
  return { leadership, unheard, matchIndexOf, onAll, onMajority, acknowledged, committed, safe };
}

function optionsOf({ leader, log }: GeneratedLeadership): readonly AnswerOption[] {
  const entries = log.map((term, at): AnswerOption => {
    const index = at + 1;
    const label = `Entry ${index} of term ${term}`;
    return { id: `${leader}:${index}`, at: { kind: "entry", node: leader, index }, label };
  });
  return [...entries, noneOption()];
}

/** The ids of the leader's entries up to `last`, without the first `skipped`. */
function upTo(
  { leader, log }: GeneratedLeadership,
  last: LogIndex,
  skipped = 0,
): readonly string[] {
  return orNone(log.map((_, at) => `${leader}:${at + 1}`).slice(skipped, last));
}

/** The mistakes that both parts have in common. The right answer ends at `last`. */
function countingMistakes(
  { leadership, onAll }: LeaderProgress,
  last: LogIndex,
): PartWithAnswer["mistakes"] {
  const { log, term } = leadership;
  const ownTermOnly = {
    picked: upTo(leadership, last, log.indexOf(term)),
    text: "The earlier entries count too, whatever their terms.",
  };
  const onAllOnly = { picked: upTo(leadership, onAll), text: "An entry need not be on all nodes." };
  return [
    ...(log[last - 1] === term ? [ownTermOnly] : []),
    ...(onAll < last ? [onAllOnly] : []),
    {
      picked: upTo(leadership, log.length),
      text: "It is not enough that the leader has an entry. The leader can crash.",
    },
  ];
}

function committedPart(asked: LeaderProgress): PartWithAnswer {
  const { leadership, onAll, onMajority, acknowledged, committed } = asked;
  const right = upTo(leadership, committed);
  const onEveryNode = {
    picked: upTo(leadership, onAll),
    text: "What is on every node is safe, as §5.4.2 notes. But this leader does not know it, and the commit rule makes no use of it.",
  };
  return {
    prompt: `The commit index of ${nodeName(leadership.leader)} is still 0. Which entries does it commit now, by the commit rule of the paper's Figure 2?`,
    picks: "many",
    options: optionsOf(leadership),
    marked: [{ kind: "node", node: leadership.leader }],
    right,
    why: whyCommitted(asked),
    mistakes: distinctWrongAnswers(right, [
      ...(onAll > committed ? [onEveryNode] : []),
      {
        picked: upTo(leadership, acknowledged),
        text: "A majority is not enough for an entry of an earlier term (Figure 8).",
      },
      {
        picked: upTo(leadership, onMajority),
        text: "The leader cannot see the followers' logs. It counts only by matchIndex.",
      },
      ...countingMistakes(asked, committed),
    ]),
  };
}

function whyCommitted({
  leadership,
  acknowledged,
  committed,
}: LeaderProgress): readonly CitedSentence[] {
  const [name, last] = [
    nodeName(leadership.leader),
    entryNameOf(leadership.log.slice(0, acknowledged)),
  ];
  const text =
    committed > 0
      ? `${name} commits up to index ${committed}. It counts a majority for ${last}, its own copy included, and that entry is from its current term.`
      : `${name} commits nothing. It counts a majority only up to ${last}, and the rule needs an entry of its current term, ${leadership.term}.`;
  return [{ text, section: "§5.4.2" }];
}

function safePart(asked: LeaderProgress): PartWithAnswer {
  const { leadership, onMajority, committed, safe } = asked;
  const right = upTo(leadership, safe);
  return {
    prompt: `Which entries of ${nodeName(leadership.leader)} can never be overwritten, whichever nodes crash and whichever messages are lost?`,
    picks: "many",
    options: optionsOf(leadership),
    marked: [{ kind: "node", node: leadership.leader }],
    right,
    why: whySafe(asked),
    mistakes: distinctWrongAnswers(right, [
      { picked: upTo(leadership, onMajority), text: majorityMisconceptionText() },
      {
        picked: upTo(leadership, committed),
        text: "An entry can be safe before the leader commits it.",
      },
      ...countingMistakes(asked, safe),
    ]),
  };
}

/** The first entry that can be lost, and a node that would overwrite it. Undefined if all are safe. */
function firstLoss({
  leadership,
  safe,
}: LeaderProgress): { entry: LogPrefix; rival: GeneratedLog } | undefined {
  const entry = leadership.log.slice(0, safe + 1);
  const [rival] = electableNodesWithoutEntry(entry, leadership.after);
  return rival && { entry, rival };
}

function whySafe(asked: LeaderProgress): readonly CitedSentence[] {
  const { log, after: nodes } = asked.leadership;
  const guard = findGuardEntry(log.slice(0, asked.safe), nodes);
  invariant(guard !== undefined, "only proven cases are asked");
  const point = `The log is safe up to index ${asked.safe}.`;
  const kept = claimWith(point, explainGuardEntry(guard, nodes));
  const loss = firstLoss(asked);
  if (loss === undefined) return [kept];
  const lost = `But ${entryNameOf(loss.entry)} can be overwritten.`;
  return [kept, claimWith(lost, explainRivalWin(loss.rival, nodes))];
}

/** A claim and its reason share a paragraph, so that the explanation fits a small window. */
function claimWith(claim: string, { text, section }: CitedSentence): CitedSentence {
  return { text: `${claim} ${text}`, section };
}

function* proofOf(asked: LeaderProgress): Generator<void, Film> {
  const { leadership, unheard, safe } = asked;
  const title = "How these logs came about, and what can follow";
  const recorder = new FilmRecorder(leadership.before, { isStepwise: true });
  recorder.showStart(
    `This run begins earlier than the question, before ${nodeName(leadership.leader)} is elected.`,
  );
  yield* recorder.showLeadership(leadership, unheard);
  recorder.showCommit(
    leadership.leader,
    "This is the moment of the question.",
    whyCommitted(asked),
  );
  yield;
  recorder.showBestRefused(leadership.log.slice(0, safe));
  yield;
  const loss = firstLoss(asked);
  if (loss === undefined) return recorder.film(title, whySafe(asked));
  yield* recorder.showLoss(loss.rival.id, loss.entry);
  return recorder.film(title, [
    { text: `No log has ${entryNameOf(loss.entry)} any more.`, section: "" },
    {
      text: `The log up to index ${safe} has survived, because no node could win without it.`,
      section: "§5.4.1",
    },
  ]);
}
