import { counted } from "../../../cluster/index.ts";
import {
  simpleConfiguration,
  unreachable,
  type AppendOutcome,
  type Message,
  type NodeId,
} from "../../../raft/index.ts";
import type { NodeNumber, Reply } from "../observed/index.ts";
import type { TracedCall } from "./calls.ts";
import type { Fields } from "./field-lookup.ts";
import type { FieldValue } from "./field-value.ts";

/** Turns the request into a message of the paper. A value that the student does not send becomes 0. */
export function requestMessage(
  call: TracedCall,
  members: readonly NodeId[],
  nameOf = idOf,
): Message {
  const { shown: request } = call;
  const envelope = { from: nameOf(call.from), to: nameOf(call.to), term: count(request.term) };
  switch (request.kind) {
    case "RequestVote":
    case "PreVote": {
      const [lastLogIndex, lastLogTerm] = [count(request.lastLogIndex), count(request.lastLogTerm)];
      return { kind: request.kind, ...envelope, lastLogIndex, lastLogTerm };
    }
    case "AppendEntries":
      return {
        kind: "AppendEntries",
        ...envelope,
        prevLogIndex: count(request.prevLogIndex),
        prevLogTerm: count(request.prevLogTerm),
        entries: request.entries,
        leaderCommit: count(request.leaderCommit),
      };
    case "InstallSnapshot":
      return {
        kind: "InstallSnapshot",
        ...envelope,
        lastIncludedIndex: count(request.lastIncludedIndex),
        lastIncludedTerm: count(request.lastIncludedTerm),
        configuration: simpleConfiguration(members),
        offset: 0,
        data: "",
        done: true,
      };
    default:
      return unreachable(request);
  }
}

export function replyMessage(
  { from, to, shown: request }: TracedCall,
  reply: Reply,
  nameOf = idOf,
): Message {
  const isGranted = reply.isGranted === true;
  // A vote is for the term of the request. A student's reply may lack the term, or have the one before it.
  const term = isGranted && request.kind === "RequestVote" ? request.term : reply.term;
  const envelope = { from: nameOf(to), to: nameOf(from), term: count(term) };
  switch (request.kind) {
    case "RequestVote":
      return { kind: "RequestVoteReply", ...envelope, voteGranted: isGranted };
    case "PreVote":
      return { kind: "PreVoteReply", ...envelope, voteGranted: isGranted };
    case "AppendEntries": {
      const prevLogIndex = count(request.prevLogIndex);
      // Each student reports the position of the conflict in another way, so we always give prevLogIndex.
      const refusal = { prevLogIndex, conflictTerm: null, conflictIndex: prevLogIndex };
      const matchIndex = prevLogIndex + request.entries.length;
      const outcome: AppendOutcome = isGranted
        ? { success: true, matchIndex }
        : { success: false, ...refusal };
      return { kind: "AppendEntriesReply", ...envelope, outcome };
    }
    case "InstallSnapshot": {
      const lastIncludedIndex = count(request.lastIncludedIndex);
      const outcome = { kind: "installed" } as const;
      return { kind: "InstallSnapshotReply", ...envelope, lastIncludedIndex, outcome };
    }
    default:
      return unreachable(request);
  }
}

export function idOf(node: NodeNumber): NodeId {
  return `n${node}`;
}

/** Some students use -1 before the first entry, where the paper has 0. */
function count(value: number | undefined): number {
  return Math.max(value ?? 0, 0);
}

/** In characters. Longer values are cut. */
const maxTextLength = 60;

/** The student's field names, each with its value as a short text. */
export function abbreviateFields(
  fields: Fields,
): readonly (readonly [name: string, value: string])[] {
  return Object.keys(fields).map((name) => [name, shortText(fields[name] ?? null)]);
}

function shortText(value: FieldValue): string {
  if (typeof value === "number" || typeof value === "boolean") return String(value);
  if (Array.isArray(value) && value.length > 0) return counted(value.length, "element");
  const text = typeof value === "string" ? value : JSON.stringify(value);
  return text.length <= maxTextLength ? text : `${text.slice(0, maxTextLength)}…`;
}
