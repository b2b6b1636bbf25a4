/** Every scene is whole in Chromium. CI takes a sample. test/engines does the same in Firefox and WebKit. */
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { launchChromium } from "../../../tools/setup/chromium.mjs";
import { root } from "../../../tools/setup/npm.mjs";
import { repeatedTestOptions, runsFewerCases } from "../../support/case-count.ts";
import { faultsOnPage } from "../page-faults.ts";
import { visibleLines } from "../visible-lines.ts";
import { assertWhole } from "./assert-whole.ts";
import { ScenePages } from "./scene-pages.ts";
import { ChromiumWindow, showScene } from "./scene-window.ts";
import { sceneNamed, scenes, screensOf } from "./scenes.ts";
import { paper, screens, type Screen } from "./screens.ts";

/** Each kind of scene and each screen occurs. */
const sample = new Map<string, Screen>([
  ["experiment", screens.sideways],
  ["nine-nodes", screens.zoomed],
  ["data-id", screens.narrow],
  ["details", screens.half],
  ["slide-of-simulation", screens.projector],
  ["tour-two-leaders", screens.phone],
  ["lesson-figure-8", screens.laptop],
  ["puzzle-election", screens.desktop],
  ["lab-files", screens.phone],
  ["go-test-failed", screens.wide],
  ["report-of-runs", paper],
]);
for (const name of sample.keys()) sceneNamed(name);

const folder = await mkdtemp(join(tmpdir(), "raft-lab-scenes-"));
const pages = new ScenePages(root, folder);
const browser = await launchChromium();
const window = new ChromiumWindow(browser);
after(async () => {
  await browser.close();
  await rm(folder, { recursive: true });
});

async function show(name: string, screen: Screen): Promise<void> {
  const scene = sceneNamed(name);
  await showScene(window, await pages.addressOf(scene), scene, screen);
}

for (const scene of scenes) {
  const sampled = sample.get(scene.name);
  const chosen = screensOf(scene).filter((screen) => !runsFewerCases || screen === sampled);
  test(`the scene ${scene.name} is whole`, repeatedTestOptions(sampled === undefined), () =>
    assertWhole(scene, chosen, { engine: "Chromium", window, pages }),
  );
}

for (const [screen, minEntries] of [
  [screens.half, 10],
  [screens.wide, 8],
  [screens.laptop, 10],
] as const) {
  test(`at ${screen.width} px, at least ${minEntries} of 20 entries are in sight`, async () => {
    await show("long-log", screen);
    const commands = await window.evaluate<readonly string[]>(
      `[...frames[0].document.querySelectorAll(".log-table-row:first-child .cell-command")].map((text) => text.textContent)`,
    );
    const newest = Array.from({ length: minEntries }, (_, at) => `x=${21 - minEntries + at}`);
    assert.deepEqual(commands.slice(-minEntries), newest);
  });
}

test("small nodes of a Go test keep a letter before their numbers, so that no name looks like a term", async () => {
  await show("go-test-failed", screens.laptop);
  const texts = (await visibleLines(window)).map(({ text }) => text);
  assert.deepEqual(
    texts.filter((text) => /^n\d$/.test(text)),
    ["n0", "n1", "n2"],
  );
});

test("in a narrow panel, an old column goes before the newest value is cut", async () => {
  await show("data-id", screens.narrow);
  const texts = (await visibleLines(window)).map(({ text }) => text);
  assert.equal(texts.filter((text) => text === "data_id: 3").length, 3);
});

test("a node wears the entry that it has just deleted, and its row names it", async () => {
  await show("overwritten", screens.narrow);
  const badges = await window.evaluate<readonly string[]>(
    `[...frames[0].document.querySelectorAll(".node-badge")].map((badge) => (badge.querySelector(".badge-strike") ? "-" : "") + badge.textContent)`,
  );
  assert.deepEqual(badges, ["-x=2", "✓x=3", "✓x=3"]);
  assert((await visibleLines(window)).some(({ text }) => text === "x=2 deleted"));
});

test("below a later entry of another log, the note of a deletion names its own index", async () => {
  await show("overwritten-and-behind", screens.narrow);
  assert((await visibleLines(window)).some(({ text }) => text === "x=2 was at 3"));
  await show("overwritten-and-behind", screens.half);
  assert((await visibleLines(window)).some(({ text }) => text === "x=2 deleted at 3"));
});

test("each kind of fault is found", async () => {
  await show("experiment", screens.laptop);
  const planted = [
    [".say-notes", "height: 9px", /“x=3 is committed.*” is cut/],
    [".say-title", "font-size: 10px", /“node2 leads” is too small/],
    [".say-title", "translate: 0 24px", /“node2 leads” covers/],
    [".actions .tool", "margin-right: -40px", /the button “Submit” has no room/],
    [".ring .node-name", "font-size: 30px", /“node1” leaves its shape/],
    [".log-table-row:last-child", "translate: 0 20px", /a row of the logs lies outside/],
    [".stage", "min-height: 900px", /the player is out of sight/],
    [".ring-region", "min-height: 900px", /the bands do not fit/],
    [".log-table", "zoom: 1.1", /log-table uses zoom/],
  ] as const;
  for (const [selector, style, fault] of planted) {
    const part = `frames[0].document.querySelector(${JSON.stringify(selector)})`;
    const before = await window.evaluate<string>(`${part}.style.cssText`);
    await window.evaluate(`${part}.style.cssText += ${JSON.stringify(style)}`);
    assert.match((await faultsOnPage(window)).join("\n"), fault);
    await window.evaluate(`${part}.style.cssText = ${JSON.stringify(before)}`);
  }
});
