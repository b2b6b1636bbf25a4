import { unreachable } from "../../../raft/index.ts";
import { downNodeText } from "../cluster/node-look.ts";
import { isEmpty, type CellKind, type LogTableModel, type LogTableRow } from "./model.ts";
import { loggedIndexes, missingLogText } from "../cluster/logged-node.ts";
import type { RecentValues } from "../protocol/protocol.ts";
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

/** The note after a row's last entry, longest form first; none if all is well with the node. */
export function rowNotes({ node, nodes, cells, behind }: LogTableRow, say: Say): readonly string[] {
  if (node.logged !== undefined) {
    const missing = node.logged.isHearsay ? [missingLogText(say)] : [];
    const parts = [...loggedIndexes(node.logged, say), ...missing];
    return parts.map((_, at) => parts.slice(at).join(" · "));
  }
  const areAlike = nodes.every(
    ({ life, lastLogIndex }) => life === node.life && lastLogIndex === node.lastLogIndex,
  );
  if (!areAlike) return [say("logs differ")];
  const lag = behind === 0 ? [] : [say("{0} behind", behind)];
  const differs = cells.some(({ kind }) => kind === "conflicting");
  const notes = differs ? [say("log differs"), say("differs")] : lag;
  if (node.life === "running") return notes;
  const down = downNodeText(node, say);
  return [...notes.map((text) => `${down}, ${text}`), down];
}

/** The values of a state machine, longest form first. The shorter forms keep the values that were set last. */
export function valuesTexts({ texts, isComplete }: RecentValues, say: Say): readonly string[] {
  if (texts.length === 0) return [isComplete ? say("empty") : "…"];
  return texts.map((_, dropped) => {
    const kept = texts
      .slice(0, texts.length - dropped)
      .toSorted()
      .join(", ");
    return isComplete && dropped === 0 ? kept : `${kept} …`;
  });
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
