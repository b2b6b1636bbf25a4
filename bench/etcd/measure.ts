import { median } from "../median.ts";
import { quickElectionsFlag, type BenchmarkedCluster } from "./benchmarked-cluster.ts";
import { EtcdCluster, etcdVersion } from "./etcd.ts";
import { RaftLabCluster } from "./raft-lab-cluster.ts";

export interface EtcdComparison {
  /** Null if etcd is not installed. */
  readonly version: string | null;
  readonly measured: readonly ClusterFigures[];
  /** As `replacedMillis`, for our cluster with quick elections. */
  readonly quicklyReplacedMillis: number;
}

export interface ClusterFigures {
  readonly name: BenchmarkedCluster["name"];
  readonly loads: readonly {
    readonly inFlight: number;
    readonly rate: number;
    readonly cpuMillis: number;
  }[];
  /** The time from killing the leader to the next commit, in milliseconds. */
  readonly replacedMillis: number;
}

const loads = [1, 64, 256];
const rounds = 5;
const secondsEach = 2;
const kills = 25;

/**
 * Measures both clusters. Both run all the time, and in each round one is measured right after the
 * other. The order changes from round to round.
 */
export async function compareWithEtcd(): Promise<EtcdComparison> {
  const version = await etcdVersion();
  const contenders: BenchmarkedCluster[] = [];
  try {
    contenders.push(await RaftLabCluster.start());
    if (version !== undefined) contenders.push(await EtcdCluster.start(version));
    const found = new Map(contenders.map((contender) => [contender, newTrials()]));
    // Warms up: our code is slow when it runs for the first time.
    for (const contender of contenders) await load(contender, 64, 1);
    for (let round = 0; round < rounds; round++) {
      for (const [i, inFlight] of loads.entries()) {
        for (const contender of inTurn(contenders, round)) {
          found.get(contender)?.loads[i]?.push(await load(contender, inFlight, secondsEach));
        }
      }
    }
    const quick = await RaftLabCluster.start(quickElectionsFlag);
    contenders.push(quick);
    const quicklyReplaced: number[] = [];
    for (let kill = 0; kill < kills; kill++) {
      for (const contender of inTurn(contenders, kill)) {
        const replaced = found.get(contender)?.replaced ?? quicklyReplaced;
        replaced.push(await contender.replaceLeader());
      }
    }
    const measured = [...found].map(([{ name }, trials]) => ({
      name,
      loads: loads.map((inFlight, i) => {
        const each = trials.loads[i] ?? [];
        const rate = median(each.map((trial) => trial.rate));
        return { inFlight, rate, cpuMillis: median(each.map((trial) => trial.cpuMillis)) };
      }),
      replacedMillis: median(trials.replaced),
    }));
    const quicklyReplacedMillis = median(quicklyReplaced);
    return { version: version ?? null, measured, quicklyReplacedMillis };
  } finally {
    for (const contender of contenders) await contender.close();
  }
}

interface Load {
  readonly rate: number;
  readonly cpuMillis: number;
}

function newTrials(): { readonly loads: readonly Load[][]; readonly replaced: number[] } {
  return { loads: loads.map(() => []), replaced: [] };
}

function inTurn(
  contenders: readonly BenchmarkedCluster[],
  round: number,
): readonly BenchmarkedCluster[] {
  return round % 2 === 0 ? contenders : contenders.toReversed();
}

async function load(
  contender: BenchmarkedCluster,
  inFlight: number,
  seconds: number,
): Promise<Load> {
  const cpu = await contender.cpuSeconds();
  const start = performance.now();
  const end = start + seconds * 1000;
  let count = 0;
  let finding: Promise<void> | undefined;
  const client = async (): Promise<void> => {
    while (performance.now() < end) {
      try {
        await contender.put();
        count++;
      } catch {
        // On a busy machine, both clusters sometimes elect a new leader.
        finding ??= contender.findLeader().finally(() => (finding = undefined));
        await finding;
      }
    }
  };
  await Promise.all(Array.from({ length: inFlight }, client));
  const passed = (performance.now() - start) / 1000;
  const used = (await contender.cpuSeconds()) - cpu;
  return { rate: count / passed, cpuMillis: (used * 1000) / count };
}
