import { grouped } from "../../platform/index.ts";
import type { Cause } from "../diagnosis.ts";
import { importedFinding, type SourcePlace } from "../finding.ts";
import { isOnlyEffect } from "../observed/index.ts";
import {
  partOf,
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
  /** `hidden`: the tester has not noticed it. `harsh`: it shows only under harsh faults. */
  readonly reach: "fails" | "hidden" | "harsh";
  /** The key of the bug of which this may be only another sign; null if it is a bug of its own. */
  readonly mayBe: string | null;
}

/** A cause in one failure. `isEarlier` if it is the mistake that came before the one that stopped the test. */
interface Sighting {
  readonly failure: CheckedFailure;
  readonly cause: Cause | null;
  readonly isEarlier: boolean;
}

/** Each bug once: first those that fail a test, by the order of the tests, and then the hidden ones. */
export function bugsIn(check: LabCheck): readonly LabBug[] {
  const sightings = trueFailures(check).flatMap(sightingsIn);
  const keys = keysOf(sightings);
  const order = check.tests.map(({ name }) => name);
  const rank = ({ reach, tests }: LabBug) =>
    reaches.indexOf(reach) * order.length + order.indexOf(tests[0] ?? "");
  const bugs = [...grouped(sightings, (each) => keys.get(each) ?? "")]
    .flatMap(([key, same]) => bugOf(key, same, check) ?? [])
    .toSorted((one, other) => rank(one) - rank(other) || other.shown - one.shown);
  return toldApart(bugs, sightings, keys);
}

const reaches: readonly LabBug["reach"][] = ["fails", "hidden", "harsh"];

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
  return earlier?.isHint === false ? [own, { failure, cause: earlier, isEarlier: true }] : [own];
}

/** One wrong line may break several rules. So a line that was seen to do wrong has one key, the first in order. */
function keysOf(sightings: readonly Sighting[]): ReadonlyMap<Sighting, string> {
  const ownKey = ({ cause }: Sighting) => (cause ? bugKeyOf(cause.check, cause.places) : "unknown");
  const merged = new Map<string, string>();
  const placed = sightings.filter(({ cause }) => cause?.places[0]?.precision === "exact");
  const lineOf = ({ cause }: Sighting) => `${cause?.places[0]?.file}:${cause?.places[0]?.line}`;
  for (const same of grouped(placed, lineOf).values()) {
    const [first = "", ...others] = same.map(ownKey).toSorted();
    for (const key of others) merged.set(key, merged.get(first) ?? first);
  }
  const keyOf = (each: Sighting) => merged.get(ownKey(each)) ?? ownKey(each);
  // A cause without a place belongs to the same cause with one.
  const placedLike = ({ cause }: Sighting) =>
    cause?.places.length === 0
      ? sightings.find((each) => each.cause?.check === cause.check && each.cause.places.length > 0)
      : undefined;
  return new Map(sightings.map((each) => [each, keyOf(placedLike(each) ?? each)]));
}

function reachOf({ failure, isEarlier }: Sighting): LabBug["reach"] {
  if (failure.way === "harsh") return "harsh";
  return failure.isRefused && !isEarlier ? "fails" : "hidden";
}

function bugOf(key: string, all: readonly Sighting[], check: LabCheck): LabBug | undefined {
  const reach = reaches.find((each) => all.some((one) => reachOf(one) === each));
  const own = all.filter((each) => reachOf(each) === reach);
  // Only a run with a seed can be made again.
  const length = ({ failure }: Sighting) => (failure.seed === null ? Infinity : failure.seconds);
  const [shortest] = own.toSorted((one, other) => length(one) - length(other) || 0);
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
    tests: tried.map(({ name }) => name),
    shown: runsIn(failures),
    runs: runs.reduce((sum, each) => sum + each, 0),
    mayBe: null,
  };
}

/** Whether the program surely does this wrong, and not only as the effect of another mistake. */
function isProved({ cause }: LabBug): boolean {
  return cause !== null && !cause.isHint && !isOnlyEffect(importedFinding(cause, null, []));
}

/** Finds the bugs that the evidence does not tell apart from another one. */
function toldApart(
  bugs: readonly LabBug[],
  sightings: readonly Sighting[],
  keys: ReadonlyMap<Sighting, string>,
): readonly LabBug[] {
  const failuresOf = ({ key }: LabBug) =>
    new Set(sightings.filter((each) => keys.get(each) === key).map(({ failure }) => failure));
  const alwaysFollows = (bug: LabBug, other: LabBug) => {
    const others = failuresOf(other);
    const isLater = !bug.isEarlier && !isProved(bug);
    return isLater && [...failuresOf(bug)].every((each) => others.has(each));
  };
  const apart: LabBug[] = [];
  const mayBe = new Map<LabBug, string>();
  for (const bug of [...bugs.filter(isProved), ...bugs.filter((each) => !isProved(each))]) {
    const same =
      [...apart, ...mayBe.keys()].find((other) => isNear(bug, other)) ??
      apart.find((other) => alwaysFollows(bug, other)) ??
      (isProved(bug) ? undefined : apart.find((other) => mayExplain(other, bug)));
    if (same === undefined) apart.push(bug);
    else mayBe.set(bug, same.key);
  }
  return bugs.map((bug) => ({ ...bug, mayBe: mayBe.get(bug) ?? null }));
}

/** Whether one fix may cure both: their places are in one function, or only a guess tells them apart. */
function isNear({ cause: one }: LabBug, { cause: other }: LabBug): boolean {
  if (one === null || other === null) return false;
  const [here, there] = [one.places[0], other.places[0]];
  const isInSameFunction = Boolean(here?.function) && here?.function === there?.function;
  const isGuessed = here?.precision !== "exact" || there?.precision !== "exact";
  const leadsTo = ({ places }: Cause, place: SourcePlace | undefined) =>
    places.some(({ file, line }) => file === place?.file && line === place.line);
  const shareLine = leadsTo(one, there) || leadsTo(other, here);
  return isInSameFunction || shareLine || (one.check === other.check && isGuessed);
}

/** A bug that fails a test may fail the tests of its part and of later parts in other ways, too. */
function mayExplain(known: LabBug, unsure: LabBug): boolean {
  if (unsure.reach !== "fails") return true;
  const [own, other] = [unsure, known].map(({ tests }) => partOf(tests[0] ?? ""));
  return known.reach === "fails" && (other ?? "") <= (own ?? "");
}
