import { readdir, readFile } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { Workbench } from "../test/support/workbench.ts";

/** Parts of one CPU core, in percent. The names of the levels are those of `IdleTracker`. */
export type WindowIdleCpuFigures = Readonly<
  Record<"empty" | "lively" | "calm" | "unattended" | "closed", number>
>;

const size = 5;
const measuredMillis = 15_000;
/** VS Code starts, or a leader is elected, within this time. */
const settleMillis = 15_000;

/**
 * Measures the CPU time of a whole VS Code, with its window, while a cluster rests. The window draws
 * without a graphics card. This needs Linux, and the built extension.
 */
export async function measureWindowIdleCpu(): Promise<WindowIdleCpuFigures> {
  if (process.platform !== "linux")
    throw new Error("Only Linux tells the time of other processes.");
  const workbench = await Workbench.open({ version: "newest" });
  try {
    const empty = await shareAfter(settleMillis);
    await workbench.startCluster(size);
    const panel = await workbench.panel();
    const pointing = setInterval(() => void panel.dispatchEvent("body", "pointermove"), 2000);
    const lively = await shareAfter(settleMillis);
    clearInterval(pointing);
    const calm = await shareAfter(5000);
    const unattended = await shareAfter(45_000);
    await workbench.palette("View: Close All Editors");
    return { empty, lively, calm, unattended, closed: await shareAfter(settleMillis) };
  } finally {
    await workbench.close();
  }
}

async function shareAfter(millis: number): Promise<number> {
  await sleep(millis);
  const [before, start] = [await usedMillis(), performance.now()];
  await sleep(measuredMillis);
  return (100 * ((await usedMillis()) - before)) / (performance.now() - start);
}

/** The CPU time of all processes that this process has started, and of their children. */
async function usedMillis(): Promise<number> {
  const ids = (await readdir("/proc")).filter((name) => /^\d+$/.test(name));
  const all = await Promise.all(ids.map(readProcess));
  const below = (id: string): number =>
    all
      .filter(({ parent }) => parent === id)
      .reduce((sum, child) => sum + child.millis + below(child.id), 0);
  return below(String(process.pid));
}

async function readProcess(id: string) {
  // The process may have ended meanwhile.
  const text = await readFile(`/proc/${id}/stat`, "utf8").catch(() => "");
  const fields = text.slice(text.lastIndexOf(")") + 2).split(" ");
  // The four times of the process and of its ended children, in hundredths of a second.
  const ticks = fields.slice(11, 15).reduce((sum, field) => sum + Number(field), 0);
  return { id, parent: fields[1], millis: ticks * 10 };
}
