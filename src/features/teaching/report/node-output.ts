import type { NodeOutputLine, OutputLineCategory } from "../../../run/node-output/index.ts";
import type { ExcerptLine, OutputColumns } from "./model.ts";

/** A line of a node's output, as the report shows it. */
export interface ReportOutputLine {
  readonly time: string;
  readonly node: string;
  readonly status: string;
  readonly text: string;
  readonly isImportant: boolean;
}

/** If more lines than this are nearly the same, most of them are left out. */
const maxSimilarLines = 8;
/** In that case the report shows only this many from the start, and the last one. */
const fewAlike = 2;

const importantSigns: ReadonlySet<OutputLineCategory> = new Set<OutputLineCategory>([
  "leads",
  "election",
  "down",
  "done",
  "lost",
]);

/** True for the lines that decide a run: elections, crashes, and responses to clients. */
export function isImportantLine({ sign }: Pick<NodeOutputLine, "sign">): boolean {
  return sign !== null && importantSigns.has(sign);
}

/**
 * Chooses at most `maxLines` lines and keeps their order. Of many lines that are nearly the same, only the first
 * few and the last stay. Important lines are chosen before others.
 */
export function outputExcerptOf(
  lines: readonly ReportOutputLine[],
  maxLines: number,
): readonly ExcerptLine[] {
  const kept = chosen(unlike(lines), maxLines);
  const excerpt: ExcerptLine[] = [];
  let left: ReportOutputLine[] = [];
  const close = (): void => {
    // One or two lines take no more room than the note that they are missing.
    if (left.length <= 2) excerpt.push(...left.map((line) => ({ kind: "line", ...line }) as const));
    else excerpt.push({ kind: "gap", text: moreLinesText(left.length) });
    left = [];
  };
  for (const line of lines) {
    if (kept.has(line)) {
      close();
      excerpt.push({ kind: "line", ...line });
    } else left.push(line);
  }
  close();
  return excerpt;
}

export function moreLinesText(count: number): string {
  return count === 1 ? "1 more line" : `${count} more lines`;
}

/** This many columns fit side by side on a page, and this many lines into one of them. */
const maxColumns = 5;
const maxInColumn = 22;
const maxNodes = 2 * maxColumns;

/**
 * Gives each node a column with its lines. Of a large cluster, only the nodes with the most important lines
 * are shown.
 */
export function toOutputColumns(
  nodes: readonly string[],
  lines: readonly ReportOutputLine[],
  caption: string,
): readonly OutputColumns[] {
  if (lines.length === 0) return [];
  const all = nodes.map((node) => {
    const own = lines.filter((line) => line.node === node);
    return { node, own, weight: own.filter((line) => line.isImportant).length };
  });
  const kept = new Set(all.toSorted((one, other) => other.weight - one.weight).slice(0, maxNodes));
  const columns = all
    .filter((each) => kept.has(each))
    .map(({ node, own }) => ({ node, lines: outputExcerptOf(own, maxInColumn) }));
  const half = Math.ceil(columns.length / 2);
  const parts =
    columns.length > maxColumns ? [columns.slice(0, half), columns.slice(half)] : [columns];
  const shown =
    kept.size === all.length ? caption : `${caption} (${kept.size} of ${all.length} nodes)`;
  return parts.map((part) => ({ kind: "output", caption: shown, columns: part }));
}

const leaderLine = /LEADER (?:=>|->|IS NOW NODE) |Leader is now: /;
const startOrStopLine = /^(?:started with |crashed$|script ended$|stopped: )/;

/** The lines of each node from the first time that it goes down after it has named the leader at this address. */
export function linesFromLaterCrashes(
  lines: readonly ReportOutputLine[],
  address: string,
): readonly ReportOutputLine[] {
  return [...Map.groupBy(lines, ({ node }) => node).values()].flatMap((own) => {
    const named = own.findIndex(({ text }) => leaderLine.test(text) && text.includes(address));
    const down = own.findIndex(({ text }, at) => at > named && startOrStopLine.test(text));
    return named === -1 || down === -1 ? [] : own.slice(down);
  });
}

/**
 * Gives each node a column with the lines that name its leader, and with its starts and stops. The lab's scripts
 * print the same leader again and again, so a line is shown only if it differs from the one before.
 */
export function toLeaderColumns(
  nodes: readonly string[],
  lines: readonly ReportOutputLine[],
): readonly OutputColumns[] {
  if (!lines.some(({ text }) => leaderLine.test(text))) return [];
  const wanted = lines.filter(({ text }) => leaderLine.test(text) || startOrStopLine.test(text));
  const changes = nodes.flatMap((node) => {
    const own = wanted.filter((line) => line.node === node);
    return own.filter(({ text }, at) => text !== own[at - 1]?.text);
  });
  const caption =
    changes.length === wanted.length
      ? "What each node printed about the leader"
      : "What each node printed about the leader, without repeats";
  const printing = nodes.filter((node) => changes.some((line) => line.node === node));
  return toOutputColumns(
    printing,
    changes.map((line) => ({ ...line, status: "" })),
    caption,
  );
}

/** Leaves out lines that only repeat others. */
function unlike(lines: readonly ReportOutputLine[]): readonly ReportOutputLine[] {
  const counts = new Map<string, number>();
  for (const line of lines) counts.set(keyOf(line), (counts.get(keyOf(line)) ?? 0) + 1);
  const seen = new Map<string, number>();
  return lines.filter((line) => {
    const key = keyOf(line);
    const [count, at] = [counts.get(key) ?? 0, (seen.get(key) ?? 0) + 1];
    seen.set(key, at);
    return count <= maxSimilarLines || at <= fewAlike || at === count;
  });
}

/** Two lines are nearly the same if only their numbers differ, apart from ports. It does not matter which nodes wrote them. */
function keyOf({ text }: ReportOutputLine): string {
  return text.replaceAll(/(?<![:\d])\d+/g, "0");
}

/** Chooses the important lines first. Then it adds other lines, from the earliest on, while there is room. */
function chosen(
  lines: readonly ReportOutputLine[],
  maxLines: number,
): ReadonlySet<ReportOutputLine> {
  const important = lines.filter((line) => line.isImportant);
  const others = lines.filter((line) => !line.isImportant);
  return new Set([
    ...important.slice(0, maxLines),
    ...others.slice(0, Math.max(0, maxLines - important.length)),
  ]);
}
