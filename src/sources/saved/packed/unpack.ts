import { TimeSlicer } from "../../../platform/index.ts";

/** Why packed data cannot be read, as a whole sentence. */
export class CannotUnpack extends Error {
  override readonly name = "CannotUnpack";
}

/** Bytes in the form in which they stand in a report or in a web page. */
export interface PackedBytes {
  /** The size after unpacking, as the file declares it. */
  readonly bytes: number;
  /** The bytes as gzip, in base64. */
  readonly gzip: string;
}

/**
 * Stops at the first byte too many, so that a small file cannot fill the memory. The caller has checked the
 * declared size. The promise rejects only if `signal` aborts.
 */
export async function unpackBytes(
  { bytes, gzip }: PackedBytes,
  signal?: AbortSignal,
): Promise<Uint8Array | "damaged" | "larger"> {
  const whole = new Uint8Array(bytes);
  let filled = 0;
  const reader = decoded(gzip).pipeThrough<Uint8Array>(new DecompressionStream("gzip")).getReader();
  try {
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
      signal?.throwIfAborted();
      if (filled + piece.value.length > bytes) return "larger";
      whole.set(piece.value, filled);
      filled += piece.value.length;
    }
    return filled < bytes ? "damaged" : whole;
  } catch {
    signal?.throwIfAborted();
    return "damaged";
  } finally {
    await reader.cancel().catch(() => {});
  }
}

/** A browser unpacks each piece whole, and gzip can make it a thousand times as large. */
const pieceLength = 16 * 1024;

/** Decodes base64 piece by piece. An editor may have broken its lines. */
function decoded(base64: string): ReadableStream<Uint8Array<ArrayBuffer>> {
  const slicer = new TimeSlicer();
  let [at, rest] = [0, ""];
  return new ReadableStream({
    async pull(stream) {
      let binary = "";
      while (binary === "" && at < base64.length) {
        if (slicer.isOver) await slicer.rest();
        const text = rest + base64.slice(at, at + pieceLength).replace(/\s/g, "");
        at += pieceLength;
        const end = at < base64.length ? text.length - (text.length % 4) : text.length;
        [binary, rest] = [atob(text.slice(0, end)), text.slice(end)];
      }
      if (binary === "") return stream.close();
      const piece = new Uint8Array(binary.length);
      for (let index = 0; index < piece.length; index++) piece[index] = binary.charCodeAt(index);
      stream.enqueue(piece);
    },
  });
}
