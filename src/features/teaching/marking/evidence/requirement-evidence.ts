import type { Shortfall, SubmissionLocation } from "../marked-submission.ts";

/** What the node files, or a saved run, show about one requirement. */
export interface RequirementEvidence {
  /** How much of the requirement is met, from 0 to 1; null if the source does not show it. */
  readonly share: number | null;
  /** A sentence that explains `share`. */
  readonly reason: string;
  /** The file that shows it, and the line, counted from 1. */
  readonly place: SubmissionLocation | null;
  readonly shortfall?: Shortfall;
}

export function requirementMet(
  reason: string,
  place: SubmissionLocation | null = null,
): RequirementEvidence {
  return { share: 1, reason, place };
}

export function requirementPartlyMet(
  share: number,
  reason: string,
  place: SubmissionLocation | null = null,
): RequirementEvidence {
  return { share, reason, place };
}

export function requirementMissed(
  reason: string,
  place: SubmissionLocation | null = null,
): RequirementEvidence {
  return { share: 0, reason, place };
}

export function requirementUnchecked(
  reason: string,
  place: SubmissionLocation | null = null,
): RequirementEvidence {
  return { share: null, reason, place };
}

/** Returns the one with the larger share. If both are equal, it is the first. */
export function betterEvidence(
  one: RequirementEvidence,
  other: RequirementEvidence,
): RequirementEvidence {
  return (other.share ?? -1) > (one.share ?? -1) ? other : one;
}
