import type { NodeId } from "../../../raft/index.ts";
import {
  isLogVariable,
  termAfterWrite,
  type ExecutedLines,
  type NodeVariableWrite,
} from "./executed-lines.ts";
import { nodeNumberOf } from "./last-events.ts";

/** What a variable of a node was at some moment, and how it got that value. */
export interface ValueOrigin {
  readonly name: string;
  readonly text: string;
  /** For a list with one number for each node: the item that `write` has changed. */
  readonly item: number | undefined;
  /** Undefined if no recorded write explains the value. */
  readonly write: NodeVariableWrite | undefined;
  /** Whether it had this value after Make, and no write is known. */
  readonly isInitial: boolean;
}

/** A moment in the life of a node. */
export interface MomentInLife {
  readonly node: NodeId;
  /** Any event of that life. */
  readonly seq: number;
  readonly isPast: (write: NodeVariableWrite) => boolean;
}

/** Undefined if the value is not known. `chooseItem` gets the numbers of a list. */
export function findValueOrigin(
  name: string,
  { node, seq, isPast }: MomentInLife,
  lines: ExecutedLines,
  chooseItem?: (items: readonly number[]) => number,
): ValueOrigin | undefined {
  const life = lines.livesOf(node, seq).at(-1);
  if (life === undefined) return undefined;
  const writes = life.writes.filter((each) => each.name === name);
  const text = writes.find((each) => !isPast(each))?.before ?? life.variables.get(name);
  if (text === undefined) return undefined;
  const item = itemsOf(text).length > 1 ? chooseItem?.(itemsOf(text)) : undefined;
  const valueIn = (whole = "") => (item === undefined ? whole : itemsOf(whole)[item]);
  const last = writes.findLast(
    (each) => isPast(each) && valueIn(each.text) !== valueIn(each.before),
  );
  const isInitial = last === undefined && life.firstVariables.get(name) === text;
  // A change without a known line may have come after the last write.
  if (last !== undefined && valueIn(last.text) !== valueIn(text)) return undefined;
  return { name, text, item, write: last, isInitial };
}

function itemsOf(text: string): readonly number[] {
  return text.startsWith("[") ? text.slice(1, -1).split(", ").map(Number) : [];
}

/** Such as `its commitIndex was 3, set at raft.go:20, in commit, while it handled AppendEntries from node 1`. */
export function valueOriginText(
  { name, text, item, write, isInitial }: ValueOrigin,
  lines: ExecutedLines,
): string {
  const isLog = isLogVariable(name, text);
  const value = `its ${name} ${isLog ? "had" : "was"} ${text}`;
  if (write === undefined) return isInitial ? `${value}, as right after Make` : value;
  const origin = [...linesOfWrite(write, lines), ...occasionOf(write, lines)].join(", ");
  if (item !== undefined)
    return `${value}; the ${itemsOf(text)[item]} for node ${item} was set ${origin}`;
  // Only a write that changes the length of a log is recorded.
  return isLog
    ? `${value}; it had ${write.before} until a write ${origin}`
    : `${value}, set ${origin}`;
}

/** The write as a step of a counterexample; undefined if it is not known. */
export function valueOriginStep({ name, text, item, write }: ValueOrigin, lines: ExecutedLines) {
  if (!write?.event.node) return undefined;
  const what =
    item === undefined
      ? `${name} to ${text}`
      : `${name} for node ${item} to ${itemsOf(text)[item]}`;
  const [where = ""] = linesOfWrite(write, lines);
  return {
    time: write.event.time,
    text: `Node ${nodeNumberOf(write.event.node)} sets ${what} ${where}.`,
  };
}

function linesOfWrite(
  { sites }: NodeVariableWrite,
  { statements }: ExecutedLines,
): readonly string[] {
  const [own, caller] = sites.map((site) => statements[site]);
  if (own === undefined) return [];
  const at = `at ${own.file}:${own.line}, in ${own.function}`;
  return caller === undefined ? [at] : [at, `called from ${caller.file}:${caller.line}`];
}

/** The request that the writing goroutine was handling, or its own call from which it had just come back. */
function occasionOf(write: NodeVariableWrite, lines: ExecutedLines): readonly string[] {
  const reply = lines.messageOf(write.step);
  if (reply?.original !== undefined && reply.message.kind.endsWith("Reply"))
    return [
      `while it handled ${reply.original.method} from node ${nodeNumberOf(reply.message.to)}`,
    ];
  const { original, message } = lines.messageOf(write.previousStep) ?? {};
  if (original === undefined || message === undefined) return [];
  const term = termAfterWrite(write) ?? message.term;
  const call = `when its ${original.method} of term ${message.term} to node ${nodeNumberOf(message.to)} returned`;
  return [term === message.term ? call : `${call}; by then it was in term ${term}`];
}
