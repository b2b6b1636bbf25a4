import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { isPresence, type ThreadChannel } from "../../../platform/node/index.ts";
import type { Millis } from "../../../raft/index.ts";
import type { RunnableSeed } from "../request/seed.ts";
import { wholeSeedOf } from "../running/virtual-program.ts";
import { seedTrier, type SeedBench, type TriedSeed } from "./try-seed.ts";
import { searchTurn, Turns } from "./turns.ts";

/** The part of a search that one core does. */
export interface SearchLane extends SeedBench {
  readonly isRace: boolean;
  readonly tests: readonly string[];
  readonly plan: Share | Once;
}

/** The lane's seeds are `first + lane`, then `lanes` more each time. It ends with the first that fails. */
interface Share {
  readonly kind: "share";
  readonly lane: number;
  readonly lanes: number;
  readonly first: number;
  readonly seeds: number;
  readonly millis: Millis;
}

/** The lane tries this number with each test that no other lane has taken. */
interface Once {
  readonly kind: "once";
  readonly number: number;
}

export function endsSearch({ hasFailed, endlessLoop }: TriedSeed): boolean {
  return hasFailed || endlessLoop !== null;
}

/** Tries one seed after the other. */
export async function searchJob(
  lane: SearchLane,
  link: Pick<ThreadChannel<TriedSeed>, "send" | "signal">,
): Promise<void> {
  const { program, isRace, plan } = lane;
  const trySeed = await seedTrier(lane, link.signal);
  const seeds = plan.kind === "share" ? seedsOfShare(lane, plan) : seedsNotTaken(lane, plan);
  for await (const next of seeds) {
    const tried = await trySeed(wholeSeedOf(program, next, isRace));
    if (tried === undefined) return;
    link.send(tried);
    if (endsSearch(tried) && plan.kind === "share") return;
  }
}

function* seedsOfShare(
  { tests }: SearchLane,
  { lane, lanes, first, seeds, millis }: Share,
): Generator<RunnableSeed, void> {
  const end = performance.now() + millis;
  const turns = Turns.ofLane(tests, lane, lanes);
  for (let count = 0; count < seeds; count++) {
    const begin = performance.now();
    const turn = searchTurn(turns);
    yield { ...turn, number: first + lane + count * lanes };
    if (performance.now() >= end) return;
    turns.spend(turn.test, performance.now() - begin);
  }
}

/** The lanes share no memory. So a lane takes a test by making a folder for it, which only one of them can. */
async function* seedsNotTaken(
  { tests, folder }: SearchLane,
  { number }: Once,
): AsyncGenerator<RunnableSeed, void> {
  for (const [at, test] of tests.entries()) {
    try {
      await mkdir(join(folder, `test-${at}`));
    } catch (error) {
      if (isPresence(error)) continue;
      throw error;
    }
    yield { number, faults: "own", test };
  }
}
