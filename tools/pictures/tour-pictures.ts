/**
 * Takes a picture of the landing page and of every beat of the tour, on a laptop and on a phone, light and dark.
 * They go to out/pictures/newest/tour. Look at all of them after a change to the tour or to its picture.
 */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { launchChromium } from "../setup/chromium.mjs";
import { webPage } from "../build/web-page.ts";

const folder = join(import.meta.dirname, "../../out/pictures/newest/tour");
const file = join(folder, "raft-lab.html");
const viewports = [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
];

await rm(folder, { recursive: true, force: true });
await mkdir(folder, { recursive: true });
await writeFile(file, await webPage());
const browser = await launchChromium();
try {
  for (const viewport of viewports) {
    for (const colorScheme of ["light", "dark"] as const) {
      const hasTouch = viewport.width < viewport.height;
      const page = await browser.newPage({
        viewport,
        colorScheme,
        hasTouch,
        reducedMotion: "reduce",
      });
      await takeTour(page, join(folder, `${viewport.width}-${colorScheme}`));
      await page.close();
    }
  }
} finally {
  await browser.close();
}

/** The reader always guesses the first choice. */
async function takeTour(page: Page, into: string): Promise<void> {
  const panel = page.frameLocator("iframe").first();
  const take = (beat: number) =>
    page.screenshot({ path: join(into, `${String(beat).padStart(2, "0")}.png`) });
  await page.goto(pathToFileURL(file).href);
  await panel.locator(".sketch-pointer").waitFor();
  await take(0);
  await page.locator(".door-ways .primary").click();
  for (let beat = 1; ; beat++) {
    await panel.locator(".beat-count", { hasText: new RegExp(`^${beat} of`) }).waitFor();
    await take(beat);
    if (await panel.locator(".end-page").isVisible()) return;
    const choice = panel.locator(".beat-choices > button").first();
    if (await choice.isVisible()) await choice.click();
    // A link jumps to the beat, and the open tour keeps the guesses.
    await page.goto(`${pathToFileURL(file).href}#beat=${beat + 1}`);
  }
}
