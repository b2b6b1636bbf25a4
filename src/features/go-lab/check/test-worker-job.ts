import type { ThreadChannel } from "../../../platform/node/index.ts";
import type { Millis } from "../../../raft/index.ts";
import type { Diagnosis } from "../../../rules/index.ts";
import {
  diagnosisWithoutCause,
  type EndedRun,
  type RunMode,
  type UndiagnosedSeed,
} from "../lab-check/index.ts";
import { digestOfLab } from "../debugging/lab-digest.ts";
import { TesterOutput } from "../output/tester-output.ts";
import { recordTests } from "../recording/record-tests.ts";
import { seedText, type CompleteSeed } from "../request/seed.ts";
import { completeSeedOf, type VirtualProgram } from "../running/virtual-program.ts";
import { createSeedRunner, type SeedEnvironment } from "../search/try-seed.ts";
import type { TestWorkerRequest } from "./check-plan.ts";
import { endedRunIn, uncheckedRulesIn } from "./ended-runs.ts";

/** What one core needs for its part of a check. */
export interface CheckEnvironment extends Omit<SeedEnvironment, "program"> {
  readonly go: string;
  readonly digest: string;
  /** Null if only real time is used. */
  readonly program: VirtualProgram | null;
}

export type TestWorkerMessage =
  | { readonly kind: "ready" }
  /** Comes as soon as a seed has failed. The outcome follows when the seed has its diagnosis. */
  | { readonly kind: "failed"; readonly failed: UndiagnosedSeed }
  | TestWorkerOutcome;

export type TestWorkerOutcome = { readonly test: string; readonly millis: Millis } & RequestOutcome;

type RequestOutcome =
  | { readonly kind: "ended"; readonly run: EndedRun; readonly hint?: string | undefined }
  /** This loop has stopped virtual time. */
  | { readonly kind: "stuck"; readonly loop: string; readonly seed: string }
  /** The check has ended before this seed. */
  | { readonly kind: "unended"; readonly seed: string }
  /** The run was stopped or skipped, or the code has changed, so that a diagnosis would name wrong lines. */
  | { readonly kind: "void" };

interface WorkerLink extends Pick<ThreadChannel<TestWorkerMessage>, "send" | "signal"> {
  onRequest(listener: (request: TestWorkerRequest | null) => void): void;
}

/** A diagnosis reads this many bytes of a run. A Raft that floods the network must not hold up the check. */
const largestRecording = 64 * 1024 * 1024;

/** Reports that it is ready, and then the outcome of each request, until a request is null. */
export async function testWorkerJob(
  checkEnvironment: CheckEnvironment,
  link: WorkerLink,
): Promise<void> {
  const { signal } = link;
  const handleRequest = await createRequestHandler(checkEnvironment, link);
  let give = (_request: TestWorkerRequest | null): void => {};
  link.onRequest((request) => give(request));
  signal.addEventListener("abort", () => give(null));
  let message: TestWorkerMessage = { kind: "ready" };
  while (!signal.aborted) {
    const coming = new Promise<TestWorkerRequest | null>((resolve) => void (give = resolve));
    link.send(message);
    const request = await coming;
    if (request === null) return;
    const begin = performance.now();
    const end = await handleRequest(request);
    message = { ...end, test: request.test, millis: performance.now() - begin };
  }
  link.send(message);
}

