/** The launcher's side of test/support/window-control.ts: it does in the window what the tests ask for. */
import { mkdir, readFile, readdir, rename, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";

/** @typedef {import("playwright-core").Page} Page */

/** How long an element may take to appear. */
const timeoutMillis = 10_000;

/**
 * @param {object} options
 * @param {Page} options.page
 * @param {string} options.rig the folder of requests and responses
 * @param {string} options.pictures where pictures go
 * @returns {() => Promise<void>} ends it
 */
export function serveWindowRequests({ page, rig, pictures }) {
  const closing = new AbortController();
  const done = (async () => {
    while (!closing.signal.aborted) {
      for (const name of await readdir(rig)) {
        if (name.endsWith(".request")) await answer(join(rig, name), page, pictures);
      }
      await new Promise((wake) => setTimeout(wake, 25));
    }
  })();
  return async () => {
    closing.abort();
    await done;
  };
}

/**
 * @param {string} file
 * @param {Page} page
 * @param {string} pictures
 */
async function answer(file, page, pictures) {
  const request = JSON.parse(await readFile(file, "utf8"));
  /** @type {readonly string[] | string} */
  let result;
  try {
    result = await perform(request, page, pictures);
  } catch (error) {
    result = error instanceof Error ? error.message : String(error);
    // The picture shows what was in the window instead.
    const picture = join(pictures, `failed-${basename(file, ".request")}.png`);
    await mkdir(pictures, { recursive: true });
    await page.screenshot({ path: picture }).catch(() => {});
  }
  await rm(file);
  const target = file.replace(/\.request$/, ".answer");
  await writeFile(`${target}.partial`, JSON.stringify(result));
  await rename(`${target}.partial`, target);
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
      await page.keyboard.press(request.key);
      return [];
    case "type":
      await page.keyboard.type(request.text);
      return [];
    case "openPalette":
      await page.keyboard.press("F1");
      // A webview passes the key on by a message. Letters that are typed before the palette is there
      // would be keys of the panel.
      await page
        .locator(".quick-input-widget input:focus")
        .fill(`>${request.text}`, { timeout: timeoutMillis });
      return [];
    case "nameFile": {
      const field = page.locator(".quick-input-widget input:focus");
      // The dialog writes a name into the field once it has read the folder.
      for (
        const end = Date.now() + timeoutMillis;
        Date.now() < end;
        await page.waitForTimeout(50)
      ) {
        if ((await field.inputValue({ timeout: timeoutMillis })).includes(".")) break;
      }
      // The whole path is filled in at once. After each typed letter, the dialog would read a folder.
      await field.fill(request.path);
      return [];
    }
    case "click": {
      const element = await find(page, request.selector);
      await element.click({ timeout: timeoutMillis, button: request.button ?? "left" });
      // A menu of VS Code ignores clicks in its first 100 ms. The next one closes it.
      if (request.selector.startsWith(".monaco-menu")) {
        for (let turn = 0; turn < 5; turn++) {
          await page.waitForTimeout(200);
          if (!(await isSeen(element))) break;
          await element.click({ timeout: 1000 }).catch(() => {});
        }
      }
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
