export { assignedBy } from "./assignments.ts";
export { ballotsOf, type Ballot } from "./ballots.ts";
export type { Coming } from "./coming.ts";
export { Awaited, holdsAlready, newestTerm, type WaitCondition } from "./condition.ts";
export { electionObstacle } from "./episodes/elections.ts";
export { pendingIn, uncommittedIn, type PendingEntries } from "./episodes/entries.ts";
export {
  maxEpisodeEvents,
  type ElectionObstacle,
  type ElectionSeries,
  type EntriesEpisode,
  type Episode,
  type EventGroup,
  type RestartEpisode,
  type TermElection,
  type WonElection,
} from "./episodes/episode.ts";
export type { Episodes } from "./episodes/episodes.ts";
export { holdsCommitted } from "./episodes/restarts.ts";
export { firstIndexAfter } from "./growing.ts";
export { History, type HistoryOptions } from "./history.ts";
export type { Journey, JourneyEnd } from "./journeys.ts";
export type { Missing } from "./missing.ts";
export type { Moment } from "../../trace/index.ts";
export { OutageFinder, outageIn, type HistoryMoment, type Outage } from "./outage-finder.ts";
export { forecastCluster, forecastEntry, forecastNode } from "./forecast.ts";
export { printedBy, type Print } from "./prints.ts";
export {
  clusterCommit,
  entriesThatCount,
  entryHeldBy,
  type CommitVerdict,
  type Copy,
  type EntryStatus,
  type HowCommitted,
} from "./entry-status.ts";
export { momentOfStatement } from "./statement-moment.ts";
export { excerptOf, type Excerpt } from "./excerpt.ts";
export { momentWorthSeeing } from "./worth-seeing.ts";
export type { Chapter, Mark, MarkKind, Stretch, Timeline, LeaderSpan } from "./timeline.ts";
export { NewestEvents } from "./newest-events.ts";
export { runningRetention } from "./retention.ts";
