import type { TestRun } from "vscode";
import type { Finding } from "../../../rules/index.ts";
import { firstMomentToShow } from "../../../run/history/index.ts";
import { Run } from "../../../run/index.ts";
import { createThreadedSource } from "../../../run/node/index.ts";
import { seedText, type RecordingMessage, type RecordingTask, type TestsResult } from "../index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import { verdictLines } from "../../message-checks/index.ts";
import { threadFor } from "../../../hosts/vscode/ui/thread.ts";
import type { WindowContext } from "../../../hosts/vscode/window/window-context.ts";
import { Throttle } from "../../../hosts/vscode/ui/throttle.ts";
import { runPattern } from "./go-tests.ts";
import type { Problems } from "./problems.ts";
import { summaryOfTests } from "./result-text.ts";
import { TestExplorerReporter, type KnownFailureLookup } from "./test-explorer-reporter.ts";
import type { TestRecorded } from "./test-recorded.ts";
import type { LabTest } from "./test-tree.ts";
import type { VirtualProgress } from "./virtual-progress.ts";
import type { TestMode } from "./test-mode-choice.ts";

/** The tests to record, all of one lab, and how to run them. */
export interface RecordingConfig extends TestMode {
  readonly tests: readonly [LabTest, ...LabTest[]];
  readonly go: string;
}

export interface RecorderContext extends Pick<WindowContext, "extension" | "panel"> {
  readonly problems: Problems;
  readonly testRun: TestRun;
  readonly signal: AbortSignal;
  /** Shows the progress in a few words. */
  readonly reportProgress: (message: string) => void;
  readonly progress: VirtualProgress;
  /** Keeps a recording in memory, so that its problems can show it again. */
  readonly keep: (run: Run) => void;
  /** Adds this run to the lab's check result. Returns a lookup of each test's failures in all runs of this code. */
  readonly note: (result: TestsResult) => Promise<KnownFailureLookup>;
}

/** How many events of a recording are kept. The panel can travel through these. */
const maxKeptEvents = 200_000;

/** If the build takes longer than this, the user is told that Go builds the test. */
const longBuildMillis = 2000;

/** How long a stopped test may take to end. After that, its thread is terminated. */
const stopTimeoutMillis = 5000;

/** While events arrive, the panel is refreshed at most once in this time. */
const restMillis = 33;

/** Runs tests and shows on the panel what the nodes do. Returns undefined if the run was stopped. */
export async function record(
  config: RecordingConfig,
  recorder: RecorderContext,
): Promise<TestRecorded | undefined> {
  const { extension, problems, testRun, signal, reportProgress } = recorder;
  const { tests, isRace, repeat, search, seed, go, group } = config;
  const report = await TestExplorerReporter.of(testRun, tests, isPlain(config));
  problems.forget(tests);
  const names = tests.map(({ name }) => name);
  const source = createThreadedSource<RecordingMessage, TestsResult | undefined>(
    threadFor("recording", extension),
    {
      folder: tests[0].lab.folder,
      run: runPattern(names),
      names,
      isRace,
      go,
      group,
      repeat,
      search: search && { ...search, thread: threadFor("search", extension) },
      seed,
      keep: maxKeptEvents,
    } satisfies RecordingTask,
    { stopTimeoutMillis, onMessage: (message) => onMessage(message, report, recorder) },
  );
  const run = new Run(source, { retention: { keep: maxKeptEvents } });
  const show = new Show(run, config, recorder);
  // The very first build compiles Go's own library, which takes a minute or more.
  const building = setTimeout(() => {
    if (!show.hasBegun && isPlain(config)) reportProgress("Go is building the test");
  }, longBuildMillis);
  let result: TestsResult | undefined;
  try {
    result = await run.start(signal, {
      onEvent: (event) => show.take(event),
      onFinding: (finding) => show.find(finding),
    });
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    clearTimeout(building);
    show.end(result?.exitCode ?? null);
  }
  const diagnoses = [...(result?.diagnoses ?? []), ...report.brokenRules];
  await report.end(result ?? null, result && (await recorder.note({ ...result, diagnoses })));
  if (result !== undefined) report.conclude(verdictLines(summaryOfTests(result)));
  await problems.diagnose(result?.diagnoses ?? [], tests, run);
  return result;
}

function onMessage(
  message: RecordingMessage,
  report: TestExplorerReporter,
  { reportProgress, progress }: RecorderContext,
): void {
  if (message.kind === "output") return report.print(message.text);
  if (message.kind === "brokenRules") return report.takeBrokenRules(message.diagnoses);
  if (message.kind === "passed") return reportProgress(`${message.runs} runs passed`);
  if (message.kind === "notice") report.remark(message.notice.text);
  if (message.kind === "seed") {
    report.enter(message.seed.test);
    report.remark(`This is seed ${seedText(message.seed)}.`);
  }
  progress.onMessage(message);
}

/** Whether the tests run once, in real time. The other modes report their own progress. */
function isPlain({ repeat, search, seed }: TestMode): boolean {
  return repeat === null && search === undefined && seed === undefined;
}

/** A recording on the panel, from its first event on. */
class Show {
  readonly #run: Run;
  readonly #config: RecordingConfig;
  readonly #recorder: RecorderContext;
  readonly #refreshing: Throttle;
  #test: LabTest;
  #hasBegun = false;

  constructor(run: Run, config: RecordingConfig, recorder: RecorderContext) {
    this.#run = run;
    this.#config = config;
    this.#recorder = recorder;
    this.#test = config.tests[0];
    this.#refreshing = new Throttle(restMillis, () => {
      if (recorder.panel.otherRun === run) recorder.panel.refresh();
    });
  }

  get hasBegun(): boolean {
    return this.#hasBegun;
  }

  take(event: TraceEvent): void {
    if (event.kind === "testBegan") this.#enter(event.name);
    if (this.#hasBegun) return this.#refreshing.schedule();
    this.#hasBegun = true;
    this.#recorder.keep(this.#run);
    this.#recorder.panel.showOtherRun(this.#run);
  }

  find(finding: Finding): void {
    void this.#recorder.problems.add(finding, this.#test, this.#run);
  }

  end(exitCode: number | null): void {
    const { panel } = this.#recorder;
    const isFollowed = panel.otherRun === this.#run && panel.session?.isPast === false;
    if (isFollowed && exitCode !== null) {
      const { history, description } = this.#run;
      panel.session?.seek(firstMomentToShow(history, description.diagnoses));
    }
    this.#refreshing.schedule();
  }

  #enter(name: string): void {
    this.#test = this.#config.tests.find((each) => each.name === name) ?? this.#test;
    if (isPlain(this.#config)) this.#recorder.reportProgress(name);
  }
}
