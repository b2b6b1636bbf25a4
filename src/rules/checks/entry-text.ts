import { unreachable, type Entry } from "../../raft/index.ts";

/** A sentence shows at most this many characters of a command. Readers can see the rest in the log. */
const limit = 60;

/** The words for an entry in a sentence. */
export function quotedEntry(entry: Entry): string {
  switch (entry.kind) {
    case "noOp":
      return `the no-op of term ${entry.term}`;
    case "configuration":
      return `a configuration of term ${entry.term}`;
    case "command":
      return `${quotedCommand(entry.command)} of term ${entry.term}`;
    default:
      return unreachable(entry);
  }
}

export function quotedCommand(command: string): string {
  return command.length > limit ? `“${command.slice(0, limit)}…”` : `“${command}”`;
}
