/** Tests the page of the panel in Chromium: at every size, all nodes and their logs are visible. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type { Selection } from "../../src/views/panel/index.ts";
import { repeatedTestOptions, runsFewerCases } from "../support/case-count.ts";
import { openSample, SampleCluster, savedPageState } from "../support/sample-pictures.ts";
import { showSample } from "./preview.ts";
import { serverOfPage } from "./server-of-page.ts";

/** The widths of the page. In a window of 400 px, the editor has only 340 px. */
const widths = runsFewerCases ? [340, 800, 1600] : [340, 400, 520, 640, 800, 1000, 1280, 1600];
/** The heights of the page. VS Code's own panel below the page takes half of the height. */
const heights = [900, 480];
const selections: readonly (Selection | null)[] = [null, { kind: "node", node: "n1" }];

const server = await serverOfPage("panel");

for (let nodes = 1; nodes <= 9; nodes++) {
  test(
    `${nodes} of ${nodes} nodes are in sight from 340 to 1600 px, whatever is selected`,
    repeatedTestOptions(nodes !== 3 && nodes !== 9),
    async () => {
      assert.deepEqual(await hiddenOf(`n${nodes}`), []);
    },
  );
}

test("all nodes of a recording are in sight, too, although its tests take room above the timeline", async () => {
  assert.deepEqual(await hiddenOf("recorded-past"), []);
});

test("what is said in the place of empty logs is not cut off", async () => {
  for (const name of runsFewerCases ? ["fresh"] : ["fresh", "played"])
    assert.deepEqual(await hiddenOf(name), []);
});

test("in a window of 1024 × 700 with its side bar and the node output open, ring and rows are in sight", async () => {
  for (const name of ["n5", "normal", "apart", "branch"]) {
    const preview = await server.open({ theme: "dark", width: 660, height: 335 });
    const { page } = preview;
    await showSample(preview, openSample(name, null));
    assert.deepEqual(await hiddenIn(page), [], name);
    assert.equal(await page.locator(".ring .node-outline:visible").count(), 5, name);
    await server.release(page);
  }
});

test("in a window of 1093 × 614 with Chat and the node output open, every node is in sight", async () => {
  const preview = await server.open({ theme: "dark", width: 385, height: 253 });
  const { page } = preview;
  await showSample(preview, openSample("n3", null));
  for (const height of [253, 290, 261]) {
    await page.setViewportSize({ width: 385, height });
    assert.deepEqual(await hiddenIn(page, "mark"), [], `at ${height}`);
  }
  const boxOf = async (part: string) => (await page.locator(part).boundingBox()) ?? assert.fail();
  const isTimelineInSight = async () => {
    const [timeline, buttons] = [await boxOf(".timeline-region"), await boxOf(".player-tools")];
    assert.deepEqual([timeline.height, buttons.y + buttons.height], [32, 261]);
    return timeline.y >= 0 && timeline.y + timeline.height <= buttons.y + 1;
  };
  const scrollTo = (top: number) =>
    page.locator(".stage").evaluate((stage, y) => stage.scrollTo(0, y), top);
  assert(!(await isTimelineInSight()));
  await scrollTo(1000);
  assert(await isTimelineInSight(), "at the end");
  await scrollTo(0);
  await page.locator(".player-tools button").first().focus();
  await page.keyboard.press("Shift+Tab");
  assert(await isTimelineInSight(), "with the focus");
  await server.release(page);
});

test("in the lowest picture, each node holds its sign above its name, and its term below", async () => {
  const cluster = new SampleCluster(3, 7);
  cluster.elect();
  cluster.act({ kind: "crash", node: cluster.follower(0) });
  cluster.run(100);
  const { page, post } = await server.open({ theme: "dark", width: 385, height: 253 });
  await post(cluster.pause().update());
  assert.deepEqual(await hiddenIn(page, "mark"), []);
  for (const look of [".is-leader", ".is-down"]) {
    const node = page.locator(`.ring .node${look}`);
    assert.equal(await node.locator(".node-term").textContent(), "t1", look);
    const edges = await node.evaluate((element) => {
      const part = (name: string) => element.querySelector(`.node-${name}`);
      const box = (name: string) => part(name)?.getBoundingClientRect() ?? new DOMRect();
      const baseline = (name: string) =>
        box("outline").y + box("outline").height / 2 + Number(part(name)?.getAttribute("y"));
      const letterHeight = 8;
      const texts = ["name", "term"].flatMap((name) => [
        baseline(name) - letterHeight,
        baseline(name),
      ]);
      return [
        box("outline").top,
        box("mark").top,
        box("mark").bottom,
        ...texts,
        box("outline").bottom,
      ];
    });
    const gaps = edges.slice(1).map((edge, at) => edge - (edges[at] ?? edge));
    assert(Math.min(...gaps) >= 1, `${look}: ${gaps.join(", ")}`);
    assert((gaps[1] ?? 0) > 3.9, `${look}: the sign is ${gaps[1]} px high`);
  }
  const follower = page.locator(".ring .node:not(.is-leader, .is-down)");
  const baselineOf = async (part: string) => Number(await follower.locator(part).getAttribute("y"));
  assert((await baselineOf(".node-term")) - (await baselineOf(".node-name")) >= 11);
  await server.release(page);
});

