/** Tests the page of the panel in Chromium: at every size, all nodes and their logs are visible. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type { Selection } from "../../src/views/panel/index.ts";
import { repeatedTestOptions, runsFewerCases } from "../support/case-count.ts";
import { openSample, savedPageState } from "../support/sample-pictures.ts";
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

test("in a low page, as with a large zoom, the toolbar does not cover the sentence of status", async () => {
  const { page, post } = await server.open({ theme: "dark", width: 400, height: 350 });
  await post(openSample("recorded", null).opened);
  await page.locator(".say", { hasText: "is broken" }).waitFor();
  const [t, toolbar] = await Promise.all(
    [".say", ".toolbar"].map((part) => page.locator(part).first().boundingBox()),
  );
  assert(t && toolbar && t.y + t.height <= toolbar.y, JSON.stringify([t, toolbar]));
  await server.release(page);
});

test("a page in which a node is selected looks as if the node had been selected from the start", async () => {
  const selection: Selection = { kind: "node", node: "n2" };
  // At this size, the inspector takes the lanes of the timeline away.
  const room = { theme: "dark", width: 1084, height: 500 } as const;
  const found: unknown[] = [];
  for (const from of [selection, null]) {
    const sample = openSample("n3", from);
    const preview = await server.open({ ...room, state: savedPageState(sample, from) });
    const { page } = preview;
    await showSample(preview, sample);
    if (from === null) await page.locator(".ring [data-node='n2']").click();
    await page.locator(".inspector:visible").waitFor();
    found.push(await settledHeights(page));
    await server.release(page);
  }
  assert.deepEqual(found[1], found[0]);
});

/** The heights of the ring and of the timeline, once they no longer change. */
function settledHeights(page: Page): Promise<readonly number[]> {
  return page.evaluate(async () => {
    const frame = () => new Promise((next) => requestAnimationFrame(next));
    const measured = () =>
      [".ring", ".timeline-region"].map((part) => {
        const element = document.querySelector(part);
        return Math.round(element?.getBoundingClientRect().height ?? 0);
      });
    let [last, same] = ["", 0];
    while (same < 10) {
      await frame();
      const now = JSON.stringify(measured());
      same = now === last ? same + 1 : 0;
      last = now;
    }
    return measured();
  });
}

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
function hiddenIn(page: Page): Promise<readonly string[]> {
  return page.evaluate(async () => {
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
      const stage = document.querySelector<HTMLElement>(".stage");
      const hasRing = stage?.dataset["ring"] !== "none";
      const hasRows = stage?.dataset["inspector"] !== "table";
      const rows = [...document.querySelectorAll(".log-table-row .row-label .node")];
      const marks = [...document.querySelectorAll(".ring .node-outline")];
      const toolbar = document.querySelector(".toolbar");
      if (toolbar === null || toolbar.scrollWidth > toolbar.clientWidth) {
        shown.push("the end of the toolbar");
      }
      if (rows.length === 0) shown.push("every row");
      for (const [at, row] of rows.entries())
        if (hasRows && !isSeen(row)) shown.push(`row ${at + 1}`);
      if (hasRing && marks.length !== rows.length) shown.push("every mark on the ring");
      for (const [at, mark] of marks.entries()) {
        if (hasRing && !isSeen(mark)) shown.push(`mark ${at + 1}`);
      }
      for (const text of document.querySelectorAll("text.log-table-empty")) {
        const isWritten = text.textContent !== "" && getComputedStyle(text).display !== "none";
        if (hasRows && isWritten && !isSeen(text)) shown.push(`“${text.textContent}”`);
      }
      const leader = document.querySelector(".log-table-row.is-leading .row-label .node");
      if (leader === null || (hasRows && !isSeen(leader))) shown.push("the leader");
      return shown;
    };
    const frame = () => new Promise((next) => requestAnimationFrame(next));
    // The page notices a new size only in its next frames.
    for (let at = 0; at < 3; at++) await frame();
    for (let at = 0; at < 40 && hidden().length > 0; at++) await frame();
    return hidden();
  });
}
