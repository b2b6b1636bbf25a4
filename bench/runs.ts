import { mkdtemp, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { History } from "../src/run/history/index.ts";
import { paperTiming } from "../src/raft/index.ts";
import { openRun, saveRun } from "../src/sources/saved/index.ts";
import { fairWeather, RandomGenerator, Simulator } from "../src/sources/simulator/index.ts";
import { median } from "./median.ts";

export interface RunFigures {
  readonly megabytes: number;
  /** The time until the run can be explored, with every check on. */
  readonly openMillis: number;
  /** The CPU time of opening the run. */
  readonly openCpuMillis: number;
  /** How long the process was blocked while it opened and saved runs, at the 99th percentile. */
  readonly heldMillis: number;
  readonly seekMillis: { readonly median: number; readonly p99: number };
}

const eventCount = 100_000;
const rounds = 5;
const seeks = 500;

/** Saves a run of 100,000 events, opens it again, and looks at random moments of it. */
export async function measureRuns(): Promise<RunFigures> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-bench-"));
  try {
    const path = join(folder, "run.rafttrace");
    const run = longRun();
    const openings: number[] = [];
    const cpu: number[] = [];
    const seekings: number[] = [];
    const held = monitorEventLoopDelay({ resolution: 1 });
    // The first round does not count, because Node still compiles the code then.
    for (let round = 0; round <= rounds; round++) {
      if (round === 1) held.enable();
      await saveRun(run, path, { members: [], date: 0, run: { kind: "live" } });
      const [begin, used] = [performance.now(), process.cpuUsage()];
      const opened = await openRun(path);
      const { user, system } = process.cpuUsage(used);
      if (round > 0) openings.push(performance.now() - begin);
      if (round > 0) cpu.push((user + system) / 1000);
      held.disable();
      if (opened.kind !== "run" || opened.history.count !== run.count) {
        throw new Error("the run was not read back");
      }
      if (round > 0) seekings.push(...seekIn(opened.history, round));
      if (round > 0) held.enable();
    }
    held.disable();
    return {
      megabytes: (await stat(path)).size / 1024 / 1024,
      openMillis: median(openings),
      openCpuMillis: median(cpu),
      heldMillis: held.percentile(99) / 1e6,
      seekMillis: { median: median(seekings), p99: p99Of(seekings) },
    };
  } finally {
    await rm(folder, { recursive: true });
  }
}

function p99Of(values: readonly number[]): number {
  const sorted = values.toSorted((one, other) => one - other);
  return sorted[Math.floor(values.length * 0.99)] ?? 0;
}

function longRun(): History {
  const history = new History();
  const simulator = new Simulator({
    seed: 7,
    size: 5,
    timing: paperTiming,
    weather: fairWeather,
  });
  simulator.subscribe((event) => history.take(event));
  for (let turn = 0; history.count < eventCount; turn++) {
    simulator.runUntil(simulator.now + 100);
    const command = `{"x${turn % 50}": ${turn}}`;
    simulator.act(`s${turn}`, { kind: "submit", node: null, command });
  }
  return history;
}

function seekIn(history: History, seed: number): readonly number[] {
  const random = new RandomGenerator(seed);
  return Array.from({ length: seeks }, () => {
    const seq = random.below(history.count + 1);
    const begin = performance.now();
    history.moment(seq);
    return performance.now() - begin;
  });
}
