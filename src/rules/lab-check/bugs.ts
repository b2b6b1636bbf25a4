import { grouped } from "../../platform/index.ts";
import type { Cause } from "../diagnosis.ts";
import { importedFinding, type SourcePlace } from "../finding.ts";
import { isOnlyEffect, isPanic } from "../observed/index.ts";
import {
  harmOfBug,
  runsIn,
  trueFailures,
  type CheckedFailure,
  type LabCheck,
  type PastBug,
} from "./lab-check.ts";

/** The failures that have the same cause in the same place. */
export interface LabBug extends PastBug {
  /** Null if it is not known. */
  readonly cause: Cause | null;
  /** `hidden`: the tester has not noticed it. `harsh`: it shows only under harsh faults, or in our short test. */
  readonly reach: "fails" | "hidden" | "harsh";
  /** The key of an earlier bug from which the evidence does not tell this one apart. It then does not count. */
  readonly mayBe: string | null;
}

/** A cause in one failure. `isEarlier` if it is the mistake that came before the one that stopped the test. */
interface Sighting {
  readonly failure: CheckedFailure;
  readonly cause: Cause | null;
  readonly isEarlier: boolean;
}

/** Each bug once: first those that fail a test, by the order of the tests, then those with a proof, then the rest. */
export function bugsIn(check: LabCheck): readonly LabBug[] {
  const sightings = trueFailures(check).flatMap(sightingsIn);
  const keys = keysOf(sightings);
  const order = check.tests.map(({ name }) => name);
  const rank = (bug: LabBug) => urgencyOf(bug) * order.length + order.indexOf(bug.tests[0] ?? "");
  const bugs = [...grouped(sightings, (each) => keys.get(each) ?? "")]
    .flatMap(([key, same]) => bugOf(key, same, check) ?? [])
    .toSorted((one, other) => rank(one) - rank(other) || other.shown - one.shown);
  return toldApart(bugs, sightings, keys);
}

const reaches: readonly LabBug["reach"][] = ["fails", "hidden", "harsh"];

function urgencyOf(bug: LabBug): number {
  if (bug.reach === "fails") return 0;
  if (harmOfBug(bug) === undefined) return 2 + reaches.indexOf(bug.reach);
  return isMistake(bug.cause) ? 1 : 2;
}

/** Names a cause and its place, without the number of a line, which the next edit would change. */
export function bugKeyOf(code: string, [place]: readonly SourcePlace[]): string {
  if (place === undefined) return code;
  // One function may panic in two lines, for two reasons.
  const isOfStack = place.precision === "exact" && place.did === undefined;
  return [code, place.function, ...(isOfStack ? [place.code] : [])].join("\n");
}

function sightingsIn(failure: CheckedFailure): readonly Sighting[] {
  const { cause, earlier } = failure.diagnosis;
  const own = { failure, cause, isEarlier: false };
  if (earlier?.isHint !== false) return [own];
  const mistake = { failure, cause: earlier, isEarlier: true };
  return earlier.isOrigin === true ? [mistake] : [own, mistake];
}

function ownKeyOf(cause: Cause | null): string {
  return cause === null ? "unknown" : bugKeyOf(cause.check, cause.places);
}

/** Gives one key to the sightings that show the same bug. */
function keysOf(sightings: readonly Sighting[]): ReadonlyMap<Sighting, string> {
  const keys = new Map(sightings.map(({ cause }) => [ownKeyOf(cause), ownKeyOf(cause)]));
  for (const same of sameBugsIn(sightings)) {
    const [first = "", ...others] = same.map((key) => keys.get(key) ?? key);
    for (const [own, key] of keys) if (others.includes(key)) keys.set(own, first);
  }
  const keyOf = (each: Sighting): string => {
    if (each.cause !== null || harmOfBug(each) === undefined)
      return keys.get(ownKeyOf(each.cause)) ?? "";
    // Not every run shows the cause of a harm.
    const { symptom } = each.failure;
    const explained = sightings.find(
      (other) =>
        other.cause !== null && harmOfBug(other) !== undefined && other.failure.symptom === symptom,
    );
    return explained === undefined ? symptom : keyOf(explained);
  };
  return new Map(sightings.map((each) => [each, keyOf(each)]));
}

