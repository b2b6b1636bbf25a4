import type { Message, NodeId } from "../../../../../src/raft/index.ts";
import type {
  Call,
  ClusterFact,
  UntimedFact,
  Request,
} from "../../../../../src/features/message-checks/observed/index.ts";
import type { MessageId, TraceEvent } from "../../../../../src/trace/index.ts";

/**
 * Turns the trace of our own nodes into the facts that a recording of them would have. Our nodes send messages
 * and make no calls, so a reply is matched with the request that has caused it.
 */
export function stormFacts(onFact: (fact: ClusterFact) => void): (event: TraceEvent) => void {
  let members: readonly NodeId[] = [];
  const calls = new Map<MessageId, Call>();
  /** The requests that each node has got and not answered yet, oldest first. */
  const open = new Map<NodeId, Call[]>();
  return (event) => {
    const emit = (happened: UntimedFact): void => onFact({ time: event.time, ...happened });
    if (event.kind === "duplicated") {
      const call = calls.get(event.id);
      if (call !== undefined && call.reply === undefined) calls.set(event.copy, call);
    }
    if (event.node === null) return;
    if (event.kind === "started" && members.length === 0) ({ members } = event);
    const node = members.indexOf(event.node);
    if (event.kind === "started") emit({ kind: "appeared", node, members: members.length });
    if (event.kind === "crashed" || event.kind === "failed") {
      open.delete(event.node);
      emit({ kind: "crashed", node });
    }
    if (event.kind === "applied") {
      for (const [at, entry] of event.entries.entries()) {
        if (entry.kind !== "command") continue;
        emit({ kind: "applied", node, index: event.first + at, command: entry.command });
      }
    }
    const arrived = event.kind === "received" ? calls.get(event.id) : undefined;
    if (arrived?.reply !== undefined) {
      arrived.returned = { time: event.time, isOk: true };
      emit({ kind: "returned", call: arrived });
    } else if (arrived !== undefined) {
      // The network may deliver a request twice, and each time is a call of its own.
      const call = { ...arrived };
      open.set(event.node, [...(open.get(event.node) ?? []), call]);
      emit({ kind: "arrived", call });
    }
    if (event.kind !== "sent") return;
    const { id, message } = event;
    const other = members.indexOf(message.to);
    if (message.kind === "RequestVote" || message.kind === "AppendEntries") {
      const request: Request = message;
      const call = { from: node, to: other, method: message.kind, request };
      calls.set(id, call);
      emit({ kind: "called", call });
    }
    const waiting = open.get(event.node) ?? [];
    const at = waiting.findIndex((call) => call.from === other && isReplyTo(message, call.request));
    const [call] = at === -1 ? [] : waiting.splice(at, 1);
    if (call === undefined) return;
    call.reply = { term: message.term, isGranted: isGranted(message) };
    calls.set(id, call);
    emit({ kind: "answered", call });
  };
}

function isReplyTo(reply: Message, request: Request): boolean {
  if (reply.kind !== `${request.kind}Reply` || reply.term < request.term) return false;
  if (isGranted(reply) && reply.term !== request.term) return false;
  if (reply.kind !== "AppendEntriesReply" || request.kind !== "AppendEntries") return true;
  const { outcome } = reply;
  if (!outcome.success) return outcome.prevLogIndex === request.prevLogIndex;
  return outcome.matchIndex === (request.prevLogIndex ?? 0) + (request.entries?.length ?? 0);
}

function isGranted(reply: Message): boolean {
  if (reply.kind === "AppendEntriesReply") return reply.outcome.success;
  return reply.kind === "RequestVoteReply" && reply.voteGranted;
}
