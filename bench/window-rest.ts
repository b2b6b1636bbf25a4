import { setTimeout as sleep } from "node:timers/promises";
import { Workbench } from "../test/support/workbench.ts";
import { descendantTimes } from "./process-times.ts";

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

async function usedMillis(): Promise<number> {
  return (await descendantTimes()).reduce((sum, { millis }) => sum + millis, 0);
}
