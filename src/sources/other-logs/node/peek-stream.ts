import { formatDetectionBytes } from "../../file-text/index.ts";

export interface PeekedStream {
  /** The first bytes: at least `formatDetectionBytes`, if there are so many. */
  readonly start: Buffer;
  /** All pieces, from the first one on. An error of the source is thrown here, where it occurred. */
  readonly all: AsyncIterable<Uint8Array>;
  /** Ends the source, if `all` is not read. */
  readonly close: () => Promise<unknown>;
}

/** Shows how a stream begins, which can be read only once. */
export async function peekStream(pieces: AsyncIterable<Uint8Array>): Promise<PeekedStream> {
  const source = pieces[Symbol.asyncIterator]();
  let start = Buffer.alloc(0);
  let next = source.next();
  for (; start.length < formatDetectionBytes; next = source.next()) {
    const step = await next.catch(() => null);
    if (step === null || step.done === true) break;
    start = Buffer.concat([start, step.value]);
  }
  next.catch(() => {});
  const close = async () => source.return?.();
  async function* all(): AsyncGenerator<Uint8Array> {
    try {
      if (start.length > 0) yield start;
      for (let step = await next; step.done !== true; step = await source.next()) yield step.value;
    } finally {
      await close();
    }
  }
  return { start, all: all(), close };
}
