export { isObservedByRunKind, seedOf, runOriginSchema, type RunOrigin } from "./run-origin.ts";
export { diagnosisSchema, parseDiagnosis, violationKinds } from "./diagnosis.ts";
export type {
  ActionId,
  Answer,
  ClientRead,
  ClientRequest,
  ClusterEvent,
  ClusterHappening,
  CodePosition,
  Disturbance,
  DropReason,
  EventOf,
  Failure,
  LossCause,
  MessageId,
  NodeEvent,
  NodeHappening,
  Notice,
  OriginalMessage,
  Refusal,
  TraceEvent,
  VariableChange,
  VariableWrite,
} from "./event.ts";
export { addedLinePrefix, causeOfLoss, clockOf, scriptEndAction } from "./event.ts";
export { figureRules, rulesOfSending, rulesOfStep, type FigureRule } from "./figure-rules.ts";
export {
  InFlightMessages,
  lostShownMillis,
  maxRememberedMessages,
  type MessageLookup,
  type InFlightMessage,
} from "./in-flight-messages.ts";
export { inputOf, proposalOf } from "./input-of.ts";
export { endOfString, readJson } from "./json.ts";
export {
  cutLinksAmong,
  partitionSides,
  type DirectedLink,
  findLinkFault,
  healthyLinks,
  isPartitioned,
  linkName,
  linksAfter,
  type NetworkLinks,
} from "./links.ts";
export {
  initialMoment,
  isObserved,
  snapshotOf,
  type LostMessage,
  type Moment,
  type VoteRefusals,
} from "./moment.ts";
export { observeStateChanges } from "./observe.ts";
export {
  commitReasonOf,
  findNewAcknowledgement,
  knownReplicas,
  loweredNextIndex,
  type KnownReplicas,
} from "./reasons/commits.ts";
export {
  appendReasonOf,
  logRewriteOf,
  senderReasonOf,
  type AcceptedEntries,
  type AppendReason,
  type SenderReason,
} from "./reasons/entries.ts";
export {
  stateAfterTermUpdate,
  termReasonOf,
  type MessageOfKind,
  type NodeStep,
} from "./reasons/node-step.ts";
export {
  compareLogEnds,
  compareVoterLog,
  isAhead,
  logComparisons,
  voteReasonOf,
  votesAfter,
  type LogComparison,
  type VoteObjection,
  type VoteReason,
} from "./reasons/votes.ts";
export type { LoggedFact, LoggedNode } from "./logged.ts";
export {
  parseLogSummary,
  type LogClock,
  type LogSummary,
  type UncertainLeadershipEnd,
  type UnknownLeaderSpan,
} from "./log-summary.ts";
export { Recorder } from "./recorder.ts";
export { changesLogs, ReplacementTracker, type Replacement } from "./replacements.ts";
export { Replay } from "./replay.ts";
export { isIdenticalEntry } from "./identical-entry.ts";
export {
  termColourCount,
  termColourNumber,
  termColoursIn,
  termColoursOf,
  type TermColours,
} from "./term-colours.ts";
export {
  actionIdSchema,
  changeSchema,
  configurationSchema,
  countSchema,
  dropReasonSchema,
  entriesSchema,
  extensionsSchema,
  failureSchema,
  indexSchema,
  limitsSchema,
  linkFaultFields,
  linkFields,
  membershipOutcomeSchema,
  messageIdSchema,
  messageSchema,
  millisSchema,
  nodeIdSchema,
  nodeIdsSchema,
  noticeSchema,
  originalMessageSchema,
  readSchema,
  refusalSchema,
  requestSchema,
  responseSchema,
  snapshotSchema,
  termSchema,
  timingSchema,
  transferOutcomeSchema,
} from "./schema-values.ts";
export {
  recogniseVariables,
  variablesAfter,
  type RecognisedVariables,
  type Variables,
} from "./variables.ts";
export {
  emptyView,
  hasScriptEnded,
  leaderIn,
  unstartedNodeView,
  viewAfter,
  type ClusterView,
  type NodeView,
} from "./view.ts";
export { fateByCommits, findGuard, hasEntry, type EntryId } from "./reasons/survival.ts";
