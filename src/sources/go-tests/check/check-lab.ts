import { rm } from "node:fs/promises";
import {
  makeTemporaryFolder,
  runInThread,
  type Thread,
  type ThreadChannel,
} from "../../../platform/node/index.ts";
import { sleep } from "../../../platform/index.ts";
import type { Millis } from "../../../raft/index.ts";
import {
  bugsToFollow,
  untriedTest,
  withRun,
  type LabCheck,
  type RunWay,
} from "../../../rules/lab-check/index.ts";
import { digestOfLab } from "../debugging/lab-digest.ts";
import { readPackage } from "../lab/go-package.ts";
import { codeOnly, testHeads } from "../lab/go-source.ts";
import { isPlainInRealTime, labIn, type GoLab } from "../lab/lab.ts";
import { recordTests } from "../recording/record-tests.ts";
import type { RecordOptions } from "../request/recording.ts";
import type { BuildProgress } from "../request/search.ts";
import { Builds } from "../running/builds.ts";
import { goEnvironment } from "../running/go-environment.ts";
import { testsMatching } from "../running/virtual-program.ts";
import { laneCount, realTimeLaneCount } from "../search/lane-count.ts";
import { drawnNumber } from "../search/search-seeds.ts";
import { memoryNotice, realTimeNotice } from "../search/virtual-notices.ts";
import { memoryTestsAmong } from "../virtual/index.ts";
import { checkLaneJob, type CheckBench, type LaneOutcome } from "./check-lane.ts";
import { CheckPlan, type CheckOrder } from "./check-plan.ts";
import { keepCheck, keptCheck } from "./kept-check.ts";
import { unwrittenPartsOf } from "./unwritten-parts.ts";

export interface CheckTask extends Pick<RecordOptions, "environment" | "folder" | "go"> {
  /** `own` has harsh seeds, too. `real` runs each test once, however long that takes. */
  readonly way: Exclude<RunWay, "harsh">;
  /** The time for the seeds, after the build. */
  readonly millis: Millis;
  /** The tests to run; by default, all. The others keep their results. */
  readonly only?: readonly string[] | undefined;
  /** Where `checkLaneJob` is served. Without it, the caller's thread reads all recordings, which is slower. */
  readonly thread?: Thread | undefined;
}

export type CheckNews =
  | ({ readonly kind: "building" } & BuildProgress)
  /** Comes after the build, and then about twice a second. `millis` have passed since the build. */
  | {
      readonly kind: "checking";
      readonly check: LabCheck;
      readonly millis: Millis;
      readonly isRealTime: boolean;
    };

export type CheckEnd =
  | { readonly kind: "checked"; readonly check: LabCheck }
  /** `output` has the compiler's errors. The last check is kept as it was. */
  | { readonly kind: "notBuilt"; readonly output: string }
  /** It was stopped before the first run. */
  | { readonly kind: "stopped" };

/** A check asks no question. It ends after this time, unless the user stops it. */
export const checkMinutes = 5;

const newsMillis = 500;

/** As in a search, a stopped lane must end its test before the thread of the whole check is terminated. */
const patienceMillis = 3000;

type Link = Pick<ThreadChannel<CheckNews>, "say" | "signal">;

/** Checks a lab, and keeps the result. A check of the same code adds to the last one. */
export async function checkLab(task: CheckTask, link: Link): Promise<CheckEnd> {
  const { signal } = link;
  const lab = await labIn(task.folder);
  const digest = await digestOfLab(lab);
  const given = { folder: lab.folder, go: task.go, run: ".", isRace: task.way === "race", signal };
  const { environment } = await goEnvironment({ ...given, environment: task.environment ?? {} });
  const onBuilding = (progress: BuildProgress) => link.say({ kind: "building", ...progress });
  const options = { ...given, environment, onBuilding };
  const builds = new Builds();
  const folder = await makeTemporaryFolder("search");
  try {
    const build = task.way === "real" ? undefined : await builds.virtualFor(lab, options);
    const program = build?.kind === "ready" ? build.program : null;
    const listed = program === null ? undefined : await testsMatching(program, options);
    const output = listed === undefined ? await buildErrorsOf(options) : undefined;
    if (signal.aborted) return { kind: "stopped" };
    if (output !== undefined) return { kind: "notBuilt", output };
    const tests = listed ?? (await testsInSource(lab));
    const ofMemory = program === null ? [] : await memoryTestsAmong(tests, lab);
    const notes = [
      ...(ofMemory.length > 0 ? [memoryNotice(ofMemory).text] : []),
      ...(program === null && isPlainInRealTime(lab) ? [plainNote] : []),
      ...(build?.kind === "unavailable" ? [realTimeNotice(build.why).text] : []),
      ...(build?.kind === "ready"
        ? [...build.notices.map(({ text }) => text), ...build.program.missing]
        : []),
    ];
    const check = withNotes(await checkToGoOn(lab, digest, tests), notes);
    const isRealTime = program === null;
    const chosen = tests.filter((test) => task.only?.includes(test) !== false);
    const plan = new CheckPlan(
      check,
      chosen,
      isRealTime && task.way === "own" ? "real" : task.way,
      {
        number: drawnNumber(),
        hasHarshFaults: program?.hasHarshFaults === true,
        isRealTime,
      },
    );
    for (const test of ofMemory) plan.leaveVirtualTime(test);
    const bench = { lab, go: task.go, digest, program, environment, folder };
    return { kind: "checked", check: await runLanes(check, plan, bench, task, link) };
  } finally {
    await builds.close();
    await rm(folder, { recursive: true, force: true });
  }
}

