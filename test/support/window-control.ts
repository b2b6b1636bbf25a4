/**
 * Lets a test in the extension host use the window around it.
 *
 * The tests run inside VS Code and cannot reach its window, but the launcher can. A test writes its request
 * as a file into the folder that RAFT_LAB_RIG names, and the launcher answers with another file there.
 * test/vscode/window.mjs is the launcher's side.
 */
import { access, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { runsFewerCases } from "./case-count.ts";

/**
 * `selector` is a selector of Playwright. The launcher looks for it in the workbench first, then in the
 * webviews.
 */
export type WindowRequest =
  | { readonly kind: "screenshot"; readonly name: string; readonly selector?: string }
  | { readonly kind: "resize"; readonly width: number; readonly height: number }
  | { readonly kind: "press"; readonly key: string }
  | { readonly kind: "type"; readonly text: string }
  | { readonly kind: "openPalette"; readonly text: string }
  | { readonly kind: "nameFile"; readonly path: string }
  | { readonly kind: "click"; readonly selector: string; readonly button?: "right" }
  | { readonly kind: "hover"; readonly selector: string }
  | { readonly kind: "texts"; readonly selector: string };

/**
 * Whether tests can use the window. They cannot when a desktop VS Code runs them, because it has no
 * launcher.
 */
export const hasWindow = process.env["RAFT_LAB_RIG"] !== undefined;

let requests = 0;

/** Takes a picture of the window, or of one part of it: out/pictures/VERSION/NAME.png. */
export async function screenshot(name: string, selector?: string): Promise<void> {
  // No test reads a picture, and each costs up to a second. A failed request still leaves one.
  if (!hasWindow || runsFewerCases) return;
  await ask({ kind: "screenshot", name, ...(selector === undefined ? {} : { selector }) });
}

/** Gives the window this size, in CSS pixels. */
export async function resize(width: number, height: number): Promise<void> {
  if (hasWindow) await ask({ kind: "resize", width, height });
}

/** Presses a key, in Playwright's notation: `F1`, `Control+Shift+P`, `Enter`. */
export async function press(key: string): Promise<void> {
  await ask({ kind: "press", key });
}

/** Types into the element that has the focus. */
export async function type(text: string): Promise<void> {
  await ask({ kind: "type", text });
}

/** Opens the palette of commands, and enters a text there. */
export async function openPalette(text: string): Promise<void> {
  await ask({ kind: "openPalette", text });
}

/** Enters a path in VS Code's file dialog. */
export async function nameFile(path: string): Promise<void> {
  await ask({ kind: "nameFile", path });
}

/** Waits for the first element that matches, and clicks it. */
export async function click(selector: string): Promise<void> {
  await ask({ kind: "click", selector });
}

/** Clicks with the right button, which opens the element's menu. */
export async function rightClick(selector: string): Promise<void> {
  await ask({ kind: "click", selector, button: "right" });
}

/** Moves the mouse over the first element that matches. */
export async function hover(selector: string): Promise<void> {
  await ask({ kind: "hover", selector });
}

/** Waits until an element matches, and returns the texts of all matching elements. */
export function texts(selector: string): Promise<readonly string[]> {
  return ask({ kind: "texts", selector });
}

async function ask(request: WindowRequest): Promise<readonly string[]> {
  const folder = process.env["RAFT_LAB_RIG"];
  if (folder === undefined) throw new Error("there is no window to ask");
  requests += 1;
  const question = join(folder, `${requests}.request`);
  const response = join(folder, `${requests}.answer`);
  // The file gets its real name when it is complete, so that the launcher never reads half a request.
  await writeFile(`${question}.partial`, JSON.stringify(request));
  await rename(`${question}.partial`, question);
  while (!(await exists(response))) await new Promise((wake) => setTimeout(wake, 25));
  const read = decodeResponse(JSON.parse(await readFile(response, "utf8")));
  await rm(response);
  if (typeof read === "string") throw new Error(`the window, asked for ${request.kind}: ${read}`);
  return read;
}

/** The texts that were asked for, or why the request failed. */
function decodeResponse(raw: unknown): readonly string[] | string {
  if (Array.isArray(raw)) return raw.map(String);
  return String(raw);
}

async function exists(path: string): Promise<boolean> {
  try {
    await access(path);
    return true;
  } catch {
    return false;
  }
}
