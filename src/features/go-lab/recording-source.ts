import { exportedFinding, type Diagnosis, type ExportedFinding } from "../../rules/index.ts";
import { NewestEvents } from "../../run/history/index.ts";
import { feedEvents, type RunSink, type RunSource } from "../../run/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { BuildCache } from "./running/build-cache.ts";
import { DescriptionUpdatingInput, oneRunSource, recordingDescription } from "./one-run-source.ts";
import { recordTests } from "./recording/record-tests.ts";
import {
  hasFailureOrBrokenRule,
  type RecordedTests,
  type RecordOptions,
} from "./request/recording.ts";
import type { SeedSearchOptions, VirtualOutcome, VirtualRunMessage } from "./request/search.ts";
import type { Seed } from "./request/seed.ts";
import { realTimeWorkerCount } from "./search/worker-count.ts";
import { virtualSource, type VirtualTask } from "./virtual-source.ts";

export interface RecordingTask extends Pick<
  RecordOptions,
  "folder" | "go" | "group" | "isRace" | "run"
> {
  /** The names of the tests that `run` matches, in their order. The run has one of them as its title. */
  readonly names: readonly string[];
  /** Null to run the tests once. */
  readonly repeat: RepeatOptions | null;
  /** About how many events of a repeated run are held until it is known whether the run has failed. */
  readonly keep: number;
  /** Searches for a failure in virtual time, and records the seed that fails. `repeat` must be null. */
  readonly search?: SeedSearchOptions | undefined;
  /** Records this seed in virtual time. If it names no test, `run` must match only one. */
  readonly seed?: Seed | undefined;
}

/** The tests run again until they fail, until they ran `times` times, or until `millis` have passed. */
export interface RepeatOptions {
  readonly times: number;
  readonly millis: number;
  /** How many runs go on at the same time. */
  readonly atOnce: number;
}

export type RecordingMessage =
  | { readonly kind: "output"; readonly text: string }
  /** The number of repeated runs that have passed. Their events and their output are dropped. */
  | { readonly kind: "passed"; readonly runs: number }
  /** The tests that have broken a rule in a single run in real time, where only failed tests get a diagnosis. */
  | { readonly kind: "brokenRules"; readonly diagnoses: readonly Diagnosis[] }
  | VirtualRunMessage;

/** The result of the tests. Its findings lack their events: these may be long, and the run has them. */
export interface TestsResult extends Omit<RecordedTests, "findings"> {
  readonly findings: readonly ExportedFinding[];
  /** The number of the run that failed, counted from 1. If no run failed, the number of runs. */
  readonly run: number;
  /** Missing unless the task has a search or a seed. */
  readonly virtual?: VirtualOutcome;
}

type MessageListener = (message: RecordingMessage) => void;

/** The tests of a student's Raft in Go, recorded once or until they fail. The result is undefined if they were stopped. */
export function recordingSource(
  task: RecordingTask,
  onMessage: MessageListener,
): RunSource<TestsResult | undefined> {
  return {
    description: recordingDescription(task.group),
    bringsFindings: true,
    feed(into, signal) {
      const { search, seed } = task;
      if (search !== undefined)
        return inVirtualTime(task, { kind: "search", search }, onMessage, into, signal);
      if (seed !== undefined)
        return inVirtualTime(task, { kind: "seed", seed }, onMessage, into, signal);
      return inRealTime(task, onMessage, into, signal);
    },
  };
}

async function inRealTime(
  { folder, go, group, isRace = false, run, repeat, keep, names }: RecordingTask,
  onMessage: MessageListener,
  into: RunSink,
  signal: AbortSignal,
): Promise<TestsResult | undefined> {
  // The marks of `-v` show to which test a line of the output belongs.
  const tests = { folder, go, group, isRace, run, isVerbose: true };
  if (repeat !== null)
    return await untilFailure({ ...tests, signal }, { ...repeat, keep, names }, onMessage, into);
  const onOutput = (text: string) => onMessage({ kind: "output", text });
  const onBrokenRules = (diagnoses: readonly Diagnosis[]) =>
    onMessage({ kind: "brokenRules", diagnoses });
  const source = oneRunSource({ ...tests, names, onOutput, onBrokenRules });
  const result = await source.feed(into, signal);
  return signal.aborted ? undefined : toTestsResult(result, 1);
}

