import { runSeed } from "../../tools/fuzz/index.ts";
import { RandomGenerator } from "../../src/sources/simulator/index.ts";
import type { TraceEvent } from "../../src/trace/index.ts";
import { WrittenCluster, type Files } from "./written-cluster.ts";

/** The folder of one seed's run, at several moments. */
export interface WrittenRun {
  /** After the storm, when all nodes agree; null if the run had no end. */
  readonly end: Files | null;
  /** During the storm, at moments that are drawn from the seed. */
  readonly middles: readonly Files[];
  /** Each folder of `middles` with one file cut off, as after a crash in the middle of a write. */
  readonly torn: readonly TornWrite[];
}

export interface TornWrite {
  readonly file: string;
  readonly files: Files;
}

/**
 * How many moments of a run are checked: `times` at random times, `turns` right after an important event.
 */
const times = 4;
const turns = 8;
/** The length of a storm: see `randomFuzzConfig`. */
const stormMillis = 6000;

/** Runs a seed, and writes the files that its nodes would have written. */
export function writeRun(seed: number): WrittenRun {
  // Another seed than that of the run, because the storm draws from that one.
  const random = new RandomGenerator(seed ^ 0x10c5);
  const cluster = new WrittenCluster();
  const middles: Files[] = [];
  const moments = new Moments(random);
  const hasEnded = run(seed, (event) => {
    if (moments.isBefore(event)) middles.push(cluster.files());
    cluster.take(event);
  });
  const torn = middles.map((files) => tear(files, random)).filter((each) => each !== undefined);
  return { end: hasEnded ? cluster.files() : null, middles, torn };
}

/** A bug may cause messages without end. A seed without a bug has far fewer events than this. */
const eventLimit = 200_000;

/** Returns false if the run had no end. */
function run(seed: number, take: (event: TraceEvent) => void): boolean {
  let isEndless = false;
  try {
    const listener = (event: TraceEvent): void => {
      isEndless = event.seq >= eventLimit;
      if (isEndless) throw new Error(`more than ${eventLimit} events`);
      take(event);
    };
    // `WrittenCluster` writes only whole logs of a fixed cluster, so the runs have no snapshots and no
    // changes of the members.
    runSeed(seed, listener, { isFixed: true });
  } catch (error) {
    if (!isEndless) throw error;
  }
  return !isEndless;
}

/**
 * Chooses the moments of a storm at which the files are checked. Half of the possible problems exist only
 * for a few milliseconds, while files change. Random times alone would miss them.
 */
class Moments {
  readonly #random: RandomGenerator;
  readonly #times: number[];
  #turns = turns;
  #isTurn = false;

  constructor(random: RandomGenerator) {
    this.#random = random;
    this.#times = Array.from({ length: times }, () => random.below(stormMillis)).toSorted(
      (one, other) => one - other,
    );
  }

  /** True if the files must be checked just before this event. */
  isBefore({ kind, time }: TraceEvent): boolean {
    const [next] = this.#times;
    const isTime = next !== undefined && time >= next;
    if (isTime) this.#times.shift();
    const isTurn = this.#isTurn;
    this.#isTurn = time < stormMillis && this.#turns > 0 && turning.has(kind);
    this.#isTurn &&= this.#random.happens(0.03);
    if (this.#isTurn) this.#turns--;
    return isTime || isTurn;
  }
}

/** After one of these events, a node's output may be ahead of its other files, or behind them. */
const turning: ReadonlySet<TraceEvent["kind"]> = new Set<TraceEvent["kind"]>([
  "truncated",
  "committed",
  "crashed",
  "started",
  "voted",
  "roleChanged",
  "applied",
]);

/** Cuts off one of the files of a node at a random character. */
function tear(files: Files, random: RandomGenerator): TornWrite | undefined {
  const file = random.pick([...files.keys()].filter((name) => !name.endsWith(".json")));
  const text = file === undefined ? "" : (files.get(file) ?? "");
  if (file === undefined || text === "") return undefined;
  // Half of the cuts are near the end, where a crash would interrupt a write.
  const lost = random.happens(0.5)
    ? random.below(Math.min(60, text.length))
    : random.below(text.length);
  return { file, files: new Map([...files, [file, text.slice(0, text.length - 1 - lost)]]) };
}
