import type { Drawing } from "./drawing.ts";
import { installFakeDom } from "./page.ts";

export { messagesAround } from "../panel/index.ts";
export type * from "./drawing.ts";

/**
 * Draws what the panel shows, with the panel's own code.
 *
 * Call this in a thread or process of its own, because it replaces the global `document`.
 */
export async function loadDrawing(): Promise<Drawing> {
  // The views of the panel need a `document` as soon as they are loaded.
  installFakeDom();
  const { drawPicture } = await import("./view/entry.js");
  return { draw: drawPicture };
}
