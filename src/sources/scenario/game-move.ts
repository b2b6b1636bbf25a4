import { commandOf } from "../../cluster/index.ts";
import { unreachable, type NodeId } from "../../raft/index.ts";
import type { LineScanner } from "./line-scanner.ts";
import { readMessageNumber } from "./read-manual-step.ts";
import type { AllowedMove, Client, GameClientOperation, GameMove } from "./scenario.ts";

// A move is one line of the scenario language that names single nodes, so that it is one click.

const firstWords = [
  "wake",
  "deliver",
  "lose",
  "crash",
  "restart",
  "sync",
  "submit",
  "read",
] as const;

/** The longest command and the longest name in a move, in characters. They must fit on a button. */
const maxWordLength = 40;

/** Reads a whole line as a move. `nodes` are the nodes of the cluster. */
export function readMove(line: LineScanner, nodes: readonly NodeId[]): GameMove | undefined {
  const move = readMoveWords(line, nodes);
  return move && line.ends() && line.problem === undefined ? move : undefined;
}

function readMoveWords(line: LineScanner, nodes: readonly NodeId[]): GameMove | undefined {
  const kind = line.oneOf(firstWords);
  if (kind === undefined) return undefined;
  if (kind === "submit") {
    const command = readCommand(line);
    const node = command && line.oneOf(["to"]) && line.oneOf(nodes);
    const by = node === undefined ? undefined : readClient(line);
    if (command === undefined || node === undefined || by === undefined) return undefined;
    return { kind, ...command, by, node };
  }
  if (kind === "read") {
    const name = readName(line, "the name of a value");
    const node = name === undefined ? undefined : line.oneOf(["from"]) && line.oneOf(nodes);
    return name === undefined || node === undefined ? undefined : { kind, name, node };
  }
  const node = line.oneOf(nodes);
  if (node === undefined) return undefined;
  if (kind !== "deliver" && kind !== "lose") return { kind, node };
  const to = line.oneOf(["to"]) && line.oneOf(nodes.filter((other) => other !== node));
  if (to === undefined) return undefined;
  const number = line.has("number") ? readMessageNumber(line) : null;
  return number === undefined ? undefined : { kind, from: node, to, number };
}

/** `"x=1"` */
export function readCommand(
  line: LineScanner,
): { readonly typed: string; readonly command: string } | undefined {
  const { column } = line;
  const typed = line.quoted();
  if (typed === undefined) return line.expected('a command like "x=1"');
  if (typed.length > maxWordLength) return line.wrong(tooLong, column);
  const read = commandOf(typed);
  if (read.kind === "command") return { typed, command: read.command };
  return line.wrong("a command must set a value, like x=1", column);
}

/** `as alice 1`. Null if the line names no client. */
export function readClient(line: LineScanner): Client | null | undefined {
  if (!line.has("as")) return null;
  const name = readName(line, "the name of a client");
  if (name === undefined) return undefined;
  const sequence = line.whole("the number of the command", { min: 1, max: 999_999 });
  return sequence === undefined ? undefined : { name, sequence };
}

export function readName(line: LineScanner, what: string): string | undefined {
  return (line.peek()?.length ?? 0) > maxWordLength ? line.wrong(tooLong) : line.word(what);
}

const tooLong = `a command or a name in a move has at most ${maxWordLength} characters`;

/** The line that `readMove` reads as this move. */
export function serializeMove(move: GameMove): string {
  switch (move.kind) {
    case "wake":
    case "crash":
    case "restart":
    case "sync":
      return `${move.kind} ${move.node}`;
    case "deliver":
    case "lose": {
      const number = move.number === null ? "" : ` number ${move.number}`;
      return `${move.kind} ${move.from} to ${move.to}${number}`;
    }
    case "submit": {
      const client = move.by === null ? "" : ` as ${move.by.name} ${move.by.sequence}`;
      return `submit "${move.typed}" to ${move.node}${client}`;
    }
    case "read":
      return `read ${move.name} from ${move.node}`;
    default:
      return unreachable(move);
  }
}

/** Whether a puzzle offers the move. `isCopy` is true if the move delivers a message for the second time. */
export function isAllowed(
  move: GameMove,
  allowed: readonly AllowedMove[],
  isCopy = false,
): boolean {
  const node = "node" in move ? move.node : move.to;
  const kind = isCopy ? "repeat" : move.kind;
  return allowed.some((each) => {
    if (each.kind !== kind || each.nodes?.includes(node) === false) return false;
    if (each.kind !== "submit" && each.kind !== "read") return true;
    return (move.kind === "submit" || move.kind === "read") && isSameOperation(each, move);
  });
}

export function isSameOperation(one: GameClientOperation, other: GameClientOperation): boolean {
  if (one.kind === "read") return other.kind === "read" && one.name === other.name;
  if (other.kind === "read" || one.command !== other.command) return false;
  return one.by?.name === other.by?.name && one.by?.sequence === other.by?.sequence;
}
