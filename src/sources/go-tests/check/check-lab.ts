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
  emptyCheck,
  shortTest,
  withNotes,
  withShortRuns,
  withShortTest,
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
import { testsMatching, type ShortBuild } from "../running/virtual-program.ts";
import { laneCount, realTimeLaneCount } from "../search/lane-count.ts";
import { drawnNumber } from "../search/search-seeds.ts";
import { memoryNotice, realTimeNotice } from "../search/virtual-notices.ts";
import { memoryTestsAmong } from "../virtual/index.ts";
import { checkLaneJob, type CheckBench, type LaneNews } from "./check-lane.ts";
import { CheckPlan, type CheckOrder } from "./check-plan.ts";
import { Dispatcher, type LaneLine } from "./dispatcher.ts";
import { SharedCheck } from "./shared-check.ts";
import { unwrittenLettersOf, unwrittenPartsOf } from "./unwritten-parts.ts";

export interface CheckTask extends Pick<RecordOptions, "environment" | "folder" | "go"> {
  /** `own` has harsh seeds and our short test, too. `real` runs each test once, however long that takes. */
  readonly way: Exclude<RunWay, "harsh">;
  /** The time for the seeds, after the build. A failure is still followed to its end after that. */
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
  /** `isOld` if the code has changed during the check, which has ended it. */
  | { readonly kind: "checked"; readonly check: LabCheck; readonly isOld: boolean }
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
    // If a file was saved during the build, it is not known which code Go has built.
    if ((await digestOfLab(lab)) !== digest) return await checkLab(task, link);
    if (output !== undefined) return { kind: "notBuilt", output };
    const tests = listed ?? (await testsInSource(lab.folder));
    const ofMemory = program === null ? [] : await memoryTestsAmong(tests, lab);
    const notes = [
      ...(ofMemory.length > 0 ? [memoryNotice(ofMemory).text] : []),
      ...(program === null && isPlainInRealTime(lab) ? [plainNote] : []),
      ...(build?.kind === "unavailable" ? [realTimeNotice(build.why).text] : []),
      ...(build?.kind === "ready"
        ? [...build.notices.map(({ text }) => text), ...build.program.missing]
        : []),
    ];
    const unwritten = await unwrittenPartsOf(lab, tests);
    const shared = await SharedCheck.open(lab.folder, { ...emptyCheck(digest, tests), unwritten });
    shared.change((check) => withNotes(check, notes));
    const isRealTime = program === null;
    if (program?.short) await addShortTest(shared, lab, program.short);
    const chosen = [...tests, ...(program?.short ? [shortTest] : [])].filter(
      (test) => task.only?.includes(test) !== false,
    );
    const plan = new CheckPlan(
      shared.check,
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
    const ways: readonly RunWay[] = task.way === "race" ? ["race"] : ["own", "harsh"];
    const dispatcher = new Dispatcher(shared, plan, {
      tests: chosen,
      ways: isRealTime ? [] : ways,
    });
    return await runLanes(shared, dispatcher, bench, task, link);
  } finally {
    await builds.close();
    await rm(folder, { recursive: true, force: true });
  }
}

async function addShortTest(shared: SharedCheck, lab: GoLab, build: ShortBuild): Promise<void> {
  const lacksSnapshots = build.kind === "built" && !build.hasSnapshots;
  const lacking = [...(await unwrittenLettersOf(lab)), ...(lacksSnapshots ? ["D"] : [])];
  shared.change((check) => withShortTest(check, lacking));
  if (build.kind === "unfit") shared.change((check) => withShortRuns(check, build));
}

/** What Go says if it cannot build the tests; undefined if it can. */
async function buildErrorsOf(options: RecordOptions): Promise<string | undefined> {
  let output = "";
  const onOutput = (text: string) => void (output += text);
  const { exitCode, missing } = await recordTests({ ...options, run: "^$", onOutput });
  return exitCode === 0 ? undefined : [output.trimEnd(), ...missing].join("\n");
}

/** The names of the tests in a folder, without a build. */
export async function testsInSource(folder: string): Promise<readonly string[]> {
  const code = codeOnly((await readPackage(folder)).tests);
  return Array.from(code.matchAll(testHeads), ([, name = ""]) => name);
}

async function runLanes(
  shared: SharedCheck,
  dispatcher: Dispatcher,
  bench: CheckBench,
  { millis, thread }: CheckTask,
  link: Link,
): Promise<CheckEnd> {
  const isRealTime = bench.program === null;
  const begin = performance.now();
  const over = new AbortController();
  const signal = AbortSignal.any([link.signal, over.signal]);
  const hasChanged = async () => (await digestOfLab(bench.lab)) !== bench.digest;
  let isOld = false;
  const watch = async (): Promise<void> => {
    while (!signal.aborted) {
      const passed = performance.now() - begin;
      link.say({ kind: "checking", check: shared.check, millis: passed, isRealTime });
      await shared.keep();
      if (!isRealTime && passed >= millis) dispatcher.endTime();
      isOld = await hasChanged();
      if (isOld) over.abort();
      else await sleep(newsMillis, signal);
    }
  };
  const errors: unknown[] = [];
  const work = () =>
    runLane(bench, thread, signal, dispatcher.connect()).catch((error: unknown) => {
      errors.push(error);
      over.abort();
    });
  const lanes = isRealTime ? realTimeLaneCount() : laneCount();
  const watching = watch();
  await Promise.all(Array.from({ length: lanes }, work));
  over.abort();
  await watching;
  const check = await shared.close();
  if (errors.length > 0) throw errors[0];
  return { kind: "checked", check, isOld: isOld || (await hasChanged()) };
}

async function runLane(
  bench: CheckBench,
  thread: Thread | undefined,
  ofCheck: AbortSignal,
  line: LaneLine,
): Promise<void> {
  const signal = AbortSignal.any([ofCheck, line.signal]);
  let send = (_order: CheckOrder | null): void => {};
  const hear = (news: LaneNews): void => {
    const order = line.hear(news);
    if (order !== undefined) send(signal.aborted ? null : order);
  };
  const connect = (listener: typeof send) => void (send = listener);
  try {
    await (thread === undefined
      ? checkLaneJob(bench, { signal, say: hear, onOrder: connect })
      : runInThread(thread, bench, { signal, hear, connect, patienceMillis }));
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    line.close();
  }
}

const plainNote =
  "In real time only the tester judges this lab, because each server is a process of its own.";
