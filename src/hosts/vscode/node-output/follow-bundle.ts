import type * as followEntry from "./follow-entry.ts";

/** The code that reads the accounts out of a trace. It is a bundle of its own. */
export type FollowBundle = typeof followEntry;

/** Loads the bundle at the first call. */
export function loadFollowBundle(): Promise<FollowBundle> {
  return import("./follow-entry.ts");
}