test("a shadow below the logs shows that more rows follow, and only then", async () => {
  const { page, post } = await server.open({ theme: "light", width: 700, height: 300 });
  const cluster = new SampleCluster(5, 7);
  cluster.elect();
  await post(cluster.pause().update());
  const region = page.locator(".log-table-region");
  /** Compares two empty strips of the logs: at their lower edge, and above it. */
  const hasShadow = async () => {
    await hiddenIn(page, "mark");
    const { x, y, height } = (await region.boundingBox()) ?? assert.fail();
    const strip = (above: number) =>
      page.screenshot({ clip: { x: x + 200, y: y + height - above, width: 20, height: 4 } });
    return !(await strip(5)).equals(await strip(14));
  };
  assert(await region.evaluate((logs) => logs.scrollHeight > logs.clientHeight));
  assert(!(await hasShadow()), "only the room below the last row is hidden");
  await page.setViewportSize({ width: 700, height: 270 });
  assert(await hasShadow());
  await region.evaluate((logs) => logs.scrollTo(0, 1000));
  assert(!(await hasShadow()), "at the end");
  await server.release(page);
});

test("in a low page, as with a large zoom, the logs do not cover the sentence of status", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 400, height: 350 });
  await post(openSample("recorded", null).opened);
  await page.locator(".say", { hasText: "is broken" }).waitFor();
  const [t, logs] = await Promise.all(
    [".say", ".log-table-region"].map((part) => page.locator(part).first().boundingBox()),
  );
  assert(t && logs && t.y + t.height <= logs.y, JSON.stringify([t, logs]));
  await server.release(page);
});

/** The parts of the page that are not visible, at every size of the window. */
async function hiddenOf(name: string): Promise<readonly string[]> {
  const hidden: string[] = [];
  for (const selection of selections) {
    const sample = openSample(name, selection);
    const state = savedPageState(sample, selection);
    const preview = await server.open({ theme: "dark", width: 1600, height: 900, state });
    const { page, errors } = preview;
    try {
      await showSample(preview, sample);
      for (const width of widths) {
        for (const height of heights) {
          await page.setViewportSize({ width, height });
          const where = `${width} × ${height}, ${selection?.kind ?? "nothing"} selected`;
          hidden.push(...(await hiddenIn(page)).map((what) => `${what} at ${where}`));
        }
      }
      hidden.push(...errors);
    } finally {
      await server.release(page);
    }
  }
  return hidden;
}

/**
 * The nodes that are not fully visible. Neither the mark of a node on the ring nor the sign of its row may
 * be cut off. The page needs a few frames to arrange its parts.
 */
function hiddenIn(page: Page, only = ""): Promise<readonly string[]> {
  return page.evaluate(async (part) => {
    const isSeen = (element: Element) => {
      const { left, top, right, bottom, width, height } = element.getBoundingClientRect();
      const slack = 1;
      const isInside = (box: DOMRect) =>
        left >= box.left - slack &&
        top >= box.top - slack &&
        right <= box.right + slack &&
        bottom <= box.bottom + slack;
      const region = element.closest(".region")?.getBoundingClientRect();
      const whole = document.documentElement.getBoundingClientRect();
      if (width === 0 || height === 0 || region === undefined) return false;
      if (!isInside(region) || !isInside(whole)) return false;
      const [x, y] = [(left + right) / 2, (top + bottom) / 2];
      const found = document.elementFromPoint(x, y);
      return found !== null && element.closest(".region") === found.closest(".region");
    };
    const hidden = (): readonly string[] => {
      const shown: string[] = [];
      const hasRing = document.querySelector(".stage.has-picture") !== null;
      const logs = document.querySelector(".log-table-region");
      const scrolls = logs !== null && logs.scrollHeight > logs.clientHeight + 1;
      const rows = [...document.querySelectorAll(".log-table-row .row-name")];
      const marks = [...document.querySelectorAll(".ring .node-outline")];
      if (rows.length === 0) shown.push("every row");
      // In a low page, the rows of more than three nodes scroll.
      for (const [at, row] of rows.slice(0, scrolls && innerHeight < 500 ? 3 : undefined).entries())
        if (!isSeen(row)) shown.push(`row ${at + 1}`);
      if (hasRing && marks.length !== rows.length) shown.push("every mark on the ring");
      for (const [at, mark] of marks.entries()) {
        if (hasRing && !isSeen(mark)) shown.push(`mark ${at + 1}`);
      }
      const caption = document.querySelector("text.log-table-caption");
      if (caption === null || !isSeen(caption)) shown.push("the caption of the logs");
      return shown.filter((what) => what.includes(part));
    };
    const frame = () => new Promise((next) => requestAnimationFrame(next));
    // The page notices a new size only in its next frames.
    for (let at = 0; at < 3; at++) await frame();
    for (let at = 0; at < 40 && hidden().length > 0; at++) await frame();
    return hidden();
  }, only);
}
