/**
 * Tests the bookmarks of the panel in Chromium: a user sets them, reads them, travels to them and removes
 * them.
 */
import assert from "node:assert/strict";
import { test } from "node:test";
import { repeatedTestOptions } from "../support/case-count.ts";
import { openSample } from "../support/sample-pictures.ts";
import { actAndRespond, clickInMenu, showSample, type Preview } from "./preview.ts";
import { serverOfPage } from "./server-of-page.ts";

const server = await serverOfPage("panel");

async function withPage(
  sample: string,
  width: number,
  look: (preview: Preview, act: (what: () => Promise<void>) => Promise<void>) => Promise<void>,
): Promise<void> {
  const preview = await server.open({ theme: "dark", width, height: 900 });
  try {
    const shown = openSample(sample, null);
    await showSample(preview, shown);
    await look(preview, (what) => actAndRespond(preview, shown, what));
    assert.deepEqual(preview.errors, []);
  } finally {
    await server.release(preview.page);
  }
}

for (const width of [400, 1000]) {
  test(
    `at ${width} px the timeline marks them, and tells their notes to whoever points at one`,
    repeatedTestOptions(width !== 400),
    async () => {
      await withPage("marked", width, async ({ page }) => {
        const flags = page.locator(".timeline-flag");
        assert.equal(await flags.count(), 3);
        assert.equal(await page.locator(".timeline-note:visible").count(), 0);
        const last = flags.last();
        await last.hover();
        assert.match(
          await last.locator(".timeline-note").innerText(),
          /^\d+\.\d{3} s <img src=x onerror=alert\(1\)> \*\*n1\*\* still believes it leads$/,
        );
        // Neither the edge of the page nor the parts above the timeline cut off the note.
        const seen = await last.locator(".timeline-note").evaluate(
          (note) =>
            new Promise<number>((post) => {
              new IntersectionObserver(([entry]) => post(entry?.intersectionRatio ?? 0)).observe(
                note,
              );
            }),
        );
        assert.equal(seen, 1);
      });
    },
  );
}

test("by keys one goes through them, reads each, travels to one, and removes it", async () => {
  await withPage("marked", 1000, async ({ page, requests }, act) => {
    await page.locator(".timeline-flag").first().focus();
    assert.equal(await page.locator(".timeline-note:visible").count(), 1);
    await page.keyboard.press("ArrowRight");
    const label = await page.locator(".timeline-flag:focus").getAttribute("aria-label");
    assert.match(label ?? "", /^Bookmark at \d+\.\d{3} s$/);
    await act(() => page.keyboard.press("Enter"));
    assert.deepEqual((await requests()).at(-1), { kind: "seek", seq: 650 });
    assert.equal(await page.locator(".timeline-flag.is-here").count(), 1);
    await act(() => page.keyboard.press("Delete"));
    assert.equal(await page.locator(".timeline-flag").count(), 2);
    // The bookmark with the focus is gone, so another one gets the focus.
    assert.equal(await page.locator(".timeline-flag:focus").count(), 1);
  });
});

test("the menu sets one, and leads from one to the next", async () => {
  await withPage("marked", 1000, async ({ page, requests }) => {
    // When the menu closes, the mouse may point at the grid behind it, which is a request too.
    const lastRun = async () =>
      (await requests()).findLast((request) => JSON.stringify(request).includes('"kind":"run"'));
    await page.locator(".toolbar .details").click();
    await clickInMenu(page, '[data-command="addBookmark"]');
    assert.deepEqual(await lastRun(), { kind: "run", command: "addBookmark" });
    await page.locator(".toolbar .more").click();
    await page.locator(".menu .item", { hasText: "Go to the Next Bookmark" }).click();
    assert.deepEqual(await lastRun(), { kind: "run", command: "nextBookmark" });
  });
  await withPage("normal", 1000, async ({ page }) => {
    await page.locator(".toolbar .details").click();
    await page.locator(".toolbar .more").click();
    await page.locator(".menu .item", { hasText: "Set Bookmark" }).waitFor();
    const next = page.locator(".menu .item", { hasText: "Go to the Next Bookmark" });
    assert.equal(await next.count(), 0);
  });
});
