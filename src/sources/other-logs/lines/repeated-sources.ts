import { nodeOfSource, processOfSource } from "./prefix.ts";
import type { StatementAtLine } from "./statement.ts";

/** Fewer lines may each be from another program of one host. */
const minLines = 3;

/**
 * The text in front of a known program's lines names a process only if it repeats. If it differs in every line, it
 * holds an id or the number of the line, as after `grep -n`. Then only its first word is kept, unless that is a number.
 */
export function keepRepeatedSources(lines: readonly StatementAtLine[]): readonly StatementAtLine[] {
  const counts = new Map<string, number>();
  for (const {
    statement: { source, isOfStudent },
  } of lines) {
    if (!isOfStudent && source !== "") counts.set(source, (counts.get(source) ?? 0) + 1);
  }
  const steady = new Map<string, string>();
  for (const [word, sources] of Map.groupBy([...counts.keys()], firstWordOf)) {
    const labels = new Set(sources.map((source) => processOfSource(source).label));
    const count = sources.reduce((sum, source) => sum + (counts.get(source) ?? 0), 0);
    if (count < minLines || labels.size < count) continue;
    for (const source of sources) steady.set(source, word);
  }
  if (steady.size === 0) return lines;
  return lines.map((placed) => {
    const source = steady.get(placed.statement.source);
    return source === undefined
      ? placed
      : { ...placed, statement: { ...placed.statement, source } };
  });
}

function firstWordOf(source: string): string {
  const word = nodeOfSource(source);
  return Number.isNaN(Number(word)) ? word : "";
}
