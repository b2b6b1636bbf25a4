import { rm } from "node:fs/promises";
import {
  makeTemporaryFolder,
  type ThreadChannel,
  type ThreadSpec,
} from "../../../platform/node/index.ts";
import type { Millis } from "../../../raft/index.ts";
import {
  emptyCheck,
  shortTestName,
  withNotes,
  type LabCheck,
  type RunMode,
} from "../lab-check/index.ts";
import { digestOfLab } from "../debugging/lab-digest.ts";
import { readPackage } from "../lab/go-package.ts";
import { blankCommentsAndStrings, testFunctionPattern } from "../lab/go-source.ts";
import { isUnrecordedInRealTime, requireLab } from "../lab/lab.ts";
import { recordTests } from "../recording/record-tests.ts";
import type { RecordOptions } from "../request/recording.ts";
import type { BuildProgress } from "../request/search.ts";
import { BuildCache } from "../running/build-cache.ts";
import { goEnvironment } from "../running/go-environment.ts";
import { testsMatching, type VirtualBuild } from "../running/virtual-program.ts";
import { randomSeedNumber } from "../search/search-seeds.ts";
import { memoryNotice, realTimeNotice } from "../search/virtual-notices.ts";
import { memoryTestsAmong } from "../virtual/index.ts";
import { CheckPlan } from "./check-plan.ts";
import { CheckRun } from "./check-run.ts";
import { Dispatcher } from "./dispatcher.ts";
import { SharedCheck } from "./shared-check.ts";
import { findUnwritten } from "./unwritten-parts.ts";

export interface CheckTask extends Pick<RecordOptions, "environment" | "folder" | "go"> {
  /** `own` has harsh seeds and our short test, too. `real` runs each test once, however long that takes. */
  readonly way: Exclude<RunMode, "harsh">;
  /** The time for the seeds, after the build. */
  readonly millis: Millis;
  /** How long a failure is still followed after that; by default, 20 s. */
  readonly overrunMillis?: Millis;
  /** The tests to run; by default, all. The others keep their results. */
  readonly only?: readonly string[] | undefined;
  /** Then only the failures of the code before the last edit run again. */
  readonly isReplayOnly?: boolean;
  /** Where `testWorkerJob` is served. Without it, the caller's thread reads all recordings, which is slower. */
  readonly thread?: ThreadSpec | undefined;
}

export type CheckProgressMessage =
  | ({ readonly kind: "building" } & BuildProgress)
  /** Comes after the build, with each new failure, and about twice a second. `millis` have passed since the build. */
  | {
      readonly kind: "checking";
      readonly check: LabCheck;
      readonly millis: Millis;
      readonly isRealTime: boolean;
    };

export type CheckOutcome =
  /** `isOld` if the code has changed during the check, which has ended it. */
  | { readonly kind: "checked"; readonly check: LabCheck; readonly isOld: boolean }
  /** `output` has the compiler's errors. The last check is kept as it was. */
  | { readonly kind: "notBuilt"; readonly output: string }
  /** It was stopped before the first run. */
  | { readonly kind: "stopped" };

/** A check asks no question. It ends after this time, unless the user stops it. */
export const defaultCheckMinutes = 5;

type Link = Pick<ThreadChannel<CheckProgressMessage>, "send" | "signal">;

