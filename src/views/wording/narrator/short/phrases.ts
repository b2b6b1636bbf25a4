import { isStartEntry, typedCommand, valueText } from "../../../../cluster/index.ts";
import {
  slice,
  termAt,
  type Entry,
  type Log,
  type LogIndex,
  type NodeId,
} from "../../../../raft/index.ts";
import type { Translate } from "../../index.ts";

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
export function formatEntryIndexRange(first: LogIndex, last: LogIndex, t: Translate): string {
  if (first === last) return t("entry {0}", first);
  if (first + 1 === last) return t("entries {0} and {1}", first, last);
  return t("entries {0} to {1}", first, last);
}

/** `entry 2 of term 1`, or `entries 2 to 5 of terms 1 to 3`. There is at least one entry. */
export function formatRangeWithTerms(
  first: LogIndex,
  entries: readonly Entry[],
  t: Translate,
): string {
  const range = formatEntryIndexRange(first, first + entries.length - 1, t);
  const terms = entries.map(({ term }) => term);
  const [oldest, newest] = [Math.min(...terms), Math.max(...terms)];
  if (oldest === newest) return t("{0} of term {1}", range, oldest);
  return new Set(terms).size === 2
    ? t("{0} of terms {1} and {2}", range, oldest, newest)
    : t("{0} of terms {1} to {2}", range, oldest, newest);
}

/** Names entries of `log`, with their terms if one of the `others` has another term at such an index. */
export function formatUnambiguousRange(
  { log, others }: { readonly log: Log; readonly others: readonly Log[] },
  first: LogIndex,
  last: LogIndex,
  t: Translate,
): string {
  const entries = slice(log, first, last);
  const isContested = entries.some(({ term }, at) =>
    others.some((other) => (termAt(other, first + at) ?? term) !== term),
  );
  return isContested
    ? formatRangeWithTerms(first, entries, t)
    : formatEntryIndexRange(first, last, t);
}

/** `entry 2 of term 1 (x=1)`; without the brackets if the entry has no client's command. */
export function formatEntryWithIndex(
  { index, entry }: { readonly index: LogIndex; readonly entry: Entry },
  t: Translate,
): string {
  const entryName = formatRangeWithTerms(index, [entry], t);
  const command = entry.kind === "command" ? formatShortEntry(entry, index) : "";
  return command === "" ? entryName : `${entryName} (${command})`;
}

/** What a read has returned: `x is 1`. */
export function formatReadResult(name: string, value: string | null, t: Translate): string {
  if (value === null) return t("{0} is not set", name);
  return t("{0} is {1}", name, valueText(value, maxCommandChars));
}
