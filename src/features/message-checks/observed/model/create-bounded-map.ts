import { BoundedMap } from "../../../../rules/checks/index.ts";

/** The lab's longest tests apply some thousand entries. */
export const maxRememberedEntries = 20_000;

/** A map for what a rule notes about each entry or snapshot of a test. It forgets the oldest ones. */
export function createBoundedMap<Key, Value>(): BoundedMap<Key, Value> {
  return new BoundedMap(maxRememberedEntries);
}
