import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BrowserContext, Page, ViewportSize } from "playwright-core";
import { launchChromiumWithProfile } from "../../tools/setup/chromium.mjs";
import { withLaptopFileEvents } from "../../tools/testing/file-events.mjs";
import {
  installExtension,
  prepareServer,
  startServer,
  type RunningServer,
  type VersionName,
} from "../../tools/start/vscode-server.mjs";
import { isolateWebviews, isolatingBrowserOptions } from "./isolated-webviews.ts";
import { recordContexts } from "./window-contexts.ts";
import { keepStill } from "./still-window.ts";

/** Windows can share a server if they agree in all of this. */
export interface ServerOptions {
  readonly version: VersionName;
  /** The package to install. Without one, the server loads the extension under development. */
  readonly vsix: string | undefined;
  readonly hasLaptopEvents: boolean;
}

export interface PooledServer extends RunningServer {
  /** Holds the settings, the logs and what extensions store. */
  readonly userData: string;
  readonly startAgain: () => Promise<PooledServer>;
}

/**
 * One browser and the servers for windows that open one after the other. The browser has a profile on disk, because
 * only then does it keep VS Code's 20 MB of scripts, and their compiled code, for the next window.
 */
export class WindowPool {
  readonly isolatesWebviews: boolean;
  readonly #home: string;
  readonly #browser: BrowserContext;
  readonly #servers = new Map<string, PooledServer>();

  private constructor(home: string, browser: BrowserContext, isolatesWebviews: boolean) {
    this.isolatesWebviews = isolatesWebviews;
    this.#home = home;
    this.#browser = browser;
  }

  static async start(isolatesWebviews = false): Promise<WindowPool> {
    const home = await mkdtemp(join(tmpdir(), "raft-lab-pool-"));
    const browser = await launchChromiumWithProfile(join(home, "browser"), {
      locale: "en-US",
      ...(isolatesWebviews && isolatingBrowserOptions),
    });
    browser.setDefaultTimeout(60_000);
    return new WindowPool(home, browser, isolatesWebviews);
  }

  async close(): Promise<void> {
    const stopping = [...this.#servers.values()].map((server) => server.stop());
    await Promise.all([this.#browser.close(), ...stopping]);
    await rm(this.#home, { recursive: true, force: true, maxRetries: 5 });
  }

  /** A server with exactly these settings, and with nothing that an earlier window has stored. */
  async cleanServer(options: ServerOptions, settings: object): Promise<PooledServer> {
    const key = JSON.stringify(options);
    const server = this.#servers.get(key) ?? (await this.#startServer(options));
    this.#servers.set(key, server);
    for (const stored of ["Machine/settings.json", "User/globalStorage/raft-lab.raft-lab"]) {
      await rm(join(server.userData, stored), { recursive: true, force: true });
    }
    await writeFile(join(server.userData, "User/settings.json"), JSON.stringify(settings));
    return server;
  }

  /** Ends a server, and starts it again with its data, as `npm start` does. It then has another port. */
  async restartServer(old: PooledServer): Promise<PooledServer> {
    const [key] = [...this.#servers].find(([, server]) => server === old) ?? assert.fail();
    await old.stop();
    const server = await old.startAgain();
    this.#servers.set(key, server);
    return server.port === old.port ? this.restartServer(server) : server;
  }

  /** An empty tab, in which VS Code remembers nothing. The server's earlier tabs must be closed. */
  async cleanTab(server: PooledServer, size: ViewportSize): Promise<Page> {
    const page = await this.#browser.newPage();
    await page.setViewportSize(size);
    await keepStill(page);
    await recordContexts(page);
    if (this.isolatesWebviews) await isolateWebviews(page, server);
    await this.#browser.clearPermissions();
    const session = await this.#browser.newCDPSession(page);
    await session.send("Storage.clearDataForOrigin", {
      origin: new URL(server.address()).origin,
      storageTypes: "indexeddb,local_storage",
    });
    await session.detach();
    return page;
  }

  async #startServer({ version, vsix, hasLaptopEvents }: ServerOptions): Promise<PooledServer> {
    const dataFolder = join(this.#home, `server-${this.#servers.size}`);
    await mkdir(dataFolder, { recursive: true });
    const { node: own } = await prepareServer(version);
    const [node] = await Promise.all([
      hasLaptopEvents ? withLaptopFileEvents(own, dataFolder) : own,
      vsix === undefined ? undefined : installExtension({ version, dataFolder, vsix }),
    ]);
    const development = vsix === undefined;
    const startAgain = async (): Promise<PooledServer> => {
      const server = await startServer({
        version,
        dataFolder,
        node,
        development,
        isForTests: true,
      });
      return { ...server, userData: join(dataFolder, "data"), startAgain };
    };
    return startAgain();
  }
}
