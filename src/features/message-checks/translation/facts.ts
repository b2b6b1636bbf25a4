import type { ClusterFact, UntimedFact, PersistedState } from "../observed/index.ts";
import type { ObservedCall } from "./calls.ts";
import type { EntryInterner, StudentEntry } from "./entry-interner.ts";

/** A fact for the rules, with what the trace needs in addition. */
export type ObservedFact = ClusterFact<ObservedCall, ObservedState>;
export type UntimedObservedFact = UntimedFact<ObservedCall, ObservedState>;

export interface ObservedState extends PersistedState {
  /** The list of entries as it was saved. */
  readonly log: readonly StudentEntry[] | undefined;
  /** The entries of its test. The next test may have begun by the time the trace gets the state. */
  readonly entries: EntryInterner;
  /** Whether the list begins with an entry like the one that stands in an empty log. */
  readonly hasPlaceholder: boolean;
  /** False if we are not sure how the solution counts its entries. The rules then get no indexes. */
  readonly isCounted: boolean;
}
