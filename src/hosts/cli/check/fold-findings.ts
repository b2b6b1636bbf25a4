import { counted } from "../../../cluster/index.ts";
import type { FolderCheckResult, PrintedFinding } from "./check-folder.ts";

type CausesAndFindings = Pick<FolderCheckResult, "causes" | "findings">;

/** Of a longer series of one rule in one file, only the first findings are printed. */
const [maxSeriesLength, shownOfSeries] = [5, 3];

/** Shortens the text of `check`. It leaves out findings that repeat a cause, many consequences, and long series. */
export function foldFindings({ causes, findings }: CausesAndFindings): CausesAndFindings {
  const left = new Map(Map.groupBy(findings, keyOf));
  const take = (finding: PrintedFinding) => {
    const same = left.get(keyOf(finding)) ?? [];
    left.delete(keyOf(finding));
    return same;
  };
  for (const cause of causes) take(cause);
  const cutFiles = cutFilesOf(findings);
  const shownCauses = causes.map((cause) => {
    const consequences = (cause.consequences ?? []).filter((each) => left.has(keyOf(each)));
    if (consequences.length <= maxSeriesLength) return cause;
    return withFoldedConsequences(cause, consequences.flatMap(take), cutFiles);
  });
  const unfolded = findings.filter((each) => left.has(keyOf(each)));
  // A script may look for a line with "error" or "warning", and a cause has neither word.
  const examples = (["error", "warning"] as const)
    .filter((severity) => !unfolded.some((each) => each.severity === severity))
    .flatMap((severity) => findings.find((each) => each.severity === severity) ?? []);
  return {
    causes: foldSeries(shownCauses),
    findings: foldSeries([...examples, ...unfolded].map(foldLeaderPairs)),
  };
}

/** A finding about two leaders lists each further pair. */
function foldLeaderPairs(finding: PrintedFinding): PrintedFinding {
  const { code, related } = finding;
  const next = related[maxSeriesLength];
  if (code !== "election-safety" || next === undefined) return finding;
  const message = `… ${counted(related.length - maxSeriesLength, "more line")}. Add --all to see them.`;
  return { ...finding, related: [...related.slice(0, maxSeriesLength), { ...next, message }] };
}

function keyOf({ file, line, character, code, message }: PrintedFinding): string {
  return JSON.stringify([file, line, character, code, message]);
}

/** The files that have more findings than are listed. */
function cutFilesOf(findings: readonly PrintedFinding[]): ReadonlySet<string> {
  return new Set(findings.flatMap(({ file, code }) => (code === "too-many-problems" ? file : [])));
}

function withFoldedConsequences(
  cause: PrintedFinding,
  consequences: readonly PrintedFinding[],
  cutFiles: ReadonlySet<string>,
): PrintedFinding {
  const files = new Set(consequences.map(({ file }) => file));
  const atLeast = [...files].some((file) => cutFiles.has(file)) ? "at least " : "";
  const message = `… ${atLeast}${consequences.length} findings in ${counted(files.size, "file")} follow from this line. Add --all to see them.`;
  const note = { file: cause.file, line: cause.line ?? 1, message };
  return { ...cause, related: [...cause.related, note] };
}

/** The last finding that is printed of a long series tells of the others, in one more indented line. */
function foldSeries(findings: readonly PrintedFinding[]): readonly PrintedFinding[] {
  const all = Map.groupBy(findings, ({ file, code, severity }) => `${code} ${severity} ${file}`);
  const shown = new Map(findings.map((each) => [each, each]));
  const cutFiles = cutFilesOf(findings);
  for (const series of all.values()) {
    const [last, next] = [series[shownOfSeries - 1], series[shownOfSeries]];
    if (series.length <= maxSeriesLength || last === undefined || next?.line == null) continue;
    // Each failed test is another matter.
    if (last.code === "tester-complaint") continue;
    const more = `${series.length - shownOfSeries} more of this kind`;
    const lines = `from here to line ${series.at(-1)?.line}`;
    const message = cutFiles.has(last.file)
      ? `… at least ${more}. Add --all to see those ${lines}.`
      : `… ${more}, ${lines}. Add --all to see them.`;
    shown.set(last, {
      ...last,
      related: [...last.related, { file: next.file, line: next.line, message }],
    });
    for (const each of series.slice(shownOfSeries)) shown.delete(each);
  }
  return [...shown.values()];
}
