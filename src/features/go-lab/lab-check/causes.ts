import {
  locationRoleOf,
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
  if (causeKeyOf(one) !== causeKeyOf(other)) return false;
  const [reason, otherReason] = [one?.parts?.reason, other?.parts?.reason];
  return reason && otherReason ? reason === otherReason : wordsOf(one) === wordsOf(other);
}

/** A cause that was saved up to 0.7.0 has no `reason`. Its numbers differ from run to run. */
function wordsOf(cause: Cause | null): string | undefined {
  return cause?.parts?.cause?.replaceAll(/\d+/g, "");
}

/** The line that was seen to do the wrong act, if there is one. */
export function mistakeLocationOf(cause: Cause | null): SourceLocation | undefined {
  const location = cause?.places[0];
  return cause && location && locationRoleOf(cause, location) === "mistake" ? location : undefined;
}

/** Is equal for causes that were seen to be one mistake at one line. Undefined for a hint or a guessed location. */
export function mistakeKeyOf(cause: Cause | null): string | undefined {
  const location = cause?.places[0];
  if (cause === null || location === undefined || cause.isHint) return undefined;
  if (location.precision !== "exact" && location.did === undefined) return undefined;
  const line = `${location.file}:${location.line} ${location.code}`;
  // One wrong act may break several rules. Any other line may take part in unrelated mistakes.
  if (mistakeLocationOf(cause)) return line;
  return `${line}\n${cause.parts?.reason ?? [cause.check, wordsOf(cause)].join()}`;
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

/** Whether a failure that is not the same may still come from the old mistake, so that nobody may call that gone. */
export function mayBeSameMistake(old: Cause | null, before: Diagnosis, now: Diagnosis): boolean {
  const isAlike = [now.cause, now.earlier].some((each) => {
    if (!each || old === null) return false;
    const [here, there] = [old.places[0], each.places[0]];
    if (here === undefined || there === undefined) return old.check === each.check;
    return (
      here.function === there.function && (old.check === each.check || here.code === there.code)
    );
  });
  // Without a certain cause, only another end of the run shows that something has changed.
  const areBothCertain = old?.isHint === false && firstCauseOf(now)?.isHint === false;
  return isAlike || (!areBothCertain && endOf(before) === endOf(now));
}

function endOf({ harm, complaint }: Diagnosis): string {
  return harm?.kind ?? complaint.replaceAll(/\d+/g, "");
}
