import { existsSync } from "node:fs";
import { getPriority } from "node:os";
import { delimiter, join } from "node:path";
import { chromium } from "playwright-core";
import { install, isInstalled, mayInstall } from "./apt.mjs";
import { setSessionPriority } from "./priority.mjs";

/** Chromium without tabs and toolbars. The full browser loads them for each page, even without a window. */
const headlessShell = "chromium-headless-shell";
const names = [
  headlessShell,
  "chromium",
  "chromium-browser",
  "google-chrome",
  "google-chrome-stable",
];
/** Fonts for text and for code. Debian's Chromium does not bring a font whose letters have one width. */
const fonts = "fonts-dejavu-core";

const applications = [
  "/Applications/Chromium.app/Contents/MacOS/Chromium",
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
];

/**
 * Starts a Chromium without a window.
 *
 * @param {import("playwright-core").LaunchOptions} [options]
 */
export async function launchChromium(options = {}) {
  const browser = await chromium.launch({
    executablePath: await prepareChromium(),
    // Chromium's sandbox does not work for root.
    chromiumSandbox: process.getuid?.() !== 0,
    args: [
      "--disable-gpu",
      "--disable-quic",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
    ],
    ...options,
  });
  if (process.platform === "linux" && getPriority() > 0) await passOnPriority(browser);
  return browser;
}

/**
 * Playwright starts the browser in a session of its own, where it would not keep our low priority.
 *
 * @param {import("playwright-core").Browser} browser
 */
async function passOnPriority(browser) {
  const connection = await browser.newBrowserCDPSession();
  const { processInfo } = await connection.send("SystemInfo.getProcessInfo");
  await connection.detach();
  const main = processInfo.find(({ type }) => type === "browser");
  if (main !== undefined) setSessionPriority(main.id, getPriority());
}

/**
 * Finds the Chromium that shows VS Code in tests, or installs one if this process is allowed to.
 *
 * @returns {Promise<string>} the path of its executable
 */
export async function prepareChromium() {
  if (mayInstall()) {
    const missing = [
      ...(findChromium() === undefined ? [headlessShell] : []),
      ...(isInstalled(fonts) ? [] : [fonts]),
    ];
    if (missing.length > 0) await install(missing);
  }

  const found = findChromium();
  if (found !== undefined) return found;
  throw new Error(
    "The tests in VS Code need Chromium, and there is none. Install it (on Debian and Ubuntu:\n" +
      "  sudo apt-get install chromium\n" +
      "), or name the executable of a Chromium or Chrome in RAFT_LAB_CHROMIUM.",
  );
}

function findChromium() {
  const given = process.env["RAFT_LAB_CHROMIUM"];
  if (given !== undefined && given !== "") {
    if (existsSync(given)) return given;
    throw new Error(`RAFT_LAB_CHROMIUM names ${given}, which does not exist`);
  }
  const folders = ["/usr/bin", ...(process.env["PATH"] ?? "").split(delimiter)];
  return [...folders.flatMap((folder) => names.map((name) => join(folder, name))), ...applications]
    .filter((path) => path.startsWith("/"))
    .find((path) => existsSync(path));
}
