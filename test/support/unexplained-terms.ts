import {
  lastIndex,
  lastTerm,
  type Log,
  type Message,
  type NodeId,
  type Term,
} from "../../src/raft/index.ts";
import { emptyView, viewAfter, type MessageId, type TraceEvent } from "../../src/trace/index.ts";

/**
 * The terms between `from` and `to` that passed without a leader, though the trace does not tell
 * why. There are three reasons. Several candidates shared the votes. Or a lone candidate had no
 * majority yet when its term ended, because requests or votes came too late: on a busy machine a
 * message can take longer than an election timeout. Or the voters had newer logs (§5.4.1). Lost
 * messages are no reason.
 */
export function unexplainedTerms(
  events: readonly TraceEvent[],
  from: Term,
  to: Term,
): readonly Term[] {
  const terms = Array.from({ length: Math.max(to - from - 1, 0) }, (_, i) => from + 1 + i);
  return terms.filter((term) => {
    const [candidate, ...others] = candidatesOf(events, term);
    if (candidate === undefined) return true;
    return others.length === 0 && !isExcused(events, candidate, term);
  });
}

function candidatesOf(events: readonly TraceEvent[], term: Term): ReadonlySet<NodeId> {
  return new Set(
    events.flatMap((event) =>
      event.kind === "roleChanged" && event.role === "candidate" && event.term === term
        ? [event.node]
        : [],
    ),
  );
}

/** True if the candidate would have had a majority but for late messages and newer logs. */
function isExcused(events: readonly TraceEvent[], candidate: NodeId, term: Term): boolean {
  const messages = new Map<MessageId, Message>();
  for (const event of events) if (event.kind === "sent") messages.set(event.id, event.message);
  const terms = new Map<NodeId, Term>();
  const hasLeft = (node: NodeId) => (terms.get(node) ?? 0) > term;
  const voters = new Set([candidate]);
  const excused = new Set<NodeId>();
  let view = emptyView;
  for (const event of events) {
    view = viewAfter(view, event);
    if (event.kind === "started") terms.set(event.node, event.saved.currentTerm);
    if (event.kind === "termChanged") terms.set(event.node, event.term);
    if (event.kind !== "received") continue;
    const message = messages.get(event.id);
    if (message?.term !== term) continue;
    if (message.kind === "RequestVote") {
      const log = view.nodes.get(event.node)?.log;
      const isLate = hasLeft(event.node) || hasLeft(candidate);
      if (isLate || (log !== undefined && isNewer(log, message))) excused.add(event.node);
    }
    if (message.kind === "RequestVoteReply" && message.voteGranted) {
      (hasLeft(candidate) ? excused : voters).add(message.from);
    }
  }
  const majority = Math.floor(terms.size / 2) + 1;
  return voters.size < majority && new Set([...voters, ...excused]).size >= majority;
}

function isNewer(log: Log, request: Extract<Message, { kind: "RequestVote" }>): boolean {
  return (lastTerm(log) - request.lastLogTerm || lastIndex(log) - request.lastLogIndex) > 0;
}
