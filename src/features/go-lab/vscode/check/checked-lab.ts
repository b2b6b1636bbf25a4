import { labResultOf, type LabCheck, type LabCheckResult } from "../../lab-check/index.ts";
import { formatLabResult, type FormattedLabResult } from "../../wording/index.ts";
import type { StudentLab } from "../labs.ts";

/** What a window knows about the check of one lab. */
export interface CheckedLab {
  readonly lab: StudentLab;
  /** Null if the lab has not been checked. */
  readonly result: DisplayedLabResult | null;
  /** Whether the code has changed since. */
  readonly isOld: boolean;
  /** How far the running check is; null if none runs. */
  readonly progress: string | null;
  /** What Go has said if the last check could not build the tests; otherwise empty. */
  readonly output: string;
  /** Whether the last run was a replay after a save, which the user has not asked for. */
  readonly isReplay: boolean;
}

export interface DisplayedLabResult {
  readonly check: LabCheck;
  readonly checkResult: LabCheckResult;
  readonly formatted: FormattedLabResult;
}

export function createDisplayedResult(check: LabCheck): DisplayedLabResult {
  const checkResult = labResultOf(check);
  return { check, checkResult, formatted: formatLabResult(checkResult) };
}
