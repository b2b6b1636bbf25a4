import { isStartEntry, typedCommand, valueText } from "../../../cluster/index.ts";
import {
  slice,
  termAt,
  type Entry,
  type Log,
  type LogIndex,
  type NodeId,
} from "../../../raft/index.ts";

// The parts of sentences about a board.

/** `node1` for `n1`, as the simulator names its nodes. */
export function nodeName(id: NodeId): string {
  return `node${id.slice(1)}`;
}

/** A command or a value is cut to this many characters. */
const maxCommandChars = 40;

/** `x=1` */
export function formatShortCommand(command: string): string {
  return typedCommand(command, maxCommandChars);
}

/** `x=1`, or `no-op`. Empty for an entry with which a node has started, because only its term matters. */
export function formatShortEntry(entry: Entry, index: LogIndex): string {
  if (entry.kind !== "command") return "no-op";
  return isStartEntry(entry, index) ? "" : formatShortCommand(entry.command);
}

/** `entry 2`, `entries 2 and 3` or `entries 2 to 5` */
export function formatEntryIndexRange(first: LogIndex, last: LogIndex): string {
  if (first === last) return `entry ${first}`;
  if (first + 1 === last) return `entries ${first} and ${last}`;
  return `entries ${first} to ${last}`;
}

/** `entry 2 of term 1`, or `entries 2 to 5 of terms 1 to 3`. There is at least one entry. */
export function formatRangeWithTerms(first: LogIndex, entries: readonly Entry[]): string {
  const range = formatEntryIndexRange(first, first + entries.length - 1);
  const terms = entries.map(({ term }) => term);
  const [oldest, newest] = [Math.min(...terms), Math.max(...terms)];
  if (oldest === newest) return `${range} of term ${oldest}`;
  return new Set(terms).size === 2
    ? `${range} of terms ${oldest} and ${newest}`
    : `${range} of terms ${oldest} to ${newest}`;
}

/** Names entries of `log`, with their terms if one of the `others` has another term at such an index. */
export function formatUnambiguousRange(
  { log, others }: { readonly log: Log; readonly others: readonly Log[] },
  first: LogIndex,
  last: LogIndex,
): string {
  const entries = slice(log, first, last);
  const isContested = entries.some(({ term }, at) =>
    others.some((other) => (termAt(other, first + at) ?? term) !== term),
  );
  return isContested ? formatRangeWithTerms(first, entries) : formatEntryIndexRange(first, last);
}

/** `entry 2 of term 1 (x=1)`; without the brackets if the entry has no client's command. */
export function formatEntryWithIndex({
  index,
  entry,
}: {
  readonly index: LogIndex;
  readonly entry: Entry;
}): string {
  const entryName = formatRangeWithTerms(index, [entry]);
  const command = entry.kind === "command" ? formatShortEntry(entry, index) : "";
  return command === "" ? entryName : `${entryName} (${command})`;
}

/** What a read has returned: `x is 1`. */
export function formatReadResult(name: string, value: string | null): string {
  if (value === null) return `${name} is not set`;
  return `${name} is ${valueText(value, maxCommandChars)}`;
}
