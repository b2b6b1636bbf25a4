import { TestMessage, type CancellationToken, type TestRun } from "vscode";
import { addToOpenRuns } from "../../../commands/index.ts";
import type { Run } from "../../../run/index.ts";
import { digestOfLab, type CompleteSeed, type TestsResult } from "../index.ts";
import { errorText } from "../../../platform/node/index.ts";
import { refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";
import { withProgress } from "../../../hosts/vscode/ui/progress.ts";
import type { WindowContext } from "../../../hosts/vscode/window/window-context.ts";
import type { CheckedLabs } from "./check/checked-labs.ts";
import { endedRunsOf, failureMessageFor } from "./check/test-verdicts.ts";
import { labSeed, type FailingSeeds, type LabSeed } from "./failing-seeds.ts";
import type { StudentLab } from "./labs.ts";
import type { Problems } from "./problems.ts";
import { prepareLabForTests } from "./prepare-lab.ts";
import { record, type RecordingConfig } from "./record.ts";
import { showRecordingResult } from "./result-text.ts";
import { commandArgumentsForTests } from "./test-choice.ts";
import type { KnownFailureLookup } from "./test-explorer-reporter.ts";
import type { LabTest } from "./test-tree.ts";
import { seedName, VirtualProgress } from "./virtual-progress.ts";
import {
  hasSeedPassed,
  isVirtual,
  showStoppedSearch,
  showVirtualResult,
} from "./virtual-result.ts";
import type { TestMode } from "./test-mode-choice.ts";

/** The part of the extension's context that recordings use. */
export type RecordingContext = Pick<WindowContext, "channel" | "extension" | "lab" | "panel">;

/** The result of tests; undefined if they were stopped. */
export type TestRunOutcome = TestsResult | Refused | undefined;

/** How a run in virtual time was made in this window. */
export interface SeedOrigin {
  readonly lab: StudentLab;
  readonly seed: CompleteSeed;
  readonly again: LabSeed;
  /** The lab's `digestOfLab` when Go built it. */
  readonly digest: string;
}

/** How many recordings are kept. A problem can show its moment only if its recording is kept. */
const maxRecentRuns = 3;

/** Runs the tests that the user has chosen, shows their progress, and tells their result. */
export class TestRuns {
  readonly #context: RecordingContext;
  readonly #problems: Problems;
  readonly #failing: FailingSeeds;
  readonly #checked: CheckedLabs;
  readonly #origins = new WeakMap<Run, SeedOrigin>();
  readonly #closing = new AbortController();
  readonly #activeRuns = new Set<Promise<unknown>>();
  #recentRuns: readonly Run[] = [];

  constructor(
    context: RecordingContext,
    problems: Problems,
    failing: FailingSeeds,
    checked: CheckedLabs,
  ) {
    this.#checked = checked;
    this.#context = context;
    this.#problems = problems;
    this.#failing = failing;
  }

  /** The seed of the run on the panel, if it has one. A saved run does not know its lab. */
  get shownSeed(): Pick<LabSeed, "seed"> | undefined {
    const { run } = this.#context.panel;
    const about = run?.description.about;
    const seed = about?.kind === "recording" ? about.seed : undefined;
    return (run && this.originOf(run)?.again) ?? (seed === undefined ? undefined : { seed });
  }

  /** The recording that has begun last. */
  get newest(): Run | undefined {
    return this.#recentRuns[0];
  }

  originOf(run: Run): SeedOrigin | undefined {
    return this.#origins.get(run);
  }

  /** Runs tests of one lab, and ends `run` after them. */
  start(
    run: TestRun,
    tests: RecordingConfig["tests"],
    mode: TestMode,
    token?: CancellationToken,
  ): Promise<TestRunOutcome> {
    const stopping = new AbortController();
    const stop = () => stopping.abort();
    const subscriptions = [run.token, token].map((each) => each?.onCancellationRequested(stop));
    const signal = AbortSignal.any([stopping.signal, this.#closing.signal]);
    const recording = this.#start(run, tests, mode, signal).finally(() => {
      for (const each of subscriptions) each?.dispose();
      run.end();
      this.#activeRuns.delete(recording);
    });
    this.#activeRuns.add(recording);
    return recording;
  }

  /** Stops the tests that are running. */
  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.allSettled(this.#activeRuns);
  }

  async #start(
    run: TestRun,
    tests: RecordingConfig["tests"],
    mode: TestMode,
    signal: AbortSignal,
  ): Promise<TestRunOutcome> {
    const ready = await prepareLabForTests(tests[0].lab);
    if ("refused" in ready) {
      run.appendOutput(`${ready.refused}\r\n`);
      for (const { item } of tests) run.skipped(item);
      return ready;
    }
    const config = { tests, ...mode, go: ready.go.path };
    try {
      return await withProgress(titleOf(config), (cancelled, reportProgress) =>
        this.#record(config, run, AbortSignal.any([cancelled, signal]), reportProgress),
      );
    } catch (error) {
      // The Test Explorer does not show errors that a run throws, so we report them.
      const text = `${nameOfTests(tests)} could not be recorded: ${errorText(error)}`;
      for (const { item } of tests) run.errored(item, new TestMessage(text));
      return refuse(text);
    }
  }

  async #record(
    config: RecordingConfig,
    testRun: TestRun,
    signal: AbortSignal,
    reportProgress: (message: string) => void,
  ): Promise<TestsResult | undefined> {
    const progress = new VirtualProgress(reportProgress);
    const { lab } = config.tests[0];
    const digest = await digestOfLab(lab);
    const keep = (run: Run): void => {
      this.#recentRuns = [run, ...this.#recentRuns].slice(0, maxRecentRuns);
      const { seed } = progress;
      const name = seed && `Seed ${seedName(seed)}`;
      addToOpenRuns(name ?? nameOfTests(config.tests), run, this.#context.lab.runs);
      const again = seedToRepeat(config, progress);
      if (seed && again) this.#origins.set(run, { lab, seed, again, digest });
    };
    const note = async (result: TestsResult): Promise<KnownFailureLookup> => {
      const known = await this.#checked.note(lab, digest, endedRunsOf(result, config));
      return (test) => Promise.resolve(known && failureMessageFor(test, known));
    };
    const recorder = {
      ...this.#context,
      problems: this.#problems,
      testRun,
      signal,
      reportProgress,
      progress,
      keep,
      note,
    };
    const recorded = await record(config, recorder);
    if (!this.#closing.signal.aborted) await this.#reportResult(config, recorded, progress);
    return recorded;
  }

  async #reportResult(
    config: RecordingConfig,
    recorded: TestsResult | undefined,
    progress: VirtualProgress,
  ): Promise<void> {
    const { tests, isRace, repeat, search, group } = config;
    const name = nameOfTests(tests);
    const again = seedToRepeat(config, progress);
    const run = { name, same: { ...commandArgumentsForTests(tests), isRace, group }, again };
    const isShown = this.#context.panel.otherRun === this.#recentRuns[0];
    const isInSight = isShown && this.#context.panel.isVisible;
    if (recorded === undefined) {
      if (search === undefined) return;
      showStoppedSearch(run, progress);
      if (again !== undefined) await this.#failing.remember(again);
    } else if (isVirtual(recorded)) {
      if (config.isDebugged !== true) showVirtualResult(run, recorded, isShown, isInSight);
      if (again === undefined) return;
      await (hasSeedPassed(recorded) ? this.#failing.forget(again) : this.#failing.remember(again));
    } else {
      // Without virtual time, a search repeats the tests in real time. After an endless loop, one test runs once.
      const hasLooped = recorded.virtual?.notices.some(({ about }) => about === "neverWaits");
      const isRepeated = repeat !== null || (search !== undefined && hasLooped !== true);
      showRecordingResult({ name, recorded, isRepeated, isShown, isInSight });
    }
  }
}

function seedToRepeat(
  { tests, group }: RecordingConfig,
  { seed }: VirtualProgress,
): LabSeed | undefined {
  return seed && labSeed(tests[0].lab.uri.toString(), seed, group);
}

/** The name of the test, or of the lab if there are several tests. */
function nameOfTests([first, ...others]: readonly [LabTest, ...LabTest[]]): string {
  return others.length === 0 ? first.name : first.lab.name;
}

function titleOf({ tests, repeat, search }: RecordingConfig): string {
  const name = nameOfTests(tests);
  if (search !== undefined) return `Looking for a failure in ${name}`;
  return repeat === null ? `Recording ${name}` : `Repeating ${name}`;
}
