import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import type { EndedRun } from "../../../../../src/features/go-lab/lab-check/index.ts";
import {
  testWorkerJob,
  type CheckEnvironment,
} from "../../../../../src/features/go-lab/check/test-worker-job.ts";
import type { TestWorkerRequest } from "../../../../../src/features/go-lab/check/check-plan.ts";
import { digestOfLab } from "../../../../../src/features/go-lab/index.ts";
import { requireLab, type GoLab } from "../../../../../src/features/go-lab/lab/lab.ts";
import {
  buildVirtual,
  runSeed,
  testsMatching,
  type VirtualProgram,
} from "../../../../../src/features/go-lab/running/virtual-program.ts";
import type { LineMistake } from "./line-mistakes.ts";

export type BuiltSolution = CheckEnvironment & { readonly program: VirtualProgram };

/** Every run has this seed, so that the trial can be repeated. */
const seedNumber = 1;

/** Some mistakes flood the network. A run that takes longer than this has no result. */
const timeoutMillis = { tester: 4000, check: 20_000 };

/** Works on a copy of the lab whose tests are in `folder`. */
export async function withCopyOf(
  folder: string,
  work: (lab: GoLab) => Promise<void>,
): Promise<void> {
  const original = await requireLab(folder);
  const root = await mkdtemp(join(tmpdir(), "planted-"));
  try {
    // A write through a copied link would change the original.
    await cp(original.root, root, { recursive: true, dereference: true });
    await work(await requireLab(join(root, relative(original.root, original.folder))));
  } finally {
    await rm(root, { recursive: true, force: true });
  }
}

export async function withMistake<Result>(
  lab: GoLab,
  { file, line, before, after }: LineMistake,
  work: () => Promise<Result>,
): Promise<Result> {
  const path = join(lab.folder, file);
  const source = await readFile(path, "utf8");
  const lines = source.split("\n");
  if (lines[line - 1]?.includes(before) !== true) throw new Error(`${file}:${line} has changed`);
  await writeFile(path, lines.with(line - 1, after).join("\n"));
  try {
    return await work();
  } finally {
    await writeFile(path, source);
  }
}

/** Returns undefined if the lab cannot be built for virtual time. */
export async function withBuild<Result>(
  lab: GoLab,
  go: string,
  work: (built: BuiltSolution) => Promise<Result>,
): Promise<Result | undefined> {
  const folder = await mkdtemp(join(tmpdir(), "planted-build-"));
  const environment = { GOTOOLCHAIN: "local", TMPDIR: folder };
  try {
    const build = await buildVirtual(lab, folder, {
      folder: lab.folder,
      go,
      run: ".",
      environment,
    });
    if (build.kind !== "ready") return undefined;
    const digest = await digestOfLab(lab);
    return await work({ lab, go, folder, environment, digest, program: build.program });
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

export async function testsOf({ program, lab, go }: BuiltSolution, run: string) {
  return (await testsMatching(program, { folder: lab.folder, go, run })) ?? [];
}

export type TesterVerdict = "passed" | "failed" | "none";

/** What the tester alone says. Nothing is recorded, so this is cheap, and it rests on none of our rules. */
export async function testerVerdictOn(
  test: string,
  { program, lab, folder, environment }: BuiltSolution,
): Promise<TesterVerdict> {
  const seed = { test, number: seedNumber, faults: "own" } as const;
  const signal = AbortSignal.timeout(timeoutMillis.tester);
  const own = await mkdtemp(join(folder, "seed-"));
  const { exitCode } = await runSeed(program, lab, seed, own, {
    environment,
    signal,
    onOutput() {},
  });
  if (exitCode === null) return "none";
  return exitCode === 0 ? "passed" : "failed";
}

/** Runs each test once in a worker of Check My Lab. A run without a result is left out. */
export async function checkedRuns(
  tests: readonly string[],
  built: BuiltSolution,
): Promise<readonly EndedRun[]> {
  const orders = tests.map((test): TestWorkerRequest => {
    return { test, way: "own", isRealTime: false, number: seedNumber, known: [] };
  });
  const runs: EndedRun[] = [];
  let send = (_request: TestWorkerRequest | null): void => {};
  await testWorkerJob(built, {
    signal: AbortSignal.timeout(timeoutMillis.check),
    onRequest: (listener) => void (send = listener),
    send(message) {
      if (message.kind === "ended") runs.push(message.run);
      if (message.kind !== "failed") send(orders.shift() ?? null);
    },
  });
  return runs;
}
