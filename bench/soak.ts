/**
 * `npm run bench -- soak [--minutes 30] [--pause 100] [--names 16] [--length 0] [--picture FILE] [--json FILE]`:
 * tests whether a cluster that runs in the editor for a long time needs more and more memory.
 *
 * Five live nodes commit the commands of clients, and every twenty seconds one node crashes.
 * Meanwhile everything is kept that the extension keeps while the panel is open. Exits with code 1
 * if the heap does not stay flat. After each command, a client pauses for `--pause` milliseconds;
 * with 0, a few minutes bring as many commands as a day of work. The commands set `--names` different
 * names to values of at least `--length` characters.
 */
import { mkdir, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { monitorEventLoopDelay } from "node:perf_hooks";
import { parseArgs } from "node:util";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { commandLimit } from "../src/cluster/index.ts";
import { figuresLine } from "../tools/fuzz/figures.ts";
import { median } from "./median.ts";
import { measureSlices } from "./slices.ts";
import { drawSoak } from "./soak-picture.ts";
import { heapGrowthMegabytes, type Sample } from "./soak-samples.ts";
import { WatchedCluster } from "./watched-cluster.ts";

/** How much heap the whole process may have in use after a collection, in megabytes. */
const maxHeap = 150;
/** How much larger the heap may be in the last quarter than in the second, in megabytes. */
const maxGrowth = 10;

const size = 5;
const preset = "raftos";
/** The number of clients that submit commands without a pause until the history is full. */
const hurriedClients = 4;
/** The number of clients after that. */
const clients = 16;
/** Filling takes seconds, or a minute on a busy machine. */
const fillMillis = 600_000;
const crashEveryMillis = 20_000;
const downMillis = 2000;
const sampleCount = 60;
const resolutionMillis = 10;
/** Leaves room for the name in a command. */
const maxValueLength = commandLimit - 100;

const { values } = parseArgs({
  options: {
    minutes: { type: "string", default: "30" },
    pause: { type: "string", default: "100" },
    names: { type: "string", default: "16" },
    length: { type: "string", default: "0" },
    picture: { type: "string", default: "out/soak.svg" },
    json: { type: "string" },
  },
});
const minutes = Number(values.minutes);
const pauseMillis = Number(values.pause);
if (!(minutes > 0 && pauseMillis >= 0)) {
  console.error("--minutes must be a number greater than 0, and --pause at least 0");
  process.exit(2);
}
const names = Number(values.names);
const length = Number(values.length);
if (!(Number.isInteger(names) && names > 0 && length >= 0 && length <= maxValueLength)) {
  console.error(`--names must be a whole number above 0, and --length from 0 to ${maxValueLength}`);
  process.exit(2);
}

setFlagsFromString("--expose-gc");
const collect: unknown = runInNewContext("gc");

const broken: string[] = [];
const watched = await WatchedCluster.open({ size, preset }, (error) => {
  broken.push(error instanceof Error ? (error.stack ?? error.message) : String(error));
});
let isOver = false;
let submitted = 0;
let commits = 0;

console.log("filling what is kept of the past");
await fill();
const steady = Array.from({ length: clients }, () => work(pauseMillis));
const crashing = setInterval(crashOne, crashEveryMillis);
const samples = await takeSamples();
isOver = true;
clearInterval(crashing);
await Promise.all(steady);
const findings = watched.watch.findings;
const events = watched.history.count;
await watched.close();
printResults();

/**
 * Submits commands until the history is full. From then on it drops the oldest events, and the
 * run gets no longer.
 */
async function fill(): Promise<void> {
  const end = performance.now() + fillMillis;
  const isFull = () => watched.history.start.seq > 0 || performance.now() > end;
  await Promise.all(Array.from({ length: hurriedClients }, () => work(0, isFull)));
  if (watched.history.start.seq === 0) broken.push("nothing of the past was forgotten");
}

async function work(pause: number, isDone = () => isOver): Promise<void> {
  while (!isDone()) {
    const value = String(++submitted).padEnd(length, "a");
    const { kind } = await watched.submit(`{"x${submitted % names}": "${value}"}`);
    if (kind === "committed") commits++;
    if (pause > 0) await sleep(pause);
  }
}

/** Crashes a random node, which is sometimes the leader, and restarts it later. */
function crashOne(): void {
  const running = [...watched.watch.view.nodes.values()].filter(
    ({ life }) => life.kind === "running",
  );
  const node = running[Math.floor(Math.random() * running.length)]?.id;
  if (node === undefined) return;
  watched.act({ kind: "crash", node });
  setTimeout(() => watched.act({ kind: "restart", node }), downMillis);
}

async function takeSamples(): Promise<readonly Sample[]> {
  const begin = performance.now();
  const taken: Sample[] = [];
  const everyMillis = (minutes * 60_000) / sampleCount;
  while (taken.length < sampleCount) {
    const before = watched.history.count;
    const delays = monitorEventLoopDelay({ resolution: resolutionMillis });
    delays.enable();
    const endSlices = measureSlices();
    await sleep(begin + everyMillis * (taken.length + 1) - performance.now());
    // Stops the monitor before the garbage collection, which blocks the process itself.
    delays.disable();
    const maxSlice = endSlices();
    if (typeof collect === "function") collect();
    const sample = {
      minutes: (performance.now() - begin) / 60_000,
      heap: process.memoryUsage().heapUsed / 1e6,
      delay: Math.max(delays.percentile(99) / 1e6 - resolutionMillis, 0),
      maxDelay: Math.max(delays.max / 1e6 - resolutionMillis, 0),
      maxSlice,
      events: watched.history.count - before,
    };
    taken.push(sample);
    if (taken.length % 10 === 0) console.log(lineOf(sample));
  }
  return taken;
}

function lineOf({ minutes: at, heap, delay, maxDelay, events: count }: Sample): string {
  return [
    `${at.toFixed(1).padStart(6)} min`,
    `heap ${heap.toFixed(1)} MB`,
    `delay ${delay.toFixed(1)} ms, at most ${maxDelay.toFixed(1)} ms`,
    `${count} events`,
  ].join("  ");
}

function printResults(): void {
  const heaps = samples.map(({ heap }) => heap);
  const figures = {
    soak_minutes: minutes,
    soak_events: events,
    soak_commits: commits,
    soak_heap_median: rounded(median(heaps)),
    soak_heap_most: rounded(Math.max(...heaps)),
    soak_heap_growth: rounded(heapGrowthMegabytes(samples)),
    soak_delay_median: rounded(median(samples.map(({ delay }) => delay))),
    soak_delay_most: rounded(Math.max(...samples.map(({ maxDelay }) => maxDelay))),
    soak_slice_most: rounded(Math.max(...samples.map(({ maxSlice }) => maxSlice))),
  };
  if (figures.soak_heap_most > maxHeap) {
    broken.push(`the heap had ${figures.soak_heap_most} MB, more than ${maxHeap}`);
  }
  if (figures.soak_heap_growth > maxGrowth) {
    broken.push(`the heap grew by ${figures.soak_heap_growth} MB, more than ${maxGrowth}`);
  }
  for (const finding of findings) broken.push(`a check found: ${JSON.stringify(finding)}`);
  void finish(figures);
}

async function finish(figures: Readonly<Record<string, number>>): Promise<void> {
  await mkdir(dirname(values.picture), { recursive: true });
  await writeFile(values.picture, drawSoak(samples, maxHeap));
  console.log(`picture: ${values.picture}`);
  for (const what of broken) console.log(`DOES NOT HOLD: ${what}`);
  if (values.json !== undefined) {
    await writeFile(values.json, `${JSON.stringify({ ...figures, broken }, undefined, 2)}\n`);
  }
  console.log(figuresLine(figures));
  process.exitCode = broken.length === 0 ? 0 : 1;
}

function rounded(value: number): number {
  return Math.round(value * 10) / 10;
}

function sleep(millis: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, Math.max(millis, 0)));
}
