// The Go lab runs a student's solution of MIT 6.5840, and leads from a failed test to a line of their code.
// The hosts enter at `cli/go-lab-cli.ts` and `vscode/go-lab-in-window.ts`. The manual is docs/record.md.
//
// `recording/record-tests.ts` joins these steps:
//
// 1. `lab/` recognises the lab, `instrument/` adds our recorder to copies of its files, and `running/` starts
//    `go test`. `virtual/` simulates the clock, so that a seed repeats a run. There, `lines/` puts a probe
//    before each statement of the student.
// 2. `records/` turns the recorder's bytes into facts: calls, replies, saved states. `faults/` adds hangs,
//    panics and races, and `output/` reads why the tester failed the test.
// 3. The feature message-checks writes the trace and checks the facts. Its findings have clues, but no lines.
// 4. `diagnosis/witnessed-locations.ts` finds the line that was seen to do it, or else the lines that did the
//    jobs which the clues name. Without lines, `diagnosis/source-locations.ts` may guess a function.
//    `diagnosis/mistake-finder.ts` adds guesses from the source alone.
// 5. `diagnosis/diagnosis-builder.ts` makes one diagnosis for each failed test.
//
// In a lab on top of Raft, `records/request-ledger.ts` follows each call of a client to its entries, and
// `service/` finds the calls that show why a test failed.
//
// Check My Lab is `check/`, which runs many seeds of all tests. `lab-check/` makes one result from them, and
// `wording/` formats it. `short/` draws and shrinks our own scripts of faults, and `virtual/go/short` plays them.
//
// The debugger is `debugging/`, an adapter in front of `dlv dap` that knows no editor. A stop is the number of
// a statement: the program counts its probes and stops itself, and Delve only shows frames and values. Events
// have such numbers too, so `momentOfStatement` finds the moment that the panel shows.

export {
  checkLab,
  defaultCheckMinutes,
  testsInSource,
  type CheckOutcome,
  type CheckProgressMessage,
  type CheckTask,
} from "./check/check-lab.ts";
export { testWorkerJob } from "./check/test-worker-job.ts";
export { checkJob, CheckWorker } from "./check/check-worker.ts";
export { endedRunIn } from "./check/ended-runs.ts";
export { loadSavedCheck, updateSavedCheck } from "./check/saved-check.ts";
export { BuildCache } from "./running/build-cache.ts";
export {
  blankCommentsAndStrings,
  findClosingBracket,
  testFunctionPattern,
} from "./lab/go-source.ts";
export {
  findGo,
  findGoForLab,
  findGoInFolder,
  type GoForLab,
  type GoInstallation,
} from "./lab/go.ts";
export { findLab, findRecordingObstacle, type GoLab } from "./lab/lab.ts";
export { labFoldersAt } from "./lab/lab-folders.ts";
export { oneRunSource } from "./one-run-source.ts";
export { recordTests } from "./recording/record-tests.ts";
export { hasFailureOrBrokenRule } from "./request/recording.ts";
export { parseTestStatusLine, TestFailures, type TestStatusLine } from "./output/test-failures.ts";
export type { RecordedTests, RecordOptions } from "./request/recording.ts";
export {
  recordingSource,
  type RecordingMessage,
  type RecordingTask,
  type RepeatOptions,
  type TestsResult,
} from "./recording-source.ts";
export type {
  BuildProgress,
  SearchCount,
  SeedSearchOptions,
  VirtualNotice,
  VirtualOutcome,
  VirtualRunMessage,
} from "./request/search.ts";
export { parseSeed, seedText, type CompleteSeed, type Seed } from "./request/seed.ts";
export { searchJob } from "./search/search-job.ts";
export type { SeedRunResult } from "./search/try-seed.ts";
export { virtualSource, type VirtualTask } from "./virtual-source.ts";
export {
  locationOfDiagnosis,
  locationOfMessage,
  locationOfMoment,
  type DebugLocation,
} from "./debugging/debug-location.ts";
export {
  debugStopEvent,
  lastWriteRequest,
  type DapMessage,
  type DebugAdapter,
  type DebugLaunch,
  type DebugStop,
  type LastWriteArguments,
  type SeedDivergenceReason,
} from "./debugging/debug-protocol.ts";
export { startDebugAdapter } from "./debugging/debug-adapter.ts";
export { findDelve, type FoundDelve } from "./debugging/find-delve.ts";
export { digestOfLab } from "./debugging/lab-digest.ts";
export { realTimeWorkerCount } from "./search/worker-count.ts";
