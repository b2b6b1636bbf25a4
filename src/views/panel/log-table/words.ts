import { unreachable } from "../../../raft/index.ts";
import { isEmpty, type CellKind, type LogTableModel, type LogTableRow } from "./model.ts";
import type { Say } from "../../wording/index.ts";

/** What a screen reader says of a cell: `index 13, x=1, term 3, on node1: uncommitted`. */
export function cellLabel(
  model: LogTableModel,
  row: LogTableRow,
  at: number,
  { name, say }: { readonly name: string; readonly say: Say },
): string {
  const cell = row.cells[at];
  const index = model.first + at;
  if (cell === undefined || isEmpty(cell)) {
    return say("index {0}, on {1}: {2}", index, name, cellWord(cell?.kind ?? "missing", row, say));
  }
  const words = [
    cellWord(cell.kind, row, say),
    ...(cell.isApplied ? [say("applied")] : []),
    ...(cell.isSaved ? [] : [say("not durable")]),
    ...(cell.isBroken ? [say("a broken rule")] : []),
  ];
  return say(
    "index {0}, term {1}, on {2}: {3}",
    withCommand(index, cell.command),
    cell.term,
    name,
    words.join(", "),
  );
}

/** A number, and then the command of an entry. An entry that a scenario starts with has none to show. */
export function withCommand(number: number, command: string): string {
  return command === "" ? String(number) : `${number}, ${command}`;
}

export function cellWord(kind: CellKind, { node }: LogTableRow, say: Say): string {
  const isLogged = node.logged !== undefined;
  switch (kind) {
    case "committed":
      return say("committed");
    case "uncommitted":
      return isLogged ? say("no commit seen") : say("uncommitted");
    case "conflicting":
      return say("conflicting");
    case "missing":
      return isLogged ? say("unknown") : say("missing");
    case "replaced":
      return say("before the known part of its log");
    case "onDisk":
      return say("committed, on disk");
    default:
      return unreachable(kind);
  }
}
