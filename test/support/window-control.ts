/**
 * Lets a test in the extension host use the window around it.
 *
 * The tests run inside VS Code and cannot reach its window, but the launcher can. A test sends its request
 * to the socket that RAFT_LAB_RIG names, and the launcher answers there.
 * test/vscode/window.mjs is the launcher's side.
 */
import { connect } from "node:net";
import { json } from "node:stream/consumers";
import type { ContextKey } from "../../src/hosts/vscode/ui/manifest.ts";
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
  | { readonly kind: "choose"; readonly text: string }
  | { readonly kind: "untilContext"; readonly key: ContextKey; readonly value: boolean }
  | { readonly kind: "saveAs"; readonly path: string }
  | { readonly kind: "click"; readonly selector: string; readonly button?: "right" }
  | { readonly kind: "hover"; readonly selector: string }
  | { readonly kind: "texts"; readonly selector: string };

/**
 * Whether tests can use the window. They cannot when a desktop VS Code runs them, because it has no
 * launcher.
 */
export const hasWindow = process.env["RAFT_LAB_RIG"] !== undefined;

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

/** Chooses the row of a quick pick that holds a text. */
export async function choose(text: string): Promise<void> {
  await ask({ kind: "choose", text });
}

/** Waits until the window has this context. Before that, it ignores the keys that depend on it. */
export async function untilContext(key: ContextKey, value = true): Promise<void> {
  await ask({ kind: "untilContext", key, value });
}

/** Enters a path in VS Code's file dialog, and accepts it. */
export async function saveAs(path: string): Promise<void> {
  await ask({ kind: "saveAs", path });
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
  const socket = process.env["RAFT_LAB_RIG"];
  if (socket === undefined) throw new Error("there is no window to ask");
  const connection = connect(socket);
  connection.write(`${JSON.stringify(request)}\n`);
  const read = decodeResponse(await json(connection));
  if (typeof read === "string") throw new Error(`the window, asked for ${request.kind}: ${read}`);
  return read;
}

/** The texts that were asked for, or why the request failed. */
function decodeResponse(raw: unknown): readonly string[] | string {
  if (Array.isArray(raw)) return raw.map(String);
  return String(raw);
}
