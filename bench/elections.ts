/**
 * Measures how soon a cluster elects a leader if messages take as long as in the preset *watch*:
 * its first leader, and the next one after a crash.
 *
 * Each election takes seconds, so most are simulated, from many seeds. A few run in live clusters,
 * which must behave as the simulation says.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Millis, NodeId, Term } from "../src/raft/index.ts";
import { openCluster } from "../src/sources/live/index.ts";
import type { Preset } from "../src/cluster/index.ts";
import { Simulator, weatherForPreset } from "../src/sources/simulator/index.ts";
import type { TraceEvent } from "../src/trace/index.ts";

/** One election of a cluster. */
export interface Election {
  readonly millis: Millis;
  /** How many terms the election took. In all but the last one the votes were split. */
  readonly rounds: number;
}

/** The first election of a cluster, and the one after the crash of the leader. */
export interface Elections {
  readonly first: Election;
  /** Null if the remaining nodes are no majority. */
  readonly afterCrash: Election | null;
}

interface Leader {
  readonly node: NodeId;
  readonly term: Term;
  readonly time: Millis;
}

/** An election that takes longer is counted as one that never ended. */
const timeoutMillis = 120_000;
/**
 * How long a leader leads before it crashes. The time varies, so that the crash comes at any moment
 * between two heartbeats.
 */
const calmMillis = { min: 3000, max: 4000 };

/** Simulates one cluster for each seed. */
export function simulateElections(size: number, seeds: number, preset: Preset): Elections[] {
  return Array.from({ length: seeds }, (_, seed) => simulated(size, seed, preset));
}

function simulated(size: number, seed: number, preset: Preset): Elections {
  const { timing } = preset;
  const simulator = new Simulator({ seed, size, timing, weather: weatherForPreset(preset) });
  const leaders: Leader[] = [];
  simulator.subscribe((event) => leaders.push(...leaderOf(event)));
  const next = (count: number): Leader | undefined => {
    simulator.runUntil(simulator.now + timeoutMillis, () => leaders.length >= count);
    return leaders[count - 1];
  };
  const first = next(1);
  const firstElection = electionOf(first, 0, 0);
  if (first === undefined || size < 3) return { first: firstElection, afterCrash: null };
  const { min, max } = calmMillis;
  simulator.runUntil(simulator.now + min + ((seed * 37) % (max - min)));
  const before = leaders.length;
  const last = leaders.at(-1) ?? first;
  const crashed = simulator.now;
  simulator.act("crash", { kind: "crash", node: last.node });
  return { first: firstElection, afterCrash: electionOf(next(before + 1), crashed, last.term) };
}

/** Crashes the leader of a live cluster again and again. Each crashed node starts again. */
export async function crashLeaders(size: number, crashes: number): Promise<readonly Election[]> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-elections-"));
  const leaders: Leader[] = [];
  let crashed = 0;
  let onLeader = (): void => {};
  const cluster = await openCluster({
    folder: join(folder, "raft-lab"),
    size,
    startAnew: false,
    preset: "watch",
    signal: new AbortController().signal,
    listener(event) {
      leaders.push(...leaderOf(event));
      if (event.kind === "crashed") crashed = event.time;
      onLeader();
    },
  });
  const next = async (count: number): Promise<Leader | undefined> => {
    while (leaders.length < count) await new Promise<void>((resolve) => (onLeader = resolve));
    return leaders[count - 1];
  };
  try {
    await next(1);
    const found: Election[] = [];
    for (let i = 0; i < crashes; i++) {
      const { min, max } = calmMillis;
      await new Promise((resolve) => setTimeout(resolve, min + Math.random() * (max - min)));
      const [last, count] = [leaders.at(-1), leaders.length];
      if (last === undefined) break;
      cluster.act(`crash ${i}`, { kind: "crash", node: last.node });
      const elected = await next(count + 1);
      found.push(electionOf(elected, crashed, last.term));
      cluster.act(`restart ${i}`, { kind: "restart", node: last.node });
    }
    return found;
  } finally {
    await cluster.close();
    await rm(folder, { recursive: true, force: true });
  }
}

function leaderOf({ time, ...event }: TraceEvent): readonly Leader[] {
  if (event.kind !== "roleChanged" || event.role !== "leader") return [];
  return [{ node: event.node, term: event.term, time }];
}

function electionOf(leader: Leader | undefined, since: Millis, term: Term): Election {
  if (leader === undefined) return { millis: Infinity, rounds: Infinity };
  return { millis: leader.time - since, rounds: leader.term - term };
}

/** The percentage of the elections that took at most `millis`. */
export function percentWithin(elections: readonly Election[], millis: Millis): number {
  return percentOfElections(elections, (election) => election.millis <= millis);
}

export function percentOfElections(
  elections: readonly Election[],
  isCounted: (election: Election) => boolean,
): number {
  return (elections.filter(isCounted).length * 100) / elections.length;
}
