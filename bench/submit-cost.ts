/**
 * `npm run bench -- submit:cost [CHECKOUT] [--no-list] [--long]`: measures which process of a real VS Code pays for a
 * student's actions. The window is a new user's, with three nodes, their logs and Your Lab in sight.
 *
 * Each figure is CPU time in milliseconds. A submit and a crash count for the 3 s after their key, beside 3 s of rest,
 * as medians of five. The start and the opening of the logs count for 8 s, once. Nothing polls the page during a
 * submit or a crash. `extension` is the extension host with its threads, and `aboveRest` is all processes, less their
 * time at rest.
 *
 * `--no-list` closes the side bar, and `--long` submits 300 entries first. It installs raft-lab.vsix, so run
 * `npm run package` first. CHECKOUT is another packed checkout to measure instead. Use an idle machine with Linux.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { figuresLine } from "../tools/fuzz/figures.ts";
import { median } from "./median.ts";
import { descendantTimes } from "./process-times.ts";
import { closeSideBar, inStudentWindow, openThreeLogs } from "./student-window.ts";

const rounds = 5;
const actionMillis = 3000;
const openingMillis = 8000;
/** The window is at rest again after this time. */
const pauseMillis = 4000;

const kinds = ["host", "threads", "language", "renderer", "gpu", "others"] as const;
type Times = Record<(typeof kinds)[number], number>;

const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { "no-list": { type: "boolean" }, long: { type: "boolean" } },
});
await inStudentWindow({ checkout: positionals[0] }, async (workbench) => {
  const { keyboard } = workbench.page;
  await sleep(openingMillis);
  const start = await costOf(() => workbench.startCluster(3), openingMillis);
  const logs = await costOf(() => openThreeLogs(workbench), openingMillis);
  if (flags["no-list"]) await closeSideBar(workbench);
  const panel = await workbench.panel();
  await panel.locator(".toolbar input").click();
  for (let each = 0; flags.long && each < 300; each++) {
    await keyboard.press("Enter");
    await sleep(150);
  }
  await sleep(flags.long ? 25_000 : openingMillis);
  const [submits, rests, crashes]: [Times[], Times[], Times[]] = [[], [], []];
  // The first submit also compiles code.
  for (let round = 0; round <= rounds; round++) {
    submits.push(await costOf(() => keyboard.press("Enter")));
    await sleep(pauseMillis);
    rests.push(await costOf(async () => {}));
  }
  for (let round = 0; round < rounds; round++) {
    await workbench.palette("Raft Lab: Crash Node");
    await sleep(pauseMillis);
    crashes.push(await costOf(() => keyboard.press("Enter")));
    await sleep(pauseMillis);
    await workbench.palette("Raft Lab: Restart Node");
    await sleep(pauseMillis);
  }
  const rows = {
    start,
    logs,
    rest: medianOf(rests.slice(1)),
    submit: medianOf(submits.slice(1)),
    crash: medianOf(crashes),
  };
  console.table(rows);
  const figures = (["start", "logs", "submit", "crash"] as const).flatMap((name) => {
    const rest =
      sumOf(rows.rest) * (name === "start" || name === "logs" ? openingMillis / actionMillis : 1);
    return [
      [`${name}_extension`, rows[name].host + rows[name].threads],
      [`${name}_aboveRest`, Math.round(sumOf(rows[name]) - rest)],
    ];
  });
  console.log(figuresLine({ ...Object.fromEntries(figures), rest: sumOf(rows.rest) }));
});

async function costOf(act: () => Promise<void>, millis = actionMillis): Promise<Times> {
  const before = await timesSoFar();
  await Promise.all([act(), sleep(millis)]);
  const after = await timesSoFar();
  return timesBy((kind) => after[kind] - before[kind]);
}

async function timesSoFar(): Promise<Times> {
  const times = timesBy(() => 0);
  for (const { commandLine, millis, mainThreadMillis } of await descendantTimes()) {
    if (commandLine.includes("type=extensionHost")) {
      times.host += mainThreadMillis;
      times.threads += millis - mainThreadMillis;
    } else if (commandLine.includes("language-server.cjs")) times.language += millis;
    else if (commandLine.includes("type=renderer")) times.renderer += millis;
    else times[commandLine.includes("type=gpu") ? "gpu" : "others"] += millis;
  }
  return times;
}

function timesBy(timeOf: (kind: keyof Times) => number): Times {
  const times = { host: 0, threads: 0, language: 0, renderer: 0, gpu: 0, others: 0 };
  for (const kind of kinds) times[kind] = timeOf(kind);
  return times;
}

function medianOf(rows: readonly Times[]): Times {
  return timesBy((kind) => median(rows.map((row) => row[kind])));
}

function sumOf(times: Times): number {
  return kinds.reduce((sum, kind) => sum + times[kind], 0);
}
