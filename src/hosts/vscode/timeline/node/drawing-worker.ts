/**
 * Entry of the thread that draws one picture. In the extension host, drawing would block the editor, and it
 * needs the `document` of a page, for which this thread has a substitute.
 */
import { parentPort, workerData } from "node:worker_threads";
import { loadDrawing, type PictureRequest } from "../../../../views/pictures/index.ts";

async function draw(request: PictureRequest): Promise<void> {
  const drawing = await loadDrawing();
  parentPort?.postMessage(drawing.draw(request));
}

// If drawing fails, the thread fails, and the extension host gets the error.
if (parentPort !== null) void draw(workerData);
