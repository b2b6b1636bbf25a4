import type { Millis } from "../../../raft/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import {
  citeRule,
  guessesRemark,
  type BookRuleId,
  type Finding,
  type UncheckedReason,
} from "../../../rules/index.ts";
import { maxRememberedEntries } from "./model/create-bounded-map.ts";
import { joinCoverage, noCoverage } from "./coverage.ts";
import {
  observedElectionSafety,
  observedLeaderElectedByQuorum,
  roleFollowsVotes,
} from "./elections/leaders.ts";
import { upToDateLogGetsVote } from "./elections/refused-votes.ts";
import { observedTermsNeverGoBack, oldTermsAreRefused } from "./elections/terms.ts";
import { refusalHasReason } from "./elections/unexplained-refusals.ts";
import {
  candidateVotesForItself,
  observedOneVotePerTerm,
  ownVoteSurvivesRestart,
  voteForUpToDateLog,
  voteIsSaved,
} from "./elections/votes.ts";
import { formatObservedFinding, withRemark } from "./finding-parts.ts";
import type { ObservedDetector, ObservedFinding } from "./model/detector.ts";
import { ActivityCounter } from "./model/activity-counter.ts";
import type { ClusterFact } from "./model/facts.ts";
import { AssumptionTracker } from "./model/assumption-tracker.ts";
import type { DetectorNeeds } from "./model/detector-needs.ts";
import { ObservedCluster, type NodeLogLookup } from "./model/observed-cluster.ts";
import type { ActivityCounts, Coverage, TranslationFact } from "./model/assumptions.ts";
import { lostCallsAreNotAwaited } from "./program/awaited-calls.ts";
import { callFitsHandler, fieldsAreExported } from "./program/encoding.ts";
import { noDeadlock } from "./program/hangs.ts";
import { noPanic, snapshotEntriesAreNotRead } from "./program/panics.ts";
import { noDataRace } from "./program/races.ts";
import { leaderAcceptsCommands, startReturnsTerm } from "./program/start-results.ts";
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
import { receivedSnapshotIsApplied } from "./replication/received-snapshots.ts";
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
import {
  commitIndexHasMajority,
  commitIndexIsOfOwnTerm,
  followerCommitsWhatIsTold,
} from "./variables/commit-index.ts";
import { commitIndexNeverFalls, indexIsInLog } from "./variables/explanations.ts";
import { matchIndexIsAcknowledged } from "./variables/match-index.ts";
import { termNeverFalls, voteIsKept } from "./variables/terms-and-votes.ts";

/** Causes come first: if nodes break one rule, they may break rules further down because of it. */
export const observedDetectors: readonly ObservedDetector[] = [
  snapshotEntriesAreNotRead,
  noPanic,
  noDeadlock,
  noDataRace,
  callFitsHandler,
  fieldsAreExported,
  termNeverFalls,
  observedTermsNeverGoBack,
  observedOneVotePerTerm,
  ownVoteSurvivesRestart,
  voteIsSaved,
  voteForUpToDateLog,
  candidateVotesForItself,
  voteIsKept,
  oldTermsAreRefused,
  observedLeaderElectedByQuorum,
  roleFollowsVotes,
  observedElectionSafety,
  conflictIsRemoved,
  lateRequestKeepsLog,
  entriesAreSaved,
  requestDescribesOwnLog,
  logSurvivesRestart,
  logIsWhatWasAccepted,
  previousEntryIsChecked,
  followerCommitsWhatMatches,
  followerCommitsWhatIsTold,
  observedLogMatching,
  oldRepliesAreDropped,
  onlySuccessIsCounted,
  observedQuorumHoldsCommitted,
  commitIndexHasMajority,
  matchIndexIsAcknowledged,
  observedLeaderCommitsOwnTerm,
  commitIndexIsOfOwnTerm,
  saveKeepsSnapshot,
  snapshotMatchesIndex,
  receivedSnapshotIsApplied,
  snapshotIsNewer,
  observedAppliedInOrder,
  observedStateMachineSafety,
  indexIsInLog,
  snapshotTrimsLog,
  leaderAcceptsCommands,
  startReturnsTerm,
  startReturnsIndex,
  lostCallsAreNotAwaited,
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
  commitIndexNeverFalls,
  // A LeaderCommit that stays low is right if commitIndex has fallen.
  { ...majorityCommits, yieldsTo: ["commit-never-goes-back"] },
  committedIsApplied,
  commandIsAgreedOn,
  messagesAreFew,
];

/**
 * We report at most this many findings of a rule for each test, because the same bug shows again and again.
 */
const maxFindings = 5;

/**
 * A finding that rests on a guess waits this long for the guess to be confirmed or revised. It is the time of the
 * facts, so a seed gives the same findings on any machine.
 */
const maxWaitMillis: Millis = 3000;

/** A leader's next request leaves within this time, and may show what its variables have shown. */
const nextRequest: Millis = 200;

