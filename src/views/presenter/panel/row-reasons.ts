import { shortened, valueText } from "../../../cluster/index.ts";
import type { Message } from "../../../raft/index.ts";
import type { History } from "../../../run/history/index.ts";
import {
  appendReasonOf,
  logRewriteOf,
  termReasonOf,
  voteReasonOf,
  type EventOf,
  type NodeStep,
  type TraceEvent,
} from "../../../trace/index.ts";
import type { FormatContext } from "../../wording/sentences/index.ts";
import { claiming, type RowText } from "./row-claim.ts";

// The rows of single events that have a reason. It is one short clause, because a row has two narrow lines.

/** Undefined for other events. */
export function textWithReason(
  event: TraceEvent,
  history: History,
  format: FormatContext,
): RowText | undefined {
  const { nameOf } = format;
  if (event.kind === "roleChanged") return stepDownText(event, history, format);
  if (event.kind === "answered") return readText(event, history, format);
  if (event.kind === "nodeRemoved") return removalText(event, history, format);
  if (event.kind !== "received") return undefined;
  const step = receipts.get(event) ?? history.stepBehind(event.seq + 1);
  if (step?.input.kind !== "receive") return undefined;
  receipts.set(event, step);
  const { message } = step.input;
  const start = history.eventBefore(history.journey(event.id)?.sentSeq ?? 0);
  const isDuplicate = start?.kind === "duplicated" && start.copy === event.id;
  const isVote = message.kind === "RequestVoteReply" && message.voteGranted;
  if (isVote && !isDuplicate && message.term < step.before.currentTerm) {
    return claiming(
      "oldTerm",
      `${nameOf(message.to)} ignores ${nameOf(message.from)}'s vote: it is from the old term ${message.term}`,
    );
  }
  const receipt = isDuplicate
    ? `${nameOf(message.to)} gets the duplicate ${message.kind}`
    : `${nameOf(message.to)} gets that ${message.kind}`;
  const clause = receiptClause(message, step, format);
  return clause === undefined
    ? { text: receipt, claims: [] }
    : { ...clause, text: `${receipt}: ${clause.text}` };
}

/** It is slow to replay a step, and the rows are made again after every change. */
const receipts = new WeakMap<TraceEvent, NodeStep>();

/** Undefined for the answer to a write. */
function readText(
  event: EventOf<"answered">,
  history: History,
  { nameOf }: FormatContext,
): RowText | undefined {
  const { answer, node } = event;
  if (answer.kind !== "read" && answer.kind !== "readRefused") return undefined;
  const key = keyOfRead(event, history);
  const read = key === null ? "a read" : `a read of ${shortened(key, maxTextLength)}`;
  if (answer.kind === "read") {
    const value = answer.value === null ? "not set" : valueText(answer.value, maxTextLength);
    return claiming("readValue", `${nameOf(node)} answers ${read}: ${value}`);
  }
  return answer.leaderId === node
    ? claiming(
        "readUnconfirmed",
        `${nameOf(node)} refuses ${read}: no majority confirms that it leads`,
      )
    : claiming(
        "readWithoutLeader",
        `${nameOf(node)} refuses ${read}: no leader confirms the value`,
      );
}

const maxTextLength = 16;
/** The cause of an answer or of a removal usually lies within an election timeout, and so among this many events. */
const maxSearchedEvents = 5000;
const keys = new WeakMap<TraceEvent, string | null>();

/** Only the request names the key. Null if it names none, or is forgotten. */
function keyOfRead(answered: EventOf<"answered">, history: History): string | null {
  const known = keys.get(answered);
  if (known !== undefined) return known;
  const read = history
    .events(answered.seq - maxSearchedEvents, answered.seq)
    .flatMap((event) => (event.kind === "readRequested" ? event.reads : []))
    .findLast(({ id }) => id === answered.action);
  keys.set(answered, read?.name ?? null);
  return read?.name ?? null;
}

/** A node is also stopped if it could not be added. That follows soon after the leader has refused or given up. */
function removalText(
  event: EventOf<"nodeRemoved">,
  history: History,
  { nameOf }: FormatContext,
): RowText {
  const name = nameOf(event.member);
  const outcome =
    outcomes.get(event) ??
    history
      .events(event.seq - maxSearchedEvents, event.seq)
      .flatMap((each) =>
        each.kind === "membershipEnded" && each.action === event.action ? each.outcome.kind : [],
      )
      .join();
  outcomes.set(event, outcome);
  if (outcome === "busy") return claiming("notAdded", `${name} is not added: one change at a time`);
  return outcome === "timedOut"
    ? claiming("notAdded", `${name} is not added: it did not catch up`)
    : { text: `${name} is stopped for good`, claims: [] };
}

const outcomes = new WeakMap<TraceEvent, string>();

/** A step records its input, then a new term, and then a new role. */
function stepDownText(
  { node, seq, term }: EventOf<"roleChanged">,
  history: History,
  { nameOf }: FormatContext,
): RowText {
  const name = nameOf(node);
  const [input, previous] = [history.eventBefore(seq - 1), history.eventBefore(seq)];
  if (previous?.kind === "woke")
    return claiming("notAnswered", `${name} steps down: no majority answers it (check-quorum)`);
  if (previous?.kind === "received" || previous?.kind === "saved")
    return claiming("leftCluster", `${name} steps down: it is no longer a voter`);
  const from = input?.kind === "received" ? history.journey(input.id)?.message.from : undefined;
  return from === undefined
    ? { text: `${name} steps down as leader`, claims: [] }
    : claiming("deposed", `${name} steps down: ${nameOf(from)} has the newer term ${term}`);
}

/** Undefined if the message has had none of these effects. */
function receiptClause(
  message: Message,
  step: NodeStep,
  { nameOf }: FormatContext,
): RowText | undefined {
  const { before, after } = step;
  if (termReasonOf(step, message) === "older") return claiming("oldTerm", "its term is too old");
  if (message.kind === "AppendEntries") {
    if (appendReasonOf(step, message).kind !== "accepted")
      return claiming("noMatch", "no match, so it refuses");
    const rewrite = logRewriteOf(step);
    if (rewrite === undefined) return claiming("logStays", "no conflict, so its log stays");
    return rewrite.hasDeleted
      ? claiming("replaces", "it replaces entries")
      : claiming("appends", "it appends entries");
  }
  if (message.kind === "InstallSnapshot")
    return message.lastIncludedIndex <= before.commitIndex
      ? claiming("oldSnapshot", "it has committed all that, so its state stays")
      : claiming("newSnapshot", "it is newer than its state");
  if (message.kind === "RequestVote") {
    const hasVoted = after.currentTerm === message.term && after.votedFor === message.from;
    if (hasVoted) return claiming("votes", "the sender has its vote");
    const reason = voteReasonOf(before, message);
    const [objection] = reason.kind === "refused" ? reason.objections : [];
    if (objection?.kind === "one-vote-per-term") {
      const text = `it refuses, having voted for ${nameOf(objection.rival)}`;
      return claiming("hasVoted", text);
    }
    return objection && claiming("hasNewerLog", "it refuses, having a newer log");
  }
  if (after.currentTerm > before.currentTerm)
    return claiming("newTerm", `it moves to term ${after.currentTerm}`);
  if (after.role.kind === "leader" && before.role.kind !== "leader")
    return claiming("wins", "it wins");
  if (after.commitIndex > before.commitIndex)
    return claiming("commits", `it commits up to ${after.commitIndex}`);
  return undefined;
}
