import { acknowledgedIsCommitted } from "./acknowledged-is-committed.ts";
import { appliedInOrder } from "./applied-in-order.ts";
import type { Check } from "./check.ts";
import { commitNeverGoesBack } from "./commit-never-goes-back.ts";
import { commitsAgree } from "./commits-agree.ts";
import { committedStays } from "./committed-stays.ts";
import { electionSafety } from "./election-safety.ts";
import { indicesInOrder } from "./indices-in-order.ts";
import { leaderAppendOnly } from "./leader-append-only.ts";
import { leaderCommitsOwnTerm } from "./leader-commits-own-term.ts";
import { leaderCompleteness } from "./leader-completeness.ts";
import { leaderElectedByQuorum } from "./leader-elected-by-quorum.ts";
import { logMatching } from "./log-matching.ts";
import { noContradiction } from "./no-contradiction.ts";
import { oneVotePerTerm } from "./one-vote-per-term.ts";
import { onlyCommittedIsTold } from "./only-committed-is-told.ts";
import { progressInOrder } from "./progress-in-order.ts";
import { promiseAfterSave } from "./promise-after-save.ts";
import { quorumHoldsCommitted } from "./quorum-holds-committed.ts";
import { readsSeeWhatWasAcknowledged } from "./reads-see-what-was-acknowledged.ts";
import { repeatedCommandCommitsOnce } from "./repeated-command-commits-once.ts";
import { sameState } from "./same-state.ts";
import { snapshotHoldsMembers } from "./snapshot-holds-members.ts";
import { snapshotIsCommitted } from "./snapshot-is-committed.ts";
import { stateMachineSafety } from "./state-machine-safety.ts";
import { termsInOrder } from "./terms-in-order.ts";
import { termsNeverGoBack } from "./terms-never-go-back.ts";

export {
  Checker,
  findingLimit,
  logEventKinds,
  observedEventKinds,
  type Check,
  type EventKind,
  type RecordedEventKinds,
  type RuleVerdict,
} from "./check.ts";
export { TermLeaders } from "./election-safety.ts";
export { TermVotes } from "./one-vote-per-term.ts";
export { BoundedMap } from "./bounded-map.ts";

/**
 * All checks, in the order in which users see them: first the properties of Figure 3, then the rules behind
 * them.
 */
export const checks: readonly Check[] = [
  electionSafety,
  leaderAppendOnly,
  logMatching,
  leaderCompleteness,
  stateMachineSafety,
  commitsAgree,
  oneVotePerTerm,
  leaderElectedByQuorum,
  termsNeverGoBack,
  termsInOrder,
  commitNeverGoesBack,
  appliedInOrder,
  indicesInOrder,
  committedStays,
  leaderCommitsOwnTerm,
  quorumHoldsCommitted,
  progressInOrder,
  onlyCommittedIsTold,
  acknowledgedIsCommitted,
  promiseAfterSave,
  readsSeeWhatWasAcknowledged,
  sameState,
  snapshotIsCommitted,
  snapshotHoldsMembers,
  repeatedCommandCommitsOnce,
  noContradiction,
];
