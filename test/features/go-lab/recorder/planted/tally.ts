import {
  locationRoleOf,
  type Cause,
  type LocationRole,
  type SourceLocation,
} from "../../../../../src/rules/index.ts";
import {
  labResultOf,
  type EndedRun,
  type LabCheckResult,
} from "../../../../../src/features/go-lab/lab-check/index.ts";
import { formatLabResult } from "../../../../../src/features/go-lab/wording/format-lab-result.ts";
import { checkOf } from "../../unit/lab-check/checks.ts";
import type { LineMistake } from "./line-mistakes.ts";
import type { PlantedResult } from "./plant.ts";

/** A statement that sends the student to these locations. */
interface Pointer {
  readonly row: string;
  readonly places: readonly SourceLocation[];
}

/** For each kind of location, and for each rule with it: how often it was said, and how often it was right. */
export function locationsTable(results: readonly PlantedResult[]) {
  const said = results.flatMap((result) => {
    const pointers = causesIn(result).flatMap(pointersOf);
    // Several tests often show the same thing. It counts once for each mistake.
    const keyOf = ({ row, places }: Pointer) => [row, ...places.map(({ line }) => line)].join();
    const distinct = new Map(pointers.map((each) => [keyOf(each), each]));
    return [...distinct.values()].map((each) => ({ ...each, mistake: result.mistake }));
  });
  const rows = [...Map.groupBy(said, ({ row }) => row)].map(([row, same]) => {
    const right = (isRight: typeof isNear) =>
      same.filter(({ places, mistake }) => places.some((location) => isRight(location, mistake)))
        .length;
    return [
      row,
      {
        said: same.length,
        "within 3 lines": right(isNear),
        "in the function": right(isInFunction),
      },
    ] as const;
  });
  return Object.fromEntries(rows.toSorted(([one], [other]) => one.localeCompare(other)));
}

function causesIn({ runs }: PlantedResult): readonly Cause[] {
  return runs.flatMap(({ failure }) => {
    return [failure?.diagnosis?.cause ?? [], failure?.diagnosis?.earlier ?? []].flat();
  });
}

function pointersOf(cause: Cause): readonly Pointer[] {
  const { check, isHint, places } = cause;
  const kinds = [
    { row: isHint ? "hint, any place" : "error, any place", places },
    ...places.map((location) => ({ row: kindOf(location), places: [location] })),
    ...places.map((location) => ({
      row: roleRows[locationRoleOf(cause, location)],
      places: [location],
    })),
  ];
  return kinds.flatMap((each) => [each, { ...each, row: `${each.row}: ${check}` }]);
}

const roleRows: Readonly<Record<LocationRole, string>> = {
  mistake: "called the mistake",
  failure: "called where it failed",
  related: "called related",
};

function kindOf({ precision, did }: SourceLocation): string {
  if (did !== undefined)
    return precision === "function" ? "function seen to run" : "line seen to run";
  return { exact: "line of a stack", probable: "guessed line", function: "guessed function" }[
    precision
  ];
}

function linesIn(location: SourceLocation, file: string) {
  return [location, ...(location.related ?? [])].filter((each) => each.file === file);
}

function isNear(location: SourceLocation, { file, line }: LineMistake): boolean {
  if (location.precision === "function") return false;
  return linesIn(location, file).some((each) => Math.abs(each.line - line) <= 3);
}

function isInFunction(location: SourceLocation, mistake: LineMistake): boolean {
  return linesIn(location, mistake.file).some((each) => each.function === mistake.function);
}

/** For how many mistakes each sentence is true. */
export function resultsTable(results: readonly PlantedResult[]) {
  const all = results.map((result) => {
    const locationsOf = (causes: readonly Cause[]) => causes.flatMap(({ places }) => places);
    const labResult = labResultOfRuns(Object.keys(result.verdicts), withUnreadRuns(result));
    const isRight = (location: SourceLocation) => isInFunction(location, result.mistake);
    const first = labResult.bugs[0]?.cause?.places.slice(0, 1) ?? [];
    return {
      isFalse: hasFalseRow(labResult, result),
      first: first.map(isRight),
      blamed: causesIn(result).flatMap(mistakeLinesOf).map(isRight),
      named: locationsOf(causesIn(result)).map(isRight),
    };
  });
  const count = (isSo: (each: (typeof all)[number]) => boolean) => all.filter(isSo).length;
  return {
    "failing mistakes": all.length,
    "the table of parts is false": count(({ isFalse }) => isFalse),
    "the first place is in the right function": count(({ first }) => first.includes(true)),
    "it is in another function": count(({ first }) => first.includes(false)),
    "a line is called the mistake": count(({ blamed }) => blamed.length > 0),
    "each such line is in the right function": count(
      ({ blamed }) => blamed.length > 0 && !blamed.includes(false),
    ),
    "a diagnosis names the right function": count(({ named }) => named.includes(true)),
    "they name only other functions": count(
      ({ named }) => named.length > 0 && !named.includes(true),
    ),
  };
}

function mistakeLinesOf(cause: Cause): readonly SourceLocation[] {
  return cause.places.filter((location) => locationRoleOf(cause, location) === "mistake");
}

/** As in a check, the tester alone has checked some of the runs that pass. */
function withUnreadRuns({ verdicts, runs }: PlantedResult): readonly EndedRun[] {
  const unread = Object.keys(verdicts)
    .filter((test) => verdicts[test] === "passed" && !runs.some((run) => run.test === test))
    .map((test): EndedRun => ({ test, way: "own", isJudged: false, failure: null }));
  return [...runs, ...unread];
}

function labResultOfRuns(tests: readonly string[], runs: readonly EndedRun[]): LabCheckResult {
  return labResultOf(checkOf(tests, runs));
}

/** Compares the words that a student reads with what the tester alone has said. */
function hasFalseRow(labResult: LabCheckResult, { verdicts }: PlantedResult): boolean {
  const rows = formatLabResult(labResult).parts;
  return labResult.parts.some(({ tests }, at) => {
    const [text, own] = [rows[at]?.text ?? "", tests.map(({ name }) => verdicts[name])];
    if (text.startsWith("fails")) return !own.includes("failed");
    return /^(?:holds|passes)/.test(text) && own.some((verdict) => verdict !== "passed");
  });
}
