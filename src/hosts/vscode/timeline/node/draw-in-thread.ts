import { once } from "node:events";
import { Worker } from "node:worker_threads";
import type { DrawnPicture, PictureRequest } from "../../../../views/pictures/index.ts";

/** Draws a picture in a thread of its own. `module` is the path of the thread's code. */
export async function drawInThread(module: string, request: PictureRequest): Promise<DrawnPicture> {
  const worker = new Worker(module, { workerData: request });
  try {
    // Rejects if the thread fails.
    const [picture]: DrawnPicture[] = await once(worker, "message");
    if (picture === undefined) throw new Error("the thread has drawn nothing");
    return picture;
  } finally {
    await worker.terminate();
  }
}
