import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser } from "playwright-core";
import { escapeHtmlText } from "../../src/features/teaching/report/page/escape-html.ts";
import type { Screen } from "../panel/scenes/screens.ts";
import { formatChanges, type Change } from "./changes.ts";
import type { Area } from "./pixels.ts";

/** A scene that two versions show differently on one screen. */
export interface ChangedPicture {
  readonly scene: string;
  readonly screen: Screen;
  /** The changes of its visible text. */
  readonly changes: readonly Change[];
  /** The faults that only this checkout has. */
  readonly newFaults: readonly Change[];
  readonly area: Area | null;
  /** The paths begin in the gallery's folder. */
  readonly files: Readonly<Record<"before" | "now", string>>;
}

const sheetWidth = 2900;
/** A sheet holds all screens of a scene, so each picture is made smaller. */
const [thumbnailScale, maxThumbnailWidth] = [0.62, 700];

const styles = `
  body { margin: 0; background: #777; color: white; font: 14px sans-serif; }
  section { display: flex; flex-wrap: wrap; gap: 8px 24px; padding: 8px; }
  h2 { flex-basis: 100%; margin: 0; }
  p, details { margin: 8px; }
  figure { display: grid; grid-template-columns: auto auto; gap: 2px 6px; align-content: start; margin: 0; }
  figcaption { grid-column: 1 / -1; contain: inline-size; }
  a { position: relative; }
  img { display: block; max-width: 100%; }
  mark { position: absolute; outline: 1px solid magenta; outline-offset: 2px; background: none; }`;

/** Writes `index.html` with the changed scenes side by side, and a picture of each scene's part into `sheets`. */
export async function writeGallery(
  changed: readonly ChangedPicture[],
  folder: string,
  browser: Browser,
): Promise<void> {
  const byScene = Map.groupBy(changed, ({ scene }) => scene);
  const file = join(folder, "index.html");
  await writeFile(
    file,
    `<!DOCTYPE html><html lang="en"><meta charset="utf-8"><title>Changed scenes</title><style>${styles}</style>
    <p>The earlier commit is on the left. A frame surrounds the changed pixels. Click a picture for its full size.</p>
    ${[...byScene].map(([scene, pictures]) => sceneHtml(scene, pictures)).join("\n")}`,
  );
  const page = await browser.newPage({ viewport: { width: sheetWidth, height: 1000 } });
  await page.goto(pathToFileURL(file).href);
  for (const scene of byScene.keys())
    await page.locator(`#${scene}`).screenshot({ path: join(folder, "sheets", `${scene}.png`) });
}

function sceneHtml(scene: string, pictures: readonly ChangedPicture[]): string {
  const texts = formatChanges(pictures.flatMap(({ changes }) => changes));
  const details = `<details><summary>Changed texts</summary><pre>${texts.split("\n").map(escapeHtmlText).join("\n")}</pre></details>`;
  return `<section id="${scene}"><h2>${scene}</h2>${pictures.map(pairHtml).join("")}</section>${texts === "" ? "" : details}`;
}

function pairHtml({ screen, newFaults, area, files }: ChangedPicture): string {
  const width = Math.round(Math.min(maxThumbnailWidth, screen.width * thumbnailScale));
  const edges = Object.entries(area ?? {}).map(([edge, share]) => `${edge}: ${100 * share}%`);
  const frame = area === null ? "" : `<mark style="${edges.join("; ")}"></mark>`;
  const picture = (version: "before" | "now") =>
    `<a href="${files[version]}"><img src="${files[version]}" width="${width}" alt="${version}">${frame}</a>`;
  const faults = newFaults
    .flatMap(({ added }) => added)
    .map((fault) => `<br>New fault: ${escapeHtmlText(fault)}`);
  const caption = `${screen.name}, ${screen.width} × ${screen.height}: before and now${faults.join("")}`;
  return `<figure><figcaption>${caption}</figcaption>${picture("before")}${picture("now")}</figure>`;
}
