import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test, type TestContext } from "node:test";
import type { BrowserContextOptions } from "playwright-core";
import { hostSpecificCommands } from "../../support/host-commands.ts";
import { switchDetails } from "../../support/panel-controls.ts";
import { addressOf, visitor } from "./site.ts";

/** The page with its simulation, which is paused by a key while the focus is outside the panel. */
async function paused(context: TestContext, options: BrowserContextOptions = {}) {
  const { page, panel } = await (await visitor(context, options))(addressOf("disk"));
  await panel.locator(".ring-region [data-node=n2]").waitFor();
  await page.keyboard.press("Space");
  await panel.getByRole("button", { name: "Resume the Cluster" }).waitFor();
  const menu = panel.getByRole("menu", { name: "Actions", exact: true });
  const node = (id: string, state = "running") =>
    panel.locator(`.ring-region [data-vscode-context*="${state}"] [data-node=${id}]`);
  const item = (name: string) => menu.getByRole("menuitem", { name, exact: true });
  return { page, panel, menu, node, item };
}

test("the mouse and the keys reach the menu of a node, and a picture is downloaded", async (context) => {
  const { page, panel, menu, node, item } = await paused(context);
  await node("n2").click({ button: "right" });
  await item("Copy Node State").waitFor();
  assert.doesNotMatch(await menu.innerText(), /Output|Replicated Log/);
  await item("Crash Node").click();
  await node("n2", "crashed").focus();

  await page.keyboard.press("Shift+F10");
  await page.keyboard.press("ArrowUp");
  assert.equal(await panel.locator(":focus").innerText(), "Copy Node State");
  await page.keyboard.press("Escape");
  await node("n2", "crashed").and(panel.locator(":focus")).waitFor();
  await menu.waitFor({ state: "detached" });
  await page.keyboard.press("ContextMenu");
  await page.keyboard.press("Enter");
  await node("n2", "running").waitFor();

  // Plain http has no clipboard.
  await page.evaluate(() => Reflect.deleteProperty(Navigator.prototype, "clipboard"));
  await node("n2").click({ button: "right" });
  await item("Copy Node State").click();
  await page.getByRole("dialog").getByText("currentTerm").press("Escape");
  await node("n2").and(panel.locator(":focus")).waitFor();

  await page.keyboard.press("m");
  await page.getByRole("dialog").getByRole("textbox").pressSequentially("six cups");
  await page.keyboard.press("Enter");
  await panel.getByRole("button", { name: /^Bookmark at .*: six cups$/ }).waitFor();
  assert.equal(await page.getByRole("dialog").count(), 0);

  for (const [format, start] of [
    ["SVG", /^<svg .*node5/],
    ["PNG", /^.PNG/],
  ] as const) {
    await panel.locator(".ring-region").click({ button: "right", position: { x: 5, y: 5 } });
    await item("Export Picture…").click();
    const arriving = page.waitForEvent("download");
    await page
      .getByRole("dialog")
      .getByRole("button", { name: new RegExp(`^${format}`) })
      .click();
    const file = await arriving;
    assert.equal(file.suggestedFilename(), `raft-cluster.${format.toLowerCase()}`);
    assert.match(await readFile(await file.path(), "latin1"), start);
  }

  await switchDetails(panel, true);
  const shown = await panel.locator("[data-command]").evaluateAll((buttons) => {
    return buttons.map((button) => button.getAttribute("data-command"));
  });
  const own = hostSpecificCommands.filter((command) => shown.includes(command));
  assert.deepEqual(own, ["exportPicture", "saveRun"]);
});

test("a long press opens the menu without a right click, and lifting the finger chooses nothing", async (context) => {
  const phone = { hasTouch: true, isMobile: true, viewport: { width: 390, height: 700 } };
  const { page, menu, node, item } = await paused(context, phone);
  const { x, y, width, height } = (await node("n2").boundingBox()) ?? assert.fail();
  const [clientX, clientY] = [x + width / 2, y + height / 2];
  const finger = { pointerType: "touch", isPrimary: true, clientX, clientY };
  await node("n2").dispatchEvent("pointerdown", finger);
  await item("Isolate Node").dispatchEvent("click", { detail: 1 });
  const box = (await menu.boundingBox()) ?? assert.fail();
  assert(box.x >= 0 && box.x + box.width <= 390 && box.y + box.height <= 700);
  await item("Crash Node").tap();
  await node("n2", "crashed").waitFor();
  assert.equal(await page.getByRole("dialog").count(), 0);
});
