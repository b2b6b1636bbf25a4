import { invariant, type Term } from "../../../raft/index.ts";
import type { MessageEnvelope } from "../../../sources/scenario/index.ts";
import { RandomGenerator } from "../../../sources/simulator/index.ts";
import type { BoardSpot, Film } from "../pages/practice/index.ts";
import type { Translate } from "../../../views/wording/index.ts";
import { nodeName } from "../../../views/wording/narrator/index.ts";
import { receiverConditions, type EntriesRequest, type PendingRpc } from "./receiver-conditions.ts";
import { distinctWrongAnswers, indexOptions } from "./answer-options.ts";
import type { PartWithAnswer, Question } from "./question.ts";
import { commonPrefixLength, shuffled } from "./reachable-states.ts";
import { generateRequestScript, type RequestScript } from "./request-scripts.ts";
import { deliverMoveLine, QuestionGame } from "./question-game.ts";

/**
 * What does a node reply to the one message on the board (Figure 2)? The message is marked in every part.
 *
 * 1. The reply. Ids: `yes:TERM` for a granted vote or a success, `no:TERM` for a refusal.
 * 2. After a refusal, its reason. Ids for RequestVote: `old-term`, `voted`, `log`. For AppendEntries:
 *    `old-term`, `no-entry`, `other-term`.
 *    After a successful AppendEntries, the receiver's last index afterwards. Ids: `1` …
 *    After a granted vote there is no second part.
 */
export function replyQuestion(seed: number, t: Translate): Question {
  const random = new RandomGenerator(seed);
  const script = generateRequestScript(random, t);
  const { game, letter } = staged(script, t);
  const { board } = game;
  const exchange = exchangeOf(game, letter);
  const parts = [replyPart(exchange, script, random, t), ...laterParts(exchange, random, t)];
  return {
    situation: situationOf(exchange, t),
    board,
    parts,
    proof: () => proofOf(script, exchange, t),
  };
}

/** One step of a real node: the request, and what came of it. */
interface Exchange extends PendingRpc {
  readonly marked: readonly BoardSpot[];
  readonly isYes: boolean;
  readonly replyTerm: Term;
  readonly logAfter: readonly Term[];
}

function staged(
  { kind, nodes, play }: RequestScript,
  t: Translate,
): { game: QuestionGame; letter: MessageEnvelope } {
  const { sender, receiver, third } = nodes;
  const game = new QuestionGame([sender, receiver, third], t, {
    hidden: kind === "RequestVote" ? null : third.id,
  });
  const letter = play(game);
  game.clearNetwork(letter);
  return { game, letter };
}

function exchangeOf(game: QuestionGame, letter: MessageEnvelope): Exchange {
  const request = letter.message;
  invariant(request.kind === "RequestVote" || request.kind === "AppendEntries", "a request waits");
  const [sender, receiver] = [game.diskOf(request.from), game.diskOf(request.to)];
  const marked = game.board.messages.map(({ key }): BoardSpot => ({ kind: "message", key }));
  game.play(deliverMoveLine(letter));
  const reply = game.newest(receiver.id, sender.id).message;
  return {
    request,
    marked,
    sender,
    receiver,
    isYes:
      (reply.kind === "RequestVoteReply" && reply.voteGranted) ||
      (reply.kind === "AppendEntriesReply" && reply.outcome.success),
    replyTerm: reply.term,
    logAfter: game.diskOf(receiver.id).log,
  };
}

function situationOf({ request, sender, receiver }: Exchange, t: Translate): string {
  const [from, to] = [nodeName(sender.id), nodeName(receiver.id)];
  if (request.kind === "AppendEntries") {
    return t(
      "{0} has sent AppendEntries to {1}. The request may have been delayed, and it arrives now. The other nodes are not shown.",
      from,
      to,
    );
  }
  const { currentTerm, votedFor } = receiver;
  const vote =
    votedFor === null
      ? t("{0} is in term {1}, and has not voted in this term.", to, currentTerm)
      : t(
          "{0} is in term {1}, and has voted for {2} in this term.",
          to,
          currentTerm,
          nodeName(votedFor),
        );
  return `${vote} ${t("Now a RequestVote from {0} arrives.", from)}`;
}

function replyPart(
  exchange: Exchange,
  { correction }: RequestScript,
  random: RandomGenerator,
  t: Translate,
): PartWithAnswer {
  const { request, receiver, isYes, replyTerm, marked } = exchange;
  const isSameTerm = request.term === receiver.currentTerm;
  const wrongTerm = isSameTerm ? replyTerm + 1 : Math.min(request.term, receiver.currentTerm);
  const terms = shuffled(random, [replyTerm, wrongTerm]);
  const options = shuffled(random, [true, false]).flatMap((yes) =>
    terms.map((term) => ({
      id: idOf(yes, term),
      at: null,
      label: replyText(request, yes, term, t),
    })),
  );
  // The next part asks for the reason of a refusal, so this one must not name it.
  const refusal = t(
    "{0} refuses. Every reply carries the newer of the two terms, here {1}.",
    nodeName(receiver.id),
    replyTerm,
  );
  const why = isYes
    ? [
        { text: t("{0} has no reason to refuse.", nodeName(receiver.id)), section: "" },
        ...receiverConditions(exchange, t).flatMap((condition) => condition.why),
      ]
    : [{ text: refusal, section: "§5.1" }];
  return {
    prompt: t("What does {0} reply?", nodeName(receiver.id)),
    picks: "one",
    options,
    marked,
    right: [idOf(isYes, replyTerm)],
    why,
    mistakes: [
      { picked: [idOf(isYes, wrongTerm)], text: termCorrection(exchange, t) },
      ...terms.map((term) => ({ picked: [idOf(!isYes, term)], text: correction })),
    ],
  };
}

