import { open } from "node:fs/promises";
import { setImmediate, setTimeout } from "node:timers/promises";

const pieceLength = 256 * 1024;
/**
 * How long we wait before we read again, if the file has not grown. Waking up costs CPU time, so the
 * pause grows with the time that the tests have run. Short tests still end without a noticeable delay.
 */
const pause = { minMillis: 25, maxMillis: 100, share: 0.02 };
/** After this time, reading pauses so that the process can do its other work. */
const sliceMillis = 8;

/**
 * Reads a file while another process writes it, until `isOver` is true and the file ends. `take` reads
 * one piece in small steps. `caughtUp` is called each time a read has reached the end of the file. A busy
 * writer may never leave the file idle. `rest` can hold the reading back between two steps. Once
 * `isEnough` is true, the rest is left unread. Returns whether the file was read to its end.
 */
export async function followFile(
  path: string,
  isOver: () => boolean,
  take: (piece: Buffer) => Iterable<void>,
  caughtUp: (isIdle: boolean) => void,
  rest: () => Promise<void> | undefined = () => undefined,
  isEnough: () => boolean = () => false,
): Promise<boolean> {
  const file = await open(path, "r");
  const opened = performance.now();
  const room = Buffer.allocUnsafe(pieceLength);
  try {
    for (let at = 0; ;) {
      // Ask before reading. Otherwise we would miss what is written between reading and asking.
      const wasOver = isOver();
      const { bytesRead } = await file.read(room, 0, pieceLength, at);
      if (bytesRead === 0) {
        if (wasOver) return true;
        caughtUp(true);
        const millis = pause.share * (performance.now() - opened);
        await setTimeout(Math.min(Math.max(millis, pause.minMillis), pause.maxMillis));
        continue;
      }
      if (isEnough()) return false;
      at += bytesRead;
      let begin = performance.now();
      // `take` gets a copy, because it may keep a part of the piece.
      for (const _ of take(Buffer.from(room.subarray(0, bytesRead)))) {
        const resting = rest();
        if (resting === undefined && performance.now() - begin < sliceMillis) continue;
        await (resting ?? setImmediate());
        if (isEnough()) return false;
        begin = performance.now();
      }
      if (bytesRead < pieceLength) caughtUp(false);
    }
  } finally {
    await file.close();
  }
}
