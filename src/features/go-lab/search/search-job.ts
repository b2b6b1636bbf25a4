import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { isAlreadyExistsError, type ThreadChannel } from "../../../platform/node/index.ts";
import type { Millis } from "../../../raft/index.ts";
import type { RunnableSeed } from "../request/seed.ts";
import { completeSeedOf } from "../running/virtual-program.ts";
import { createSeedRunner, type SeedEnvironment, type SeedRunResult } from "./try-seed.ts";
import { scheduleNextSearchRun, TestScheduler } from "./test-scheduler.ts";

/** The part of a search that one core does. */
export interface SearchWorkerTask extends SeedEnvironment {
  readonly isRace: boolean;
  readonly tests: readonly string[];
  readonly plan: Share | Once;
}

/** The worker's seeds are `first + worker`, then `workerCount` more each time. It ends with the first that fails. */
interface Share {
  readonly kind: "share";
  readonly worker: number;
  readonly workerCount: number;
  readonly first: number;
  readonly seeds: number;
  readonly millis: Millis;
}

/** The worker tries this number with each test that no other worker has taken. */
interface Once {
  readonly kind: "once";
  readonly number: number;
}

export function endsSearch({ hasFailed, endlessLoop }: SeedRunResult): boolean {
  return hasFailed || endlessLoop !== null;
}

/** Tries one seed after the other. */
export async function searchJob(
  task: SearchWorkerTask,
  link: Pick<ThreadChannel<SeedRunResult>, "send" | "signal">,
): Promise<void> {
  const { program, isRace, plan } = task;
  const trySeed = await createSeedRunner(task, link.signal);
  const seeds = plan.kind === "share" ? seedsOfShare(task, plan) : seedsNotTaken(task, plan);
  for await (const next of seeds) {
    const tried = await trySeed(completeSeedOf(program, next, isRace));
    if (tried === undefined) return;
    link.send(tried);
    if (endsSearch(tried) && plan.kind === "share") return;
  }
}

function* seedsOfShare(
  { tests }: SearchWorkerTask,
  { worker, workerCount, first, seeds, millis }: Share,
): Generator<RunnableSeed, void> {
  const end = performance.now() + millis;
  const scheduler = TestScheduler.ofWorker(tests, worker, workerCount);
  for (let count = 0; count < seeds; count++) {
    const begin = performance.now();
    const turn = scheduleNextSearchRun(scheduler);
    yield { ...turn, number: first + worker + count * workerCount };
    if (performance.now() >= end) return;
    scheduler.spend(turn.test, performance.now() - begin);
  }
}

/** The workers share no memory. So a worker takes a test by making a folder for it, which only one of them can. */
async function* seedsNotTaken(
  { tests, folder }: SearchWorkerTask,
  { number }: Once,
): AsyncGenerator<RunnableSeed, void> {
  for (const [at, test] of tests.entries()) {
    try {
      await mkdir(join(folder, `test-${at}`));
    } catch (error) {
      if (isAlreadyExistsError(error)) continue;
      throw error;
    }
    yield { number, faults: "own", test };
  }
}
