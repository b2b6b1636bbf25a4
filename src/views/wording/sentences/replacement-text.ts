import { unreachable } from "../../../raft/index.ts";
import type { Replacement } from "../../../trace/index.ts";
import { joinWithAnd } from "../index.ts";
import { commandText } from "./entry-text.ts";
import type { FormatContext } from "./format-context.ts";

const maxNamed = 3;
const commandLength = 40;

/** What became of commands that vanished from a node's log, as a sentence. */
export function overwrittenCommandsText(
  { node, fate, commands }: Replacement,
  format: FormatContext,
): string {
  const named = commands.length > maxNamed ? commands.slice(0, maxNamed - 1) : commands;
  const texts = named.map(({ entry }) => commandText(entry.command, commandLength));
  const others = commands.length - named.length;
  const what = joinWithAnd(others === 0 ? texts : [...texts, `${others} more commands`]);
  const [name, isOne] = [format.nameOf(node), commands.length === 1];
  switch (fate) {
    case "neverCommitted":
      return isOne
        ? `${what} was never committed, and was replaced on ${name}.`
        : `${what} were never committed, and were replaced on ${name}.`;
    case "resubmitted":
      return isOne
        ? `${what} was replaced on ${name}, but the client had also sent it to a newer leader.`
        : `${what} were replaced on ${name}, but had also been sent to a newer leader.`;
    case "committed":
      return isOne
        ? `${what} was committed, but ${name} deleted it from its log.`
        : `${what} were committed, but ${name} deleted them from its log.`;
    case "unknown":
      return `${name} deleted ${what} from its log.`;
    default:
      return unreachable(fate);
  }
}
