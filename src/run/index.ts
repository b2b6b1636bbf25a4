export { removeMember, type RemovalFate } from "./remove-member.ts";
export { addMember, hasReadyLeader, shouldRetryChange } from "./add-member.ts";
export { outcomeIn, OutcomeWaiter, type ActionOutcome } from "./outcomes.ts";
export {
  beatDetails,
  sketchLayers,
  type Beat,
  type BeatCommentary,
  type BeatDetail,
  type SketchLayer,
} from "./beat.ts";
export { Run, type RunListener, type RunOptions } from "./run.ts";
export { findMomentWhere } from "./search.ts";
export {
  feedEvents,
  runWithPauses,
  untilAborted,
  type Bookmark,
  type RunControl,
  type RunDescription,
  type RunSink,
  type RunSource,
  type RunStart,
} from "./source.ts";
export { submit, type SubmitResult } from "./submit.ts";
export { RunWatcher } from "./run-watcher.ts";
export { EventPacker, EventUnpacker, type EventBatch } from "./packed-events.ts";
