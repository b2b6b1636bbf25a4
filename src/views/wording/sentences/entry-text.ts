import { typedCommand } from "../../../cluster/index.ts";
import type { Configuration, Entry, NodeId } from "../../../raft/index.ts";
import type { FormatContext } from "./format-context.ts";

/**
 * The texts of the entries that were shown last. The map is weak, so it keeps no long command in memory. It is
 * replaced when it is full, because adding to a large WeakMap can block the process for 100 ms.
 */
let shown = { texts: new WeakMap<Entry, string>(), count: 0 };
const maxShown = 2000;
const entryTextLength = 200;

/**
 * The content of an entry, as a user types it: `x=1`. The entry with which a leader begins its term
 * has two names: the editor's and the paper's.
 */
export function entryText(entry: Entry, format: FormatContext): string {
  if (entry.kind === "noOp") return "empty (no-op)";
  if (entry.kind === "configuration") {
    return `members ${configurationText(entry.configuration, format)}`;
  }
  let text = shown.texts.get(entry);
  if (text === undefined) {
    if (shown.count === maxShown) shown = { texts: new WeakMap(), count: 0 };
    text = commandText(entry.command);
    shown.texts.set(entry, text);
    shown.count++;
  }
  return text;
}

/** The same for a cell or a message on the panel, which has no room for the names of a configuration. */
export function shortEntryText(entry: Entry, format: FormatContext): string {
  if (entry.kind !== "configuration") return entryText(entry, format);
  const { voters, outgoing, learners } = entry.configuration;
  if (outgoing.length > 0) return `${outgoing.length}→${voters.length} voters`;
  if (learners.length > 0)
    return learners.length === 1 ? "1 learner" : `${learners.length} learners`;
  return voters.length === 1 ? "1 voter" : `${voters.length} voters`;
}

/** A command as a user types it. A long command is cut to `maxChars` characters. */
export function commandText(command: string, maxChars = entryTextLength): string {
  return typedCommand(command, maxChars);
}

/** `n1 n2 n3`, or `n1 n2 n3 → n1 n2` during a change of the members. Learners follow after a plus. */
export function configurationText(
  { voters, outgoing, learners }: Configuration,
  format: FormatContext,
): string {
  const names = (nodes: readonly NodeId[]): string => nodes.map(format.nameOf).join(" ");
  const old = outgoing.length === 0 ? "" : `${names(outgoing)} → `;
  const added = learners.length === 0 ? "" : ` + ${names(learners)}`;
  return `${old}${names(voters)}${added}`;
}

export function entriesText(count: number): string {
  return count === 1 ? "1 entry" : `${count} entries`;
}
