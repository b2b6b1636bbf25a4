import { isAllowedDivergence, type Problem } from "../../file-text/index.ts";
import type { Document } from "../documents/documents.ts";
import type { LineUse } from "../documents/line-use.ts";
import { groupsOfAnalysis, type FolderAnalysis } from "./folder-analysis.ts";

/** All that could hide a broken rule in the files that were read. Each completes the sentence "Undecided: …". */
export function doubtsAbout(whole: FolderAnalysis): readonly string[] {
  const problems = [...whole.problems.values()].flat();
  const doubts = [
    problems.some((each) => mayBreakRule(each) && !each.isUndecided) && "a rule may be broken",
    problems.some(({ isUndecided }) => isUndecided) && "logs that may be of one run conflict",
  ];
  return [...doubts.filter((doubt) => doubt !== false), ...comparisonDoubtsAbout(whole)];
}

/** The same for what the comparison of entries has left out. */
export function comparisonDoubtsAbout(whole: FolderAnalysis): readonly string[] {
  const groups = [...groupsOfAnalysis(whole), ...(whole.groups?.together ?? [])];
  const isCutOff =
    whole.groups?.hasUnplaced === true ||
    whole.files.some(hasSkippedEntries) ||
    groups.some(({ view }) => view.logs.some(({ shape }) => !shape.isWhole));
  const doubts = [
    isCutOff && "some entries were not compared",
    groups.some(({ fields }) => fields.hasDoubtfulField) && "an ignored field may be replicated",
  ];
  return doubts.filter((doubt) => doubt !== false);
}

/** True for a problem that is no error only because it rests on a guess. */
function mayBreakRule(problem: Problem): boolean {
  const { rule, severity, certainty, section } = problem;
  if (isAllowedDivergence(problem)) return false;
  const isWeakened = severity === "information" && certainty === "likely" && section !== "";
  return (severity === "warning" || isWeakened) && !allowedByRaft.has(rule);
}

const allowedByRaft: ReadonlySet<Problem["rule"]> = new Set([
  "election-storm",
  "elections-without-leader",
  "slow-node",
  "blank-last-line",
  "empty-storage",
  "several-clusters",
]);

/**
 * True if a paste has entries that no rule has read. Those that a running program prints are a stated limit, and a
 * filter shows nothing new of a file that is also printed whole.
 */
function hasSkippedEntries(document: Document): boolean {
  if (document.kind !== "log" || document.cut === undefined) return false;
  const { parts, uses } = document.cut;
  const whole = new Set(
    document.parts?.flatMap(({ origin }) => (origin?.coverage === "whole" ? origin.name : [])),
  );
  return parts.some(({ heading, hasEvents, from, to }) => {
    const { names = [] } = heading ?? {};
    const isSkipped = (use: LineUse) =>
      use === "tooManyParts" ||
      use === "wrapped" ||
      ((use === "filtered" || (use === "amongOutput" && !hasEvents)) &&
        !(names.length > 0 && names.every((name) => whole.has(name))));
    return uses.slice(from, to).some(isSkipped);
  });
}
