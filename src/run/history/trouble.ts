import type { Finding } from "../../rules/checks/index.ts";

/**
 * Something that is wrong in a run. It comes from a check, from the expectations of a scenario, or from a
 * rule about a student's program.
 */
export interface Trouble extends Finding {
  /** A longer text about the same problem. */
  readonly details?: string;
  /** The section of the paper. Findings of our own checks lack it: the check itself names it. */
  readonly section?: string;
  /** The finding is likely, not certain. */
  readonly isHint?: boolean;
  /** The method of the student's program that the finding is about. */
  readonly method?: string | null;
}
