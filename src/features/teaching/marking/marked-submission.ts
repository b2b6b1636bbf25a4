import type { Requirement, Task } from "./task.ts";

/** A file of a submission, or a line of it. */
export interface SubmissionLocation {
  /** The path inside the submission. A zip on the way counts as a folder. */
  readonly file: string;
  /** Counted from 1; null for the file as a whole. */
  readonly line: number | null;
}

/**
 * `met`: the submission shows that the requirement is met. `missed`: it shows that the requirement is not
 * met, or only in part. `notJudged`: the files do not tell.
 */
export type RequirementVerdict = "met" | "missed" | "notJudged";

export interface MarkedRequirement extends Pick<Requirement, "id"> {
  readonly verdict: RequirementVerdict;
  readonly points: number;
  readonly most: number;
  /** A sentence that explains the verdict. */
  readonly reason: string;
  readonly place: SubmissionLocation | null;
  /** Only for `entries` and `majority`, if it is known what is missing. */
  readonly shortfall?: Shortfall;
  /** Only for the requirement `practice`. */
  readonly practice?: MarkedPractice;
}

export interface MarkedPractice {
  readonly items: readonly MarkedItem[];
  /** The sentences of which the reason consists, if items are not met. */
  readonly missing: readonly string[];
  /** The name in the file with the answers, and then other names under which answers were given. */
  readonly names: readonly string[];
}

/** One puzzle, or the questions of one kind. */
export interface MarkedItem extends Pick<
  MarkedRequirement,
  "verdict" | "points" | "most" | "reason"
> {
  readonly kind: "puzzle" | "questions";
  readonly id: string;
}

/** What a requirement still lacks. `node` is a name, or an address if the name is unknown. */
export type Shortfall =
  | { readonly kind: "fewNodes" }
  /** An election failed without a majority, but no leader was elected afterwards. */
  | { readonly kind: "noRecovery" }
  /** `count` entries from clients are on every node, and no node lacks another one. */
  | { readonly kind: "fewSubmitted"; readonly count: number }
  /** The node lacks the entry at `index`. */
  | { readonly kind: "down" | "behind"; readonly node: string; readonly index: number };

/** A file or folder in the class's folder that belongs to a submission. */
export interface Upload {
  readonly name: string;
  /** Its path inside the submission; "" for the folder or zip that is the submission itself. */
  readonly at: string;
}

export interface MarkedSubmission {
  /** The name of the person, or of the folder if the person is not known. */
  readonly name: string;
  /** The name of the folder or file in the class's folder; of the first one, if there are several. */
  readonly folder: string;
  readonly uploads: readonly Upload[];
  readonly points: number;
  readonly most: number;
  /** Empty if the submission could not be read. Of one to be marked by hand, only `practice` may be checked. */
  readonly requirements: readonly MarkedRequirement[];
  /** Why the submission could not be read; null if it could. */
  readonly problem: string | null;
  /** True if the mark depends on a file that a person must read, such as a PDF or a rar. Then `points` means nothing. */
  readonly byHand: boolean;
  /** Notes for the teacher on how the submission was read, such as which of several folders was checked. */
  readonly remarks: readonly string[];
  /** Problems in the files that cost no points. */
  readonly uncounted: readonly string[];
  readonly reports: readonly FilledInReport[];
}

/** What a student has typed into one HTML report. An empty field has the text "". */
export interface FilledInReport {
  /** The path inside the submission. */
  readonly file: string;
  readonly name: string;
  readonly studentNumber: string;
  readonly answers: readonly { readonly question: string; readonly answer: string }[];
  /** The numbers of its present questions, and of those with an answer. */
  readonly asked: number;
  readonly answered: number;
  /** What the report says about its run, such as who led first; "" if it shows no run. */
  readonly summary: string;
}

/**
 * Submissions that hold the same run, though each should have its own. The teacher should ask about it; it
 * proves nothing.
 */
export interface DuplicateRunGroup {
  /** The folders of these submissions. */
  readonly folders: readonly string[];
  /** A sentence that says what they share. */
  readonly reason: string;
}

export interface MarkedClass {
  readonly task: Task;
  readonly submissions: readonly MarkedSubmission[];
  /** The files in the class's folder that belong to no submission. Each may be the work of a student without a row. */
  readonly strays?: readonly string[];
  readonly likenesses: readonly DuplicateRunGroup[];
  /** Notes for the teacher about the class's folder as a whole, in sentences. */
  readonly notes: readonly string[];
}

/** True if the files show a fault. Doing more of the lab does not undo it. */
export function showsRuleViolation({ id, verdict }: MarkedRequirement): boolean {
  return (id === "agree" || id === "rules") && verdict === "missed";
}

/** Whether a submission has all points. If the task gives no points at all, every requirement must be met. */
export function hasAllPoints({ requirements, problem, points, most }: MarkedSubmission): boolean {
  if (problem !== null) return false;
  return most > 0 ? points === most : requirements.every(({ verdict }) => verdict === "met");
}

export function practiceOf({ requirements }: MarkedSubmission): MarkedPractice | undefined {
  return requirements.find(({ id }) => id === "practice")?.practice;
}

/** Explains why most of the cluster's missing points are missing, in one sentence; empty if none are. */
export function mainLostPointsReason(submission: MarkedSubmission): string {
  const requirements = submission.requirements.filter(({ id }) => id !== "practice");
  return lostPointsReasons({ ...submission, requirements })[0] ?? "";
}

/** Explains why points are missing, each time in one sentence. What cost most points stands first. */
export function lostPointsReasons({ requirements, problem }: MarkedSubmission): readonly string[] {
  if (problem !== null) return [problem];
  const missing = requirements.filter(({ verdict }) => verdict !== "met");
  const lost = missing.toSorted((one, other) => lostBy(other) - lostBy(one));
  return [...new Set(lost.map(({ reason }) => reason))];
}

function lostBy({ points, most }: MarkedRequirement): number {
  return most - points;
}
