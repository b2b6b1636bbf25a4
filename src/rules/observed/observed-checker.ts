import type { TraceEvent } from "../../trace/index.ts";
import { cite, type Finding } from "../finding.ts";
import { observedElectionSafety, observedLeaderElectedByQuorum } from "./elections/leaders.ts";
import { upToDateLogGetsVote } from "./elections/refused-votes.ts";
import { observedTermsNeverGoBack, oldTermsAreRefused } from "./elections/terms.ts";
import { refusalHasReason } from "./elections/unexplained-refusals.ts";
import {
  candidateVotesForItself,
  observedOneVotePerTerm,
  voteForUpToDateLog,
  voteIsSaved,
} from "./elections/votes.ts";
import type { ObservedDetector, ObservedFinding } from "./model/detector.ts";
import type { ClusterFact } from "./model/facts.ts";
import { ObservedCluster, type LogOf } from "./model/observed-cluster.ts";
import { callFitsHandler, fieldsAreExported } from "./program/encoding.ts";
import { noDeadlock } from "./program/hangs.ts";
import { noPanic, snapshotEntriesAreNotRead } from "./program/panics.ts";
import { noDataRace } from "./program/races.ts";
import { commandIsAgreedOn } from "./progress/agreement.ts";
import { heartbeatResetsTimer, leaderSendsHeartbeats } from "./progress/heartbeats.ts";
import { newerTermIsAdopted } from "./progress/newer-terms.ts";
import { electionsAreApart } from "./progress/split-elections.ts";
import {
  leaderSaysSo,
  majorityMakesLeader,
  refusalKeepsTimer,
  timeoutStartsElection,
  votesAreAskedAtOnce,
} from "./progress/stalled-elections.ts";
import {
  committedIsApplied,
  majorityCommits,
  startedEntryIsSent,
} from "./progress/stalled-entries.ts";
import { nextIndexFindsMatch } from "./progress/stalled-followers.ts";
import { snapshotReachesFollower } from "./progress/stalled-snapshots.ts";
import { startReturnsIndex } from "./progress/started-index.ts";
import { messagesAreFew } from "./progress/traffic.ts";
import { observedAppliedInOrder } from "./replication/applied-order.ts";
import {
  observedLeaderCommitsOwnTerm,
  observedQuorumHoldsCommitted,
} from "./replication/commits.ts";
import {
  logIsWhatWasAccepted,
  logSurvivesRestart,
  previousEntryIsChecked,
  requestDescribesOwnLog,
} from "./replication/contradictions.ts";
import { onlySuccessIsCounted } from "./replication/counted-replies.ts";
import { followerCommitsWhatMatches } from "./replication/follower-commits.ts";
import { oldRepliesAreDropped } from "./replication/old-replies.ts";
import { observedLogMatching, observedStateMachineSafety } from "./replication/same-entries.ts";
import {
  conflictIsRemoved,
  entriesAreSaved,
  lateRequestKeepsLog,
} from "./replication/saved-logs.ts";
import {
  saveKeepsSnapshot,
  snapshotIsNewer,
  snapshotMatchesIndex,
  snapshotTrimsLog,
} from "./replication/snapshots.ts";

/** Causes come first: if nodes break one rule, they may break rules further down because of it. */
export const observedDetectors: readonly ObservedDetector[] = [
  snapshotEntriesAreNotRead,
  noPanic,
  noDeadlock,
  noDataRace,
  callFitsHandler,
  fieldsAreExported,
  observedTermsNeverGoBack,
  observedOneVotePerTerm,
  voteIsSaved,
  voteForUpToDateLog,
  candidateVotesForItself,
  oldTermsAreRefused,
  observedLeaderElectedByQuorum,
  observedElectionSafety,
  conflictIsRemoved,
  lateRequestKeepsLog,
  entriesAreSaved,
  requestDescribesOwnLog,
  logSurvivesRestart,
  logIsWhatWasAccepted,
  previousEntryIsChecked,
  followerCommitsWhatMatches,
  observedLogMatching,
  oldRepliesAreDropped,
  onlySuccessIsCounted,
  observedQuorumHoldsCommitted,
  observedLeaderCommitsOwnTerm,
  saveKeepsSnapshot,
  snapshotMatchesIndex,
  snapshotIsNewer,
  observedAppliedInOrder,
  observedStateMachineSafety,
  snapshotTrimsLog,
  startReturnsIndex,
  votesAreAskedAtOnce,
  majorityMakesLeader,
  leaderSaysSo,
  upToDateLogGetsVote,
  newerTermIsAdopted,
  refusalHasReason,
  refusalKeepsTimer,
  timeoutStartsElection,
  snapshotReachesFollower,
  leaderSendsHeartbeats,
  heartbeatResetsTimer,
  electionsAreApart,
  nextIndexFindsMatch,
  startedEntryIsSent,
  majorityCommits,
  committedIsApplied,
  commandIsAgreedOn,
  messagesAreFew,
];

/**
 * We report at most this many findings of a rule for each test, because the same bug shows again and again.
 */
const mostFindings = 5;

/** Checks the facts of each test against all rules. */
export class ObservedChecker {
  readonly #onFinding: (finding: Finding) => void;
  readonly #logOf: LogOf;
  readonly #rules: readonly ObservedDetector[];
  #cluster: ObservedCluster;
  #watchers;
  /** The event of the fact that the rules are taking. */
  #at: TraceEvent | undefined;

  constructor(onFinding: (finding: Finding) => void, logOf: LogOf, rules = observedDetectors) {
    this.#rules = rules;
    this.#onFinding = onFinding;
    this.#logOf = logOf;
    this.#cluster = new ObservedCluster(logOf);
    this.#watchers = this.#watch();
  }

  /** `at` is the trace event that shows the fact. */
  take(fact: ClusterFact, at: TraceEvent): void {
    if (fact.kind === "testBegan") {
      this.#cluster = new ObservedCluster(this.#logOf);
      this.#watchers = this.#watch();
    }
    this.#cluster.note(fact);
    this.#at = at;
    for (const { take, found } of this.#watchers) take(fact, found, at);
    this.#cluster.settle(fact);
  }

  #watch() {
    return this.#rules.map((rule) => {
      const reported = new Set<string>();
      const found = (finding: ObservedFinding): void => {
        const at = finding.at ?? this.#at;
        if (at === undefined || reported.has(finding.about) || reported.size >= mostFindings)
          return;
        reported.add(finding.about);
        this.#onFinding(findingOf(rule, finding, at));
      };
      return { take: rule.watch(this.#cluster), found };
    });
  }
}

function findingOf(
  { id }: ObservedDetector,
  { text, call, because = [], certainty = "proved", node, clues }: ObservedFinding,
  at: TraceEvent,
): Finding {
  const proof = because.filter((event) => event !== undefined).filter((event) => event !== at);
  const method = call === null ? {} : { method: call.method };
  const blame = { ...(node !== undefined && { node }), ...(clues && { clues }) };
  return { ...cite("observed", id), certainty, text, at, because: proof, ...method, ...blame };
}
