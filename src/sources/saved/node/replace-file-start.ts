import { openRegular, readAt } from "../../../platform/node/index.ts";

const chunkBytes = 256 * 1024;

/**
 * The text of a file with another start: `start`, and then everything in the file from the position `from` on.
 *
 * The rest is copied as bytes. That is much less work for the process than to make the text again.
 */
export async function* replaceFileStart(
  start: Iterable<string>,
  path: string,
  from: number,
): AsyncGenerator<string | Buffer> {
  yield* start;
  const file = await openRegular(path, "read");
  try {
    const chunk = Buffer.allocUnsafe(chunkBytes);
    for (let position = from; ; position += chunkBytes) {
      const length = await readAt(file, position, chunk);
      yield chunk.subarray(0, length);
      if (length < chunkBytes) return;
    }
  } finally {
    await file.close();
  }
}
