import { resultOf } from "../../../cluster/index.ts";
import { rangeInLine } from "../../file-text/index.ts";
import {
  readDocument,
  textOfLine,
  type LogDocument,
  type PastedState,
} from "../documents/documents.ts";
import type { LineUse, TextPart } from "../documents/line-use.ts";
import { nodeNameOfPart } from "../documents/node-name.ts";
import type { CutText } from "./text-parts.ts";

/** A state machine holds the user's keys, which may be "term" and "command". So its part has no log. */
export function showsNodeState({ heading }: TextPart): boolean {
  const { names = [] } = heading ?? {};
  return names.length > 0 && names.every((name) => /\.(?:storage|state_machine)$/i.test(name));
}

/** Reads the `.storage` or `.state_machine` that a part shows, and marks its lines. Undefined if it shows no whole one. */
export function readPastedState(
  log: LogDocument,
  { kinds, parts }: CutText,
  part: TextPart,
  uses: LineUse[],
): PastedState | undefined {
  const { names: [name = ""] = [], isJoined, coverage } = part.heading ?? {};
  if (!showsNodeState(part) || isJoined !== false || coverage === "filtered") return undefined;
  const lines: number[] = [];
  for (let line = part.from; line < part.to; line++) {
    const isFirst = lines.length === 0 && textOfLine(log, line).trimStart().startsWith("{");
    if (isFirst || (kinds[line] === "continued" && lines.at(-1) === line - 1)) lines.push(line);
  }
  const kind = /\.storage$/i.test(name) ? "storage" : "stateMachine";
  // An empty file prints nothing, so its command stands for it.
  const isEmpty = kind === "storage" && printsNothing(part, parts, kinds);
  const [first] = isEmpty ? [part.from - 1] : lines;
  // The terminal may have wrapped a long line, and `head` may have cut an indented file.
  const mayBeCut = coverage !== "whole" || (kinds[(first ?? 0) + 1] ?? "blank") === "text";
  if (first === undefined || (kinds[first] === "damaged" && mayBeCut)) return undefined;
  const printed = lines.map((line) => textOfLine(log, line)).join("\n");
  // These files end without a newline, so the next prompt may follow in the same line.
  const text = printed.slice(0, printed.lastIndexOf("}") + 1 || undefined);
  const file = {
    file: `${log.file}:${first + 1}`,
    node: nodeNameOfPart(name),
    text,
    kind,
  } as const;
  const state = resultOf(readDocument(file, undefined, []));
  for (const line of lines) uses[line] = "nodeState";
  if (state.kind !== kind) return undefined;
  const origin = { file: log.file, lines: isEmpty ? [first] : lines, epoch: part.epoch };
  if (!isEmpty || state.kind !== "storage") return { ...state, origin };
  // The command may follow the last line of another node's file.
  const [whole, command = ""] = [textOfLine(log, first), part.heading?.command?.text];
  const start = Math.max(0, whole.lastIndexOf(command));
  return { ...state, origin, commandAt: rangeInLine(0, start, start + command.length) };
}

/** The end of a paste shows nothing: the user may not have copied the output. */
function printsNothing(
  { heading, from, to }: TextPart,
  parts: CutText["parts"],
  kinds: CutText["kinds"],
): boolean {
  return (
    heading?.command?.hasPrompt === true &&
    to === from + 1 &&
    kinds[from] === "heading" &&
    parts.some((next) => next.from === to && next.heading?.command?.hasPrompt === true)
  );
}