async function createRequestHandler(checkEnvironment: CheckEnvironment, link: WorkerLink) {
  const { signal } = link;
  const { lab, go, program, environment, digest } = checkEnvironment;
  const options = { folder: lab.folder, go, environment, signal, largestRecording };
  const isSameCode = async () => !signal.aborted && (await digestOfLab(lab)) === digest;

  const inRealTime = async ({ test, way }: TestWorkerRequest): Promise<RequestOutcome> => {
    const broken: Diagnosis[] = [];
    const onBrokenRules = (found: readonly Diagnosis[]) => void broken.push(...found);
    const output = new TesterOutput();
    const ran = await recordTests({
      ...options,
      run: `^${test}$`,
      isRace: way === "race",
      onBrokenRules,
      onOutput: (text) => output.add(text),
    });
    const recorded = { ...ran, diagnoses: [...ran.diagnoses, ...broken] };
    const last = recorded.tests.findLast(({ name }) => name === test);
    // A test may fail before it has made a cluster.
    const outcome = recorded.exitCode === 0 ? "passed" : "failed";
    if (ran.exitCode !== null && outcome === "failed") {
      // If a panic or a timeout has ended the program, Go has not named the test, and it has no other diagnosis.
      recorded.diagnoses.push(diagnosisWithoutCause(test, output.exitOutput));
    }
    const run = endedRunIn({ name: test, millis: 0, ...last, outcome }, recorded, way, null);
    return run && (await isSameCode()) ? { kind: "ended", run } : { kind: "void" };
  };

  if (program === null) return inRealTime;
  const trySeed = await createSeedRunner({ ...checkEnvironment, program }, signal);
  const sendFailed = (seed: CompleteSeed, mode: RunMode) =>
    link.send({ kind: "failed", failed: { test: seed.test, way: mode, seed: seedText(seed) } });

  const withSeed = async (
    seed: CompleteSeed,
    { test, way, known }: TestWorkerRequest,
  ): Promise<RequestOutcome> => {
    const tried = await trySeed(seed, () => sendFailed(seed, way));
    if (tried === undefined) return { kind: "unended", seed: seedText(seed) };
    const { hasFailed, isRefused, isJudged, symptom, endlessLoop } = tried;
    if (endlessLoop !== null) return { kind: "stuck", loop: endlessLoop, seed: seedText(seed) };
    const unchecked = uncheckedRulesIn(tried.coverage);
    const ended = (failure: EndedRun["failure"]) =>
      ({ kind: "ended", run: { test, way, isJudged, unjudged: unchecked, failure } }) as const;
    if (!hasFailed) return { ...ended(null), hint: tried.wasteHint };
    const seen = { seed: seedText(seed), isRefused, symptom, isDoubtful: false, seconds: 0 };
    if (!isRefused && known.includes(symptom)) return ended({ ...seen, diagnosis: null });
    sendFailed(seed, way);
    const again = await diagnoseSeed(seed, way, { ...checkEnvironment, program }, signal);
    if (!(await isSameCode())) return { kind: "void" };
    if (again?.failure) return ended({ ...again.failure, isRefused, symptom });
    // The failure has not come again, so the test depends on more than its seed. It has failed all the same.
    const diagnosis = diagnosisWithoutCause(test, symptom);
    return ended({ ...seen, seconds: tried.millis / 1000, diagnosis });
  };

  return (request: TestWorkerRequest): Promise<RequestOutcome> => {
    const { test, way, isRealTime, number } = request;
    if (isRealTime) return inRealTime(request);
    const faults = way === "harsh" ? "harsh" : "own";
    return withSeed(completeSeedOf(program, { test, number, faults }, way === "race"), request);
  };
}

/** Records a seed that has failed. Undefined if it has no result. */
export async function diagnoseSeed(
  seed: CompleteSeed,
  mode: RunMode,
  { lab, go, program, environment }: CheckEnvironment & SeedEnvironment,
  signal: AbortSignal,
): Promise<EndedRun | undefined> {
  const built = { kind: "ready", program, notices: [] } as const;
  const recorded = await recordTests(
    {
      folder: lab.folder,
      go,
      environment,
      signal,
      largestRecording,
      run: "",
      seed,
      isRace: seed.isRace,
    },
    { virtualFor: () => Promise.resolve(built), programFor: () => Promise.resolve(undefined) },
  );
  const { millis = 0 } = recorded.tests.at(-1) ?? {};
  return endedRunIn({ name: seed.test, millis, outcome: "failed" }, recorded, mode, seedText(seed));
}
