import { randomInt } from "node:crypto";
import { rm } from "node:fs/promises";
import { runInThread, makeTemporaryFolder } from "../../../platform/node/index.ts";
import type { SeedSearchOptions } from "../request/search.ts";
import { defaultWorkerCount } from "./worker-count.ts";
import { endsSearch, searchJob, type SearchWorkerTask } from "./search-job.ts";
import type { SeedRunResult } from "./try-seed.ts";

/** What all workers of a search have in common. */
export type SearchEnvironment = Pick<
  SearchWorkerTask,
  "environment" | "isRace" | "lab" | "program" | "tests"
>;

export interface SearchListener {
  readonly signal: AbortSignal;
  readonly onTried: (tried: SeedRunResult) => void;
}

/**
 * A stopped worker must end its test first. The thread of the whole search is itself terminated after 5 s, and
 * must have removed its folders by then.
 */
const stopTimeoutMillis = 3000;

/** Tries seeds in several workers. It ends with the first seed that fails or stops virtual time, and reports it last. */
export async function searchSeeds(
  environment: SearchEnvironment,
  search: SeedSearchOptions,
  { signal, onTried }: SearchListener,
): Promise<void> {
  const { seeds, millis, first = randomSeedNumber(), atOnce = defaultWorkerCount() } = search;
  const workerCount = Math.min(atOnce, seeds);
  const plans = Array.from({ length: workerCount }, (_, worker): SearchWorkerTask["plan"] => {
    return {
      kind: "share",
      worker,
      workerCount,
      first,
      millis,
      seeds: Math.ceil((seeds - worker) / workerCount),
    };
  });
  const found = new AbortController();
  await runWorkers(environment, plans, search.thread, {
    signal: AbortSignal.any([signal, found.signal]),
    onTried(tried) {
      onTried(tried);
      if (endsSearch(tried)) found.abort();
    },
  });
}

/** Tries one seed with each test, with the tester's own faults. A failure does not stop the other tests. */
export async function tryEachTest(
  environment: SearchEnvironment,
  { thread, atOnce = defaultWorkerCount() }: Pick<SeedSearchOptions, "atOnce" | "thread">,
  listener: SearchListener,
): Promise<void> {
  const plan = { kind: "once", number: randomSeedNumber() } as const;
  const plans = Array.from({ length: Math.min(atOnce, environment.tests.length) }, () => plan);
  await runWorkers(environment, plans, thread, listener);
}

/** Five digits are easy to type, and two searches seldom share many seeds. */
export function randomSeedNumber(): number {
  return randomInt(10_000, 90_000);
}

async function runWorkers(
  environment: SearchEnvironment,
  plans: readonly SearchWorkerTask["plan"][],
  thread: SeedSearchOptions["thread"],
  listener: SearchListener,
): Promise<void> {
  const folder = await makeTemporaryFolder("search");
  const broken = new AbortController();
  const signal = AbortSignal.any([listener.signal, broken.signal]);
  const onMessage = (tried: SeedRunResult): void => {
    if (!signal.aborted) listener.onTried(tried);
  };
  const work = async (plan: SearchWorkerTask["plan"]): Promise<void> => {
    const task: SearchWorkerTask = { ...environment, folder, plan };
    try {
      await (thread === undefined
        ? searchJob(task, { signal, send: onMessage })
        : runInThread(thread, task, { signal, onMessage, stopTimeoutMillis }));
    } catch (error) {
      if (!signal.aborted) broken.abort(error);
    }
  };
  // All workers must have ended before their folder is removed.
  await Promise.all(plans.map(work));
  await rm(folder, { recursive: true, force: true });
  broken.signal.throwIfAborted();
}
