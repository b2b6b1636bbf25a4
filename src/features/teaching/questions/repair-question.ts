import { invariant, type LogIndex, type Message, type Term } from "../../../raft/index.ts";
import { RandomGenerator } from "../../../sources/simulator/index.ts";
import type { BoardFrame, Film } from "../pages/practice/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import {
  canSenderLead,
  electSender,
  generateRequestNodes,
  maxQuestionLogLength,
  type RequestNodes,
} from "./request-nodes.ts";
import {
  distinctWrongAnswers,
  indexesAfter,
  indexOptions,
  noneOption,
  orNone,
} from "./answer-options.ts";
import type { PartWithAnswer, Question } from "./question.ts";
import { commonPrefixLength, pickRandom, type GeneratedNode } from "./reachable-states.ts";
import { QuestionGame } from "./question-game.ts";

/**
 * How does a new leader repair the log of a follower (§5.3, Figure 7)? The board shows only these two nodes.
 * The leader's log ends with the no-op of its term, which the follower does not have yet.
 *
 * 1. The last index at which the logs agree. Ids: `1` …, and `none`.
 * 2. The entries that the marked follower deletes. Ids: `n2:4` …, and `none`.
 */
export function repairQuestion(seed: number): Question {
  const nodes = generateLogs(new RandomGenerator(seed));
  const game = staged(nodes);
  const { board } = game;
  const [leader, follower] = [game.diskOf(nodes.sender.id), game.diskOf(nodes.receiver.id)];
  game.play(`wake ${leader.id}`, `talk ${leader.id} ${follower.id}`);
  const repair = {
    leader,
    follower,
    kept: commonPrefixLength(follower.log, game.diskOf(follower.id).log),
  };
  return {
    situation: `${nodeName(leader.id)} has just been elected in term ${leader.currentTerm}, and has appended the no-op entry of this term. It stays leader, and sends AppendEntries to ${nodeName(follower.id)} until their logs are the same. The other nodes are not shown.`,
    board,
    parts: [agreementPart(repair), deletionPart(repair)],
    proof: () => proofOf(staged(nodes), repair),
  };
}

/** The two nodes before the repair, and how many of its entries the follower has kept after it. */
interface Repair {
  readonly leader: GeneratedNode;
  readonly follower: GeneratedNode;
  readonly kept: LogIndex;
}

/** The answer is drawn first, and then logs that have it. So no answer is much more frequent than others. */
function generateLogs(random: RandomGenerator): RequestNodes {
  const agreed = pickRandom(random, [0, 1, 1, 2, 2, 3, 3, 4, 4, 5]);
  const deleted = pickRandom(
    random,
    [0, 1, 2, 2, 3, 3, 4].filter(
      (count) => agreed + count > 0 && agreed + count <= maxQuestionLogLength,
    ),
  );
  return generateRequestNodes(
    random,
    { maxLogLength: maxQuestionLogLength, mayMissFirst: agreed === 0 },
    (nodes) => {
      const { sender, receiver } = nodes;
      return (
        sender.log.length < maxQuestionLogLength &&
        receiver.log.length === agreed + deleted &&
        commonPrefixLength(sender.log, receiver.log) === agreed &&
        canSenderLead(nodes)
      );
    },
  );
}

function staged(nodes: RequestNodes): QuestionGame {
  const game = new QuestionGame([nodes.sender, nodes.receiver, nodes.third], {
    hidden: nodes.third.id,
  });
  electSender(game, nodes, false);
  game.clearNetwork();
  return game;
}

function agreementPart({ leader, follower, kept }: Repair): PartWithAnswer {
  const right = [kept === 0 ? "none" : String(kept)];
  const shorter = Math.min(leader.log.length, follower.log.length);
  const same =
    kept === 0
      ? "The logs agree nowhere."
      : `The logs agree up to index ${kept}: both have an entry of term ${follower.log[kept - 1] ?? 0} there.`;
  const next =
    kept === follower.log.length
      ? `The log of ${nodeName(follower.id)} ends there.`
      : `At index ${kept + 1}, ${nodeName(leader.id)} has term ${leader.log[kept] ?? 0}, but ${nodeName(follower.id)} has term ${follower.log[kept] ?? 0}.`;
  return {
    prompt: "Which is the last index at which the two logs agree?",
    picks: "one",
    options: [...indexOptions(Math.max(leader.log.length, follower.log.length)), noneOption()],
    marked: [],
    right,
    why: [{ text: `${same} ${next}`, section: "§5.3" }],
    mistakes: distinctWrongAnswers(right, [
      {
        picked: [String(shorter)],
        text: "The same index is not enough. Two entries agree only if they have the same term, too.",
      },
      { picked: [String(kept + 1)], text: "This is the first index at which the logs differ." },
    ]),
  };
}

