import { loadPictureRenderer, type PictureRequest } from "../../../views/pictures/index.ts";

// Draws a picture in a thread, because drawing replaces the global `document`.
addEventListener("message", ({ data }: MessageEvent<PictureRequest>) => {
  loadPictureRenderer()
    .then(({ draw }) => postMessage(draw(data), {}))
    .catch(reportError);
});
