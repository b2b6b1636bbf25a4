export { seedOf, storedAs, type RunOrigin } from "./run-origin.ts";
export {
  decodeTrace,
  encodeEvent,
  issueText,
  lineLimit,
  TraceDecoder,
  TraceEncoder,
  traceHeader,
  traceText,
  type TraceFinding,
  type TraceMetadata,
  type TraceProblem,
  type TraceRemark,
} from "./codec.ts";
export { diagnosisIn, diagnosisSchema, violationKinds } from "./diagnosis.ts";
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
export { lostShownMillis, Flights, rememberedLandings, type MessageOf } from "./flights.ts";
export { inputOf, proposalOf } from "./input-of.ts";
export { endOfString, readJson } from "./json.ts";
export {
  cutLinksAmong,
  findLinkFault,
  healthyLinks,
  isSplit,
  linkName,
  linksAfter,
  type Links,
} from "./links.ts";
export {
  beginning,
  isObserved,
  snapshotOf,
  type LostFlight,
  type Moment,
  type Refusals,
} from "./moment.ts";
export { observe } from "./observe.ts";
export { isSameHappening } from "./same-happening.ts";
export {
  commitReasonOf,
  confirmationIn,
  copiesCounted,
  wentBackTo,
  type CountedCopies,
} from "./reasons/commits.ts";
export {
  appendReasonOf,
  logRewriteOf,
  senderReasonOf,
  type AcceptedEntries,
  type AppendReason,
  type SenderReason,
} from "./reasons/entries.ts";
export { metBy, termReasonOf, type MessageOfKind, type NodeStep } from "./reasons/node-step.ts";
export {
  compareLogEnds,
  isAhead,
  logComparisons,
  voteReasonOf,
  votersLogFor,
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
  type UnknownSpan,
  type UnsureEnd,
} from "./log-summary.ts";
export { Recorder } from "./recorder.ts";
export { changesLogs, Replacements, type Replacement } from "./replacements.ts";
export { Replay } from "./replay.ts";
export { isIdenticalEntry } from "./stored-logs.ts";
export { messageIdSchema, messageSchema, refusalSchema, responseSchema } from "./schema.ts";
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
  unborn,
  viewAfter,
  type ClusterView,
  type NodeView,
} from "./view.ts";
