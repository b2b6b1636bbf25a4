/** The launcher's side of test/support/window-control.ts: it does in the window what the tests ask for. */
import { mkdir } from "node:fs/promises";
import { createServer } from "node:net";
import { basename, dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { choosePath, chooseRow, openQuickAccess, untilKeysArrive } from "../support/quick-input.ts";
import { untilContext } from "../support/window-contexts.ts";

/** @typedef {import("playwright-core").Page} Page */

/** How long an element may take to appear. */
const timeoutMillis = 30_000;

/**
 * @param {object} options
 * @param {Page} options.page
 * @param {string} options.socket the path at which it listens
 * @param {string} options.pictures where pictures go
 * @returns {() => void} ends it
 */
export function serveWindowRequests({ page, socket, pictures }) {
  let failures = 0;
  /** @param {string} line */
  const answer = async (line) => {
    try {
      return await perform(JSON.parse(line), page, pictures);
    } catch (error) {
      // The picture shows what was in the window instead.
      await page.screenshot({ path: join(pictures, `failed-${++failures}.png`) }).catch(() => {});
      return error instanceof Error ? error.message : String(error);
    }
  };
  const server = createServer((connection) => {
    createInterface(connection)
      // The extension host may end while it waits for an answer.
      .on("error", () => {})
      .once("line", (line) => {
        void answer(line).then((result) => connection.end(JSON.stringify(result)));
      });
  }).listen(socket);
  return () => void server.close();
}

/**
 * @param {import("../support/window-control.ts").WindowRequest} request
 * @param {Page} page
 * @param {string} pictures
 * @returns {Promise<readonly string[]>}
 */
async function perform(request, page, pictures) {
  switch (request.kind) {
    case "screenshot": {
      await mkdir(pictures, { recursive: true });
      const path = join(pictures, `${request.name}.png`);
      if (request.selector === undefined) await page.screenshot({ path });
      else await (await find(page, request.selector)).screenshot({ path });
      return [path];
    }
    case "resize":
      await page.setViewportSize({ width: request.width, height: request.height });
      return [];
    case "press":
      await untilKeysArrive(page);
      await page.keyboard.press(request.key);
      return [];
    case "type":
      await page.keyboard.type(request.text);
      return [];
    case "openPalette":
      await openQuickAccess(page, `>${request.text}`);
      return [];
    case "choose":
      await chooseRow(page, request.text);
      return [];
    case "saveAs":
      await choosePath(page, dirname(request.path), basename(request.path));
      return [];
    case "untilContext":
      await untilContext(page, request.key, request.value);
      return [];
    case "click": {
      const element = await find(page, request.selector);
      // A menu of VS Code ignores clicks until its timer of 100 ms has run. Ours was set later, so it runs later.
      if (request.selector.startsWith(".monaco-menu")) {
        await page.evaluate("new Promise((wake) => setTimeout(wake, 100))");
      }
      await element.click({ timeout: timeoutMillis, button: request.button ?? "left" });
      return [];
    }
    case "hover":
      await (await find(page, request.selector)).hover({ timeout: timeoutMillis });
      return [];
    case "texts":
      await find(page, request.selector);
      return textsOf(page, request.selector);
    default:
      throw new Error(`unknown request ${JSON.stringify(request)}`);
  }
}

/**
 * Waits for the first visible element that matches, in the workbench or in one of its webviews. The
 * webviews are frames.
 *
 * @template {{ isVisible(): Promise<boolean> }} Found a locator
 * @param {{ frames(): readonly { locator(selector: string): { first(): Found } }[] }} page
 * @param {string} selector
 */
export async function find(page, selector) {
  const deadline = performance.now() + timeoutMillis;
  while (performance.now() < deadline) {
    const all = page.frames().map((frame) => frame.locator(selector).first());
    const seen = await Promise.all(all.map(isSeen));
    const found = all.find((_, i) => seen[i]);
    if (found !== undefined) return found;
    await new Promise((wake) => setTimeout(wake, 50));
  }
  throw new Error(`nothing in the window matches ${selector}`);
}

/**
 * Whether the element is visible. A webview that is being closed or loaded may never answer, so after a
 * second its element counts as not visible.
 *
 * @param {{ isVisible(): Promise<boolean> }} element
 * @returns {Promise<boolean>}
 */
function isSeen(element) {
  return Promise.race([
    element.isVisible().catch(() => false),
    new Promise((wake) => setTimeout(() => wake(false), 1000)),
  ]);
}

/**
 * @param {Page} page
 * @param {string} selector
 */
async function textsOf(page, selector) {
  const found = page.frames().map((frame) =>
    frame
      .locator(selector)
      .allInnerTexts()
      .catch(() => []),
  );
  return (await Promise.all(found)).flat();
}
