import { loadPictureRenderer, type PictureRequest } from "../../../views/pictures/index.ts";

// Draws pictures in a thread, because drawing replaces the global `document`.
addEventListener("message", ({ data }: MessageEvent<PictureRequest[]>) => {
  loadPictureRenderer()
    .then(({ draw }) => postMessage(data.map(draw), {}))
    .catch(reportError);
});
