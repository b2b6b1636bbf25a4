import { diffArrays } from "diff";

/** Adjacent lines of a text that differ between two versions. */
export interface Change {
  /** Names the text for a developer, such as by the path of its input. */
  readonly subject: string;
  readonly removed: readonly string[];
  readonly added: readonly string[];
}

const maxExamples = 3;

/**
 * Returns one change for each run of lines that differ, and none for equal texts. A reworded sentence is
 * thus the same change in every text, whatever else has changed there.
 */
export function changesBetween(subject: string, before: string, now: string): readonly Change[] {
  const changes: Change[] = [];
  let open: { subject: string; removed: string[]; added: string[] } | undefined;
  for (const { added, removed, value } of diffArrays(linesOf(before), linesOf(now))) {
    if (!added && !removed) {
      open = undefined;
      continue;
    }
    if (open === undefined) changes.push((open = { subject, removed: [], added: [] }));
    open[added ? "added" : "removed"].push(...value);
  }
  return changes;
}

/** Lists equal changes once, with their count and a few of their subjects. The most frequent come first. */
export function formatChanges(changes: readonly Change[]): string {
  const groups = Map.groupBy(changes, ({ removed, added }) => JSON.stringify([removed, added]));
  return [...groups.values()]
    .toSorted((a, b) => b.length - a.length)
    .map(formatGroup)
    .join("\n\n");
}

function formatGroup(equal: readonly Change[]): string {
  const subjects = [...new Set(equal.map(({ subject }) => subject))];
  const more = subjects.length > maxExamples ? [`and ${subjects.length - maxExamples} more`] : [];
  const { removed, added } = equal[0] ?? { removed: [], added: [] };
  return [
    `${equal.length} × ${[...subjects.slice(0, maxExamples), ...more].join(", ")}`,
    ...removed.map((line) => `  - ${line}`),
    ...added.map((line) => `  + ${line}`),
  ].join("\n");
}

function linesOf(text: string): string[] {
  return text === "" ? [] : text.split("\n");
}
