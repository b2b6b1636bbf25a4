/** What a command has found, and all that could change its result. */
export interface CheckAccount {
  readonly hasError: boolean;
  /** Each completes the sentence "Undecided: …", as `a file was not read` does. */
  readonly doubts: readonly string[];
}

/** Exit code 0 claims that nothing unread, unchosen or switched off could change the result. */
export function exitCodeOf({ hasError, doubts }: CheckAccount): 0 | 1 | 3 {
  if (hasError) return 1;
  return doubts.length > 0 ? 3 : 0;
}

/** The sentence that explains exit code 3; empty for the other codes. */
export function formatUndecided(account: CheckAccount): string {
  return exitCodeOf(account) === 3 ? `Undecided: ${account.doubts.join("; ")}.` : "";
}
