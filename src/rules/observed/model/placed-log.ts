import type { LogIndex, Term } from "../../../raft/index.ts";
import type { PlacedLog } from "./facts.ts";
import type { LogEnd } from "./rebuilt-log.ts";

export function lastIndexOf({ start, entries }: PlacedLog): LogIndex {
  return start + entries.length;
}

export function savedEndOf(log: PlacedLog): LogEnd {
  return { index: lastIndexOf(log), term: log.entries.at(-1)?.term ?? log.startTerm };
}

/** The term of an entry; undefined if the log does not hold it. */
export function savedTermAt({ start, entries }: PlacedLog, index: LogIndex): Term | undefined {
  return entries[index - start - 1]?.term;
}
