// The nearest tsconfig.json leaves this file out, because it uses a page. So lint needs this line.
/// <reference types="node" />
/**
 * `npm run bench -- page [--peer FILE] [--rounds N]`: measures the size of `raft-lab.html`, the time to its first
 * picture, and the CPU time of all the browser's processes while five nodes rest.
 *
 * FILE is the page of another visualiser on this disk. It must give its nodes the class `server`, and their leader
 * also `leader`, as RaftScope does. The pages take turns in one Chromium, which draws without a graphics card and
 * is offline. A machine that is too busy slows the page that needs more, so look at the frames a second, too.
 */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { gzipSync } from "node:zlib";
import type { Page } from "playwright-core";
import { launchChromium } from "../tools/setup/chromium.mjs";
import { figuresLine } from "../tools/fuzz/figures.ts";
import { webPage } from "../tools/build/web-page.ts";
import { median } from "./median.ts";

declare global {
  interface Window {
    drawnFrames?: number;
  }
}

/** A page to measure, with the selectors of its nodes and of their leader. */
interface Subject {
  readonly name: "ours" | "peer";
  readonly file: string;
  readonly node: string;
  readonly leader: string;
}

const viewport = { width: 1280, height: 800 };
const windowSeconds = 10;
/**
 * Our page draws less after 3 s without news or an input, and again less after 60 s: see `IdleTracker`. The last news
 * is the commit of the new leader's entry, up to 2 s after its election.
 */
const [calmAfterSeconds, unattendedAfterSeconds] = [5, 61];

const { values } = parseArgs({
  options: { peer: { type: "string" }, rounds: { type: "string", default: "3" } },
});
const rounds = Number(values.rounds);
if (!Number.isInteger(rounds) || rounds < 1) throw new Error("--rounds needs a number from 1 on");

const html = await webPage();
const folder = await mkdtemp(join(tmpdir(), "raft-lab-bench-"));
const ours: Subject = {
  name: "ours",
  file: join(folder, "raft-lab.html"),
  node: ".ring [data-node]",
  leader: ".ring .is-leader",
};
const peer: Subject | undefined =
  values.peer === undefined
    ? undefined
    : { name: "peer", file: values.peer, node: ".server", leader: ".server.leader" };
const samples = new Map<string, number[]>();
const browser = await launchChromium();
const connection = await browser.newBrowserCDPSession();
try {
  await writeFile(ours.file, html);
  for (let round = 1; round <= rounds; round++) {
    await visit(ours, round === rounds);
    if (peer !== undefined) await visit(peer, false);
  }
} finally {
  await browser.close();
  await rm(folder, { recursive: true });
}

const figure = (name: string) => median(samples.get(name) ?? []);
const figures: Record<string, string> = { gzippedKB: (gzipSync(html).length / 1000).toFixed(0) };
for (const [name, all] of samples) {
  console.log(name.padEnd(36), all.map((value) => value.toFixed(1).padStart(7)).join(""));
  figures[name] = figure(name).toFixed(1);
}
for (const state of peer === undefined ? [] : ["watched", "pointedAt"]) {
  const ratio = figure(`ours.${state}.percent`) / figure(`peer.${state}.percent`);
  figures[`${state}.ratio`] = ratio.toFixed(2);
}
console.log(figuresLine(figures));

/** Opens the page in a new profile, and measures it in each state. A long visit adds the states that take a minute. */
async function visit(subject: Subject, isLong: boolean): Promise<void> {
  const page = await browser.newPage({ viewport, offline: true });
  const faults: string[] = [];
  page.on("pageerror", (error) => faults.push(error.message));
  page.on("requestfailed", (request) => faults.push(`${request.url()} did not load`));
  await page.addInitScript(countFrames);
  await page.addInitScript(skipFrontDoor);
  const hasLeader = [1, subject.leader] as const;
  const note = (name: string, value: number) => {
    const key = `${subject.name}.${name}`;
    samples.set(key, [...(samples.get(key) ?? []), value]);
  };
  const measure = async (state: string, everySecond?: (second: number) => Promise<void>) => {
    const before = await reading(page);
    for (let second = 0; second < windowSeconds; second++) {
      await Promise.all([sleep(1000), everySecond?.(second)]);
    }
    const after = await reading(page);
    const seconds = after.seconds - before.seconds;
    note(`${state}.percent`, (100 * (after.cpuSeconds - before.cpuSeconds)) / seconds);
    note(`${state}.frames`, (after.frames - before.frames) / seconds);
    if (!(await page.evaluate(shows, hasLeader))) faults.push(`no leader while ${state}`);
  };

  const blank = await cpuSeconds();
  await page.goto(pathToFileURL(subject.file).href, { waitUntil: "commit" });
  await page.waitForFunction(shows, [5, subject.node] as const);
  // A frame is on the screen when the next one begins.
  const painted = await page.evaluate(async () => {
    await new Promise(requestAnimationFrame);
    return performance.now();
  });
  note("firstPicture.millis", painted);
  note("firstPicture.processorMillis", 1000 * ((await cpuSeconds()) - blank));

  await page.waitForFunction(shows, hasLeader, { polling: 500, timeout: 120_000 });
  await sleep(1000 * calmAfterSeconds);
  await measure("watched");
  await measure("pointedAt", (second) => page.mouse.move(20 + second, viewport.height / 2));
  if (isLong) {
    await sleep(1000 * unattendedAfterSeconds);
    await measure("unattended");
    await hide(page);
    await measure("hidden");
  }
  await page.close();
  if (faults.length > 0) throw new Error(`${subject.file}: ${faults.join("; ")}`);
}

/**
 * A Chromium without a window hides no page, so we only tell the page that it is hidden. A real browser also
 * slows the timers of a hidden page, which then costs less than here.
 */
async function hide(page: Page): Promise<void> {
  for (const frame of page.frames()) {
    await frame.evaluate(() => {
      Object.defineProperty(document, "hidden", { value: true });
      document.dispatchEvent(new Event("visibilitychange"));
    });
  }
}

async function reading(page: Page) {
  const frames = await page.evaluate(() => window.drawnFrames ?? 0);
  return { frames, cpuSeconds: await cpuSeconds(), seconds: performance.now() / 1000 };
}

/** The CPU time of the browser, its renderers, and the process that draws. */
async function cpuSeconds(): Promise<number> {
  const { processInfo } = await connection.send("SystemInfo.getProcessInfo");
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** Runs in the page. Our cluster is in its first frame. */
function shows([count, selector]: readonly [number, string]): boolean {
  const shown = document.querySelector("iframe")?.contentDocument ?? document;
  return shown.querySelectorAll(selector).length === count;
}

/** Runs before the page's script. Our page shows its five nodes at once only to a visitor who was there before. */
function skipFrontDoor(): void {
  if (location.protocol === "file:") localStorage.setItem("raftLab.place", "");
}

/** Runs in the page and in each of its frames, before their own scripts. */
function countFrames(): void {
  const request = requestAnimationFrame;
  const counter = top ?? window;
  window.requestAnimationFrame = (draw) => {
    counter.drawnFrames = (counter.drawnFrames ?? 0) + 1;
    return request(draw);
  };
}
