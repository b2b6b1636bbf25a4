import { unreachable } from "../../../raft/index.ts";
import { downNodeText } from "../cluster/node-status.ts";
import { isEmptyCell, type CellKind, type LogTableModel, type LogTableRow } from "./model.ts";
import { loggedIndexes, missingLogText } from "../cluster/logged-node.ts";
import type { RecentValues } from "../protocol/protocol.ts";

/** What a screen reader says of a cell: `index 13, x=1, term 3, on node1: uncommitted`. */
export function cellLabel(
  model: LogTableModel,
  row: LogTableRow,
  at: number,
  { name }: { readonly name: string },
): string {
  const cell = row.cells[at];
  const index = model.first + at;
  if (cell === undefined || isEmptyCell(cell)) {
    return `index ${index}, on ${name}: ${formatCellKind(cell?.kind ?? "missing", row)}`;
  }
  const texts = [
    cell.kind === "uncommitted" && model.columns[at]?.isCommitUnknown
      ? "no commit seen"
      : cell.isDoomed
        ? "can never be committed"
        : formatCellKind(cell.kind, row),
    ...(cell.isApplied ? ["applied"] : []),
    ...(cell.isSaved ? [] : ["not durable"]),
    ...(cell.isBroken ? ["a broken rule"] : []),
  ];
  return `index ${formatNumberAndCommand(index, cell.command)}, term ${cell.term}, on ${name}: ${texts.join(", ")}`;
}

/** The note after a row's last entry, longest form first; none if all is well with the node. */
export function rowNotes(
  { node, nodes, cells, behind }: LogTableRow,
  { namesDown = true } = {},
): readonly string[] {
  if (node.logged !== undefined) {
    const missing = node.logged.isHearsay ? [missingLogText()] : [];
    const parts = [...loggedIndexes(node.logged), ...missing];
    return parts.map((_, at) => parts.slice(at).join(" · "));
  }
  const areAlike = nodes.every(
    ({ life, lastLogIndex }) => life === node.life && lastLogIndex === node.lastLogIndex,
  );
  if (!areAlike) return ["logs differ"];
  const lag = behind === 0 ? [] : [`${behind} behind`];
  const differs = cells.some(({ kind }) => kind === "conflicting");
  const isDoomed = cells.some((cell) => cell.isDoomed);
  const notes = isDoomed ? ["to be deleted"] : differs ? ["log differs", "differs"] : lag;
  if (node.life === "running" || !namesDown) return notes;
  const down = downNodeText(node);
  return [...notes.map((text) => `${down}, ${text}`), down];
}

/** The values of a state machine, longest form first. The shorter forms keep the values that were set last. */
export function stateMachineValueTexts({ texts, isComplete }: RecentValues): readonly string[] {
  if (texts.length === 0) return [isComplete ? "empty" : "…"];
  return texts.map((_, dropped) => {
    const kept = texts
      .slice(0, texts.length - dropped)
      .toSorted()
      .join(", ");
    return isComplete && dropped === 0 ? kept : `${kept} …`;
  });
}

/** A number, and then the command of an entry. An entry that a scenario starts with has none to show. */
export function formatNumberAndCommand(number: number, command: string): string {
  return command === "" ? String(number) : `${number}, ${command}`;
}

export function formatCellKind(kind: CellKind, { node }: LogTableRow): string {
  const isLogged = node.logged !== undefined;
  switch (kind) {
    case "committed":
      return "committed";
    case "uncommitted":
      return isLogged ? "no commit seen" : "uncommitted";
    case "conflicting":
      return "conflicting";
    case "missing":
      return isLogged ? "unknown" : "missing";
    case "replaced":
      return "before the known part of its log";
    case "onDisk":
      return "committed, on disk";
    default:
      return unreachable(kind);
  }
}
