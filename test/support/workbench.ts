/**
 * A real VS Code with the extension under development. Tests control it from outside, only by clicks and
 * keys, so they go on when the window is reloaded. Tests inside the extension host cannot do that.
 */
import { access, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import type { Browser, Frame, Locator, Page } from "playwright-core";
import { launchChromium } from "../../tools/chromium.mjs";
import { withLaptopFileEvents } from "../../tools/file-events.mjs";
import {
  installExtension,
  prepareServer,
  startServer,
  type RunningServer,
  type VersionName,
} from "../../tools/vscode-server.mjs";
import { runsFewerCases } from "./case-count.ts";
import { until } from "./until.ts";

const root = join(import.meta.dirname, "..", "..");

/** How long an element may take to appear. */
const timeoutMillis = 40_000;
/**
 * How long a list of VS Code may take to show a row. The list closes if something else takes the focus, so
 * after this time it is opened again.
 */
const listMillis = 5000;

/** Without a graphics card, gliding messages take half a core. So only the release runs its windows with motion. */
const tabOptions = {
  locale: "en-US",
  reducedMotion: runsFewerCases ? "reduce" : "no-preference",
} as const;

/** The names that VS Code shows to users. The ids differ between versions. */
export const themes = {
  dark: "Dark Modern",
  light: "Light Modern",
  "hc-dark": "Dark High Contrast",
  "hc-light": "Light High Contrast",
} as const;

export type ThemeName = keyof typeof themes;

export interface WorkbenchOptions {
  readonly version: VersionName;
  /** The user's settings, in addition to those that keep VS Code quiet. */
  readonly settings?: Readonly<Record<string, unknown>>;
  /**
   * If true, the settings are VS Code's defaults, and raft-lab.vsix is installed. Only then does the window show
   * notifications as toasts: the driver that loads an extension under development hides them.
   */
  readonly isNewUser?: boolean;
  /** The package that a new user installs; by default this checkout's raft-lab.vsix. */
  readonly vsix?: string;
  /** Whose file events VS Code gets; Linux's by default. */
  readonly fileEvents?: "linux" | "mac" | "wsl";
  /** Files in the workspace: path → content. */
  readonly files?: Readonly<Record<string, string>>;
  /** The theme for the pictures. The shorter test runs take none, and keep VS Code's own theme. */
  readonly theme?: ThemeName;
  readonly width?: number;
  readonly height?: number;
}

export class Workbench {
  /** The folder that is open in VS Code. */
  readonly workspace: string;
  readonly #home: string;
  readonly #version: VersionName;
  readonly #server: RunningServer;
  readonly #browser: Browser;
  readonly #isNewUser: boolean;
  #page: Page;

  private constructor(context: {
    page: Page;
    home: string;
    workspace: string;
    isNewUser: boolean;
    version: VersionName;
    server: RunningServer;
    browser: Browser;
  }) {
    this.#page = context.page;
    this.#home = context.home;
    this.workspace = context.workspace;
    this.#isNewUser = context.isNewUser;
    this.#version = context.version;
    this.#server = context.server;
    this.#browser = context.browser;
  }

  static async open(options: WorkbenchOptions): Promise<Workbench> {
    const { version, settings = {}, files = {}, width = 1280, height = 800 } = options;
    const { isNewUser = false, fileEvents = "linux", vsix = join(root, "raft-lab.vsix") } = options;
    const browser = await launchChromium();
    const home = await mkdtemp(join(tmpdir(), "raft-lab-window-"));
    const dataFolder = join(home, "data");
    const workspace = join(home, fileEvents === "wsl" ? "mnt/c" : "", "workspace");
    for (const folder of [dataFolder, workspace]) await mkdir(folder, { recursive: true });
    for (const [name, content] of Object.entries(files)) {
      await mkdir(join(workspace, name, ".."), { recursive: true });
      await writeFile(join(workspace, name), content);
    }
    if (isNewUser) await installExtension({ version, dataFolder, vsix });
    const own = (await prepareServer(version)).node;
    const node = fileEvents === "linux" ? own : await withLaptopFileEvents(own, home);
    const development = !isNewUser;
    const server = await startServer({ version, dataFolder, node, development, isForTests: true });
    const settingsFile = settingsOf(home);
    const quiet: object = isNewUser ? {} : JSON.parse(await readFile(settingsFile, "utf8"));
    await writeFile(settingsFile, JSON.stringify({ ...quiet, ...settings }));
    const page = await browser.newPage({ viewport: { width, height }, ...tabOptions });
    const workbench = new Workbench({ page, home, workspace, isNewUser, version, server, browser });
    await workbench.#go();
    if (options.theme !== undefined && !runsFewerCases) await workbench.theme(options.theme);
    return workbench;
  }

  /** The browser's tab with VS Code. */
  get page(): Page {
    return this.#page;
  }

  async close(): Promise<void> {
    await this.#browser.close();
    await this.#server.stop();
    await rm(this.#home, { recursive: true, force: true, maxRetries: 5 });
  }

  /**
   * Runs Developer: Reload Window: a new extension host, the same workspace. A browser sometimes leaves the
   * page before it has told the old host to end, and the cluster there runs on. `startCluster` then
   * chooses Stop It and Start Here, as a user would.
   */
  async reload(): Promise<void> {
    const loaded = this.page.waitForEvent("load", { timeout: timeoutMillis });
    await this.palette("Developer: Reload Window");
    await loaded;
    await this.#ready();
  }

  /** Crashes the browser's tab, and opens the workspace in a new one. The old extension host runs on. */
  async crashTab(): Promise<void> {
    const old = this.page;
    const viewport = old.viewportSize();
    const crashed = old.waitForEvent("crash", { timeout: timeoutMillis });
    // The tab cannot answer this.
    (await old.context().newCDPSession(old)).send("Page.crash").catch(() => {});
    await crashed;
    await old.close();
    this.#page = await this.#browser.newPage({ viewport, ...tabOptions });
    await this.#go();
  }

  /** Kills the extension host, so that it can write nothing more, and loads the window again. */
  async killExtensionHost(): Promise<void> {
    const logs = join(this.#home, "data", "data", "logs");
    const [newest = ""] = (await readdir(logs, { recursive: true }))
      .filter((name) => name.endsWith("remoteexthost.log"))
      .toSorted((one, other) => other.localeCompare(one, "en", { numeric: true }));
    const log = await readFile(join(logs, newest), "utf8");
    const processId = /Extension host with pid (\d+) started/.exec(log)?.[1];
    if (processId === undefined) throw new Error(`${newest} names no process`);
    process.kill(Number(processId), "SIGKILL");
    await this.#go();
  }

  /** Runs a command by its title in the palette, as a user does. */
  palette(title: string): Promise<void> {
    return this.#pick("F1", `>${title}`, title);
  }

  /** Runs a command by its title under Raft Lab: More…. */
  async more(title: string): Promise<void> {
    const input = this.page.getByPlaceholder("Type to search the commands that you can use now");
    await until(`More… to offer ${title}`, async () => {
      await this.palette("Raft Lab: More…");
      return await this.#chooseByTyping(input, title, title);
    });
  }

  /** Starts a cluster in the folder of the workspace. If one of this size is there, starts all its nodes. */
  async startCluster(nodes: number): Promise<void> {
    const size = nodes === 1 ? "1 node" : `${nodes} nodes`;
    const [wanted, startOver] = [this.#row(size), this.#row("Start Over…")];
    const other = this.#row("Other…");
    await until(`a cluster of ${size}`, async () => {
      await this.palette("Raft Lab: Start Raft Cluster");
      try {
        await wanted.or(startOver).or(other).first().waitFor({ timeout: listMillis });
        const isNew = (await wanted.count()) === 0;
        if (isNew) {
          if ((await startOver.count()) > 0) await this.#clickPositionOf("Start Over…");
          await this.#clickPositionOf("Other…");
          await other.waitFor({ state: "detached", timeout: listMillis });
        }
        const every = "Start Every Node";
        const hasCrashed = !isNew && (await this.#row(every).count()) > 0;
        await this.#clickPositionOf(hasCrashed ? every : size);
        return true;
      } catch {
        // A window that has just been loaded still moves the focus, and that closes the list. We ask again.
        return undefined;
      }
    });
  }

  /**
   * Clicks the position in an unfiltered list at which a row holds `text`. Whenever VS Code draws a list again,
   * it gives the elements of the rows to other items. So a click on the row's element can choose another item.
   */
  async #clickPositionOf(text: string): Promise<void> {
    const timeout = listMillis;
    await this.#row(text).waitFor({ timeout });
    const list = this.page.locator(".quick-input-list .monaco-list-rows");
    const y = await list.evaluate(
      (rows, wanted) => {
        const row = [...rows.children].find(({ textContent }) => textContent.includes(wanted));
        if (row === undefined) throw new Error(`no row holds ${wanted}`);
        const { top, height } = row.getBoundingClientRect();
        // The list is scaled while it opens.
        const scale = height / row.clientHeight;
        return (top + height / 2 - rows.getBoundingClientRect().top) / scale;
      },
      text,
      { timeout },
    );
    await list.click({ position: { x: 40, y }, timeout, noWaitAfter: true });
  }

  /** Opens one of VS Code's lists with a key, types `text`, and chooses the row with the text `found`. */
  async #pick(key: string, text: string, found: string): Promise<void> {
    const input = this.page.locator(".quick-input-widget input").first();
    await until(`VS Code to offer ${found}`, async () => {
      await this.page.keyboard.press(key);
      return await this.#chooseByTyping(input, text, found);
    });
  }

  /** Types `text` into a list that is opening, and chooses the row with the text `found`. Undefined if that fails. */
  async #chooseByTyping(input: Locator, text: string, found: string): Promise<true | undefined> {
    const isTyped = await input.fill(text, { timeout: listMillis }).then(
      () => true,
      () => false,
    );
    if (!isTyped) return undefined;
    if (await clicked(this.#row(found))) return true;
    // An open list does not take in what VS Code has learnt since, such as the commands of an extension.
    await this.page.keyboard.press("Escape");
    return undefined;
  }

  /** Chooses the row of a quick pick that holds `text`. */
  async choose(text: string): Promise<void> {
    await this.#row(text).click({ timeout: timeoutMillis });
  }

  /** The first row of VS Code's list that holds a text. */
  #row(text: string): Locator {
    return this.page.locator(".quick-input-list .monaco-list-row", { hasText: text }).first();
  }

  /** Types into the input box that VS Code shows, and accepts. */
  async answer(text: string): Promise<void> {
    // Keys that are typed before the box has the focus would go to the panel.
    const input = this.page.locator(".quick-input-widget input:focus");
    await input.waitFor({ timeout: timeoutMillis });
    await this.page.keyboard.type(text);
    await this.page.keyboard.press("Enter");
  }

  /** Saves a file in the workspace with VS Code's dialog, and waits until the file exists. */
  async saveAs(name: string): Promise<void> {
    const input = this.page.locator(".quick-input-widget input:focus");
    // The dialog fills in a name once it has read the folder.
    await until("a name in the dialog", async () => {
      const value = await input.inputValue({ timeout: listMillis }).catch(() => "");
      return value.includes(".") ? true : undefined;
    });
    const path = join(this.workspace, name);
    // Fills in the whole path at once. After each single letter, the dialog would read another folder.
    await input.fill(path);
    await this.page.keyboard.press("Enter");
    await until(`${name} to be saved`, () =>
      access(path).then(
        () => true,
        () => undefined,
      ),
    );
  }

  async press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key);
  }

  /** Opens a file of the workspace with Quick Open. The title of its tab is the file's name, or `title`. */
  async openFile(name: string, title = basename(name)): Promise<void> {
    const tab = this.page.locator(".editor-group-container.active > .title", { hasText: title });
    // A click can miss its row, probably when Quick Open replaces the recent files with the results.
    await until(`${name} to open`, async () => {
      // Uses the whole path, because the server of 1.100 has no program that searches for file names.
      await this.#pick("Control+p", join(this.workspace, name), basename(name));
      return await tab.waitFor({ timeout: timeoutMillis / 2 }).then(
        () => true,
        () => undefined,
      );
    });
  }

  /** Changes the theme as a user does, and waits until the workbench shows it. */
  async theme(name: ThemeName): Promise<void> {
    const classes = { dark: "vs-dark", light: "vs", "hc-dark": "hc-black", "hc-light": "hc-light" };
    const dressed = this.page.locator(`.monaco-workbench.${classes[name]}`);
    await until(`the theme ${name}`, async () => {
      await this.palette("Preferences: Color Theme");
      const input = this.page.locator(".quick-input-widget input").first();
      await input.fill(themes[name]);
      await this.choose(themes[name]);
      return dressed
        .waitFor({ timeout: 3000 })
        .then(() => true)
        .catch(() => undefined);
    });
    await this.page.waitForTimeout(400);
  }

  /** Waits for the page of the cluster panel. */
  async panel(): Promise<Frame> {
    return await this.#frameWith("main.stage, main.closed", "panel");
  }

  /** Waits until the page of the node output shows a line. */
  async nodeOutputs(): Promise<Frame> {
    return await this.#frameWith("main.node-output .line", "node output");
  }

  /** Waits until the list of the lab shows its steps. */
  async checklist(): Promise<Frame> {
    return await this.#frameWith("main.checklist li", "list");
  }

  /** Presses the button of the list with this label. It leaves the questions on the way unanswered. */
  async pressInList(label: string | RegExp): Promise<void> {
    const list = await this.checklist();
    const wanted = list.locator("button:not(.title)", { hasText: label }).first();
    const next = list.getByRole("button", { name: "Next", exact: true });
    for (;;) {
      await wanted.or(next).first().waitFor({ timeout: 60_000 });
      if (await wanted.isVisible()) return await wanted.click();
      await next.click();
    }
  }

  /** Waits for the page of a report's editor. */
  async report(): Promise<Frame> {
    return await this.#frameWith(".report-bar .tools", "report");
  }

  /** Waits for the page of puzzles and questions. */
  async practice(): Promise<Frame> {
    return await this.#frameWith("main .place", "practice");
  }

  /** Waits for the page with the result of Check My Lab. */
  async labResult(): Promise<Frame> {
    return await this.#frameWith("main header .lab", "answer");
  }

  /** Takes a picture for people to look at: out/pictures/VERSION/NAME.png. The shorter test runs take none. */
  async picture(name: string, part?: Locator): Promise<void> {
    if (!runsFewerCases) await this.#screenshot(name, part);
  }

  async #screenshot(name: string, part?: Locator): Promise<void> {
    const path = join(root, "out/pictures", this.#version, `${name}.png`);
    await (part ?? this.page).screenshot({ path });
  }

  async #frameWith(selector: string, name: string): Promise<Frame> {
    try {
      return await until(`the page of the ${name}`, async () => {
        for (const frame of this.page.frames()) {
          const found = frame.locator(selector);
          if ((await found.count().catch(() => 0)) > 0) return frame;
        }
        return undefined;
      });
    } catch (error) {
      await this.#screenshot(`without-${name}`);
      throw error;
    }
  }

  async #go(): Promise<void> {
    const extension = `vscode-remote://127.0.0.1:${this.#server.port}${root}`;
    const payload = JSON.stringify([
      ["extensionDevelopmentPath", extension],
      ["skipWelcome", "true"],
    ]);
    const query = { folder: this.workspace, ...(!this.#isNewUser && { payload }) };
    await this.page.goto(this.#server.address(query));
    await this.#ready();
  }

  async #ready(): Promise<void> {
    // The activity bar shows our icon as soon as VS Code knows our extension. If the activity bar is
    // hidden, it is enough to wait for the status bar: `palette` tries a command until VS Code knows it.
    await this.page
      .locator('.activitybar [aria-label^="Raft Lab"], .noactivitybar .statusbar')
      .first()
      .waitFor({ timeout: 60_000 });
  }
}

/** Clicks a row of a list. Returns undefined if the row did not appear in time. */
function clicked(row: Locator): Promise<true | undefined> {
  // If the click waited for a reload that it has caused, it could seem to fail, and would be repeated.
  return row.click({ timeout: listMillis, noWaitAfter: true }).then(
    () => true,
    () => undefined,
  );
}

function settingsOf(home: string): string {
  return join(home, "data", "data", "User", "settings.json");
}
