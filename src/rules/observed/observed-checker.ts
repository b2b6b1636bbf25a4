import type { Millis } from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import type { BookRuleId } from "../book.ts";
import { cite, type Finding } from "../finding.ts";
import { withGuesses, type Hindrance } from "../verdict.ts";
import { joinCoverage, noCoverage } from "./coverage.ts";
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
import { ExerciseCounter } from "./model/exercise-counter.ts";
import type { ClusterFact } from "./model/facts.ts";
import { Footing } from "./model/footing.ts";
import { ObservedCluster, type LogOf } from "./model/observed-cluster.ts";
import type { Coverage, Needs } from "./model/readings.ts";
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

/**
 * A finding that rests on a guess waits this long for the guess to be confirmed or revised. It is the time of the
 * facts, so a seed gives the same findings on any machine.
 */
const longestWait: Millis = 3000;

const noNeeds: Needs = { readings: [], all: [], occasions: [] };

interface Suspicion {
  readonly finding: Finding;
  readonly rule: BookRuleId;
  readonly needs: Needs;
  /** The unread messages before it. A later one cannot excuse it. */
  readonly excuses: readonly Hindrance[];
  readonly until: Millis;
}

/**
 * Checks the facts of each test against all rules. It alone decides whether what a detector has found is an
 * error, a hint that shows a guess, or not judged.
 */
export class ObservedChecker {
  readonly #onFinding: (finding: Finding) => void;
  readonly #logOf: LogOf;
  readonly #rules: readonly ObservedDetector[];
  readonly #footing = new Footing();
  #cluster: ObservedCluster;
  #exercise = new ExerciseCounter();
  #watchers;
  /** The event of the fact that the rules are taking. */
  #at: TraceEvent | undefined;
  #time: Millis = 0;
  #waiting: readonly Suspicion[] = [];
  /** The rules of which a finding was not reported in this test. */
  #withheld = new Map<BookRuleId, Hindrance>();
  #earlierTests = noCoverage;

  constructor(onFinding: (finding: Finding) => void, logOf: LogOf, rules = observedDetectors) {
    this.#rules = rules;
    this.#onFinding = onFinding;
    this.#logOf = logOf;
    this.#cluster = new ObservedCluster(logOf);
    this.#watchers = this.#watch();
  }

  /** What the rules have judged in all tests so far. */
  get coverage(): Coverage {
    const all = joinCoverage([this.#earlierTests, this.#coverageOfTest()]);
    return { ...all, guesses: this.#footing.guesses };
  }

  /** `at` is the trace event that shows the fact. */
  take(fact: ClusterFact, at: TraceEvent): void {
    this.#time = fact.time;
    if (fact.kind === "read" || fact.kind === "unread") {
      this.#footing.take(fact);
      return this.#decide(fact.time);
    }
    if (fact.kind === "testBegan") this.#beginTest();
    this.#exercise.take(fact);
    this.#cluster.note(fact);
    this.#at = at;
    for (const { take, found } of this.#watchers) take(fact, found, at);
    this.#cluster.settle(fact);
    this.#decide(fact.kind === "testEnded" ? Infinity : fact.time);
  }

  /** No more facts will come, although the test may not have ended. Reports the findings that wait. */
  end(): void {
    this.#decide(Infinity);
  }

  #beginTest(): void {
    this.end();
    if (this.#at !== undefined) this.#earlierTests = this.coverage;
    this.#footing.beginTest();
    this.#withheld = new Map();
    this.#exercise = new ExerciseCounter();
    this.#cluster = new ObservedCluster(this.#logOf);
    this.#watchers = this.#watch();
  }

  #watch() {
    return this.#rules.map((rule) => {
      const { id, needs = noNeeds } = rule;
      const reported = new Set<string>();
      const found = (seen: ObservedFinding): void => {
        const at = seen.at ?? this.#at;
        if (at === undefined || reported.has(seen.about) || reported.size >= mostFindings) return;
        reported.add(seen.about);
        const finding = findingOf(rule, seen, at);
        const excuses = this.#footing.excuses(needs, seen.node);
        const until = this.#time + longestWait;
        this.#waiting = [...this.#waiting, { finding, rule: id, needs, excuses, until }];
      };
      return { take: rule.watch(this.#cluster), found };
    });
  }

  #decide(now: Millis): void {
    if (this.#waiting.length === 0) return;
    const suspicions = this.#waiting;
    this.#waiting = [];
    for (const suspicion of suspicions) {
      const { finding, rule, needs, excuses, until } = suspicion;
      const ruling = this.#footing.ruling(needs, excuses);
      if (ruling.kind === "error") this.#onFinding(finding);
      else if (ruling.kind === "notJudged") this.#withheld.set(rule, ruling.hindrance);
      else if (now < until) this.#waiting = [...this.#waiting, suspicion];
      else {
        const text = withGuesses(finding.text, ruling.guesses);
        this.#onFinding({ ...finding, text, certainty: "likely" });
      }
    }
  }

  #coverageOfTest(): Coverage {
    const { counts } = this.#exercise;
    const parts = this.#rules.map(({ id, needs = noNeeds }): Coverage => {
      const ruling = this.#footing.ruling(needs, this.#footing.excuses(needs));
      const hindrance = ruling.kind === "notJudged" ? ruling.hindrance : this.#withheld.get(id);
      if (hindrance !== undefined) {
        const { text, advice } = hindrance;
        return { ...noCoverage, unjudged: [{ text, ...(advice && { advice }), rules: [id] }] };
      }
      const hadOccasion = needs.occasions.every((occasion) => counts[occasion] > 0);
      return { ...noCoverage, ...(hadOccasion ? { judged: [id] } : { idle: [id] }) };
    });
    return { ...joinCoverage(parts), exercised: { ...counts }, unread: this.#footing.unread };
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