function idOf(isYes: boolean, term: Term): string {
  return `${isYes ? "yes" : "no"}:${term}`;
}

function replyText(
  { kind }: PendingRpc["request"],
  isYes: boolean,
  term: Term,
  t: Translate,
): string {
  if (kind === "RequestVote") {
    return isYes ? t("Vote granted, in term {0}", term) : t("Vote refused, in term {0}", term);
  }
  return isYes ? t("Success, in term {0}", term) : t("Failure, in term {0}", term);
}

function termCorrection(
  { request: { term }, receiver: { currentTerm } }: Exchange,
  t: Translate,
): string {
  if (term === currentTerm) return t("A reply starts no new term. Only an election does.");
  return term > currentTerm
    ? t("A node moves to a newer term before it does anything else with the request.")
    : t(
        "A node never goes back to an older term. From the reply, the sender learns that it is behind.",
      );
}

function laterParts(
  exchange: Exchange,
  random: RandomGenerator,
  t: Translate,
): readonly PartWithAnswer[] {
  const { request, isYes } = exchange;
  if (!isYes) return [reasonPart(exchange, random, t)];
  return request.kind === "AppendEntries" ? [logEndPart(exchange, request, t)] : [];
}

function reasonPart(exchange: Exchange, random: RandomGenerator, t: Translate): PartWithAnswer {
  const conditions = receiverConditions(exchange, t);
  const [broken, ...others] = conditions.filter(({ holds }) => !holds);
  invariant(broken !== undefined && others.length === 0, "exactly one rule refuses the request");
  return {
    prompt: t("Why does {0} refuse?", nodeName(exchange.receiver.id)),
    picks: "one",
    options: shuffled(random, conditions).map(({ id, label }) => ({ id, at: null, label })),
    marked: exchange.marked,
    right: [broken.id],
    why: broken.why,
    mistakes: [],
  };
}

function logEndPart(
  exchange: Exchange,
  { prevLogIndex, entries }: EntriesRequest,
  t: Translate,
): PartWithAnswer {
  const { sender, receiver, logAfter, marked } = exchange;
  const right = [String(logAfter.length)];
  const delayed = {
    picked: [String(prevLogIndex + entries.length)],
    text: t(
      "A follower deletes entries only if they conflict. A delayed request does not shorten its log.",
    ),
  };
  const wholeLog = {
    picked: [String(sender.log.length)],
    text: t("The follower gets only the entries in the request, not the leader's whole log."),
  };
  const longerStays = {
    picked: [String(Math.max(receiver.log.length, logAfter.length))],
    text: t("With a conflicting entry, the follower also deletes all entries after it."),
  };
  return {
    prompt: t("At which index does the log of {0} end afterwards?", nodeName(receiver.id)),
    picks: "one",
    options: indexOptions(Math.max(sender.log.length, receiver.log.length), t),
    marked,
    right,
    why: [{ text: logChangeText(exchange, t), section: "§5.3" }],
    mistakes: distinctWrongAnswers(right, [delayed, longerStays, wholeLog]),
  };
}

function logChangeText({ receiver: { id, log }, logAfter }: Exchange, t: Translate): string {
  const [name, kept, last] = [nodeName(id), commonPrefixLength(log, logAfter), logAfter.length];
  if (kept < log.length) {
    return t(
      "At index {0}, the request has an entry of another term. {1} deletes its own entry there and all after it. Then it appends the new entries, up to index {2}.",
      kept + 1,
      name,
      last,
    );
  }
  return kept < last
    ? t(
        "Nothing conflicts, so {0} only appends the entries of the request that it lacks. Its log ends at index {1}.",
        name,
        last,
      )
    : t(
        "{0} already has all entries of the request. Nothing conflicts, so it deletes nothing, and its log still ends at index {1}.",
        name,
        last,
      );
}

function* proofOf(script: RequestScript, exchange: Exchange, t: Translate): Generator<void, Film> {
  const { request, receiver, isYes, replyTerm, marked } = exchange;
  const { game, letter } = staged(script, t);
  yield;
  const name = nodeName(receiver.id);
  const arrival = {
    lines: [deliverMoveLine(letter)],
    caption: t("The request arrives at {0}", name),
  };
  const reply = t("{0} replies: “{1}”.", name, replyText(request, isYes, replyTerm, t));
  // The conditions that hold describe the node before the request, and so would not fit the last picture.
  const why = receiverConditions(exchange, t).flatMap((each) => (each.holds ? [] : each.why));
  return {
    title: t("The reply of {0}", name),
    frames: [game.firstFrame(marked), game.frameAfter(arrival)],
    conclusion: [{ text: reply, section: "" }, ...why],
  };
}
