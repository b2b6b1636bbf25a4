export { countAssignmentsUpTo } from "./assignment-history.ts";
export { ballotsOf, type Ballot } from "./ballots.ts";
export { clusterFacts, type ClusterFacts, type PartitionSide } from "./cluster-facts.ts";
export type { Prediction } from "./prediction.ts";
export { ConditionMatcher, holdsAlready, newestTerm, type WaitCondition } from "./condition.ts";
export { candidatesLeft, electionObstacle } from "./episodes/elections.ts";
export {
  countUncommitted,
  findPendingEntries,
  unsureHolders,
  type PendingEntries,
} from "./episodes/entries.ts";
export {
  maxEpisodeEvents,
  type DeletionEpisode,
  type ElectionObstacle,
  type ElectionSeries,
  type EntriesEpisode,
  type Episode,
  type EventGroup,
  type EventTime,
  type RefusalEpisode,
  type RestartEpisode,
  type RetryEpisode,
  type TermElection,
  type WonElection,
} from "./episodes/episode.ts";
export type { Episodes } from "./episodes/episodes.ts";
export { isKeptDownOnResume } from "./kept-down.ts";
export { firstIndexAfter } from "./sliding-list.ts";
export { History, type HistoryOptions } from "./history.ts";
export type { JourneyEnd, MessageJourney } from "./message-journeys.ts";
export type { QuorumShortfall } from "./quorum-shortfall.ts";
export type { Moment } from "../../trace/index.ts";
export { findFirstOutage, OutageFinder, type HistoryMoment, type Outage } from "./outage-finder.ts";
export { forecastCluster, forecastEntry, forecastNode } from "./forecast.ts";
export { countPrintsUpTo, type PrintEvent } from "./prints.ts";
export {
  authoritativeEntryLookup,
  entryHeldBy,
  maxCommitIndex,
  type CommitVerdict,
  type EntryStatus,
  type HowCommitted,
  type ReplicaStatus,
} from "./entry-status.ts";
export { momentOfStatement } from "./statement-moment.ts";
export { excerptOf, type Excerpt } from "./excerpt.ts";
export { firstMomentToShow } from "./first-moment-to-show.ts";
export type { LeaderSpan, Mark, MarkKind, RoleSpan, TestSpan, Timeline } from "./timeline.ts";
export { NewestEvents } from "./newest-events.ts";
export { liveRetention } from "./retention.ts";
export type { DatedReplacement } from "./replacement-history.ts";
export { lacksMajority } from "./event-annotations.ts";
export { futureKey, parseFuture, type Could, type Future } from "./future.ts";
export { nodeChanges, type NodeChange } from "./node-changes.ts";
export { certainLog, hasCopy } from "./copies.ts";
export { savedVoteOf } from "./saved-vote.ts";
export { areLinked, canDeliver, canRoundTripToQuorum, hasVoters } from "./reachability.ts";
export type { ClientNote } from "./client-note.ts";
export {
  isOfPlanClock,
  isPlanMove,
  planClockPrefix,
  planActionPrefix,
  type MovePurpose,
  type PlanGoal,
  type PlanNote,
  type PlanProgress,
} from "./plan-note.ts";
export {
  easiestWayToWin,
  electability,
  entryFate,
  type Electability,
  type EntryFate,
  type FateEvidence,
  type WayToWin,
} from "./entry-fate.ts";
export {
  beforeClockEvents,
  durableChanges,
  momentBetweenTurns,
  stepEndAfter,
  stepEndBefore,
  StepTracker,
} from "./step-ends.ts";
export type { NumberedStep } from "./step-of-event.ts";
export { copiesNeeded, wouldVote } from "./votes.ts";
export { currentLeaderIn, isStaleLeaderIn } from "./stale-leader.ts";
export { isResultOfStep } from "./steps.ts";
