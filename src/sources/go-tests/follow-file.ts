import { open } from "node:fs/promises";
import { setImmediate, setTimeout } from "node:timers/promises";

const pieceLength = 256 * 1024;
/** How long we wait before we read again, if the file has not grown. */
const pauseMillis = 25;
/** After this time, reading pauses so that the process can do its other work. */
const sliceMillis = 8;

/**
 * Reads a file while another process writes it, until `isOver` is true and the file ends. `take` reads
 * one piece in small steps. `caughtUp` is called each time a read has reached the end of the file. A busy
 * writer may never leave the file idle. `rest` can hold the reading back between two steps.
 */
export async function followFile(
  path: string,
  isOver: () => boolean,
  take: (piece: Buffer) => Iterable<void>,
  caughtUp: (isIdle: boolean) => void,
  rest: () => Promise<void> | undefined = () => undefined,
): Promise<void> {
  const file = await open(path, "r");
  try {
    for (let at = 0; ;) {
      // Ask before reading. Otherwise we would miss what is written between reading and asking.
      const wasOver = isOver();
      const { bytesRead, buffer } = await file.read(
        Buffer.allocUnsafe(pieceLength),
        0,
        pieceLength,
        at,
      );
      if (bytesRead === 0) {
        if (wasOver) return;
        caughtUp(true);
        await setTimeout(pauseMillis);
        continue;
      }
      at += bytesRead;
      let begin = performance.now();
      for (const _ of take(buffer.subarray(0, bytesRead))) {
        const resting = rest();
        if (resting === undefined && performance.now() - begin < sliceMillis) continue;
        await (resting ?? setImmediate());
        begin = performance.now();
      }
      if (bytesRead < pieceLength) caughtUp(false);
    }
  } finally {
    await file.close();
  }
}
