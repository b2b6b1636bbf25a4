// We end each line with \n. Git for Windows checks our files out with \r\n, and they must mean the same then.

/** A line that was split off at its \n, without the \r of a CRLF. */
export function withoutCr(line: string): string {
  return line.endsWith("\r") ? line.slice(0, -1) : line;
}

/** The bytes of a text, in pieces, with each CRLF turned into \n. A piece may end between the two. */
export async function* withLfEnds(
  pieces: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
): AsyncIterable<Uint8Array> {
  let isAfterCr = false;
  for await (const piece of pieces) {
    const converted = new Uint8Array(piece.length + 1);
    let length = 0;
    for (const byte of piece) {
      if (isAfterCr && byte !== lf) converted[length++] = cr;
      isAfterCr = byte === cr;
      if (!isAfterCr) converted[length++] = byte;
    }
    yield converted.subarray(0, length);
  }
  if (isAfterCr) yield Uint8Array.of(cr);
}

const [cr, lf] = [0x0d, 0x0a];
