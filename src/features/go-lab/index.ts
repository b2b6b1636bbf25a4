// From a failed Go test to a line of the student's code. `recording/record-tests.ts` joins the steps.
//
// 1. `lab/lab.ts` recognises MIT's lab, `instrument/overlay.ts` adds our recorder to copies of its files, and
//    `running/` starts `go test` on them. `virtual/` simulates the clock, so that a seed repeats a run. There,
//    `lines/` puts a probe before each statement of the student.
// 2. `records/record-interpreter.ts` turns the recorder's bytes into facts: calls, replies, saved states.
//    `features/message-checks/translation` finds the paper's names for the student's fields, and writes the trace. `faults/` adds
//    hangs, panics, races and the end of a failed test. `output/` reads why the tester failed the test.
// 3. The detectors in `features/message-checks/observed` check the facts. They know no source code, so a finding has clues, such
//    as "the handler of RequestVote". Those in `features/message-checks/observed/variables` also get the variables of
//    Figure 2, if the run has recorded them. Their clue is the write itself.
// 4. `diagnosis/witnessed-locations.ts` finds the line that was seen to do it (`witnesses.ts`), or else the lines that
//    did the jobs which the clues name (`clue-witnesses.ts`). Without lines, `diagnosis/source-locations.ts`
//    may guess a function, or `diagnosis/replying-function-locations.ts` names the one that has replied.
//    `diagnosis/mistake-finder.ts` adds guesses from the source alone. They read statements in one form, whatever
//    their layout (`lab/student-function.ts`).
// 5. `diagnosis/diagnosis-builder.ts` makes one diagnosis for each failed test, from the finding that
//    `features/message-checks/observed/first-cause.ts` chooses. `views/wording/format-diagnosis.ts` formats it for every host.
//
// In a lab on top of Raft, `records/request-ledger.ts` follows each call of a client to its entries. If the tester
// fails the test, `features/go-lab/service` finds the calls that show why, and `diagnosis/service-diagnosis.ts` weighs them
// against the findings about Raft.
//
// Check My Lab is `check/`: it runs many seeds of all tests, and keeps their diagnoses. `features/go-lab/lab-check` makes
// one result from them. It also plays our own short test: `short/` draws and shrinks scripts of faults, and
// `virtual/go/short` plays them.
//
// The debugger is `debugging/`, an adapter in front of `dlv dap` that knows no editor. A stop is the number of
// a statement: the program counts its probes and stops itself (`virtual/go/debugging`), and Delve only shows
// frames and values. Events have such numbers too, so `momentOfStatement` finds the moment that the panel shows.
// Debug This Moment begins in `features/go-lab/vscode/debug-commands.ts`.
//
// A recorder for another course is a new folder beside this one: a `RunSource` of the kind `recording` that
// produces facts (`features/message-checks/observed/model/facts.ts`). `Conventions` makes requests, replies and saved states from
// the student's fields, and `records/gob.ts` reads Go's encoding. Give each fact first to a `TraceWriter`, then
// with its event to an `ObservedChecker`, as `recording/recording-reader.ts` does. For lines and diagnoses,
// export `diagnosis/` and `lab/student-code.ts` from here. The detectors of progress and of applied entries
// assume MIT's tester, so leave them out, as `messageDetectors` does. A course whose nodes use a real network
// needs no recorder: `features/own-nodes` reads their messages.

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