/** What Go says if it cannot build the tests; undefined if it can. */
async function buildErrorsOf(options: RecordOptions): Promise<string | undefined> {
  let output = "";
  const onOutput = (text: string) => void (output += text);
  const { exitCode, missing } = await recordTests({ ...options, run: "^$", onOutput });
  return exitCode === 0 ? undefined : [output.trimEnd(), ...missing].join("\n");
}

async function testsInSource({ folder }: GoLab): Promise<readonly string[]> {
  const code = codeOnly((await readPackage(folder)).tests);
  return Array.from(code.matchAll(testHeads), ([, name = ""]) => name);
}

async function checkToGoOn(
  lab: GoLab,
  digest: string,
  tests: readonly string[],
): Promise<LabCheck> {
  const kept = await keptCheck(lab.folder);
  if (kept?.digest === digest) return kept;
  return {
    version: 1,
    digest,
    tests: tests.map(untriedTest),
    failures: [],
    unwritten: await unwrittenPartsOf(lab, tests),
    before: kept === undefined ? null : bugsToFollow(kept),
    notes: [],
  };
}

function withNotes(check: LabCheck, notes: readonly string[]): LabCheck {
  return { ...check, notes: [...new Set([...check.notes, ...notes])] };
}

async function runLanes(
  first: LabCheck,
  plan: CheckPlan,
  bench: CheckBench,
  { millis, thread }: CheckTask,
  link: Link,
): Promise<LabCheck> {
  let check = first;
  const isRealTime = bench.program === null;
  const begin = performance.now();
  const over = new AbortController();
  const signal = AbortSignal.any([link.signal, over.signal]);
  const orderAfter = (outcome: LaneOutcome | null): CheckOrder | null => {
    if (outcome !== null) plan.spend(outcome.test, outcome.millis);
    if (outcome?.kind === "ended") check = withRun(check, outcome.run);
    if (outcome?.kind === "stuck") {
      plan.leaveVirtualTime(outcome.test);
      if (!check.notes.some((note) => note.includes(outcome.loop)))
        check = withNotes(check, [stuckNote(outcome.loop, outcome.seed)]);
    }
    return signal.aborted ? null : (plan.next(check) ?? null);
  };
  const watch = async (): Promise<void> => {
    for (let kept: LabCheck | undefined; !signal.aborted;) {
      const passed = performance.now() - begin;
      link.say({ kind: "checking", check, millis: passed, isRealTime });
      if (kept !== check) await keepCheck(bench.lab.folder, (kept = check));
      const isLate = !isRealTime && passed >= millis;
      if (isLate || (await digestOfLab(bench.lab)) !== bench.digest) over.abort();
      else await sleep(newsMillis, signal);
    }
  };
  const errors: unknown[] = [];
  const work = () =>
    runLane(bench, thread, signal, orderAfter).catch((error: unknown) => {
      if (!signal.aborted) errors.push(error);
      over.abort();
    });
  const lanes = isRealTime ? realTimeLaneCount() : laneCount();
  const watching = watch();
  await Promise.all(Array.from({ length: lanes }, work));
  over.abort();
  await watching;
  const isKept = await keepCheck(bench.lab.folder, check);
  if (errors.length > 0) throw errors[0];
  return isKept ? check : withNotes(check, [notKeptNote]);
}

async function runLane(
  bench: CheckBench,
  thread: Thread | undefined,
  signal: AbortSignal,
  orderAfter: (outcome: LaneOutcome | null) => CheckOrder | null,
): Promise<void> {
  let send = (_order: CheckOrder | null): void => {};
  const hear = (outcome: LaneOutcome | null) => send(orderAfter(outcome));
  const connect = (listener: typeof send) => void (send = listener);
  await (thread === undefined
    ? checkLaneJob(bench, { signal, say: hear, onOrder: connect })
    : runInThread(thread, bench, { signal, hear, connect, patienceMillis }));
}

function stuckNote(loop: string, seed: string): string {
  return `Virtual time stands still in seed ${seed}, because ${loop} never waits. Each test that meets this loop runs once in real time. Even if that passes, the loop may be endless in rare runs.`;
}

const plainNote =
  "In real time only the tester judges this lab, because each server is a process of its own.";

const notKeptNote = "This answer is not kept, because your cache folder cannot be written.";
