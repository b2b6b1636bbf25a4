import {
  ruleOfExported,
  type Cause,
  type Diagnosis,
  type SourceLocation,
} from "../../../rules/index.ts";
import { isOnlySymptom, isPanic } from "../../message-checks/index.ts";

/** The cause, or the certain mistake that has led to it. */
export function firstCauseOf({ cause, earlier }: Diagnosis): Cause | null {
  return earlier?.isOrigin === true && !earlier.isHint ? earlier : cause;
}

/** 0 for a certain mistake, and 2 for no cause. A panic is mostly the effect of a mistake in another function. */
export function causeVaguenessRank(cause: Cause | null): number {
  if (cause === null) return 2;
  const rule = ruleOfExported(cause);
  return Number(cause.isHint || isOnlySymptom({ rule }) || isPanic({ rule }));
}

/** Names a cause and its location, without the number of a line, which the next edit would change. */
export function bugKeyOf(code: string, [location]: readonly SourceLocation[]): string {
  if (location === undefined) return code;
  // One function may panic in two lines, for two reasons.
  const isOfStack = location.precision === "exact" && location.did === undefined;
  return [code, location.function, ...(isOfStack ? [location.code] : [])].join("\n");
}

export function causeKeyOf(cause: Cause | null): string {
  return cause === null ? "unknown" : bugKeyOf(cause.check, cause.places);
}

/** Whether two runs, perhaps of different code, break the same rule in the same location for the same reason. */
export function isSameCause(one: Cause | null, other: Cause | null): boolean {
  // The numbers of nodes, terms and entries differ from run to run.
  const reasonOf = (cause: Cause | null) => cause?.parts?.cause?.replaceAll(/\d+/g, "");
  return causeKeyOf(one) === causeKeyOf(other) && reasonOf(one) === reasonOf(other);
}

/** Whether a replay has failed as its counterexample did. */
export function isSameFailure(before: Diagnosis, now: Diagnosis): boolean {
  const cause = firstCauseOf(before);
  // One certain mistake may end in several kinds of violation.
  if (causeVaguenessRank(cause) === 0)
    return [now.cause, now.earlier ?? null].some((each) => isSameCause(cause, each));
  // The code may have changed before the diagnosis. Then only the violation is known, and a panic can be any.
  const isOnlyKindKnown =
    cause === null && before.harm !== undefined && before.harm.kind !== "panic";
  return before.harm?.kind === now.harm?.kind && (isOnlyKindKnown || isSameCause(cause, now.cause));
}
