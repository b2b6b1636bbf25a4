/** Films the README's animation in a real VS Code: a cluster starts, its leader crashes, and an entry is stored. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Frame, Page } from "playwright-core";
import { until } from "../test/support/until.ts";
import { Workbench } from "../test/support/workbench.ts";
import { root, runQuietly } from "./npm.mjs";

interface Shot {
  readonly png: Buffer;
  /** How long it is shown. */
  readonly seconds: number;
}

/** Only the panel and the editor are in the picture, so that it fits on the README's first screen. */
const settings = {
  "workbench.activityBar.location": "hidden",
  "workbench.layoutControl.enabled": false,
  "window.commandCenter": false,
  "window.menuBarVisibility": "hidden",
  "breadcrumbs.enabled": false,
  "editor.minimap.enabled": false,
  "editor.scrollbar.horizontal": "hidden",
  "editor.scrollbar.vertical": "hidden",
};

const width = 1100;
const vscode = await Workbench.open({
  version: "newest",
  theme: "dark",
  settings,
  width,
  height: 560,
});
try {
  await writeGif(await filmLab(vscode.page), "media/readme/lab.gif");
} finally {
  await vscode.close();
}

/** Between the scenes, the window is arranged while the camera is off. */
async function filmLab(page: Page): Promise<readonly Shot[]> {
  await vscode.palette("View: Close Primary Side Bar");
  await vscode.palette("Raft Lab: Show Cluster Panel");
  const panel = await vscode.panel();
  await sleep(2000);
  const start = await film(page, async () => {
    await command("Start Raft Cluster");
    await choose("3 nodes");
  });
  await page.locator(".part.sidebar").waitFor();
  await vscode.press("Control+b");
  await page.locator(".part.sidebar").waitFor({ state: "hidden" });
  await sleep(400);
  const lab = await film(page, async () => {
    const first = await leaderWith(panel, 1);
    await command("Crash Node");
    await choose(first);
    const second = await leaderWith(panel, 2);
    await command("Submit Entry");
    await type("x=1");
    await leaderWith(panel, 3);
    await command("Open Replicated Log");
    await choose(second);
  });
  await moveLogAside(page);
  const end = await film(page, () => sleep(4000));
  // A reader who has turned animations off sees only the first picture, so the end is shown first.
  const cover = end.slice(-1).map(({ png }) => ({ png, seconds: 1 }));
  return [...cover, ...start, ...lab, ...end];
}

async function moveLogAside(page: Page): Promise<void> {
  await page.locator(".view-line", { hasText: '"x"' }).waitFor();
  await vscode.palette("View: Move Editor into Next Group");
  await sleep(1000);
  await page.mouse.move(width / 2, 15);
  await page.mouse.down();
  await page.mouse.move(width - 380, 15, { steps: 4 });
  await page.mouse.up();
  await page.mouse.move(width - 100, 400);
  await sleep(3000);
}

async function command(title: string): Promise<void> {
  await vscode.press("F1");
  await type(title);
}

/** Types at a pace that a reader can follow. */
async function type(text: string): Promise<void> {
  await vscode.page
    .locator(".quick-input-widget input:focus")
    .pressSequentially(text, { delay: 20 });
  await sleep(700);
  await vscode.press("Enter");
  await sleep(300);
}

async function choose(row: string): Promise<void> {
  await sleep(700);
  await vscode.choose(row);
  // The pointer is not filmed, but a button under it would light up.
  await vscode.page.mouse.move(width - 200, 15);
}

/** Waits until a leader has committed up to this index, shows that for a moment, and answers its name. */
async function leaderWith(panel: Frame, index: number): Promise<string> {
  await panel
    .locator(`.ring [aria-label*=", leader"][aria-label$="committed up to ${index}"]`)
    .waitFor();
  const leader = await until("a leader", async () => {
    return /^(node\d) leads/.exec(await panel.locator(".say").first().innerText())?.[1];
  });
  await sleep(1000);
  return leader;
}

async function film(page: Page, act: () => Promise<void>): Promise<readonly Shot[]> {
  const frames: { png: Buffer; millis: number }[] = [];
  const camera = await page.context().newCDPSession(page);
  camera.on("Page.screencastFrame", ({ data, sessionId }) => {
    frames.push({ png: Buffer.from(data, "base64"), millis: performance.now() });
    // The last frame may come after the camera is off.
    camera.send("Page.screencastFrameAck", { sessionId }).catch(() => {});
  });
  await camera.send("Page.startScreencast", { format: "png", everyNthFrame: 2 });
  await act();
  await camera.detach();
  const end = performance.now();
  return frames.map(({ png, millis }, at) => ({
    png,
    seconds: ((frames[at + 1]?.millis ?? end) - millis) / 1000,
  }));
}

async function writeGif(shots: readonly Shot[], file: string): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-film-"));
  try {
    const list: string[] = [];
    for (const [at, { png, seconds }] of shots.entries()) {
      await writeFile(join(folder, `${at}.png`), png);
      list.push(`file ${at}.png`, `duration ${seconds.toFixed(3)}`);
    }
    await writeFile(join(folder, "list.txt"), list.join("\n"));
    const filter = "fps=10,split[a][b];[a]palettegen[colours];[b][colours]paletteuse=dither=none";
    const words = ["-y", "-f", "concat", "-i", "list.txt", "-vf", filter, join(root, file)];
    await runQuietly("ffmpeg", words, { cwd: folder });
  } finally {
    await rm(folder, { recursive: true });
  }
}
