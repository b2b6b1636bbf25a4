import type { AccountLine, LineSign } from "../../run/node-output/index.ts";
import type { Words } from "../../views/presenter/index.ts";
import type { ExcerptLine } from "./model.ts";

/** A line of a node's account, as the report shows it. */
export interface ToldLine {
  readonly time: string;
  readonly node: string;
  readonly standing: string;
  readonly text: string;
  readonly isImportant: boolean;
}

/** If more lines than this are nearly the same, most of them are left out. */
const mostAlike = 8;
/** In that case the report shows only this many from the start, and the last one. */
const fewAlike = 2;

const importantSigns: ReadonlySet<LineSign> = new Set<LineSign>([
  "leads",
  "election",
  "down",
  "done",
  "lost",
]);

/** True for the lines that decide a run: elections, crashes, and answers to clients. */
export function isImportant({ sign }: Pick<AccountLine, "sign">): boolean {
  return sign !== null && importantSigns.has(sign);
}

/**
 * Chooses at most `most` lines and keeps their order. Of many lines that are nearly the same, only the first
 * few and the last stay. Important lines are chosen before others.
 */
export function excerptOf(
  lines: readonly ToldLine[],
  most: number,
  { say }: Pick<Words, "say">,
): readonly ExcerptLine[] {
  const kept = chosen(unlike(lines), most);
  const told: ExcerptLine[] = [];
  let left: ToldLine[] = [];
  const close = (): void => {
    // One or two lines take no more room than the note that they are missing.
    if (left.length <= 2) told.push(...left.map((line) => ({ kind: "line", ...line }) as const));
    else told.push({ kind: "gap", text: say("{0} lines more", left.length) });
    left = [];
  };
  for (const line of lines) {
    if (kept.has(line)) {
      close();
      told.push({ kind: "line", ...line });
    } else left.push(line);
  }
  close();
  return told;
}

/** Leaves out lines that only repeat others. */
function unlike(lines: readonly ToldLine[]): readonly ToldLine[] {
  const counts = new Map<string, number>();
  for (const line of lines) counts.set(keyOf(line), (counts.get(keyOf(line)) ?? 0) + 1);
  const seen = new Map<string, number>();
  return lines.filter((line) => {
    const key = keyOf(line);
    const [count, at] = [counts.get(key) ?? 0, (seen.get(key) ?? 0) + 1];
    seen.set(key, at);
    return count <= mostAlike || at <= fewAlike || at === count;
  });
}

/** Two lines are nearly the same if only their numbers differ. It does not matter which nodes wrote them. */
function keyOf({ text }: ToldLine): string {
  return text.replaceAll(/\d+/g, "0");
}

/** Chooses the important lines first. Then it adds other lines, from the earliest on, while there is room. */
function chosen(lines: readonly ToldLine[], most: number): ReadonlySet<ToldLine> {
  const important = lines.filter((line) => line.isImportant);
  const others = lines.filter((line) => !line.isImportant);
  return new Set([
    ...important.slice(0, most),
    ...others.slice(0, Math.max(0, most - important.length)),
  ]);
}
