import { compacted, entryAt, type Amount, type Log, type LogIndex } from "../raft/index.ts";

/**
 * A view keeps this much of the entries that a snapshot has replaced, or up to twice as much. A cluster may run
 * for a whole day, and all its entries would fill the memory.
 */
const kept: Amount = { entries: 10_000, characters: 4_000_000 };

/** A node may take a snapshot after every entry. To save time, we count characters once in this many entries. */
const countEvery = 64;

/** The log that a view keeps when the start of the node's own log moves from `before` to `logStart`. */
export function withoutOldest(log: Log, before: LogIndex, logStart: LogIndex): Log {
  const isLong = logStart - log.start >= 2 * kept.entries;
  const shorter = isLong ? compacted(log, logStart - kept.entries) : log;
  if (Math.floor(before / countEvery) === Math.floor(logStart / countEvery)) return shorter;
  let characters = 0;
  let start = logStart;
  for (let index = logStart; index > shorter.start; index--) {
    if (characters < kept.characters) start = index - 1;
    const entry = entryAt(shorter, index);
    if (entry?.kind === "command") characters += entry.command.length;
    if (characters >= 2 * kept.characters) return compacted(shorter, start);
  }
  return shorter;
}
