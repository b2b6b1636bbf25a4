/**
 * Tests the guided tour in Chromium: at every size, the whole text of its card is visible without
 * scrolling, beside the part of the panel that it speaks of.
 */
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Prediction } from "../../src/run/index.ts";
import type { PredictionPicture } from "../../src/views/panel/index.ts";
import { openSample } from "../support/sample-pictures.ts";
import { tourRun } from "../support/tour-run.ts";
import { drawn, PreviewServer, showSample } from "./preview.ts";

let server: PreviewServer;
before(async () => {
  server = await PreviewServer.start();
});
after(() => server.stop());

/** The question at a stop, or the verdict on a wrong guess, which is the longer one. */
function longestAt(seq: number, predictions: readonly Prediction[]): PredictionPicture | null {
  const found = predictions.find((each) => each.seq === seq || each.shownAt === seq);
  if (found === undefined) return null;
  const { question, choices, right, why } = found;
  if (found.seq === seq) return { kind: "asked", question, choices };
  const answer = choices[right]?.text ?? "";
  return { kind: "shown", question, guess: answer, isRight: false, answer, why };
}

test("no text of the tour is cut off, and the way to the next stop is in sight", async () => {
  const { stops, predictions } = await tourRun();
  assert(stops.length > 5);
  const sample = openSample("tour", null);
  assert(sample.opened.kind === "opened");
  const preview = await server.open({ theme: "dark", width: 400, height: 800 });
  const { page } = preview;
  const cut: string[] = [];
  try {
    await showSample(preview, sample);
    for (const [width, height] of [
      [400, 800],
      [640, 800],
      [660, 600],
      [800, 900],
      [1400, 700],
    ] as const) {
      await page.setViewportSize({ width, height });
      for (const [stop, { seq, title, text, section, focus, isEnd }] of stops.entries()) {
        const tour = { stop, count: stops.length, title, text, section, focus, isEnd };
        await preview.tell({
          kind: "changed",
          change: { tour, prediction: longestAt(seq, predictions) },
        });
        const isWhole = await page.evaluate(async (wanted) => {
          const frame = () => new Promise((next) => requestAnimationFrame(next));
          const isSeen = () => {
            const words = document.querySelector(".tour-text");
            const next = document
              .querySelector(".tour-next, .tour .buttons")
              ?.getBoundingClientRect();
            if (words === null || next === undefined) return false;
            const isNew =
              document.querySelector(".tour h2")?.textContent?.includes(wanted) === true;
            const isScrolled = words.scrollHeight > words.clientHeight + 1;
            return isNew && !isScrolled && next.height > 0 && next.bottom <= innerHeight;
          };
          for (let at = 0; at < 40 && !isSeen(); at++) await frame();
          return isSeen();
        }, title);
        if (!isWhole) cut.push(`${title} at ${width} × ${height}`);
      }
    }
    assert.deepEqual([...cut, ...preview.errors], []);
  } finally {
    await page.close();
  }
});

test("a step shows only the part of the panel that it speaks of", async () => {
  const sample = openSample("tour", null);
  assert(sample.opened.kind === "opened" && sample.opened.picture.tour !== null);
  const { tour } = sample.opened.picture;
  const preview = await server.open({ theme: "dark", width: 1200, height: 800 });
  const { page } = preview;
  await showSample(preview, sample);
  const parts = [".toolbar", ".ring", ".log-table", ".events", ".timeline"];
  for (const [focus, expected] of [
    ["ring", [".ring"]],
    ["logTable", [".log-table"]],
    ["timeline", [".ring", ".timeline"]],
    [null, parts],
  ] as const) {
    await preview.tell({ kind: "changed", change: { tour: { ...tour, focus } } });
    await drawn(page);
    const isSeen = await Promise.all(parts.map((part) => page.locator(part).isVisible()));
    assert.deepEqual(
      parts.filter((_, at) => isSeen[at]),
      expected,
    );
  }
  await page.close();
});