function deletionPart({ leader, follower, kept }: Repair): PartWithAnswer {
  const { id: node, log } = follower;
  const name = nodeName(node);
  const idsOf = (indexes: readonly LogIndex[]) =>
    orNone(indexes.map((index) => `${node}:${index}`));
  const deleted = indexesAfter(kept, log.length);
  const right = idsOf(deleted);
  const isNewer = (index: LogIndex) => termOf(follower, index) > termOf(leader, index);
  const text =
    deleted.length === 0
      ? `${name} deletes nothing, because none of its entries conflicts with the leader's. It only appends, from index ${kept + 1} on.`
      : `${name} deletes its log from index ${kept + 1} on, because its entry there conflicts with the leader's. Then it appends the leader's entries.`;
  return {
    prompt: `Which entries does ${name} delete?`,
    picks: "many",
    options: [
      ...indexesAfter(0, log.length).map((index) => ({
        id: `${node}:${index}`,
        at: { kind: "entry", node, index } as const,
        label: `Entry ${index} of ${name}`,
      })),
      noneOption(),
    ],
    marked: [{ kind: "node", node }],
    right,
    why: [{ text, section: "§5.3" }],
    mistakes: distinctWrongAnswers(right, [
      {
        picked: idsOf(indexesAfter(0, log.length)),
        text: "The follower keeps the entries on which the logs agree. It need not start from an empty log.",
      },
      {
        picked: idsOf(deleted.filter((index) => index <= leader.log.length)),
        text: "All entries after a conflict are deleted, even beyond the leader's last index.",
      },
      {
        picked: idsOf(indexesAfter(leader.log.length, log.length)),
        text: "An entry does not stay just because the leader has one at the same index. Their terms must be the same.",
      },
      {
        picked: idsOf(deleted.filter((index) => index > leader.log.length || !isNewer(index))),
        text: "A newer term does not save an entry. In a conflict, the leader's entry always wins.",
      },
      {
        picked: ["none"],
        text: "The leader overwrites a follower's log, however long that log is.",
      },
    ]),
  };
}

function termOf({ log }: GeneratedNode, index: LogIndex): Term {
  return log[index - 1] ?? 0;
}

/** Each request takes two frames: the leader sends it, and the follower compares one entry. */
function* proofOf(game: QuestionGame, repair: Repair): Generator<void, Film> {
  const { leader, follower, kept } = repair;
  const [from, to] = [nodeName(leader.id), nodeName(follower.id)];
  const frames = [game.firstFrame()];
  let step = {
    line: `wake ${leader.id}`,
    caption: `${from} sends AppendEntries`,
    why: "A new leader first assumes that the follower lacks only the no-op.",
  };
  for (;;) {
    game.play(step.line);
    const request = game.newest(leader.id, follower.id).message;
    invariant(request.kind === "AppendEntries", "the leader sends its entries");
    const { prevLogIndex: index, prevLogTerm } = request;
    const condition =
      index === 0
        ? "The request begins at index 1, so no earlier entry has to match."
        : `The request fits only if ${to} has term ${prevLogTerm} at index ${index}.`;
    const sent: BoardFrame = {
      board: game.board,
      move: step.caption,
      effects: [
        { text: step.why, section: "§5.3" },
        { text: condition, section: "" },
      ],
      marked: index === 0 ? [] : [{ kind: "index", index }],
    };
    const lines = [`deliver ${leader.id} to ${follower.id}`];
    frames.push(sent, game.frameAfter({ lines, caption: `The request arrives at ${to}` }));
    const reply = game.newest(follower.id, leader.id).message;
    invariant(reply.kind === "AppendEntriesReply", "the follower replies");
    if (reply.outcome.success) break;
    step = {
      line: `deliver ${follower.id} to ${leader.id}`,
      caption: `${from} gets the refusal, and tries further back`,
      why: hintText(repair, reply.outcome),
    };
    yield;
  }
  const text =
    kept === 0
      ? `The logs are the same now. ${to} has kept none of its entries.`
      : `The logs are the same now. ${to} has kept its entries up to index ${kept}, where the logs agreed.`;
  const conclusion = [{ text, section: "§5.3" }];
  return { title: `${from} repairs the log of ${to}`, frames, conclusion };
}

type Refusal = Extract<
  Extract<Message, { kind: "AppendEntriesReply" }>["outcome"],
  { success: false }
>;

/** Our nodes use the shortcut at the end of §5.3, so a leader can go back by more than one entry. */
function hintText({ leader, follower }: Repair, { conflictTerm, conflictIndex }: Refusal): string {
  const [from, to] = [nodeName(leader.id), nodeName(follower.id)];
  if (conflictTerm === null) {
    return `The refusal says that the log of ${to} ends at index ${conflictIndex - 1}. So ${from} goes back to there.`;
  }
  return leader.log.includes(conflictTerm)
    ? `The refusal says that ${to} has term ${conflictTerm} there. So ${from} goes back to its own last entry of that term.`
    : `The refusal says that ${to} has term ${conflictTerm} from index ${conflictIndex} on. ${from} has no entry of that term, so it goes back past all of them.`;
}
