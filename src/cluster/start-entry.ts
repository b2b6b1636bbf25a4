import { sameEntry, type Entry, type LogIndex, type Term } from "../raft/index.ts";

/** An entry that a scenario puts into a log before its run. The same index and term give the same entry. */
export function startEntry(index: LogIndex, term: Term): Entry {
  return { kind: "command", term, command: `{"entry": "${index} of term ${term}"}` };
}

/** Whether a node has started with this entry. Only its term has a meaning then. */
export function isStartEntry(entry: Entry, index: LogIndex): boolean {
  return sameEntry(entry, startEntry(index, entry.term));
}
