import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { leaderIn } from "../src/trace/index.ts";
import { median } from "./median.ts";
import { WatchedCluster } from "./watched-cluster.ts";

export interface IdleCpuFigures {
  /** Parts of one CPU core, in percent, while the panel is hidden and while it is open. */
  readonly hidden: number;
  readonly open: number;
  /** The files and folders of the cluster that were written meanwhile. */
  readonly written: readonly string[];
}

const size = 9;
const commits = 500;
const windows = 5;
const windowMillis = 8000;

/**
 * Measures the CPU time that nine live nodes need while no client asks for anything. They run
 * at the default speed.
 */
export async function measureIdleCpu(): Promise<IdleCpuFigures> {
  const never = new AbortController().signal;
  const watched = await WatchedCluster.open({ size, preset: "watch" }, (error) => {
    throw error;
  });
  try {
    await watched.watch.until((view) => leaderIn(view) !== undefined, never);
    // Warms up, so that Node does not compile the code while we measure.
    await Promise.all(Array.from({ length: commits }, (_, i) => watched.submit(`{"x": ${i}}`)));
    const shares = { hidden: [] as number[], open: [] as number[] };
    let before: ReadonlyMap<string, bigint> | undefined;
    for (let window = 0; window < windows; window++) {
      for (const panel of ["hidden", "open"] as const) {
        watched.isVisible = panel === "open";
        shares[panel].push(await shareOfCore());
        // In the first seconds, the last commits are still written to the file of the run.
        before ??= await timesOf(watched.folder);
      }
    }
    const after = await timesOf(watched.folder);
    const written = [...after].flatMap(([path, time]) =>
      before?.get(path) === time ? [] : [path],
    );
    return { hidden: median(shares.hidden), open: median(shares.open), written };
  } finally {
    await watched.close();
  }
}

/** When each file and each folder was last written. */
async function timesOf(folder: string): Promise<ReadonlyMap<string, bigint>> {
  const times = new Map<string, bigint>();
  for (const path of ["", ...(await readdir(folder, { recursive: true }))]) {
    times.set(path, (await stat(join(folder, path), { bigint: true })).mtimeNs);
  }
  return times;
}

async function shareOfCore(): Promise<number> {
  const [before, start] = [process.cpuUsage(), performance.now()];
  await new Promise((resolve) => setTimeout(resolve, windowMillis));
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 10 / (performance.now() - start);
}
