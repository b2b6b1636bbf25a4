import type { BookRuleId } from "../../../rules/index.ts";
import type { TesterComplaint } from "../../message-checks/index.ts";
import type { StudentCode } from "../lab/student-code.ts";
import type { GoStatement, StudentFunction } from "../lab/student-function.ts";

/** What a run has shown: a broken rule, a complaint of the tester, or a panic on an index. That index may be too low or too high. `wrongCandidacy`: a request for votes describes its log wrongly. */
export type Symptom =
  | BookRuleId
  | TesterComplaint["kind"]
  | "badIndex"
  | "lowIndex"
  | "highIndex"
  | "wrongCandidacy";

/**
 * A well-known mistake that can be seen in the source. Names alone show it, so it is only ever a guess, and
 * it is mentioned only if the run has one of its symptoms.
 */
export interface MistakePattern {
  /** The rule that such code breaks. */
  readonly rule: Extract<Symptom, BookRuleId>;
  /** Its other symptoms. */
  readonly symptoms: readonly Symptom[];
  /** It does no harm until all of these have happened in the test. `success` is an accepted AppendEntries. */
  readonly needs?: readonly ("restart" | "snapshot" | "success")[];
  /** What the function does wrong. Its name comes before these words. */
  readonly text: string;
  /** A statement is missing that several functions could have, so none is named. */
  readonly mayBeAnywhere?: boolean;
  /** The lines that show it. The first that may have run gives the function. */
  find(code: StudentCode): readonly LineInFunction[];
}

/** A statement, or the line that names a function. */
export type LineInFunction = Pick<GoStatement, "owner" | "line">;

export function declarationLineOf(owner: StudentFunction): LineInFunction {
  return { owner, line: owner.line };
}

export const noLeaderSymptoms: readonly Symptom[] = [
  "noLeader",
  "noAgreement",
  "elections-are-apart",
  "timeout-starts-election",
];

export const wrongEntrySymptoms: readonly Symptom[] = [
  "otherCommand",
  "state-machine-safety",
  "log-matching",
];

export const stuckEntrySymptoms: readonly Symptom[] = [
  "noAgreement",
  "next-index-finds-match",
  "started-entry-is-sent",
  "majority-commits",
  "committed-is-applied",
];