/** If virtual time is unavailable, a search repeats the tests in real time, and a seed runs its test once. */
async function inVirtualTime(
  task: RecordingTask,
  aim: VirtualTask["aim"],
  onMessage: MessageListener,
  into: RunSink,
  signal: AbortSignal,
): Promise<TestsResult | undefined> {
  const { folder, go, group, isRace = false, run, search } = task;
  const onOutput = (text: string) => onMessage({ kind: "output", text });
  const source = virtualSource({ folder, go, group, isRace, run, aim, onOutput, onMessage });
  const result = await source.feed(into, signal);
  if (signal.aborted) return undefined;
  if (result.kind === "whichTest") throw new Error("the seed names none of the chosen tests");
  const { virtual } = result;
  if (result.kind === "ran")
    return { ...toTestsResult(result.recorded, virtual.search?.seeds ?? 1), virtual };
  const atOnce = realTimeWorkerCount();
  const isRepeated = search !== undefined && !result.isOnce;
  const repeat = isRepeated ? { times: search.seeds, millis: search.millis, atOnce } : null;
  const real = await inRealTime({ ...task, run: result.run, repeat }, onMessage, into, signal);
  return real && { ...real, virtual };
}

function toTestsResult({ findings, ...result }: RecordedTests, run: number): TestsResult {
  return { ...result, findings: findings.map(exportedFinding), run };
}

/** One of the repeated runs, after its end. */
interface Round {
  readonly run: number;
  readonly date: number;
  readonly result: RecordedTests;
  readonly output: string;
  readonly events: NewestEvents;
  /** The name of the last test that began. Its first event may no longer be held. */
  readonly test: string;
}

/** Repeats the tests. Only a failed run is fed, so the events of each run are held until it ends. */
async function untilFailure(
  options: RecordOptions & { readonly signal: AbortSignal },
  { times, millis, atOnce, keep, names }: RepeatOptions & Pick<RecordingTask, "keep" | "names">,
  onMessage: MessageListener,
  into: RunSink,
): Promise<TestsResult | undefined> {
  const failing = new AbortController();
  const signal = AbortSignal.any([options.signal, failing.signal]);
  const end = performance.now() + millis;
  let [begun, passed] = [0, 0];
  const ended: { last?: Round } = {};
  const builds = new BuildCache();
  const runOnAndOn = async (): Promise<void> => {
    while (!signal.aborted && begun < times && performance.now() < end) {
      const round = await recordRound(++begun, { ...options, signal }, keep, builds);
      // Another run has failed, or the user has stopped the recording.
      if (round === undefined) return;
      ended.last = round;
      if (hasFailureOrBrokenRule(round.result)) return failing.abort();
      onMessage({ kind: "passed", runs: ++passed });
    }
  };
  try {
    await Promise.all(Array.from({ length: atOnce }, runOnAndOn));
  } finally {
    await builds.close();
  }
  if (ended.last === undefined || options.signal.aborted) return undefined;
  const { run, result, output } = ended.last;
  if (!hasFailureOrBrokenRule(result)) return toTestsResult(result, passed);
  onMessage({ kind: "output", text: output });
  await feedRound(ended.last, names, into, options.signal);
  return toTestsResult(result, run);
}

/** Undefined if the run was stopped. */
async function recordRound(
  run: number,
  options: RecordOptions & { readonly signal: AbortSignal },
  keep: number,
  builds: BuildCache,
): Promise<Round | undefined> {
  const events = new NewestEvents(keep);
  const date = Date.now();
  let output = "";
  const listeners = {
    onOutput: (text: string) => void (output += text),
    onEvent: (event: TraceEvent) => events.take(event),
  };
  try {
    const result = await recordTests({ ...options, ...listeners }, builds);
    const test = result.tests.at(-1)?.name ?? "";
    return options.signal.aborted ? undefined : { run, date, result, output, events, test };
  } catch (error) {
    if (options.signal.aborted) return undefined;
    throw error;
  }
}

async function feedRound(
  round: Round,
  names: readonly string[],
  into: RunSink,
  signal: AbortSignal,
): Promise<void> {
  const { events, ...beginning } = round.events.excerpt([]);
  const input = new DescriptionUpdatingInput(into, names);
  input.name(round.test);
  into.describe({ date: round.date });
  into.begin(beginning);
  await feedEvents(events, { take: (event) => input.take(event), rest: () => into.rest() }, signal);
  const first = events[0]?.seq ?? 0;
  for (const finding of round.result.findings) if (finding.at.seq >= first) into.note(finding);
  input.end(round.result);
}