/** Checks a lab, and keeps the result. A check of the same code adds to the last one. */
export async function checkLab(task: CheckTask, link: Link): Promise<CheckOutcome> {
  const { signal } = link;
  const { isReplayOnly = false, millis, thread } = task;
  const lab = await requireLab(task.folder);
  const digest = await digestOfLab(lab);
  const given = { folder: lab.folder, go: task.go, run: ".", isRace: task.way === "race", signal };
  const { environment } = await goEnvironment({ ...given, environment: task.environment ?? {} });
  const onBuilding = (progress: BuildProgress) => link.send({ kind: "building", ...progress });
  const options = { ...given, environment, onBuilding };
  const builds = new BuildCache();
  const folder = await makeTemporaryFolder("search");
  try {
    const build = task.way === "real" ? undefined : await builds.virtualFor(lab, options);
    const program = build?.kind === "ready" ? build.program : null;
    const listed = program === null ? undefined : await testsMatching(program, options);
    const output = listed === undefined ? await buildErrorsOf(build, options) : undefined;
    if (signal.aborted) return { kind: "stopped" };
    // If a file was saved during the build, it is not known which code Go has built.
    if ((await digestOfLab(lab)) !== digest) return await checkLab(task, link);
    if (output !== undefined) return { kind: "notBuilt", output };
    const tests = listed ?? (await testsInSource(lab.folder));
    const ofMemory = program === null ? [] : await memoryTestsAmong(tests, lab);
    const notes = [
      ...(ofMemory.length > 0 ? [memoryNotice(ofMemory).text] : []),
      ...(program === null && isUnrecordedInRealTime(lab) ? [plainNote] : []),
      ...(build?.kind === "unavailable" ? [realTimeNotice(build.why).text] : []),
      ...(build?.kind === "ready"
        ? [...build.notices.map(({ text }) => text), ...build.program.missing]
        : []),
    ];
    const unwritten = await findUnwritten(lab, tests);
    const shared = await SharedCheck.open(lab.folder, {
      ...emptyCheck(digest, tests),
      ...unwritten,
      isReplayOnly,
    });
    shared.change((check) => ({
      ...withNotes(check, notes),
      isReplayOnly: check.isReplayOnly && isReplayOnly,
    }));
    const isRealTime = program === null;
    const isChosen = (test: string) => task.only?.includes(test) !== false;
    const chosen = tests.filter(isChosen);
    const plan = new CheckPlan(
      shared.check,
      chosen,
      isRealTime && task.way === "own" ? "real" : task.way,
      {
        number: randomSeedNumber(),
        hasHarshFaults: program?.hasHarshFaults === true,
        isRealTime,
        isReplayOnly,
      },
    );
    for (const test of ofMemory) plan.leaveVirtualTime(test);
    const checkEnvironment = { lab, go: task.go, digest, program, environment, folder };
    const modes: readonly RunMode[] = task.way === "race" ? ["race"] : ["own", "harsh"];
    const dispatcher = new Dispatcher(shared, plan, {
      tests: chosen,
      modes: isRealTime || isReplayOnly ? [] : modes,
    });
    const run = new CheckRun({
      checkEnvironment,
      shared,
      plan,
      dispatcher,
      millis,
      overrunMillis: task.overrunMillis,
      thread,
      signal,
      shortTests: !isChosen(shortTestName) ? "none" : isReplayOnly ? "replay" : "search",
      onProgress: (check, passed) =>
        link.send({ kind: "checking", check, millis: passed, isRealTime }),
    });
    return { kind: "checked", ...(await run.run()) };
  } finally {
    await builds.close();
    await rm(folder, { recursive: true, force: true });
  }
}

/** What Go says if it cannot build the tests; undefined if it can. */
async function buildErrorsOf(
  build: VirtualBuild | undefined,
  options: RecordOptions,
): Promise<string | undefined> {
  if (build?.kind === "failed") return build.output;
  let output = "";
  const onOutput = (text: string) => void (output += text);
  const { exitCode, missing } = await recordTests({ ...options, run: "^$", onOutput });
  return exitCode === 0 ? undefined : [output.trimEnd(), ...missing].join("\n");
}

/** The names of the tests in a folder, without a build. */
export async function testsInSource(folder: string): Promise<readonly string[]> {
  const code = blankCommentsAndStrings((await readPackage(folder)).tests);
  return Array.from(code.matchAll(testFunctionPattern), ([, name = ""]) => name);
}

const plainNote =
  "In real time only the tester checks this lab, because each server is a separate process.";
