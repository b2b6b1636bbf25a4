import type { Locator } from "playwright-core";
import { until } from "../support/until.ts";
import { chooseRow, openQuickAccess } from "../support/quick-input.ts";

// What a user without a mouse does. Nothing here clicks, or sets the focus from outside.

/** Presses Tab or Shift+Tab until a control in a webview has the focus. The command `enter` focuses that webview. */
export async function tabTo(control: Locator, enter: string): Promise<void> {
  await control.waitFor();
  if ((await keyTowards(control)) === "outside") await focusWebviewOf(control, enter);
  for (let keys = 0; keys < 100; keys++) {
    const key = await keyTowards(control);
    if (key === "here") return;
    if (key === "outside") throw new Error(`the focus has left the page of ${String(control)}`);
    await control.page().keyboard.press(key);
  }
  throw new Error(`the Tab key does not reach ${String(control)}`);
}

async function focusWebviewOf(control: Locator, command: string): Promise<void> {
  await openQuickAccess(control.page(), `>${command}`);
  await chooseRow(control.page(), command);
  await until(
    "the webview's focus",
    async () => (await keyTowards(control)) !== "outside" || undefined,
  );
}

function keyTowards(control: Locator): Promise<"here" | "outside" | "Tab" | "Shift+Tab"> {
  return until(`${String(control)} to be on its page`, () => keyTowardsIfAttached(control));
}

/** Undefined if the page has replaced the element since it was found, as the report does when it is drawn again. */
function keyTowardsIfAttached(control: Locator) {
  return control.evaluate((element) => {
    if (!element.isConnected) return undefined;
    const page = element.ownerDocument;
    const focused = page.activeElement;
    if (focused === null || !page.hasFocus()) return "outside";
    // When a page gets the focus back, no element has it, but Tab goes on from the place of the last one.
    const lastPlace = Reflect.get(page, "lastPlace") ?? page.createRange();
    Reflect.set(page, "lastPlace", lastPlace);
    if (focused === page.body) return lastPlace.comparePoint(element, 0) > 0 ? "Tab" : "Shift+Tab";
    lastPlace.selectNode(focused);
    if (element.contains(focused)) return "here";
    return focused.compareDocumentPosition(element) & element.DOCUMENT_POSITION_FOLLOWING
      ? "Tab"
      : "Shift+Tab";
  });
}
