import {
  firstDifference,
  ignores,
  lastIndex,
  leaderOf,
  termAt,
  type Log,
  type LogIndex,
  type Term,
} from "../../raft/index.ts";
import {
  stateAfterTermUpdate,
  termReasonOf,
  type MessageOfKind,
  type NodeStep,
} from "./node-step.ts";

/** What a node makes of the sender of entries or of a snapshot (§5.1, §5.2). */
export type SenderReason =
  | { readonly kind: "termNotAdopted" }
  | { readonly kind: "refusedAsOld" }
  /** Both lead the same term. Only a rule that is left out makes that possible. */
  | { readonly kind: "rival" }
  | {
      readonly kind: "followed";
      /** The sender's term is older, and the node leaves out the rule against that. */
      readonly isOld: boolean;
      /** What the node was, after it had adopted the sender's term. */
      readonly was: "leader" | "candidate" | "follower" | "sendersFollower";
    };

export function senderReasonOf(
  step: NodeStep,
  request: MessageOfKind<"AppendEntries" | "InstallSnapshot">,
): SenderReason {
  const term = termReasonOf(step, request);
  if (term === "notAdopted") return { kind: "termNotAdopted" };
  const isOld = term === "older";
  const acceptsOldTerm =
    request.kind === "AppendEntries" && ignores(step.before, "old-terms-are-refused");
  if (isOld && !acceptsOldTerm) return { kind: "refusedAsOld" };
  if (step.after.role.kind === "leader") return { kind: "rival" };
  const state = stateAfterTermUpdate(step, request);
  const was = leaderOf(state) === request.from ? "sendersFollower" : state.role.kind;
  return { kind: "followed", isOld, was };
}

/** Why a node that follows the sender accepts or rejects its entries (§5.3). */
export type AppendReason =
  | { readonly kind: "lacksPrevious" }
  | { readonly kind: "previousDiffers"; readonly ownTerm: Term }
  | AcceptedEntries;

export interface AcceptedEntries {
  readonly kind: "accepted";
  /** The node's own term at prevLogIndex, if it is not prevLogTerm: the node leaves that rule out. */
  readonly despiteTerm: Term | undefined;
  /** The first entry of the request that the log lacks. Undefined if it has them all. */
  readonly firstNew: NewEntry | undefined;
}

interface NewEntry {
  readonly index: LogIndex;
  readonly term: Term;
  /** The term of the node's own entry at this index, which conflicts. Undefined if its log ends earlier. */
  readonly ownTerm: Term | undefined;
}

export function appendReasonOf(
  { before }: NodeStep,
  request: MessageOfKind<"AppendEntries">,
): AppendReason {
  const { log } = before;
  const { prevLogIndex, prevLogTerm } = request;
  // A snapshot has only committed entries, and every leader has those.
  const ownTerm = prevLogIndex < log.start ? prevLogTerm : termAt(log, prevLogIndex);
  if (ownTerm === undefined) return { kind: "lacksPrevious" };
  const despiteTerm = ownTerm === prevLogTerm ? undefined : ownTerm;
  if (despiteTerm !== undefined && !ignores(before, "previous-entry-matches")) {
    return { kind: "previousDiffers", ownTerm };
  }
  return { kind: "accepted", despiteTerm, firstNew: firstNewEntry(log, request) };
}

function firstNewEntry(
  log: Log,
  { prevLogIndex, entries }: MessageOfKind<"AppendEntries">,
): NewEntry | undefined {
  for (const [at, { term }] of entries.entries()) {
    const index = prevLogIndex + 1 + at;
    const ownTerm = termAt(log, index);
    if (index > log.start && ownTerm !== term) return { index, term, ownTerm };
  }
  return undefined;
}

/** From the index `first` on, a step has deleted the old entries of the log, or appended new ones, or both. */
interface LogRewrite {
  readonly first: LogIndex;
  readonly hasDeleted: boolean;
  readonly hasAppended: boolean;
}

/** Undefined if the step has not written to the log. */
export function logRewriteOf({ before, after }: NodeStep): LogRewrite | undefined {
  if (before.log === after.log) return undefined;
  const first = firstDifference(before.log, after.log);
  return {
    first,
    hasDeleted: first <= lastIndex(before.log),
    hasAppended: first <= lastIndex(after.log),
  };
}
