import { addToGroup } from "../../../platform/index.ts";
import { byStart, type Problem, type TextLocation } from "../../file-text/index.ts";
import {
  mayLackLines,
  rangeInFile,
  type LogOrPart,
  type PartOrigin,
} from "../documents/part-origin.ts";
import type { FileGroups } from "./file-groups.ts";

type Problems = ReadonlyMap<string, readonly Problem[]>;

/** The problems of all groups, at the lines of the real files. One that rests on an assumption is a warning. */
export function mergeProblemsOfGroups(groups: FileGroups<Problems>): Problems {
  const { main, others, notes, parts } = groups;
  const byLog = [main, ...others].flatMap((problems) => [...problems]);
  const merged = new Map(
    byLog.map(([file]) => [parts.get(file)?.origin?.file ?? file, new Array<Problem>()]),
  );
  const isInRepeat = ({ at }: Problem) => originOf(at, groups)?.isRepeat === true;
  const found = byLog.flatMap(([, problems]) => problems);
  const linesWithProblem = new Set<string>();
  for (const problem of [
    ...notes,
    ...found.filter((each) => !isInRepeat(each)),
    ...found.filter(isInRepeat),
  ]) {
    const shown = shownProblem(problem, groups);
    const line = `${shown.at.range.start.line} ${shown.at.file}`;
    // A log that is compared a second time only adds the conflicts that are new.
    const isNew =
      !linesWithProblem.has(line) && problem.because.some(({ file }) => file !== problem.at.file);
    if (isInRepeat(problem) && !isNew) continue;
    if (shown.severity !== "information") linesWithProblem.add(line);
    addToGroup(merged, shown.at.file, shown);
  }
  for (const problems of merged.values())
    problems.sort((one, other) => byStart(one.at.range, other.at.range));
  return merged;
}

function shownProblem(problem: Problem, groups: FileGroups<unknown>): Problem {
  const { at, because, severity, text } = problem;
  const doubt =
    severity === "information" || problem.isUndecided ? undefined : doubtAbout(problem, groups);
  if (doubt === undefined && ![at, ...because].some(({ file }) => groups.parts.has(file)))
    return problem;
  const consequences = problem.consequences?.map((each) => shownProblem(each, groups));
  const moved = {
    ...problem,
    at: locationInFile(at, groups.parts),
    because: because.map((location) => locationInFile(location, groups.parts)),
    ...(consequences && { consequences }),
  };
  if (doubt === undefined) return moved;
  const hasSureError = consequences?.some((each) => each.severity === "error") === true;
  return {
    ...moved,
    severity: hasSureError ? severity : "warning",
    certainty: "likely",
    text: `${text} ${doubt}`.trim(),
  };
}

/** The sentence that names the assumption, which may be empty. Undefined if the problem rests on none. */
function doubtAbout(
  { at, because, rule, section }: Problem,
  groups: FileGroups<unknown>,
): string | undefined {
  const { parts, guessed, bystanders, strays } = groups;
  const [own, others] = [originOf(at, groups), because.filter(({ file }) => file !== at.file)];
  const ofRule = (sentence: string) => (section === "" ? "" : sentence);
  if ([at, ...because].some(({ file }) => (parts.get(file)?.kind ?? "log") !== "log"))
    return others.length === 0 ? "" : "This assumes that the printed files are of the same moment.";
  if (guessed.has(at.file) && others.length > 0)
    return own?.isNameless !== true
      ? "This assumes that the logs are of one cluster, because their names differ only in a number or a letter."
      : "This assumes that the logs are of one cluster, because they share a command.";
  const isInExcerpt = (location: TextLocation) => {
    const origin = originOf(location, groups);
    return origin !== undefined && mayLackLines(origin);
  };
  if ([at, ...because].some(isInExcerpt))
    return ofRule("This assumes that the paste shows the stored entries, each in its place.");
  const followsText = (location: TextLocation) =>
    location.range.start.line >= (originOf(location, groups)?.interruption ?? Infinity);
  if ([at, ...because].some(followsText))
    return ofRule("This assumes that the other text above is no part of the log.");
  // One sure witness is enough for an error.
  const doubts = others.map((location) => {
    const other = originOf(location, groups);
    if (own === undefined || other?.file !== own.file) return undefined;
    return other.epoch === own.epoch
      ? undefined
      : "A command between these logs may have changed the files.";
  });
  if (doubts.length > 0 && !doubts.includes(undefined)) return doubts[0];
  return bystanders.has(at.file) || (rule === "index-gap" && strays.has(at.file)) ? "" : undefined;
}

function originOf({ file }: TextLocation, { parts }: FileGroups<unknown>): PartOrigin | undefined {
  const part = parts.get(file);
  return part?.kind === "log" ? part.origin : undefined;
}

export function locationInFile<Location extends TextLocation>(
  location: Location,
  parts: ReadonlyMap<string, LogOrPart> | undefined,
): Location {
  const part = parts?.get(location.file);
  if (part?.origin === undefined) return location;
  return { ...location, file: part.origin.file, range: rangeInFile(part, location.range) };
}
