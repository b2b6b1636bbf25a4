import { typedCommand, valueText } from "../../cluster/index.ts";
import type { Entry, LogIndex, NodeId } from "../../raft/index.ts";
import { isStartEntry } from "../../sources/scenario/index.ts";
import type { Say } from "../../views/wording/index.ts";

// The parts of sentences that several files of this folder use.

/** `node1` for `n1`, as the simulator names its nodes. */
export function nodeName(id: NodeId): string {
  return `node${id.slice(1)}`;
}

/** A command or a value is cut to this many characters. */
const longest = 40;

/** `x=1` */
export function commandWords(command: string): string {
  return typedCommand(command, longest);
}

/** `x=1`, or `no-op`. Empty for an entry with which a node has started, because only its term matters. */
export function entryWords(entry: Entry, index: LogIndex): string {
  if (entry.kind !== "command") return "no-op";
  return isStartEntry(entry, index) ? "" : commandWords(entry.command);
}

/** `entry 2`, `entries 2 and 3` or `entries 2 to 5` */
export function rangeWords(first: LogIndex, last: LogIndex, say: Say): string {
  if (first === last) return say("entry {0}", first);
  if (first + 1 === last) return say("entries {0} and {1}", first, last);
  return say("entries {0} to {1}", first, last);
}

/** What a read has returned: `x is 1`. */
export function readWords(name: string, value: string | null, say: Say): string {
  if (value === null) return say("{0} is not set", name);
  return say("{0} is {1}", name, valueText(value, longest));
}
