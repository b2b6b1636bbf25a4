/** Tests that nothing on the panel is dragged by a context menu's click, or sticks to the pointer after it. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { openSample } from "../support/sample-pictures.ts";
import { showSample, waitUntilDrawn } from "./preview.ts";
import { serverOfPage } from "./server-of-page.ts";

const server = await serverOfPage("panel");

for (const [name, sample, selector] of [
  ["the playhead", "normal", ".timeline-picture"],
  ["the lasso", "normal", ".ring"],
  ["the logs' scroll bar", "normal", ".log-table-scroll .scroll-track"],
] as const) {
  test(`${name} is dragged only while the main button is down`, async (context) => {
    const preview = await server.open({ theme: "dark", width: 420, height: 900 });
    const { page } = preview;
    context.after(() => page.close());
    await showSample(preview, openSample(sample, null));
    await page.evaluate(() => Object.defineProperty(navigator, "platform", { value: "MacIntel" }));
    const target = page.locator(selector).first();
    const { x, y, width, height } = (await target.boundingBox()) ?? assert.fail();
    const fire = (type: string, share: number, init: PointerEventInit) => {
      const position = { clientX: x + share * width, clientY: y + height - 2 };
      return target.dispatchEvent(type, { pointerId: 1, ...position, ...init });
    };
    await page.clock.install();
    const effects = async () => {
      await page.clock.runFor(100);
      await waitUntilDrawn(page);
      const lasso = (await page.locator(".lasso").getAttribute("d")) ?? "";
      return { requests: (await preview.requests()).length, lasso };
    };
    const untouched = await effects();
    for (const press of [{ ctrlKey: true }, { button: 2 }]) {
      await fire("pointerdown", 0.1, { buttons: 1, ...press });
      await fire("pointermove", 0.3, { buttons: 1 });
      await fire("pointerup", 0.3, press);
      assert.deepEqual(await effects(), untouched, JSON.stringify(press));
    }
    await fire("pointerdown", 0.1, { buttons: 1 });
    await fire("pointermove", 0.3, { buttons: 1 });
    const dragged = await effects();
    assert.notDeepEqual(dragged, untouched);
    // A native menu has taken the release.
    await fire("pointermove", 0.6, { buttons: 0 });
    assert.deepEqual(await effects(), { ...dragged, lasso: "" });
  });
}
