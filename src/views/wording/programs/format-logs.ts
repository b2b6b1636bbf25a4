import type { FinalNodeLog, FinalNodeLogs } from "../../../rules/index.ts";

/** The logs at the end of a counterexample, with a row for each node and a column for each index. */
export interface FormattedLogs {
  readonly caption: string;
  readonly head: readonly string[];
  readonly rows: readonly { readonly name: string; readonly cells: readonly string[] }[];
}

const maxColumns = 7;
const maxCommandLength = 12;

export function formatLogs({ source, nodes }: FinalNodeLogs): FormattedLogs {
  const last = nodes.reduce((max, log) => Math.max(max, lastIndexIn(log)), 0);
  const first = firstShownIndex(nodes, last);
  const indexes = Array.from(
    { length: Math.min(maxColumns, last - first + 1) },
    (_, at) => first + at,
  );
  const end = first + maxColumns;
  return {
    caption:
      source === "saves"
        ? "The logs at the end, as last seen on disk (t is the term):"
        : "The logs at the end, as far as messages show them (t is the term):",
    head: ["entry", ...indexes.map(String), ...(last >= end ? ["…"] : [])],
    rows: nodes.map((log) => {
      const rest = last < end ? [] : [lastIndexIn(log) < end ? cellText(log, end) : "…"];
      const cells = [...indexes.map((index) => cellText(log, index)), ...rest];
      return { name: `node ${log.node}`, cells };
    }),
  };
}

/** A long log shows its end, unless two logs conflict before that. One column stands for what all have compacted. */
function firstShownIndex(nodes: readonly FinalNodeLog[], last: number): number {
  const seen = new Map<number, string>();
  let first = last - maxColumns + 1;
  for (const { index, term, command } of nodes.flatMap(({ entries }) => entries)) {
    const entry = `${term} ${command}`;
    if ((seen.get(index) ?? entry) !== entry) first = Math.min(first, index - 1);
    seen.set(index, entry);
  }
  const compacted = nodes.reduce((min, log) => Math.min(min, log.snapshotIndex), last);
  return Math.max(1, first, compacted);
}

function lastIndexIn({ entries, snapshotIndex }: FinalNodeLog): number {
  return entries.at(-1)?.index ?? snapshotIndex;
}

function cellText(log: FinalNodeLog, index: number): string {
  if (index <= log.snapshotIndex) return "snapshot";
  const entry = log.entries.find((each) => each.index === index);
  if (entry === undefined) return log.isUnknown || index < lastIndexIn(log) ? "?" : "-";
  const command = entry.command ?? "no-op";
  const shown =
    command.length > maxCommandLength ? `${command.slice(0, maxCommandLength)}…` : command;
  return `${shown} t${entry.term}`;
}
