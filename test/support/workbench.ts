/**
 * A real VS Code with the extension under development. Tests control it from outside, only by clicks and
 * keys, so they go on when the window is reloaded. Tests inside the extension host cannot do that.
 */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import type { Frame, Locator, Page } from "playwright-core";
import { quietSettings, type VersionName } from "../../tools/start/vscode-server.mjs";
import { runsFewerCases } from "./case-count.ts";
import { assertIsolated } from "./isolated-webviews.ts";
import {
  answerInput,
  choosePath,
  chooseRow,
  listedRows,
  openQuickAccess,
  untilKeysArrive,
} from "./quick-input.ts";
import { until } from "./until.ts";
import { WindowPool, type PooledServer } from "./window-pool.ts";
import { untilContext } from "./window-contexts.ts";
import { plainEditorSettings } from "./still-window.ts";

const root = join(import.meta.dirname, "..", "..");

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
  /** If true, webviews run outside the window's process, as on a desktop. No security policy is enforced then. */
  readonly isolatesWebviews?: boolean;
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
  #server: PooledServer;
  readonly #pool: WindowPool;
  readonly #ownsPool: boolean;
  readonly #isNewUser: boolean;
  #page: Page;
  #hasShownWebview = false;

  private constructor(context: {
    page: Page;
    home: string;
    workspace: string;
    isNewUser: boolean;
    version: VersionName;
    server: PooledServer;
    pool: WindowPool;
    ownsPool: boolean;
  }) {
    this.#page = context.page;
    this.#home = context.home;
    this.workspace = context.workspace;
    this.#isNewUser = context.isNewUser;
    this.#version = context.version;
    this.#server = context.server;
    this.#pool = context.pool;
    this.#ownsPool = context.ownsPool;
  }

  /** Without a pool, the window has a browser and a server of its own. */
  static async open(options: WorkbenchOptions, shared?: WindowPool): Promise<Workbench> {
    const { version, settings = {}, files = {}, width = 1280, height = 800 } = options;
    const { isNewUser = false, fileEvents = "linux", vsix = join(root, "raft-lab.vsix") } = options;
    const pool = shared ?? (await WindowPool.start(options.isolatesWebviews));
    const home = await mkdtemp(join(tmpdir(), "raft-lab-window-"));
    const workspace = join(home, fileEvents === "wsl" ? "mnt/c" : "", "workspace");
    await mkdir(workspace, { recursive: true });
    for (const [name, content] of Object.entries(files)) {
      await mkdir(join(workspace, name, ".."), { recursive: true });
      await writeFile(join(workspace, name), content);
    }
    const server = await pool.cleanServer(
      { version, vsix: isNewUser ? vsix : undefined, hasLaptopEvents: fileEvents !== "linux" },
      { ...(!isNewUser && { ...quietSettings, ...plainEditorSettings }), ...settings },
    );
    const page = await pool.cleanTab(server, { width, height });
    const ownsPool = shared === undefined;
    const workbench = new Workbench({
      page,
      home,
      workspace,
      isNewUser,
      version,
      server,
      pool,
      ownsPool,
    });
    await workbench.#go();
    if (options.theme !== undefined && !runsFewerCases) await workbench.theme(options.theme);
    return workbench;
  }

  /** The browser's tab with VS Code. */
  get page(): Page {
    return this.#page;
  }

  async close(): Promise<void> {
    await this.page.close();
    // The server would keep them for hours, with their clusters.
    await this.#server.killExtensionHosts();
    if (this.#ownsPool) await this.#pool.close();
    await rm(this.#home, { recursive: true, force: true, maxRetries: 5 });
  }

  /**
   * Runs Developer: Reload Window: a new extension host, the same workspace. A browser sometimes leaves the
   * page before it has told the old host to end, and the cluster there runs on. `startCluster` then
   * chooses Stop It and Start Here, as a user would.
   */
  async reload(): Promise<void> {
    const loaded = this.page.waitForEvent("load");
    await this.palette("Developer: Reload Window");
    await loaded;
    await this.#ready();
  }

  /** Crashes the browser's tab, and opens the workspace in a new one. The old extension host runs on. */
  async crashTab(): Promise<void> {
    const old = this.page;
    const viewport = old.viewportSize() ?? assert.fail("the tab has no size");
    const crashed = old.waitForEvent("crash");
    // The tab cannot answer this.
    (await old.context().newCDPSession(old)).send("Page.crash").catch(() => {});
    await crashed;
    await old.close();
    this.#page = await this.#pool.cleanTab(this.#server, viewport);
    await this.#go();
  }

  /** Closes the tab, restarts the server on another port, and opens the workspace there. */
  async restartServer(): Promise<void> {
    const viewport = this.page.viewportSize() ?? assert.fail("the tab has no size");
    await this.page.close();
    this.#server = await this.#pool.restartServer(this.#server);
    this.#page = await this.#pool.cleanTab(this.#server, viewport);
    await this.#go();
  }

  /** Kills the extension host, so that it can write nothing more, and loads the window again. */
  async killExtensionHost(): Promise<void> {
    await this.#server.killExtensionHosts();
    await this.#go();
  }

  /** Runs a command by its title in the palette, as a user does. The command must be enabled already. */
  async palette(title: string): Promise<void> {
    await openQuickAccess(this.page, `>${title}`);
    await this.choose(title);
  }

  /** Runs a command by its title under Raft Lab: More…. */
  async more(title: string): Promise<void> {
    await this.palette("Raft Lab: More…");
    await this.page
      .locator('.quick-input-widget [placeholder^="Type to search"]:focus')
      .fill(title);
    await this.choose(title);
  }

  /** Starts a cluster in the folder of the workspace. If one of this size is there, starts all its nodes. */
  async startCluster(nodes: number): Promise<void> {
    const size = nodes === 1 ? "1 node" : `${nodes} nodes`;
    await this.palette("Raft Lab: Start Raft Cluster");
    const offered = await until("the question of the start", async () => {
      const text = (await listedRows(this.page)).map((row) => row.text).join();
      return text.includes("Start Over…") || text.includes("Other…") ? text : undefined;
    });
    if (offered.includes(size)) {
      await this.choose(offered.includes("Start Every Node") ? "Start Every Node" : size);
    } else {
      if (offered.includes("Start Over…")) await this.choose("Start Over…");
      await this.choose("Other…");
      await this.choose(size);
    }
    await untilContext(this.page, "raftLab.running");
  }

  /** Makes the panel the active editor. It waits for the focus, which would otherwise close the next list. */
  async showPanel(): Promise<void> {
    const hasText = "Raft Cluster";
    const tab = this.page.locator(".editor-group-container.active .tab.active", { hasText });
    if (await tab.isVisible()) return;
    await this.palette("Raft Lab: Show Cluster Panel");
    await tab.waitFor();
    await this.panel();
    await untilKeysArrive(this.page);
  }

  /** Waits until the cluster has closed its files, so that another one can start. */
  async untilStopped(): Promise<void> {
    await untilContext(this.page, "raftLab.running", false);
    await untilContext(this.page, "raftLab.busy", false);
  }

  /** Chooses the row of a quick pick that holds `text`. */
  choose(text: string): Promise<void> {
    return chooseRow(this.page, text);
  }

  /** Types into the input box that VS Code shows, and accepts. */
  answer(text: string): Promise<void> {
    return answerInput(this.page, text);
  }

  /** Saves a file in the workspace with VS Code's dialog, and waits until the file exists. */
  async saveAs(name: string): Promise<void> {
    await choosePath(this.page, this.workspace, name);
    await until(`${name} to be saved`, () => existsSync(join(this.workspace, name)) || undefined);
  }

  async press(...keys: readonly string[]): Promise<void> {
    for (const key of keys) await this.page.keyboard.press(key);
  }

  /** Opens a file of the workspace with Quick Open. The title of its tab is the file's name, or `title`. */
  async openFile(name: string, title = basename(name)): Promise<void> {
    const tab = this.page.locator(
      ".editor-group-container.active > .title :is(.tab.active, .title-label)",
      { hasText: title },
    );
    // Uses the whole path, because the server of 1.105 has no program that searches for file names.
    await openQuickAccess(this.page, join(this.workspace, name));
    await this.choose(basename(name));
    await tab.waitFor();
    await untilKeysArrive(this.page);
  }

  /** Changes the theme as a user does, and waits until the workbench shows it. */
  async theme(name: ThemeName): Promise<void> {
    const classes = { dark: "vs-dark", light: "vs", "hc-dark": "hc-black", "hc-light": "hc-light" };
    const dressed = this.page.locator(`.monaco-workbench.${classes[name]}`);
    await this.palette("Preferences: Color Theme");
    await this.page.getByPlaceholder("Select Color Theme").fill(themes[name]);
    await this.choose(themes[name]);
    await dressed.waitFor();
    await this.page.waitForTimeout(400);
  }

  /** Waits for the page of the cluster panel. */
  async panel(): Promise<Frame> {
    return await this.#frameWith("main.stage, main.closed", "panel");
  }

  /** Waits until the panel shows an element. Its page may load anew meanwhile, because a file has covered it. */
  async panelWith(selector: string): Promise<Frame> {
    return await this.#frameWith(selector, "panel");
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
      await wanted.or(next).first().waitFor();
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

  async marks(): Promise<Frame> {
    return await this.#frameWith(".row.submission", "marks");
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
      const shown = await until(`the page of the ${name}`, async () => {
        // VS Code puts a frame of its own around each page.
        for (const frame of this.page
          .mainFrame()
          .childFrames()
          .flatMap((around) => around.childFrames())) {
          const found = frame.locator(selector);
          if ((await found.count().catch(() => 0)) > 0) return frame;
        }
        return undefined;
      });
      if (this.#pool.isolatesWebviews && !this.#hasShownWebview)
        await assertIsolated(shown.parentFrame() ?? shown);
      this.#hasShownWebview = true;
      return shown;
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

  /** Before this, the palette lacks our commands, and VS Code still moves the focus. */
  async #ready(): Promise<void> {
    await this.page.waitForFunction(
      (marks) => marks.every((mark) => performance.getEntriesByName(mark).length > 0),
      ["code/didStartWorkbench", "code/didLoadExtensions"],
      { polling: 50 },
    );
  }
}
