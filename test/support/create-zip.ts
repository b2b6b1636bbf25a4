import { crc32, deflateRawSync } from "node:zlib";

/** A file as a program puts it into a zip. */
export interface ZipEntry {
  /** The name as text, or as bytes if it is not in UTF-8. */
  readonly name: string | Buffer;
  readonly content: string | Buffer;
}

export interface ZipOptions {
  /** Whether the zip says that its names are in UTF-8. macOS does not. */
  readonly saysUtf8?: boolean;
  readonly isEncrypted?: boolean;
  /** A false size for every file, if the zip must lie about it. */
  readonly saidBytes?: number;
}

/** The bytes of a zip. `form` tells how the program that makes it differs from others. */
export function createZip(files: readonly ZipEntry[], form: ZipOptions = {}): Buffer {
  const { saysUtf8 = true, isEncrypted = false, saidBytes } = form;
  const flags = (saysUtf8 ? 0x800 : 0) | (isEncrypted ? 1 : 0);
  const bodies: Buffer[] = [];
  const directory: Buffer[] = [];
  let offset = 0;
  for (const { name, content } of files) {
    const [nameBytes, bytes] = [Buffer.from(name), Buffer.from(content)];
    const packed = deflateRawSync(bytes);
    const about = Buffer.alloc(26);
    about.writeUInt16LE(20, 0);
    about.writeUInt16LE(flags, 2);
    about.writeUInt16LE(8, 4);
    about.writeUInt32LE(crc32(bytes), 10);
    about.writeUInt32LE(packed.length, 14);
    about.writeUInt32LE(saidBytes ?? bytes.length, 18);
    about.writeUInt16LE(nameBytes.length, 22);
    const body = Buffer.concat([Buffer.from("PK\x03\x04"), about, nameBytes, packed]);
    const location = Buffer.alloc(14);
    location.writeUInt32LE(offset, 10);
    directory.push(Buffer.from("PK\x01\x02\x14\x00", "latin1"), about, location, nameBytes);
    bodies.push(body);
    offset += body.length;
  }
  const list = Buffer.concat(directory);
  const end = Buffer.alloc(18);
  end.writeUInt16LE(files.length, 4);
  end.writeUInt16LE(files.length, 6);
  end.writeUInt32LE(list.length, 8);
  end.writeUInt32LE(offset, 12);
  return Buffer.concat([...bodies, list, Buffer.from("PK\x05\x06"), end]);
}
