import type { Job } from "../../../platform/node/index.ts";
import {
  loadPictureRenderer,
  type DrawnPicture,
  type PictureRequest,
} from "../../../views/pictures/index.ts";

/** Draws one picture. It needs a thread of its own, because drawing replaces the global `document`. */
export const drawingJob: Job<PictureRequest, never, DrawnPicture> = async (request) =>
  (await loadPictureRenderer()).draw(request);
