import type { PackedBytes } from "./unpack.ts";

export async function packBytes(pieces: Iterable<string | Uint8Array>): Promise<PackedBytes> {
  const [source, encoder] = [pieces[Symbol.iterator](), new TextEncoder()];
  let bytes = 0;
  const input = new ReadableStream<Uint8Array<ArrayBuffer>>({
    pull(stream) {
      const { done, value } = source.next();
      if (done === true) return stream.close();
      const piece = typeof value === "string" ? encoder.encode(value) : new Uint8Array(value);
      bytes += piece.length;
      stream.enqueue(piece);
    },
  });
  const reader = input.pipeThrough<Uint8Array>(new CompressionStream("gzip")).getReader();
  let [gzip, rest] = ["", ""];
  for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
    for (const byte of piece.value) rest += String.fromCharCode(byte);
    // Three bytes give four characters, so pieces of such a length can be joined.
    const end = rest.length - (rest.length % 3);
    [gzip, rest] = [gzip + btoa(rest.slice(0, end)), rest.slice(end)];
  }
  return { bytes, gzip: gzip + btoa(rest) };
}
