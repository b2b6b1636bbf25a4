/** A statement of the student's code that has a probe. Its index in the list of all of them is its site. */
export interface ProbedStatement {
  /** The path from the folder of the tests, with forward slashes. */
  readonly file: string;
  readonly line: number;
  /** The last line of its head: that of the condition of an `if`, or of the arguments of a call. */
  readonly lastLine: number;
  /** The declared function around it; empty outside all of them. */
  readonly function: string;
  /**
   * A `setter` assigns only parameters of its function, so the caller has chosen the value. An `apply` sends on
   * the channel of the service.
   */
  readonly kind: "return" | "setter" | "apply" | "other";
  /** The line of the innermost `if` or `case` around it in its function. */
  readonly guard: { readonly line: number; readonly isElse: boolean } | undefined;
}
