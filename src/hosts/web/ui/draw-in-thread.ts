import type { DrawnPicture, PictureRequest } from "../../../views/pictures/index.ts";
import { embeddedScript } from "./embedded-assets.ts";

export async function drawInThread(
  requests: readonly PictureRequest[],
): Promise<readonly DrawnPicture[]> {
  const script = URL.createObjectURL(
    new Blob([embeddedScript("panel")], { type: "text/javascript" }),
  );
  const worker = new Worker(script);
  try {
    return await new Promise((resolve, reject) => {
      worker.addEventListener("message", ({ data }: MessageEvent<DrawnPicture[]>) => resolve(data));
      worker.addEventListener("error", ({ message }) => reject(new Error(message)));
      worker.postMessage(requests, []);
    });
  } finally {
    worker.terminate();
    URL.revokeObjectURL(script);
  }
}
