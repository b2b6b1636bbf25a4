/** Opens `raft-lab.html` in Chromium, from a disk or from a server on loopback. */
import assert from "node:assert/strict";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { after, type TestContext } from "node:test";
import { pathToFileURL } from "node:url";
import type { BrowserContextOptions, FrameLocator, Page } from "playwright-core";
import { launchChromium } from "../../../tools/setup/chromium.mjs";
import { webPage } from "../../../tools/build/web-page.ts";
import { pageTimeoutMillis } from "../preview.ts";

export const origins = ["disk", "server"] as const;
export type Origin = (typeof origins)[number];

export interface Tab {
  readonly page: Page;
  readonly panel: FrameLocator;
  readonly practice: FrameLocator;
}

/** The folder of the site. A test may put more pages into it. */
export const siteFolder = await mkdtemp(join(tmpdir(), "raft-lab-site-"));
await writeFile(join(siteFolder, "raft-lab.html"), await webPage());
const browser = await launchChromium();
// This server sends no header but the type, as the plainest host does.
const server = createServer((request, response) => {
  readFile(join(siteFolder, basename(request.url ?? ""))).then(
    (body) => response.writeHead(200, { "Content-Type": "text/html" }).end(body),
    () => response.writeHead(404).end(),
  );
});
await new Promise<void>((ready) => server.listen(0, "127.0.0.1", ready));

after(async () => {
  await browser.close();
  server.closeAllConnections();
  server.close();
  await rm(siteFolder, { recursive: true });
});

export function addressOf(origin: Origin, file = "raft-lab.html"): string {
  if (origin === "disk") return pathToFileURL(join(siteFolder, file)).href;
  const address = server.address();
  assert(address !== null && typeof address === "object");
  return `http://127.0.0.1:${address.port}/${file}`;
}

/**
 * A visitor with a browser profile of their own; each call of the result opens a tab. The test fails if a page
 * has an error, or asks for anything but itself. Only a visitor who `isNew` gets the landing page.
 */
export async function visitor(
  test: TestContext,
  { isNew = false, ...options }: BrowserContextOptions & { readonly isNew?: boolean } = {},
  expectedError?: RegExp,
): Promise<(address: string) => Promise<Tab>> {
  const profile = await browser.newContext({ viewport: { width: 1200, height: 800 }, ...options });
  profile.setDefaultTimeout(pageTimeoutMillis);
  if (!isNew) await profile.addInitScript(rememberVisit);
  const faults: string[] = [];
  const opened = new Set<string>();
  profile.on("weberror", (error) => faults.push(error.error().message));
  profile.on("console", (line) => line.type() === "error" && faults.push(line.text()));
  profile.on("request", (request) => {
    const address = request.url();
    if (!opened.has(withoutHash(address)) && !/^(?:data|blob):/.test(address)) faults.push(address);
  });
  test.after(async () => {
    await profile.close();
    assert.deepEqual(
      faults.filter((fault) => expectedError?.test(fault) !== true),
      [],
    );
  });
  return async (address) => {
    opened.add(withoutHash(address));
    const page = await profile.newPage();
    await page.goto(address);
    const frame = (title: string) => page.frameLocator(`iframe[title="${title}"]`);
    return { page, panel: frame("Raft Cluster"), practice: frame("Raft Practice") };
  };
}

/**
 * Runs before the page's script. With an empty place, the page opens on its simulation.
 *
 * It must not open `localStorage` itself. If a document does that before Chromium's main process has learnt
 * of it, it gets an empty storage that is never saved. On a busy machine, a reload then loses everything.
 */
function rememberVisit(): void {
  Storage.prototype.getItem = new Proxy(Reflect.get(Storage.prototype, "getItem"), {
    apply: (read, storage, [key]: [string]) =>
      read.call(storage, key) ?? (key === "raftLab.place" ? "" : null),
  });
}

function withoutHash(address: string): string {
  return address.split("#", 1)[0] ?? "";
}
