export { Builds } from "./running/builds.ts";
export { closing, codeOnly } from "./lab/go-source.ts";
export { findGo, goFor, type GoForLab } from "./lab/go.ts";
export { findLab, obstacleIn, type GoLab } from "./lab/lab.ts";
export { oneRunSource } from "./one-run-source.ts";
export { recordTests } from "./recording/record-tests.ts";
export { isWrong } from "./request/recording.ts";
export { TestFailures, testMarkIn, type TestMark } from "./output/test-failures.ts";
export type { RecordedTests, RecordOptions } from "./request/recording.ts";
export {
  recordingSource,
  type RecordingNews,
  type RecordingTask,
  type Repeat,
  type TestsResult,
} from "./recording-source.ts";
export type {
  Search,
  SearchCount,
  VirtualNews,
  VirtualNotice,
  VirtualOutcome,
} from "./request/search.ts";
export { seedIn, seedText, type Seed, type WholeSeed } from "./request/seed.ts";
export { searchJob, type TriedSeed } from "./search/search-job.ts";
export { virtualSource, type VirtualTask } from "./virtual-source.ts";
export {
  placeOfDiagnosis,
  placeOfMessage,
  placeOfMoment,
  type DebugPlace,
} from "./debugging/debug-place.ts";
export {
  debugStopEvent,
  lastWriteRequest,
  type DapMessage,
  type DebugAdapter,
  type DebugLaunch,
  type DebugStop,
  type LastWriteArguments,
  type SeedDifference,
} from "./debugging/debug-protocol.ts";
export { startDebugAdapter } from "./debugging/debug-adapter.ts";
export { findDelve, type FoundDelve } from "./debugging/find-delve.ts";
export { digestOfLab } from "./debugging/lab-digest.ts";
