import type { PictureRenderer } from "./picture-renderer.ts";
import { installFakeDom } from "./fake-dom.ts";

export { messageWindow } from "../panel/index.ts";
export type * from "./picture-renderer.ts";

/**
 * Draws what the panel shows, with the panel's own code.
 *
 * Call this in a thread or process of its own, because it replaces the global `document`.
 */
export async function loadPictureRenderer(): Promise<PictureRenderer> {
  // The views of the panel need a `document` as soon as they are loaded.
  installFakeDom();
  const { drawPicture } = await import("./view/entry.js");
  return { draw: drawPicture };
}
