import {
  firstDifference,
  ignores,
  lastIndex,
  lastTerm,
  leaderOf,
  termAt,
  type LogIndex,
} from "../../../../raft/index.ts";
import {
  byRule,
  bySection,
  endText,
  entriesText,
  hasDrawnTimeout,
  metBy,
  type Explanation,
  type MessageOfKind,
} from "./explanation.ts";
import type { NodeStep } from "../../../../trace/index.ts";

// Explains what a node does with its leader's AppendEntries (§5.3).

type Request = MessageOfKind<"AppendEntries">;

export function explainAppendEntries(step: NodeStep, request: Request): readonly Explanation[] {
  const { before, after } = step;
  if (request.term > after.currentTerm) return [];
  const old = refusedAsOld(step, request);
  if (old !== undefined) return [old];
  if (after.role.kind === "leader") return [rivalIgnored(step, request)];
  const followed = explainLeaderHeard(step, request);
  const mismatch = mismatchIn(step, request);
  if (mismatch !== undefined) return [...followed, mismatch];
  const log = before.log === after.log ? heldAlready(step, request) : logChange(step, request);
  return [...followed, ...log, ...explainFollowersCommit(step, request)];
}

/**
 * Explains why a node refuses entries or a snapshot from an older term: the sender is no longer the
 * leader (§5.1).
 */
export function refusedAsOld(
  step: NodeStep,
  { kind, from, term }: Request | MessageOfKind<"InstallSnapshot">,
): Explanation | undefined {
  const { id, currentTerm } = step.before;
  if (term >= currentTerm || hasDrawnTimeout(step)) return undefined;
  const text = `${id} rejects the ${kind} from ${from}: it is from term ${term} and ${id} is in term ${currentTerm}, so ${from} is a stale leader.`;
  return byRule("old-terms-are-refused", text);
}

/** Explains a request from a second leader of the term. Only a rule that is left out makes that possible. */
export function rivalIgnored(
  { before }: NodeStep,
  { kind, from, term }: Request | MessageOfKind<"InstallSnapshot">,
): Explanation {
  const text = `${before.id} ignores the ${kind} from ${from}: both are leaders of term ${term}, and a leader steps down only for a newer term.`;
  return bySection("§5.2", text);
}

/** Explains the first message that a node gets from a new leader (§5.2). */
export function explainLeaderHeard(
  step: NodeStep,
  message: Request | MessageOfKind<"InstallSnapshot">,
): readonly Explanation[] {
  const met = metBy(step, message);
  const { from, term } = message;
  if (met.role.kind === "leader" || leaderOf(met) === from) return [];
  const text =
    met.role.kind === "candidate"
      ? `${met.id} gives up its election: ${from} has won term ${term}.`
      : `${met.id} follows ${from}, the leader of term ${term}.`;
  return [bySection("§5.2", text)];
}

/**
 * Explains why a node refuses new entries: its log lacks the leader's entry directly before them. If it
 * had that entry, all earlier entries would be the same, too.
 */
function mismatchIn({ before }: NodeStep, request: Request): Explanation | undefined {
  const { id, log } = before;
  const { from, prevLogIndex, prevLogTerm } = request;
  const term = termAt(log, prevLogIndex);
  // A snapshot has only committed entries, and every leader has those.
  if (prevLogIndex < log.start || term === prevLogTerm) return undefined;
  if (term !== undefined && ignores(before, "previous-entry-matches")) return undefined;
  const refusal = `${id} rejects the AppendEntries from ${from}`;
  const text =
    term === undefined
      ? `${refusal}: it lacks the preceding entry, ${prevLogIndex}. Its log ${endText(lastIndex(log), lastTerm(log))}.`
      : `${refusal}: the preceding entry, ${prevLogIndex}, is from term ${term} in its log but from term ${prevLogTerm} in ${from}'s.`;
  return byRule("previous-entry-matches", text);
}

/** Explains why a node removes nothing: the request came late or twice, and the log has grown since. */
function heldAlready({ before }: NodeStep, request: Request): readonly Explanation[] {
  const { id, log } = before;
  const { prevLogIndex, entries } = request;
  const last = prevLogIndex + entries.length;
  const isHeld = entries.every(({ term }, at) => {
    const index = prevLogIndex + 1 + at;
    return index <= log.start || termAt(log, index) === term;
  });
  if (entries.length === 0 || !isHeld) return [];
  const held = `${id} already has ${entriesText(prevLogIndex + 1, last)}`;
  const text =
    last < lastIndex(log)
      ? `${held}, and keeps the rest of its log, up to entry ${lastIndex(log)}: nothing conflicts.`
      : `${held}: the request changes nothing.`;
  return [byRule("only-conflicts-truncate", text)];
}

function logChange({ before, after }: NodeStep, { from }: Request): readonly Explanation[] {
  const { id } = before;
  const first = firstDifference(before.log, after.log);
  const found: Explanation[] = [];
  if (first <= lastIndex(before.log)) {
    found.push(byRule("conflicts-are-replaced", dropText({ before, after }, first, from)));
  }
  if (first > lastIndex(after.log)) return found;
  const added = `${id} appends ${entriesText(first, lastIndex(after.log))}`;
  const term = termAt(after.log, first - 1) ?? 0;
  const text =
    first === 1
      ? `${added} at the start of its log.`
      : `${added}: the preceding entry, ${first - 1}, is from term ${term} both in its log and in ${from}'s.`;
  return [...found, byRule("previous-entry-matches", text)];
}

function dropText(
  { before, after }: Pick<NodeStep, "before" | "after">,
  first: LogIndex,
  leader: string,
): string {
  const last = lastIndex(before.log);
  const [own, other] = [termAt(before.log, first), termAt(after.log, first)];
  const dropped = `${before.id} deletes ${entriesText(first, last)}`;
  // If the node ignores the rule `only-conflicts-truncate`, it drops entries without any conflict.
  if (other === undefined || own === other) return `${dropped}.`;
  const which = first === last ? "it" : `entry ${first}`;
  return `${dropped}: ${which} is from term ${own} in its log but from term ${other} in ${leader}'s.`;
}

/**
 * Explains why a follower may commit less than its leader. Its log can have entries of another leader
 * after those in the request, and it must not commit them.
 */
function explainFollowersCommit(
  { before, after }: NodeStep,
  { from, leaderCommit }: Request,
): readonly Explanation[] {
  const { commitIndex } = after;
  if (commitIndex === before.commitIndex) return [];
  const committed = `${before.id} advances its commit index to ${commitIndex}`;
  const text =
    commitIndex < leaderCommit
      ? `${committed}: ${from} has committed up to entry ${leaderCommit}, but this request shows only that their logs match up to entry ${commitIndex}.`
      : `${committed}: ${from} has committed that far.`;
  return [bySection("§5.3", text)];
}
