/** Tests the page of the panel in Chromium: it draws less often while nothing happens. */
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Page } from "playwright-core";
import type { PictureChange } from "../../src/views/panel/index.ts";
import { openSample } from "../support/sample-pictures.ts";
import { showSample, waitUntilDrawn, type Preview } from "./preview.ts";
import { serverOfPage } from "./server-of-page.ts";

const server = await serverOfPage("panel");

test("a page at rest draws by itself only while the cluster's time moves", async () => {
  const preview = await openLive();
  const { page } = preview;
  await rest(preview, 10_000);
  assert(!(await drawsByItself(page)));
  const { opened } = openSample("normal-live", null);
  assert(opened.kind === "opened");
  await page.evaluate(() => {
    let now = performance.now();
    performance.now = () => (now += 0.01);
  });
  const time = opened.picture.clock.time + 10_000;
  await preview.post({ kind: "changed", change: { clock: { ...opened.picture.clock, time } } });
  assert(await drawsByItself(page));
  await server.release(page);
});

test("a page tells its host once that it is unattended, and once that the user is back", async () => {
  const preview = await openLive();
  const reported = async () =>
    (await preview.requests()).filter((request) => JSON.stringify(request).includes("attention"));
  await rest(preview, 50_000);
  assert.deepEqual(await reported(), []);
  await rest(preview, 20_000);
  await rest(preview, 20_000);
  await preview.page.keyboard.press("Shift");
  await preview.page.keyboard.press("Shift");
  assert.deepEqual(await reported(), [
    { kind: "attention", isUnattended: true },
    { kind: "attention", isUnattended: false },
  ]);
  await server.release(preview.page);
});

test("most frames of a page at rest change nothing but the messages", async () => {
  const preview = await openLive();
  const { page } = preview;
  const { opened } = openSample("normal-live", null);
  assert(opened.kind === "opened");
  const { clock } = opened.picture;
  await rest(preview, 10_000);
  const changed = await page.evaluateHandle(() => {
    const parts = new Set<string>();
    const watched = { subtree: true, attributes: true, childList: true };
    const observer = new MutationObserver((changes) => {
      for (const { target } of changes) {
        const isMessage = target instanceof Element && target.closest(".flights, .captions");
        parts.add(isMessage ? "messages" : "more");
      }
    });
    for (const part of document.querySelectorAll(".ring, .timeline, .toolbar")) {
      observer.observe(part, watched);
    }
    return parts;
  });
  const changedAfter = async (millis: number, time: number) => {
    await rest(preview, millis, { clock: { ...clock, time, end: time } });
    return await changed.evaluate((parts) => [...parts].toSorted());
  };
  assert.deepEqual(await changedAfter(40, clock.time + 100), ["messages"]);
  assert.deepEqual(await changedAfter(400, clock.time + 500), ["messages", "more"]);
  await server.release(page);
});

/** Opens a live cluster in a page whose real time passes only in `rest`. */
async function openLive(): Promise<Preview> {
  const preview = await server.open({ theme: "dark", width: 800, height: 600 });
  await preview.page.evaluate(() => {
    performance.now = () => 0;
  });
  await showSample(preview, openSample("normal-live", null));
  return preview;
}

/** Lets time pass, and sends an update without new events. */
async function rest(
  { page, post }: Preview,
  millis: number,
  change: PictureChange = {},
): Promise<void> {
  await page.evaluate((passed) => {
    const now = performance.now() + passed;
    performance.now = () => now;
  }, millis);
  await post({ kind: "changed", change });
  await waitUntilDrawn(page);
}

/** Whether the page asks for another frame, once the frame for the last update or input is drawn. */
function drawsByItself(page: Page): Promise<boolean> {
  return page.evaluate(async () => {
    const request = window.requestAnimationFrame.bind(window);
    // The page pauses between slow frames, and on a busy machine many frames can pass before its timer fires.
    const frameAndPause = async (): Promise<void> => {
      await new Promise(request);
      await new Promise((wake) => setTimeout(wake, 50));
    };
    for (let round = 0; round < 3; round++) await frameAndPause();
    const frame = { isRequested: false };
    window.requestAnimationFrame = (draw) => {
      frame.isRequested = true;
      return request(draw);
    };
    for (let round = 0; round < 20 && !frame.isRequested; round++) await frameAndPause();
    window.requestAnimationFrame = request;
    return frame.isRequested;
  });
}