/** These show without any message. Other occasions may have been in the messages that were not read. */
const plainOccasions: readonly (keyof ActivityCounts)[] = ["saves", "restarts"];

const foreignLogs: UncheckedReason = {
  text: "The nodes agree with each other about their logs, but Raft Lab could not follow how they count or send entries.",
};

const forgottenEntries = {
  text: "The run has more than 20,000 entries. An entry was not compared with those that lie further back.",
  rules: ["log-matching", "state-machine-safety"],
} as const;

interface Suspicion {
  readonly finding: Finding;
  readonly rule: BookRuleId;
  readonly needs: DetectorNeeds;
  /** The unread messages before it. A later one cannot excuse it. */
  readonly excuses: readonly UncheckedReason[];
  readonly until: Millis;
  /** It waits until then for a finding of these rules at the same node, which replaces it. */
  readonly yields?: { readonly to: readonly BookRuleId[]; readonly until: Millis };
}

/**
 * Checks the facts of each test against all rules. It alone decides whether what a detector has found is an
 * error, a hint that shows a guess, or not checked.
 */
export class ObservedChecker {
  readonly #onFinding: (finding: Finding) => void;
  readonly #logOf: NodeLogLookup;
  readonly #rules: readonly ObservedDetector[];
  readonly #assumptionTracker = new AssumptionTracker();
  #cluster: ObservedCluster;
  #activity = new ActivityCounter();
  #watchers;
  /** The event of the fact that the rules are taking. */
  #at: TraceEvent | undefined;
  #time: Millis = 0;
  #waiting: readonly Suspicion[] = [];
  /** The rules of which a finding was not reported in this test. */
  #withheld = new Map<BookRuleId, UncheckedReason>();
  /** The rule, node and certainty of each finding of this test that can replace another one. */
  #reported = new Set<string>();
  /** The detectors for which this test has ended in the way that they explain. */
  #explaining: readonly ObservedDetector[] = [];
  #newestApplied = 0;
  #earlierTests = noCoverage;

  constructor(
    onFinding: (finding: Finding) => void,
    logOf: NodeLogLookup,
    rules = observedDetectors,
  ) {
    this.#rules = rules;
    this.#onFinding = onFinding;
    this.#logOf = logOf;
    this.#cluster = new ObservedCluster(logOf);
    this.#watchers = this.#watch();
  }

