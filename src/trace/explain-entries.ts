import {
  firstDifference,
  ignores,
  lastIndex,
  lastTerm,
  leaderOf,
  termAt,
  type LogIndex,
} from "../raft/index.ts";
import {
  byRule,
  bySection,
  endText,
  entriesText,
  hasDrawnTimeout,
  metBy,
  type Explanation,
  type MessageOfKind,
  type SeenStep,
} from "./explanation.ts";

// Explains what a node does with its leader's AppendEntries (§5.3).

type Request = MessageOfKind<"AppendEntries">;

export function explainAppendEntries(step: SeenStep, request: Request): readonly Explanation[] {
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
  step: SeenStep,
  { kind, from, term }: Request | MessageOfKind<"InstallSnapshot">,
): Explanation | undefined {
  const { id, currentTerm } = step.before;
  if (term >= currentTerm || hasDrawnTimeout(step)) return undefined;
  const text = `${id} refuses the ${kind} of ${from}: it is of term ${term}, and ${id} is in term ${currentTerm}, so ${from} leads no more.`;
  return byRule("old-terms-are-refused", text);
}

/** Explains a request from a second leader of the term. Only a rule that is left out makes that possible. */
export function rivalIgnored(
  { before }: SeenStep,
  { kind, from, term }: Request | MessageOfKind<"InstallSnapshot">,
): Explanation {
  const text = `${before.id} ignores the ${kind} from ${from}: both are leaders of term ${term}, and a leader steps down only for a newer term.`;
  return bySection("§5.2", text);
}

/** Explains the first message that a node gets from a new leader (§5.2). */
export function explainLeaderHeard(
  step: SeenStep,
  message: Request | MessageOfKind<"InstallSnapshot">,
): readonly Explanation[] {
  const met = metBy(step, message);
  const { from, term } = message;
  if (met.role.kind === "leader" || leaderOf(met) === from) return [];
  const text =
    met.role.kind === "candidate"
      ? `${met.id} stands no longer: ${from} has won the election of term ${term}.`
      : `${met.id} follows ${from}, which leads term ${term}.`;
  return [bySection("§5.2", text)];
}

/**
 * Explains why a node refuses new entries: its log lacks the leader's entry directly before them. If it
 * had that entry, all earlier entries would be the same, too.
 */
function mismatchIn({ before }: SeenStep, request: Request): Explanation | undefined {
  const { id, log } = before;
  const { from, prevLogIndex, prevLogTerm } = request;
  const term = termAt(log, prevLogIndex);
  // A snapshot has only committed entries, and every leader has those.
  if (prevLogIndex < log.start || term === prevLogTerm) return undefined;
  if (term !== undefined && ignores(before, "previous-entry-matches")) return undefined;
  const refusal = `${id} refuses what ${from} sends behind entry ${prevLogIndex}`;
  const text =
    term === undefined
      ? `${refusal}, for it lacks that one: its log ${endText(lastIndex(log), lastTerm(log))}.`
      : `${refusal}: that one is of term ${term} here, and of term ${prevLogTerm} in the log of ${from}.`;
  return byRule("previous-entry-matches", text);
}

/** Explains why a node removes nothing: the request came late or twice, and the log has grown since. */
function heldAlready({ before }: SeenStep, request: Request): readonly Explanation[] {
  const { id, log } = before;
  const { prevLogIndex, entries } = request;
  const last = prevLogIndex + entries.length;
  const isHeld = entries.every(({ term }, at) => {
    const index = prevLogIndex + 1 + at;
    return index <= log.start || termAt(log, index) === term;
  });
  if (entries.length === 0 || !isHeld) return [];
  const held = `${id} has ${entriesText(prevLogIndex + 1, last)} already`;
  const text =
    last < lastIndex(log)
      ? `${held}, and keeps what follows, up to entry ${lastIndex(log)}: nothing conflicts.`
      : `${held}: the request changes nothing.`;
  return [byRule("only-conflicts-truncate", text)];
}

function logChange({ before, after }: SeenStep, { from }: Request): readonly Explanation[] {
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
      ? `${added}, the first of the log.`
      : `${added}: the entry before, ${first - 1}, is of term ${term} here and in the log of ${from}.`;
  return [...found, byRule("previous-entry-matches", text)];
}

function dropText(
  { before, after }: Pick<SeenStep, "before" | "after">,
  first: LogIndex,
  leader: string,
): string {
  const last = lastIndex(before.log);
  const [own, other] = [termAt(before.log, first), termAt(after.log, first)];
  const dropped = `${before.id} drops ${entriesText(first, last)}`;
  // If the node ignores the rule `only-conflicts-truncate`, it drops entries without any conflict.
  if (other === undefined || own === other) return `${dropped}.`;
  const which = first === last ? "it" : `entry ${first}`;
  return `${dropped}: ${which} is of term ${own} here, and of term ${other} in the log of ${leader}.`;
}

/**
 * Explains why a follower may commit less than its leader. Its log can have entries of another leader
 * after those in the request, and it must not commit them.
 */
function explainFollowersCommit(
  { before, after }: SeenStep,
  { from, leaderCommit }: Request,
): readonly Explanation[] {
  const { commitIndex } = after;
  if (commitIndex === before.commitIndex) return [];
  const committed = `${before.id} takes ${entriesText(before.commitIndex + 1, commitIndex)} to be committed`;
  const text =
    commitIndex < leaderCommit
      ? `${committed}: ${from} has committed up to ${leaderCommit}, but this request vouches for no more.`
      : `${committed}: ${from} has committed up to there.`;
  return [bySection("§5.3", text)];
}
