import { pipeline } from "node:stream";
import { createGunzip, createInflateRaw } from "node:zlib";

/** Reads bytes of a file. Near its end there are fewer than `length`. */
export type ReadBytes = (position: number, length: number) => Promise<Buffer>;

/**
 * The text of a file that was compressed with gzip, in pieces.
 *
 * @throws the error of zlib if the file is damaged, after all text that can be read
 */
export async function* gunzipped(read: ReadBytes, size: number): AsyncGenerator<Uint8Array> {
  let given = 0;
  try {
    // The error of either stream ends the loop.
    const unpacking = pipeline(packedPieces(read), createGunzip({ chunkSize: size }), () => {});
    for await (const piece of unpacking) {
      if (!(piece instanceof Uint8Array)) continue;
      given += piece.length;
      yield piece;
    }
  } catch (error) {
    // When zlib finds a wrong checksum, it drops the last text that it has unpacked.
    for await (const piece of unchecked(read)) {
      if (piece.length > given) yield piece.subarray(Math.max(given, 0));
      given -= piece.length;
    }
    throw error;
  }
}

async function* packedPieces(read: ReadBytes): AsyncGenerator<Uint8Array> {
  for (let position = 0; ;) {
    const piece = await read(position, 64 * 1024);
    if (piece.length === 0) return;
    position += piece.length;
    yield piece;
  }
}

/** The pieces are small, because the one with the damage is lost. */
const stepBytes = 1024;

/** Unpacks the file up to its end or to the damage, without a look at the checksum. */
async function* unchecked(read: ReadBytes): AsyncGenerator<Uint8Array> {
  const inflating = createInflateRaw({ chunkSize: stepBytes });
  const pieces: Uint8Array[] = [];
  inflating.on("data", (piece: Uint8Array) => pieces.push(piece));
  let stepEnded = (_goesOn: boolean): void => {};
  inflating.on("error", () => stepEnded(false));
  try {
    let position = await headerBytes(read);
    for (let goesOn = true; goesOn && !inflating.destroyed;) {
      const step = await read(position, stepBytes);
      if (step.length === 0) return;
      position += step.length;
      const before = inflating.bytesWritten;
      goesOn = await new Promise<boolean>((resolve) => {
        stepEnded = resolve;
        inflating.write(step, (error) => {
          resolve(error == null && inflating.bytesWritten - before === step.length);
        });
      });
      yield Buffer.concat(pieces.splice(0));
    }
  } finally {
    inflating.destroy();
  }
}

/** The length of the header, by its flags (RFC 1952, section 2.3). */
async function headerBytes(read: ReadBytes): Promise<number> {
  const header = Buffer.concat([await read(0, 128 * 1024)], 128 * 1024);
  const has = (flag: number) => (header.readUInt8(3) & flag) !== 0;
  const [checksum, extra, name, comment] = [has(2), has(4), has(8), has(16)];
  let length = extra ? 12 + header.readUInt16LE(10) : 10;
  if (name) length = header.indexOf(0, length) + 1;
  if (comment) length = header.indexOf(0, length) + 1;
  return checksum ? length + 2 : length;
}
