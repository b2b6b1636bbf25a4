#!/usr/bin/env node
/**
 * Takes the place of the executable of desktop VS Code. It has the parameters that runTests of
 * @vscode/test-electron uses: WORKSPACE --extensionDevelopmentPath=… --extensionTestsPath=…
 *
 * It starts a VS Code server, with Chromium as the window. The exit code is that of the tests.
 *   RAFT_LAB_VSCODE_VERSION   newest or oldest
 *   RAFT_LAB_VSIX             a packaged extension to install first
 *   RAFT_LAB_PICTURES         where pictures of the window go
 *   RAFT_LAB_TIMEOUT_SECONDS  ends the run if no test ends within this time
 *   RAFT_LAB_VERBOSE          also shows the workbench's own messages
 */
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { launchChromium } from "../../tools/setup/chromium.mjs";
import {
  installExtension,
  quietSettings,
  startServer,
  versionNamed,
} from "../../tools/start/vscode-server.mjs";
import { serveWindowRequests } from "./window.mjs";
import { recordContexts } from "../support/window-contexts.ts";
import { keepStill, plainEditorSettings } from "../support/still-window.ts";

const environment = process.env;
const version = versionNamed(environment["RAFT_LAB_VSCODE_VERSION"] ?? "newest");
const pictures = resolve(environment["RAFT_LAB_PICTURES"] ?? `out/pictures/${version}`);
const timeoutSeconds = Number(environment["RAFT_LAB_TIMEOUT_SECONDS"] ?? 300);

/** Messages that the workbench prints in every run. RAFT_LAB_VERBOSE=1 shows them. */
const workbenchTalk =
  /^(?:Resolv|ChatSessionStore|Creating a socket|Ignoring fetching|Updating additional|Canceled|\[(?:reconnection|AgentHost|AccountPolicyGate|Service Worker))/;

/** The functions that end the running parts, latest first. @type {(() => unknown)[]} */
const endings = [];
/** @type {Promise<void> | undefined} */
let leaving;
process.on("SIGINT", () => void leave(130));
process.on("SIGTERM", () => void leave(143));
process.on("SIGHUP", () => void leave(129));

try {
  const code = await launch();
  await leave(code);
} catch (error) {
  if (leaving === undefined) console.error(error);
  await leave(1);
}

/**
 * Ends all running parts and then this process, but only once. The launch fails when its parts end, and
 * calls this function again.
 *
 * @param {number} code
 */
function leave(code) {
  leaving ??= (async () => {
    for (const end of endings) await end();
    process.exit(code);
  })();
  return leaving;
}

async function launch() {
  const workspace = process.argv.slice(2).find((parameter) => !parameter.startsWith("-"));
  const developed = parameterNamed("extensionDevelopmentPath");
  const tests = parameterNamed("extensionTestsPath");
  if (workspace === undefined || developed === undefined || tests === undefined) {
    throw new Error("a workspace, --extensionDevelopmentPath and --extensionTestsPath are needed");
  }

  const home = await mkdtemp(join(tmpdir(), "raft-lab-vscode-"));
  endings.unshift(() => rm(home, { recursive: true, force: true, maxRetries: 5 }));
  const rig = join(home, "rig");
  const dataFolder = join(home, "data");
  await mkdir(dataFolder);

  const vsix = environment["RAFT_LAB_VSIX"];
  if (vsix !== undefined) await installExtension({ version, dataFolder, vsix });
  const server = await startServer({
    version,
    dataFolder,
    development: true,
    environment: { RAFT_LAB_RIG: rig },
  });
  endings.unshift(server.stop);
  const settings = JSON.stringify({ ...quietSettings, ...plainEditorSettings });
  await writeFile(join(dataFolder, "data/User/settings.json"), settings);

  const browser = await launchChromium({
    // Otherwise Playwright would react to a signal and exit before the other parts have ended.
    handleSIGINT: false,
    handleSIGTERM: false,
    handleSIGHUP: false,
  });
  endings.unshift(() => browser.close());
  const page = await browser.newPage({
    viewport: { width: 1280, height: 800 },
    locale: "en-US",
  });

  /** @type {Promise<number>} */
  const ended = new Promise((answer, fail) => {
    // On a busy machine, all tests together may take long. The run fails only if a single test hangs.
    const hanging = setTimeout(
      () => fail(new Error(`no test has ended for ${timeoutSeconds} s`)),
      timeoutSeconds * 1000,
    );
    const onMessage = (/** @type {string} */ kind, /** @type {readonly unknown[]} */ values) => {
      if (/^[✔✖-] /.test(String(values[0]))) hanging.refresh();
      print(kind, values);
    };
    server.ended.then(() => fail(new Error("the VS Code server ended")), fail);
    page.on("crash", () => fail(new Error("the window crashed")));
    const exit = (/** @type {number} */ code) => answer(code);
    page.exposeFunction("codeAutomationLog", onMessage).catch(fail);
    page.exposeFunction("codeAutomationExit", exit).catch(fail);
  });
  endings.unshift(serveWindowRequests({ page, socket: rig, pictures }));
  await keepStill(page);
  await recordContexts(page);

  const remote = (/** @type {string} */ path) =>
    `vscode-remote://127.0.0.1:${server.port}${resolve(path)}`;
  const payload = JSON.stringify([
    ["extensionDevelopmentPath", remote(developed)],
    ["extensionTestsPath", remote(tests)],
    ["skipWelcome", "true"],
  ]);
  const address = server.address({ folder: resolve(workspace), payload });
  // The page may take any time to load. If the tests cannot begin, `ended` fails.
  await Promise.race([ended, page.goto(address, { timeout: 0 })]);
  return ended;
}

/** @param {string} name */
function parameterNamed(name) {
  const start = `--${name}=`;
  return process.argv.find((parameter) => parameter.startsWith(start))?.slice(start.length);
}

/**
 * @param {string} kind
 * @param {readonly unknown[]} values
 */
function print(kind, values) {
  const text = values.map(String).join(" ");
  if (workbenchTalk.test(text) && environment["RAFT_LAB_VERBOSE"] === undefined) return;
  const stream = kind === "error" || kind === "warn" ? process.stderr : process.stdout;
  stream.write(`${text}\n`);
}
