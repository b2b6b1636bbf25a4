import type { Locator, Page } from "playwright-core";
import { until } from "../support/until.ts";

// What a user without a mouse does. Nothing here clicks, or sets the focus from outside.

/** Runs a command by its title in the palette. */
export async function runByKeys(page: Page, title: string): Promise<void> {
  await until(`the palette to offer ${title}`, async () => {
    await page.keyboard.press("F1");
    try {
      await page.locator(".quick-input-widget input:focus").waitFor({ timeout: 10_000 });
      await page.keyboard.insertText(title);
      await page
        .locator(".quick-input-list .focused", { hasText: title })
        .waitFor({ timeout: 10_000 });
      return true;
    } catch {
      // A page that has just opened may take the focus, and that closes the palette.
      await page.keyboard.press("Escape");
      return undefined;
    }
  });
  await page.keyboard.press("Enter");
}

/** Runs a command by its title under Raft Lab: More…. */
export async function runFromMoreByKeys(page: Page, title: string): Promise<void> {
  await runByKeys(page, "Raft Lab: More…");
  await page.locator('.quick-input-widget input[placeholder^="Type to search"]:focus').waitFor();
  await page.keyboard.insertText(title);
  await page.locator(".quick-input-list .focused", { hasText: title }).waitFor();
  await page.keyboard.press("Enter");
}

/** Presses Tab or Shift+Tab until a control in a webview has the focus. The command `enter` focuses that webview. */
export async function tabTo(control: Locator, enter: string): Promise<void> {
  await control.waitFor({ timeout: 60_000 });
  await until(
    `the focus on ${String(control)}`,
    async () => {
      const key = await keyTowards(control);
      if (key === "here") return true;
      if (key === "outside") await focusWebviewOf(control, enter);
      else await control.page().keyboard.press(key);
      return undefined;
    },
    60,
  );
}

async function focusWebviewOf(control: Locator, command: string): Promise<void> {
  await runByKeys(control.page(), command);
  await until(
    "the webview's focus",
    async () => (await keyTowards(control)) !== "outside" || undefined,
  );
}

function keyTowards(control: Locator): Promise<"here" | "outside" | "Tab" | "Shift+Tab"> {
  return control.evaluate((element) => {
    const focused = element.ownerDocument.activeElement;
    if (focused === null || !element.ownerDocument.hasFocus()) return "outside";
    if (element.contains(focused)) return "here";
    return focused.compareDocumentPosition(element) & element.DOCUMENT_POSITION_FOLLOWING
      ? "Tab"
      : "Shift+Tab";
  });
}
