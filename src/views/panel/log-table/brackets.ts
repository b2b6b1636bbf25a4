import type { LogTableColumn, LogTableModel } from "./model.ts";

/** A line along some neighbouring columns, with a text about them. */
export interface Bracket extends BracketLabel {
  /** The position of the first column, and the position after the last one. */
  readonly from: number;
  readonly to: number;
}

interface BracketLabel {
  readonly kind: "committed" | "contested" | "open" | "broken";
  /** The first text that fits is shown. */
  readonly texts: readonly string[];
}

/** Says below the entries which are committed, and how many copies the others have. */
export function commitBrackets(model: LogTableModel): readonly Bracket[] {
  const labels = model.columns.map((column, at): BracketLabel | null => {
    if (column.isBroken) {
      return { kind: "broken", texts: ["a committed entry was lost", "lost"] };
    }
    // A plain "committed" must not stand below an entry that is not.
    const hasLoser =
      column.isCommitted && model.rows.some(({ cells }) => cells[at]?.kind === "conflicting");
    if (column.isDisputed || hasLoser) return { kind: "contested", texts: ["logs differ", "≠"] };
    if (!column.isCommitted) {
      return column.term === null ? null : { kind: "open", texts: copiesTexts(column, model) };
    }
    return { kind: "committed", texts: ["committed", "✓"] };
  });
  return joinEqual(labels);
}

function copiesTexts(
  { copies, isWaiting }: LogTableColumn,
  { count, isLogged }: LogTableModel,
): readonly string[] {
  if (isLogged) return [`seen on ${copies}`];
  const texts = [`${copies} of ${count}`, `${copies}/${count}`];
  return isWaiting ? [`${copies} of ${count}, but of an old term`, ...texts] : texts;
}

function joinEqual(labels: readonly (BracketLabel | null)[]): readonly Bracket[] {
  const brackets: Bracket[] = [];
  for (const [at, label] of labels.entries()) {
    if (label === null) continue;
    const before = labels[at - 1]?.texts[0] === label.texts[0] ? brackets.pop() : undefined;
    brackets.push({ ...label, from: before?.from ?? at, to: at + 1 });
  }
  return brackets;
}
