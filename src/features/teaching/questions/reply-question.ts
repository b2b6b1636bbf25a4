import { invariant, type Term } from "../../../raft/index.ts";
import type { MessageEnvelope } from "../../../sources/scenario/index.ts";
import { RandomGenerator } from "../../../sources/simulator/index.ts";
import type { BoardSpot, Film } from "../pages/practice/index.ts";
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
export function replyQuestion(seed: number): Question {
  const random = new RandomGenerator(seed);
  const script = generateRequestScript(random);
  const { game, letter } = staged(script);
  const { board } = game;
  const exchange = exchangeOf(game, letter);
  const parts = [replyPart(exchange, script, random), ...laterParts(exchange, random)];
  return { situation: situationOf(exchange), board, parts, proof: () => proofOf(script, exchange) };
}

/** One step of a real node: the request, and what came of it. */
interface Exchange extends PendingRpc {
  readonly marked: readonly BoardSpot[];
  readonly isYes: boolean;
  readonly replyTerm: Term;
  readonly logAfter: readonly Term[];
}

function staged({ kind, nodes, play }: RequestScript): {
  game: QuestionGame;
  letter: MessageEnvelope;
} {
  const { sender, receiver, third } = nodes;
  const game = new QuestionGame([sender, receiver, third], {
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

function situationOf({ request, sender, receiver }: Exchange): string {
  const [from, to] = [nodeName(sender.id), nodeName(receiver.id)];
  if (request.kind === "AppendEntries") {
    return `${from} has sent AppendEntries to ${to}. The request may have been delayed, and it arrives now. The other nodes are not shown.`;
  }
  const { currentTerm, votedFor } = receiver;
  const vote =
    votedFor === null
      ? `${to} is in term ${currentTerm}, and has not voted in this term.`
      : `${to} is in term ${currentTerm}, and has voted for ${nodeName(votedFor)} in this term.`;
  return `${vote} Now a RequestVote from ${from} arrives.`;
}

function replyPart(
  exchange: Exchange,
  { correction }: RequestScript,
  random: RandomGenerator,
): PartWithAnswer {
  const { request, receiver, isYes, replyTerm, marked } = exchange;
  const isSameTerm = request.term === receiver.currentTerm;
  const wrongTerm = isSameTerm ? replyTerm + 1 : Math.min(request.term, receiver.currentTerm);
  const terms = shuffled(random, [replyTerm, wrongTerm]);
  const options = shuffled(random, [true, false]).flatMap((yes) =>
    terms.map((term) => ({ id: idOf(yes, term), at: null, label: replyText(request, yes, term) })),
  );
  // The next part asks for the reason of a refusal, so this one must not name it.
  const refusal = `${nodeName(receiver.id)} refuses. Every reply carries the newer of the two terms, here ${replyTerm}.`;
  const why = isYes
    ? [
        { text: `${nodeName(receiver.id)} has no reason to refuse.`, section: "" },
        ...receiverConditions(exchange).flatMap((condition) => condition.why),
      ]
    : [{ text: refusal, section: "§5.1" }];
  return {
    prompt: `What does ${nodeName(receiver.id)} reply?`,
    picks: "one",
    options,
    marked,
    right: [idOf(isYes, replyTerm)],
    why,
    mistakes: [
      { picked: [idOf(isYes, wrongTerm)], text: termCorrection(exchange) },
      ...terms.map((term) => ({ picked: [idOf(!isYes, term)], text: correction })),
    ],
  };
}

function idOf(isYes: boolean, term: Term): string {
  return `${isYes ? "yes" : "no"}:${term}`;
}

function replyText({ kind }: PendingRpc["request"], isYes: boolean, term: Term): string {
  if (kind === "RequestVote") {
    return isYes ? `Vote granted, in term ${term}` : `Vote refused, in term ${term}`;
  }
  return isYes ? `Success, in term ${term}` : `Failure, in term ${term}`;
}

function termCorrection({ request: { term }, receiver: { currentTerm } }: Exchange): string {
  if (term === currentTerm) return "A reply starts no new term. Only an election does.";
  return term > currentTerm
    ? "A node moves to a newer term before it does anything else with the request."
    : "A node never goes back to an older term. From the reply, the sender learns that it is behind.";
}

function laterParts(exchange: Exchange, random: RandomGenerator): readonly PartWithAnswer[] {
  const { request, isYes } = exchange;
  if (!isYes) return [reasonPart(exchange, random)];
  return request.kind === "AppendEntries" ? [logEndPart(exchange, request)] : [];
}

function reasonPart(exchange: Exchange, random: RandomGenerator): PartWithAnswer {
  const conditions = receiverConditions(exchange);
  const [broken, ...others] = conditions.filter(({ holds }) => !holds);
  invariant(broken !== undefined && others.length === 0, "exactly one rule refuses the request");
  return {
    prompt: `Why does ${nodeName(exchange.receiver.id)} refuse?`,
    picks: "one",
    options: shuffled(random, conditions).map(({ id, label }) => ({ id, at: null, label })),
    marked: exchange.marked,
    right: [broken.id],
    why: broken.why,
    mistakes: [],
  };
}

function logEndPart(exchange: Exchange, { prevLogIndex, entries }: EntriesRequest): PartWithAnswer {
  const { sender, receiver, logAfter, marked } = exchange;
  const right = [String(logAfter.length)];
  const delayed = {
    picked: [String(prevLogIndex + entries.length)],
    text: "A follower deletes entries only if they conflict. A delayed request does not shorten its log.",
  };
  const wholeLog = {
    picked: [String(sender.log.length)],
    text: "The follower gets only the entries in the request, not the leader's whole log.",
  };
  const longerStays = {
    picked: [String(Math.max(receiver.log.length, logAfter.length))],
    text: "With a conflicting entry, the follower also deletes all entries after it.",
  };
  return {
    prompt: `At which index does the log of ${nodeName(receiver.id)} end afterwards?`,
    picks: "one",
    options: indexOptions(Math.max(sender.log.length, receiver.log.length)),
    marked,
    right,
    why: [{ text: logChangeText(exchange), section: "§5.3" }],
    mistakes: distinctWrongAnswers(right, [delayed, longerStays, wholeLog]),
  };
}

function logChangeText({ receiver: { id, log }, logAfter }: Exchange): string {
  const [name, kept, last] = [nodeName(id), commonPrefixLength(log, logAfter), logAfter.length];
  if (kept < log.length) {
    return `At index ${kept + 1}, the request has an entry of another term. ${name} deletes its own entry there and all after it. Then it appends the new entries, up to index ${last}.`;
  }
  return kept < last
    ? `Nothing conflicts, so ${name} only appends the entries of the request that it lacks. Its log ends at index ${last}.`
    : `${name} already has all entries of the request. Nothing conflicts, so it deletes nothing, and its log still ends at index ${last}.`;
}

function* proofOf(script: RequestScript, exchange: Exchange): Generator<void, Film> {
  const { request, receiver, isYes, replyTerm, marked } = exchange;
  const { game, letter } = staged(script);
  yield;
  const name = nodeName(receiver.id);
  const arrival = { lines: [deliverMoveLine(letter)], caption: `The request arrives at ${name}` };
  const reply = `${name} replies: “${replyText(request, isYes, replyTerm)}”.`;
  // The conditions that hold describe the node before the request, and so would not fit the last picture.
  const why = receiverConditions(exchange).flatMap((each) => (each.holds ? [] : each.why));
  return {
    title: `The reply of ${name}`,
    frames: [game.firstFrame(marked), game.frameAfter(arrival)],
    conclusion: [{ text: reply, section: "" }, ...why],
  };
}
