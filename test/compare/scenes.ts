import { execFile } from "node:child_process";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { join, relative } from "node:path";
import { promisify } from "node:util";
import * as v from "valibot";
import { launchChromium } from "../../tools/setup/chromium.mjs";
import { faultsOnPage } from "../panel/page-faults.ts";
import { ScenePages } from "../panel/scenes/scene-pages.ts";
import { ChromiumWindow, showScene } from "../panel/scenes/scene-window.ts";
import { screensOf, type Scene } from "../panel/scenes/scenes.ts";
import type { Screen } from "../panel/scenes/screens.ts";
import { visibleLines } from "../panel/visible-lines.ts";
import { changesBetween, formatChanges } from "./changes.ts";
import { outFolder, root } from "./checkout.ts";
import { paragraphs, type Comparison, type Part, type Section } from "./part.ts";
import { differingArea } from "./pixels.ts";
import { writeGallery, type ChangedPicture } from "./scene-gallery.ts";

const folder = join(outFolder, "scenes");
/** While one window waits for a frame, the other one computes. */
const windowCount = 2;
/** A new design changes thousands of texts. */
const maxListedChanges = 40;

/** Compares the visible text and the pixels of these scenes, on each of their screens. */
export function scenesPart(scenes: readonly Scene[]): Part {
  return { name: "scenes", readsFolders: false, compare: (versions) => compare(scenes, versions) };
}

async function compare(asked: readonly Scene[], versions: Comparison): Promise<Section> {
  const { scenes = [], newer = [] } = await splitByRelease(asked, versions.before);
  await rm(folder, { recursive: true, force: true });
  await mkdir(join(folder, "pictures"), { recursive: true });
  const pages = { before: await pagesOf("before", versions), now: await pagesOf("now", versions) };
  const views = scenes.flatMap((scene) => screensOf(scene).map((screen) => ({ scene, screen })));
  // Chromium would repaint only a changed part, whose edges then depend on the frames before.
  const browser = await launchChromium({}, ["--disable-partial-raster"]);
  try {
    const results: (ChangedPicture | undefined)[] = [];
    const failures: string[] = [];
    const waiting = views.entries();
    const work = async (window: ChromiumWindow) => {
      for (const [at, { scene, screen }] of waiting) {
        if (screen === screensOf(scene)[0]) showProgress(`${at} of ${views.length}: ${scene.name}`);
        try {
          results[at] = await compareView(window, pages, scene, screen);
        } catch (error) {
          failures.push(`${scene.name} (${screen.name}): ${String(error).split("\n")[0]}`);
        }
      }
    };
    await Promise.all(Array.from({ length: windowCount }, () => work(new ChromiumWindow(browser))));
    showProgress("");
    const changed = results.filter((each) => each !== undefined);
    if (changed.length > 0) await writeGallery(changed, folder, browser);
    const compared = views.length - failures.length;
    const names = newer.map(({ name }) => name).join(", ");
    const details = paragraphs(describe(changed), names && `New since that release: ${names}.`);
    return { unit: "pictures of scenes", compared, changed: changed.length, details, failures };
  } finally {
    await browser.close();
    await rm(join(folder, "pages"), { recursive: true, force: true });
  }
}

/** The scenes that the earlier checkout can draw, and those that are newer. */
async function splitByRelease(scenes: readonly Scene[], checkout: string) {
  const manifest: unknown = JSON.parse(await readFile(join(checkout, "package.json"), "utf8"));
  const { version } = v.parse(v.object({ version: v.string() }), manifest);
  return Object.groupBy(scenes, ({ since = version }) =>
    since.localeCompare(version, "en", { numeric: true }) > 0 ? "newer" : "scenes",
  );
}

async function pagesOf(version: "before" | "now", versions: Comparison): Promise<ScenePages> {
  const cwd = versions[version];
  await promisify(execFile)(process.execPath, ["build.ts", "--command"], { cwd });
  return new ScenePages(cwd, join(folder, "pages", version));
}

/** Undefined if both versions show the same. */
async function compareView(
  window: ChromiumWindow,
  pages: Readonly<Record<"before" | "now", ScenePages>>,
  scene: Scene,
  screen: Screen,
): Promise<ChangedPicture | undefined> {
  const capture = async (version: "before" | "now") => {
    await showScene(window, await pages[version].addressOf(scene), scene, screen);
    const texts = new Map((await visibleLines(window)).map((line) => [line.textNumber, line.text]));
    const faults = await faultsOnPage(window);
    return { text: [...texts.values()].join("\n"), faults, png: await window.screenshot() };
  };
  const [before, now] = [await capture("before"), await capture("now")];
  const subject = `${scene.name} (${screen.name})`;
  const changes = changesBetween(subject, before.text, now.text);
  const newFaults = now.faults
    .filter((fault) => !before.faults.includes(fault))
    .map((fault) => ({ subject, removed: [], added: [fault] }));
  const area = await differingArea(window, before.png, now.png);
  if (changes.length + newFaults.length === 0 && area === null) return undefined;
  const save = async (version: string, png: Buffer) => {
    const path = `pictures/${scene.name}-${screen.name}-${version}.png`;
    await writeFile(join(folder, path), png);
    return path;
  };
  const files = { before: await save("before", before.png), now: await save("now", now.png) };
  return { scene: scene.name, screen, changes, newFaults, area, files };
}

function describe(changed: readonly ChangedPicture[]): string {
  if (changed.length === 0) return "";
  const names = [...new Set(changed.map(({ scene }) => scene))];
  const screensOfScene = (name: string) =>
    changed.filter(({ scene }) => scene === name).map(({ screen }) => screen.name);
  const faults = formatChanges(changed.flatMap(({ newFaults }) => newFaults));
  const texts = formatChanges(changed.flatMap(({ changes }) => changes)).split("\n\n");
  const more = texts.length - maxListedChanges;
  return paragraphs(
    faults && `New faults:\n\n${faults}`,
    texts[0] === "" ? "" : "Changed texts:",
    ...texts.slice(0, maxListedChanges),
    more > 0 ? `The page has these and ${more} rarer changes, each below its scene.` : "",
    names.map((name) => `${name}: ${screensOfScene(name).join(", ")}`).join("\n"),
    `Look at each of these scenes, in ${relative(root, join(folder, "index.html"))} or in ${relative(root, join(folder, "sheets"))}.`,
  );
}

function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001B[K${text}`);
}
