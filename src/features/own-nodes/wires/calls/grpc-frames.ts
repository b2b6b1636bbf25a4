import { promisify } from "node:util";
import { unzip } from "node:zlib";
import { messageBytesLimit } from "../../wire.ts";

/** A message of gRPC begins with a byte that says whether it is compressed, and four bytes of length. */
const headBytes = 5;

/** Cuts the bytes of a call into its messages. */
export class GrpcFrameSplitter {
  #chunks: Buffer[] = [];
  #length = 0;
  #needed = headBytes;

  /** The messages that this chunk completes, each with its head. Undefined if one is too large. */
  take(chunk: Buffer): readonly Buffer[] | undefined {
    this.#chunks.push(chunk);
    this.#length += chunk.length;
    if (this.#length < this.#needed) return [];
    const frames: Buffer[] = [];
    let rest = Buffer.concat(this.#chunks);
    for (;;) {
      this.#needed = headBytes + (rest.length < headBytes ? 0 : rest.readUInt32BE(1));
      if (this.#needed > headBytes + messageBytesLimit) return undefined;
      if (rest.length < this.#needed) break;
      frames.push(rest.subarray(0, this.#needed));
      rest = rest.subarray(this.#needed);
    }
    this.#chunks = [rest];
    this.#length = rest.length;
    return frames;
  }
}

export function grpcFrameOf(message: Uint8Array): Buffer {
  const head = Buffer.alloc(headBytes);
  head.writeUInt32BE(message.length, 1);
  return Buffer.concat([head, message]);
}

/** The message in a frame. Undefined if it is compressed in a way that we cannot undo. */
export async function messageInFrame(frame: Buffer): Promise<Buffer | undefined> {
  const message = frame.subarray(headBytes);
  return frame[0] === 0 ? message : unzipped(message);
}

/** Undoes gzip or deflate. Undefined if the bytes are neither, or grow beyond the limit of a message. */
export function unzipped(bytes: Buffer): Promise<Buffer | undefined> {
  return promisify(unzip)(bytes, { maxOutputLength: messageBytesLimit }).catch(() => undefined);
}
