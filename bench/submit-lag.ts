/**
 * `npm run bench -- submit:lag [CHECKOUT] [--no-list] [--still] [--isolated] [--burst]`: measures in a new user's window
 * how long the screen lags behind a commit. The time runs from the first `.state_machine` that holds the value, until
 * the panel shows the entry as committed, until the three logs have its text, and until they have its tick.
 *
 * The figures are medians of 15 submits, in milliseconds. `--no-list` closes the side bar, `--still` reduces motion,
 * and `--isolated` runs webviews in a process of their own, as on a desktop. `--burst` measures the last of 40 quick
 * submits, five times; that keeps the window's renderer fully busy, so its time varies.
 *
 * It installs raft-lab.vsix, so run `npm run package` first. CHECKOUT is another packed checkout to measure instead.
 * Use an idle machine.
 */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import type { Workbench } from "../test/support/workbench.ts";
import { figuresLine } from "../tools/fuzz/figures.ts";
import { median } from "./median.ts";
import { closeSideBar, inStudentWindow, openThreeLogs } from "./student-window.ts";

/** The window must be at rest before a measurement. */
const pauseMillis = 3_000;
const timeoutMillis = 60_000;

const flag = { type: "boolean" } as const;
const { values: flags, positionals } = parseArgs({
  allowPositionals: true,
  options: { "no-list": flag, still: flag, isolated: flag, burst: flag },
});
const [rounds, submitsPerRound] = flags.burst ? [5, 40] : [15, 1];
let lastValue = 1000;
await inStudentWindow({ ...flags, checkout: positionals[0] }, async (workbench) => {
  await workbench.startCluster(3);
  await openThreeLogs(workbench);
  if (flags["no-list"]) await closeSideBar(workbench);
  // The first submit also waits for VS Code to begin watching the folder.
  await lagsAfter(workbench, 1);
  const lags: (readonly number[])[] = [];
  for (let round = 0; round < rounds; round++)
    lags.push(await lagsAfter(workbench, submitsPerRound));
  const columns = ["panel", "text", "ticks"].map((name, at) => {
    const column = lags.map((row) => row[at] ?? 0);
    console.log(`${name}: ${column.join(" ")}`);
    return [name, median(column)];
  });
  console.log(figuresLine(Object.fromEntries(columns)));
});

/** Submits `count` entries as fast as the panel takes them, and returns how long the screen lags behind the last. */
async function lagsAfter(workbench: Workbench, count: number): Promise<readonly number[]> {
  await sleep(pauseMillis);
  const panel = await workbench.panel();
  const box = panel.locator(".toolbar input");
  const value = String(lastValue + count);
  const wanted = { value, timeoutMillis };
  const shown = Promise.all([
    panel.evaluate(timeInPanel, wanted),
    workbench.page.evaluate(timeInLogs, { ...wanted, needsTick: false }),
    workbench.page.evaluate(timeInLogs, { ...wanted, needsTick: true }),
  ]);
  const submitAll = async () => {
    for (let each = 0; each < count; each++) {
      await box.fill(`x=${++lastValue}`);
      await box.press("Enter");
    }
  };
  const folder = join(workbench.workspace, "raft-lab");
  const [times, committedAt] = await Promise.all([shown, timeOfCommit(folder, value), submitAll()]);
  return times.map((time) => time - committedAt);
}

async function timeOfCommit(folder: string, value: string): Promise<number> {
  for (const end = Date.now() + timeoutMillis; Date.now() < end; await sleep(10)) {
    const names = (await readdir(folder)).filter((name) => name.endsWith(".state_machine"));
    const texts = await Promise.all(names.map((name) => readFile(join(folder, name), "utf8")));
    if (texts.some((text) => text.includes(value))) return Date.now();
  }
  throw new Error(`x=${value} was not committed`);
}

interface Wanted {
  readonly value: string;
  readonly timeoutMillis: number;
}

/** Runs in the panel. Resolves when the grid shows the value as committed on all three nodes. */
function timeInPanel({ value, timeoutMillis: timeout }: Wanted): Promise<number> {
  return new Promise((done, fail) => {
    setTimeout(() => fail(new Error(`the panel did not show ${value}`)), timeout);
    const timer = setInterval(() => {
      const cells = [...document.querySelectorAll(".log-table .cell.is-committed")];
      if (cells.filter(({ textContent }) => textContent.includes(`x=${value}`)).length < 3) return;
      clearInterval(timer);
      done(Date.now());
    }, 20);
  });
}

/** Runs in the window. Resolves when three logs have the value in sight, and with `needsTick` its tick, too. */
function timeInLogs({
  value,
  timeoutMillis: timeout,
  needsTick,
}: Wanted & { readonly needsTick: boolean }): Promise<number> {
  const isTicked = (line: Element) =>
    [...line.querySelectorAll("span")].some(
      (span) => getComputedStyle(span, "::before").content === '"✓"',
    );
  const showsValue = (editor: Element) => {
    const lines = [...editor.querySelectorAll<HTMLElement>(".view-line")].toSorted(
      (one, other) => one.offsetTop - other.offsetTop,
    );
    const at = lines.findIndex(({ textContent }) => textContent.includes(value));
    // A wrapped entry has its tick in an earlier row.
    const start = lines
      .slice(0, at + 1)
      .findLast(({ textContent }) => textContent.includes("term"));
    return start !== undefined && isTicked(start);
  };
  return new Promise((done, fail) => {
    setTimeout(() => fail(new Error(`the logs did not show ${value}`)), timeout);
    const timer = setInterval(() => {
      const editors = [...document.querySelectorAll('.monaco-editor[data-uri$=".log"]')];
      const withValue = editors.filter(({ textContent }) => textContent.includes(value));
      if (withValue.length < 3 || (needsTick && !withValue.every(showsValue))) return;
      clearInterval(timer);
      done(Date.now());
    }, 20);
  });
}