/** Lists of keys that stand for one bug. The first key of a list names it. */
function sameBugsIn(sightings: readonly Sighting[]): readonly (readonly string[])[] {
  const causes = sightings.flatMap(({ cause }) => cause ?? []);
  const withLine = causes.filter(hasLine);
  const byLine = grouped(withLine, ({ places: [place] }) => `${place?.file}:${place?.line}`);
  // One wrong line may break several rules.
  const atOneLine = [...byLine.values()].map((same) => same.map(ownKeyOf).toSorted());
  // A cause without a place belongs to the same cause with one.
  const withoutPlace = [...grouped(causes, ({ check }) => check)].flatMap(([check, same]) => {
    const placed = same.find(({ places }) => places.length > 0);
    return placed === undefined ? [] : [[ownKeyOf(placed), check]];
  });
  // One run may show the line, and another only its function.
  const byFunction = grouped(causes, ({ check, places }) => `${check} ${places[0]?.function}`);
  const withoutLine = [...byFunction.values()].flatMap((same) => {
    const line = same.find(hasLine);
    const whole = same.find((each) => !hasLine(each));
    return line && whole ? [[line, whole].map(ownKeyOf)] : [];
  });
  // Not every run shows the origin of a panic.
  const withOrigin = sightings.flatMap(({ isEarlier, failure: { diagnosis } }) => {
    const { earlier, cause } = diagnosis;
    return isEarlier && earlier?.isOrigin === true ? [[earlier, cause].map(ownKeyOf)] : [];
  });
  return [...atOneLine, ...withoutPlace, ...withoutLine, ...withOrigin];
}

function hasLine({ places: [place] }: Cause): boolean {
  return place !== undefined && place.precision !== "function";
}

function reachOf({ failure, isEarlier }: Sighting): LabBug["reach"] {
  if (failure.way === "harsh") return "harsh";
  const hasStoppedTest = !isEarlier || failure.diagnosis.earlier?.isOrigin === true;
  return failure.isRefused && hasStoppedTest ? "fails" : "hidden";
}

function bugOf(key: string, all: readonly Sighting[], check: LabCheck): LabBug | undefined {
  const reach = reaches.find((each) => all.some((one) => reachOf(one) === each));
  const reaching = all.filter((each) => reachOf(each) === reach);
  const proofs = all.filter((each) => harmOfBug(each) !== undefined);
  const own = proofs.length > 0 ? proofs : reaching;
  // Only a run with a seed can be made again.
  const length = ({ failure }: Sighting) => (failure.seed === null ? Infinity : failure.seconds);
  const vagueness = ({ cause }: Sighting) => Number(cause === null) + Number(!isMistake(cause));
  const [shortest] = own.toSorted(
    (one, other) => vagueness(one) - vagueness(other) || length(one) - length(other) || 0,
  );
  if (reach === undefined || shortest === undefined) return undefined;
  const failures = [...new Set(own.map(({ failure }) => failure))];
  const tried = check.tests.filter(({ name }) => failures.some(({ test }) => test === name));
  const ways = [...new Set(failures.map(({ way }) => way))];
  const counted = failures.every(({ isRefused }) => isRefused) ? "runs" : "judged";
  const runs = tried.flatMap((each) => ways.map((way) => each[counted][way]));
  return {
    ...shortest,
    key,
    reach,
    tests: check.tests
      .map(({ name }) => name)
      .filter((name) => [...reaching, ...own].some(({ failure }) => failure.test === name)),
    shown: runsIn(failures),
    runs: runs.reduce((sum, each) => sum + each, 0),
    mayBe: null,
  };
}

/** Whether the program surely does this wrong. A panic is mostly the effect of a mistake in another function. */
function isMistake(cause: Cause | null): cause is Cause {
  if (cause === null || cause.isHint) return false;
  const finding = importedFinding(cause, null, []);
  return !isOnlyEffect(finding) && !isPanic(finding);
}

/** The first bug always counts. A further one counts only if the evidence tells it apart from all that count. */
function toldApart(
  bugs: readonly LabBug[],
  sightings: readonly Sighting[],
  keys: ReadonlyMap<Sighting, string>,
): readonly LabBug[] {
  const failuresOf = ({ key }: LabBug) =>
    sightings.filter((each) => keys.get(each) === key).map(({ failure }) => failure);
  const showsOnlyWith = (bug: LabBug, other: LabBug) => {
    const others = new Set(failuresOf(other));
    return failuresOf(bug).every((each) => others.has(each));
  };
  const counted: LabBug[] = [];
  return bugs.map((bug) => {
    const same = counted.find((other) => mayShareFix(bug, other) || showsOnlyWith(bug, other));
    if (same === undefined) counted.push(bug);
    return { ...bug, mayBe: same?.key ?? null };
  });
}

function mayShareFix({ cause: one }: LabBug, { cause: other }: LabBug): boolean {
  if (!isMistake(one) || !isMistake(other)) return true;
  const shareFunction = one.places.some((here) => {
    return here.function !== "" && other.places.some((there) => there.function === here.function);
  });
  const isOfSameCall = one.method !== null && one.method === other.method;
  return shareFunction || isOfSameCall || one.check === other.check;
}
