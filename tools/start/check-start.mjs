/** Checks a new lab that `npm start` has opened in a VS Code server. */
import { join } from "node:path";
import { request } from "playwright-core";
import { launchChromium } from "../setup/chromium.mjs";
import { root } from "../setup/npm.mjs";

const timeoutMillis = 60_000;
const panel = "Raft Cluster";

/**
 * Checks that a server opens only with its token.
 *
 * It also checks that the first window stays open to its user when the server of another checkout
 * is opened in the same browser. That could fail because a browser sends the cookies of 127.0.0.1
 * to every port.
 *
 * @param {string} address
 * @param {string} another the address of the other server
 */
export async function checkTokenRequired(address, another) {
  const withoutToken = new URL(address);
  withoutToken.searchParams.delete("tkn");
  const browser = await request.newContext();
  try {
    await expectStatus(browser, 403, "without the token", withoutToken.href);
    await expectStatus(browser, 200, "with the token", address);
    await expectStatus(browser, 200, "of another server", another);
    await expectStatus(browser, 200, "of the first server, loaded anew,", withoutToken.href);
  } finally {
    await browser.dispose();
  }
}

/**
 * @param {import("playwright-core").APIRequestContext} browser
 * @param {number} expected
 * @param {string} how
 * @param {string} address
 */
async function expectStatus(browser, expected, how, address) {
  const status = (await browser.get(address)).status();
  console.log(`The page ${how} answers ${status}.`);
  if (status !== expected) throw new Error(`${how}: ${status}, not ${expected}`);
}

/**
 * Checks that a window shows the panel and the list, even in a browser that remembers nothing.
 *
 * @param {string} address
 * @param {"first" | "later"} time
 */
export async function checkFirstScreen(address, time) {
  await inWindow(address, async (page) => {
    const webviews = page.locator('iframe.webview[src*="extensionId=raft-lab"]');
    await webviews.nth(1).waitFor({ state: "attached", timeout: timeoutMillis });
    const inPage = (/** @type {string} */ purpose) =>
      webviews.and(page.locator(purpose)).contentFrame().frameLocator("#active-frame");
    const isView = '[src*="purpose=webviewView"]';
    await inPage(`:not(${isView})`)
      .getByRole("button", { name: "Start Raft Cluster" })
      .waitFor({ timeout: timeoutMillis });
    const tour = inPage(isView).getByRole("button", { name: "Take the Guided Tour" });
    await expectSight(time, page, tour, [panel]);
  });
}

/**
 * @param {string} address
 * @param {(page: import("playwright-core").Page) => Promise<void>} look
 */
async function inWindow(address, look) {
  const browser = await launchChromium();
  try {
    const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
    await page.goto(address, { timeout: timeoutMillis });
    await look(page);
  } finally {
    await browser.close();
  }
}

/**
 * Waits until `sight` is visible. The window must have exactly the expected tabs, with the last one
 * in front.
 *
 * @param {string} time
 * @param {import("playwright-core").Page} page
 * @param {import("playwright-core").Locator} sight
 * @param {readonly string[]} expected
 */
async function expectSight(time, page, sight, expected) {
  try {
    await sight.waitFor({ timeout: timeoutMillis });
  } finally {
    await page.screenshot({ path: join(root, "out", "pictures", `start-${time}.png`) });
  }
  const tabs = await page.locator(".tabs-container .tab").allTextContents();
  const [front] = await page.locator(".tabs-container .tab.active").allTextContents();
  console.log(`The ${time} window has the tabs ${tabs.join(", ")}, with ${front} in front.`);
  if (tabs.join() !== expected.join() || front !== expected.at(-1)) {
    throw new Error(`the ${time} window should have the tabs ${expected.join(", ")}`);
  }
}