  /** What the rules have checked in all tests so far. */
  get coverage(): Coverage {
    const all = joinCoverage([this.#earlierTests, this.#coverageOfTest()]);
    return { ...all, guesses: this.#assumptionTracker.guesses };
  }

  /** `at` is the trace event that shows the fact. */
  take(fact: ClusterFact, at: TraceEvent): void {
    this.#time = fact.time;
    if (isTranslationFact(fact)) return this.state(fact);
    if (fact.kind === "applied") this.#newestApplied = Math.max(this.#newestApplied, fact.index);
    if (fact.kind === "variablesRead") return this.#read(fact, at);
    if (fact.kind === "testBegan") this.#beginTest();
    this.#assumptionTracker.take(fact, this.#cluster);
    this.#activity.take(fact);
    this.#cluster.note(fact);
    this.#at = at;
    for (const { take, found } of this.#watchers) take(fact, found, at);
    this.#cluster.settle(fact);
    if (fact.kind !== "testEnded") return this.#decide(fact.time);
    this.#explaining = this.#rules.filter(({ needs }) => needs.ending?.(fact, this.#cluster));
    this.end();
  }

  /** Takes what a source says about its own work. No event shows that. */
  state(fact: TranslationFact): void {
    this.#assumptionTracker.state(fact);
    this.#decide(this.#time);
  }

  /** No more facts will come, although the test may not have ended. Reports the findings that wait. */
  end(): void {
    this.#decide(Infinity);
  }

  /** The other detectors never get the variables, so they find the same with them and without them. */
  #read(fact: Extract<ClusterFact, { kind: "variablesRead" }>, at: TraceEvent): void {
    this.#at = at;
    for (const { take, found, needs } of this.#watchers) {
      if (needs.variables !== undefined) take(fact, found, at);
    }
    this.#cluster.variables.read(fact.node, fact.variables, at);
    this.#decide(fact.time);
  }

  #beginTest(): void {
    this.end();
    if (this.#at !== undefined) this.#earlierTests = this.coverage;
    this.#assumptionTracker.beginTest();
    this.#withheld = new Map();
    this.#reported = new Set();
    this.#explaining = [];
    this.#activity = new ActivityCounter();
    this.#cluster = new ObservedCluster(this.#logOf);
    this.#watchers = this.#watch();
  }

  #watch() {
    return this.#rules.map((rule) => {
      const { id, needs, yieldsTo } = rule;
      const reported = new Set<string>();
      const found = (seen: ObservedFinding): void => {
        const at = seen.at ?? this.#at;
        if (at === undefined || reported.has(seen.about) || reported.size >= maxFindings) return;
        reported.add(seen.about);
        const finding = findingOf(rule, seen, at);
        const excuses = this.#assumptionTracker.excuses(needs, seen.call);
        const until = this.#time + maxWaitMillis;
        const yields = yieldsTo && { yields: { to: yieldsTo, until: this.#time + nextRequest } };
        this.#waiting = [...this.#waiting, { finding, rule: id, needs, excuses, until, ...yields }];
      };
      return { take: rule.watch(this.#cluster), found, needs };
    });
  }

  #decide(now: Millis): void {
    if (this.#waiting.length === 0) return;
    const suspicions = this.#waiting;
    this.#waiting = [];
    for (const suspicion of suspicions) {
      const { finding, rule, needs, excuses, until, yields } = suspicion;
      if (yields?.to.some((other) => this.#reported.has(keyOf(other, finding)))) continue;
      const decision = this.#assumptionTracker.decision(needs, excuses);
      if (now < (yields?.until ?? 0)) this.#waiting = [...this.#waiting, suspicion];
      else if (decision.kind === "error") {
        if (yields === undefined) this.#reported.add(keyOf(rule, finding));
        this.#onFinding(finding);
      } else if (decision.kind === "notJudged") this.#withheld.set(rule, decision.uncheckedReason);
      else if (now < until) this.#waiting = [...this.#waiting, suspicion];
      else {
        const hint = withRemark(finding, guessesRemark(decision.guesses));
        this.#onFinding({ ...hint, certainty: "likely" });
      }
    }
  }

  #coverageOfTest(): Coverage {
    // Most runs have no variables. Their summary does not list the detectors that need them.
    const parts = this.#rules
      .filter(
        ({ needs }) =>
          needs.variables?.every((name) => this.#cluster.variables.knows(name)) ?? true,
      )
      .map((rule) => ({ ...noCoverage, ...this.#statusOf(rule) }));
    const exercised = { ...this.#activity.counts };
    const hasForgotten = Math.max(exercised.entries, this.#newestApplied) > maxRememberedEntries;
    if (hasForgotten) parts.push({ ...noCoverage, unjudged: [forgottenEntries] });
    const cut = this.#assumptionTracker.cut?.text ?? (hasForgotten && forgottenEntries.text);
    const { unread } = this.#assumptionTracker;
    return { ...joinCoverage(parts), exercised, unread, ...(cut && { cut }) };
  }

  #statusOf(rule: ObservedDetector): Partial<Coverage> {
    const { id, needs } = rule;
    const lacking = needs.occasions.filter((occasion) => this.#activity.counts[occasion] === 0);
    const isSurelyIdle =
      lacking.some((occasion) => plainOccasions.includes(occasion)) ||
      (needs.ending !== undefined && !this.#explaining.includes(rule));
    const uncheckedReason =
      (isSurelyIdle ? undefined : this.#uncheckedReasonOf(rule)) ?? this.#assumptionTracker.cut;
    if (uncheckedReason === undefined) {
      return isSurelyIdle || lacking.length > 0 ? { idle: [id] } : { judged: [id] };
    }
    const { text, advice, since, about } = uncheckedReason;
    const more = { ...(advice && { advice }), ...(since && { since }), ...(about && { about }) };
    return { unjudged: [{ text, ...more, rules: [id] }] };
  }

  #uncheckedReasonOf({ id, needs }: ObservedDetector): UncheckedReason | undefined {
    const decision = this.#assumptionTracker.decision(
      needs,
      this.#assumptionTracker.excuses(needs, null),
    );
    if (decision.kind === "notJudged") return decision.uncheckedReason;
    const isForeign = this.#cluster.audit.isForeign && needs.assumptions.includes("entries");
    const leftOut = this.#withheld.get(id) ?? this.#assumptionTracker.leftOut(needs);
    return leftOut ?? (isForeign ? foreignLogs : undefined);
  }
}

function keyOf(rule: BookRuleId, { node, certainty }: Finding): string {
  return `${rule} ${node} ${certainty}`;
}

function isTranslationFact(fact: ClusterFact): fact is ClusterFact & TranslationFact {
  const { kind } = fact;
  return kind === "read" || kind === "unread" || kind === "leftOut" || kind === "cut";
}

function findingOf({ id }: ObservedDetector, seen: ObservedFinding, at: TraceEvent): Finding {
  const { call, because = [], certainty = "proved", node, panic } = seen;
  const proof = because.filter((event) => event !== undefined).filter((event) => event !== at);
  const method = call === null ? {} : { method: call.method };
  const blame = { because: proof, ...method, ...(node !== undefined && { node }) };
  const formatted = { ...formatObservedFinding(seen), ...(panic !== undefined && { panic }) };
  return { ...citeRule("observed", id), certainty, ...formatted, at, ...blame };
}
