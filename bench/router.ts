/**
 * `npm run bench -- router [MINUTES]`: measures the router between real processes on the wire `udp`, while
 * every message is read and checked, and a `Run` keeps its past. Exits with code 1 if a goal is missed.
 */
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { liveRetention } from "../src/run/history/index.ts";
import { Run } from "../src/run/index.ts";
import { noCorrections } from "../src/features/message-checks/translation/index.ts";
import { openOwnNodes } from "../src/features/own-nodes/index.ts";
import { collectGarbage } from "../test/support/collect-garbage.ts";
import { figuresLine } from "../tools/fuzz/figures.ts";
import { median } from "./median.ts";

const minutes = Number(process.argv[2] ?? 10);

interface Seen {
  /** How many messages the run has. */
  messages: number;
  /** The median round trips through the router and directly, in milliseconds. */
  roundTrips?: readonly number[];
}

/** Runs three nodes under a load of `router-node.ts`, and measures once the first has been elected. */
async function under<Figures>(load: string, measure: (seen: Seen) => Promise<Figures>) {
  const command = [process.execPath, join(import.meta.dirname, "router-node.ts"), load];
  const nodes = [1, 2, 3].map(() => ({ command, environment: {} }));
  const folders = { project: import.meta.dirname, folder: ".", copy: false, files: {} };
  const source = await openOwnNodes(
    { wire: "udp", nodes, ...folders, proto: [], messages: noCorrections },
    { name: load, seed: 1, onWarning: ({ text }) => miss(`${load}: ${text}`) },
  );
  const seen: Seen = { messages: 0 };
  const stopping = new AbortController();
  const run = new Run(source, { retention: liveRetention });
  const ended = run.start(stopping.signal, {
    onEvent(event) {
      if (event.kind === "sent") seen.messages++;
      if (event.kind !== "printed" || !event.text.startsWith("round trips")) return;
      seen.roundTrips = event.text.split(" ").slice(2).map(Number);
    },
  });
  try {
    await Promise.race([
      ended,
      run.watch.until(() => source.control.leader() !== null, stopping.signal),
    ]);
    return await measure(seen);
  } finally {
    stopping.abort();
    await ended;
  }
}

async function addedMillis(seen: Seen): Promise<number> {
  const end = performance.now() + 60_000;
  while (seen.roundTrips === undefined && performance.now() < end) await setTimeout(100);
  const [routed = Number.NaN, direct = 0] = seen.roundTrips ?? [];
  return Number(((routed - direct) / 2).toFixed(3));
}

async function rateOver(seconds: number, seen: Seen): Promise<number> {
  const [before, began] = [seen.messages, performance.now()];
  await setTimeout(seconds * 1000);
  return Math.round(((seen.messages - before) * 1000) / (performance.now() - began));
}

/** The machine may be busy with other things, so the CPU time is measured, too. */
async function floodRates(seen: Seen) {
  await rateOver(3, seen);
  const [before, used] = [seen.messages, process.cpuUsage()];
  const rate = await rateOver(10, seen);
  const { user, system } = process.cpuUsage(used);
  const perCpuSecond = Math.round(((seen.messages - before) * 1e6) / (user + system));
  return { messages_a_second: rate, messages_a_processor_second: perCpuSecond };
}

/** The run's past is full after a quarter of the time. So the second quarter is compared with the last. */
async function memoryOverTime(seen: Seen) {
  const [rates, heaps]: [number[], number[]] = [[], []];
  for (let sample = 0; sample < 20; sample++) {
    rates.push(await rateOver(minutes * 3, seen));
    await collectGarbage();
    heaps.push(Math.round(process.memoryUsage().heapUsed / 2 ** 20));
  }
  return {
    steady_messages_a_second: median(rates),
    heap_mb: heaps.join(","),
    heap_mb_second_quarter: median(heaps.slice(5, 10)),
    heap_mb_last_quarter: median(heaps.slice(15)),
  };
}

function miss(what: string): void {
  console.log(`DOES NOT HOLD: ${what}`);
  process.exitCode = 1;
}

const speed = {
  added_millis: await under("ping", addedMillis),
  ...(await under("flood", floodRates)),
};
console.log(figuresLine(speed));
if (!(speed.added_millis <= 1)) miss("added_millis, goal 1");
if (speed.messages_a_second < 5000) miss("messages_a_second, goal 5,000");

const memory = await under("steady", memoryOverTime);
console.log(`over ${minutes} minutes: ${figuresLine(memory)}`);
if (memory.heap_mb_last_quarter > 1.2 * memory.heap_mb_second_quarter)
  miss("memory is flat, within a fifth");
