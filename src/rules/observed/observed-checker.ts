import type { TraceEvent } from "../../trace/index.ts";
import { cite, type Finding } from "../finding.ts";
import { observedAppliedInOrder } from "./replication/applied-order.ts";
import {
  followerCommitsWhatMatches,
  logIsWhatWasAccepted,
  logSurvivesRestart,
  onlySuccessIsCounted,
  previousEntryIsChecked,
  requestDescribesOwnLog,
} from "./replication/appends.ts";
import {
  observedLeaderCommitsOwnTerm,
  observedQuorumHoldsCommitted,
} from "./replication/commits.ts";
import { commandIsAgreedOn, electionsAreApart, refusalHasReason } from "./progress/complaints.ts";
import { callFitsHandler, fieldsAreExported } from "./program/encoding.ts";
import type { ClusterFact } from "./model/facts.ts";
import { heartbeatResetsTimer, leaderSendsHeartbeats } from "./progress/heartbeats.ts";
import {
  conflictIsRemoved,
  entriesAreSaved,
  lateRequestKeepsLog,
  observedLogMatching,
  observedStateMachineSafety,
} from "./replication/logs.ts";
import { newerTermIsAdopted } from "./progress/newer-terms.ts";
import { oldRepliesAreDropped } from "./replication/old-replies.ts";
import { noDataRace, noDeadlock, noPanic, snapshotEntriesAreNotRead } from "./program/program.ts";
import { upToDateLogGetsVote } from "./elections/refused-votes.ts";
import {
  ObservedCluster,
  type LogOf,
  type ObservedDetector,
  type ObservedFinding,
} from "./model/rule.ts";
import {
  saveKeepsSnapshot,
  snapshotIsNewer,
  snapshotMatchesIndex,
  snapshotTrimsLog,
} from "./progress/snapshots.ts";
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
import {
  observedElectionSafety,
  observedLeaderElectedByQuorum,
  observedTermsNeverGoBack,
  oldTermsAreRefused,
} from "./elections/terms.ts";
import { messagesAreFew } from "./progress/traffic.ts";
import {
  candidateVotesForItself,
  observedOneVotePerTerm,
  voteForUpToDateLog,
  voteIsSaved,
} from "./elections/votes.ts";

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
      const told = new Set<string>();
      const found = (finding: ObservedFinding): void => {
        const at = finding.at ?? this.#at;
        if (at === undefined || told.has(finding.about) || told.size >= mostFindings) return;
        told.add(finding.about);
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
