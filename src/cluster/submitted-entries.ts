import { lastIndex, slice, type Entry, type Log, type LogIndex } from "../raft/index.ts";

/** The panel counts each log again when it changes, so a longer log would take too long. */
const maxCounted = 2000;

/**
 * How many entries up to an index were submitted by a client. Null if the log lacks some of these entries, or
 * if there are too many to count.
 */
export function submittedCount(log: Log, upTo: LogIndex = lastIndex(log)): number | null {
  if (log.start > 0 || upTo > lastIndex(log) || upTo > maxCounted) return null;
  return slice(log, 1, upTo).filter(isSubmitted).length;
}

/** A node's `.log` has the command `{}` for a leader's empty entry, and for a change of the members. */
export function isSubmitted(entry: Entry): boolean {
  return entry.kind === "command" && entry.command !== "{}";
}
