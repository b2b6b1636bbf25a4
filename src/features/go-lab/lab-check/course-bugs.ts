import type { Cause } from "../../../rules/index.ts";
import { causeKeyOf, causeVaguenessRank } from "./causes.ts";
import {
  confirmedFailures,
  countFailedRuns,
  type CheckedFailure,
  type LabCheck,
  type PastBug,
} from "./lab-check.ts";

/** The failures of the course's tests that have the same cause in the same location. */
export interface CourseBug extends PastBug {
  /** Null if it is not known. */
  readonly cause: Cause | null;
  /** `hidden`: the tester has not noticed it. `harsh`: it shows only under harsh faults, or in our short test. */
  readonly reach: "fails" | "hidden" | "harsh";
}

/** A cause in one failure. `isEarlier` if it is the mistake that came before the one that stopped the test. */
interface Occurrence {
  readonly failure: CheckedFailure;
  readonly cause: Cause | null;
  readonly isEarlier: boolean;
}

/** In the order of the tests, and then the most frequent first. */
export function courseBugsIn(check: LabCheck): readonly CourseBug[] {
  const occurrences = confirmedFailures(check).flatMap(occurrencesIn);
  const keys = joinedKeysOf(occurrences);
  const rank = ({ tests }: CourseBug) => check.tests.findIndex(({ name }) => name === tests[0]);
  return [...Map.groupBy(occurrences, ({ cause }) => keys.get(causeKeyOf(cause)) ?? "")]
    .flatMap(([key, same]) => bugOf(key, same, check) ?? [])
    .toSorted((one, other) => rank(one) - rank(other) || other.shown - one.shown);
}

const reaches: readonly CourseBug["reach"][] = ["fails", "hidden", "harsh"];

function occurrencesIn(failure: CheckedFailure): readonly Occurrence[] {
  const { cause, earlier } = failure.diagnosis;
  const own = { failure, cause, isEarlier: false };
  if (earlier?.isHint !== false) return [own];
  const mistake = { failure, cause: earlier, isEarlier: true };
  return earlier.isOrigin === true ? [mistake] : [own, mistake];
}

/** Gives one key to the causes that show the same bug. */
function joinedKeysOf(occurrences: readonly Occurrence[]): ReadonlyMap<string, string> {
  const keys = new Map(occurrences.map(({ cause }) => [causeKeyOf(cause), causeKeyOf(cause)]));
  for (const same of sameBugsIn(occurrences)) {
    const [first = "", ...others] = same.map((key) => keys.get(key) ?? key);
    for (const [own, key] of keys) if (others.includes(key)) keys.set(own, first);
  }
  return keys;
}

/** Lists of keys that stand for one bug. The first key of a list names it. */
function sameBugsIn(occurrences: readonly Occurrence[]): readonly (readonly string[])[] {
  const causes = occurrences.flatMap(({ cause }) => cause ?? []);
  const withLine = causes.filter(hasLine);
  const byLine = Map.groupBy(
    withLine,
    ({ places: [location] }) => `${location?.file}:${location?.line}`,
  );
  // One wrong line may break several rules.
  const atOneLine = [...byLine.values()].map((same) => same.map(causeKeyOf).toSorted());
  // A cause without a location belongs to the same cause with one.
  const withoutLocation = [...Map.groupBy(causes, ({ check }) => check)].flatMap(
    ([check, same]) => {
      const placed = same.find(({ places }) => places.length > 0);
      return placed === undefined ? [] : [[causeKeyOf(placed), check]];
    },
  );
  // One run may show the line, and another only its function.
  const byFunction = Map.groupBy(causes, ({ check, places }) => `${check} ${places[0]?.function}`);
  const withoutLine = [...byFunction.values()].flatMap((same) => {
    const line = same.find(hasLine);
    const whole = same.find((each) => !hasLine(each));
    return line && whole ? [[line, whole].map(causeKeyOf)] : [];
  });
  // Not every run shows the origin of a panic.
  const withOrigin = occurrences.flatMap(({ isEarlier, failure: { diagnosis } }) => {
    const { earlier, cause } = diagnosis;
    return isEarlier && earlier?.isOrigin === true ? [[earlier, cause].map(causeKeyOf)] : [];
  });
  return [...atOneLine, ...withoutLocation, ...withoutLine, ...withOrigin];
}

function hasLine({ places: [location] }: Cause): boolean {
  return location !== undefined && location.precision !== "function";
}

function reachOf({ failure, isEarlier }: Occurrence): CourseBug["reach"] {
  if (failure.way === "harsh") return "harsh";
  const hasStoppedTest = !isEarlier || failure.diagnosis.earlier?.isOrigin === true;
  return failure.isRefused && hasStoppedTest ? "fails" : "hidden";
}

function bugOf(key: string, all: readonly Occurrence[], check: LabCheck): CourseBug | undefined {
  const reach = reaches.find((each) => all.some((one) => reachOf(one) === each));
  const own = all.filter((each) => reachOf(each) === reach);
  // Only a run with a seed can be made again.
  const length = ({ failure }: Occurrence) => (failure.seed === null ? Infinity : failure.seconds);
  const [shortest] = own.toSorted(
    (one, other) =>
      causeVaguenessRank(one.cause) - causeVaguenessRank(other.cause) ||
      length(one) - length(other) ||
      0,
  );
  if (reach === undefined || shortest === undefined) return undefined;
  const failures = [...new Set(own.map(({ failure }) => failure))];
  const tried = check.tests.filter(({ name }) => failures.some(({ test }) => test === name));
  const modes = [...new Set(failures.map(({ way }) => way))];
  const counted = failures.every(({ isRefused }) => isRefused) ? "runs" : "judged";
  const runs = tried.flatMap((each) => modes.map((mode) => each[counted][mode]));
  return {
    ...shortest,
    key,
    reach,
    tests: tried.map(({ name }) => name),
    shown: countFailedRuns(failures),
    runs: runs.reduce((sum, each) => sum + each, 0),
  };
}
