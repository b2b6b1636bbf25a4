import type { LogIndex, Term } from "../../../../raft/index.ts";
import type { IndexedLog } from "./facts.ts";
import type { LogEnd } from "./rebuilt-log.ts";

export function lastIndexOf({ start, entries }: IndexedLog): LogIndex {
  return start + entries.length;
}

export function savedLogEnd(log: IndexedLog): LogEnd {
  return { index: lastIndexOf(log), term: log.entries.at(-1)?.term ?? log.startTerm };
}

/** The term of an entry; undefined if the log does not hold it. */
export function savedTermAt({ start, entries }: IndexedLog, index: LogIndex): Term | undefined {
  return entries[index - start - 1]?.term;
}
