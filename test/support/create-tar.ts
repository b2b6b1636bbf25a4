/** An entry of a tar archive. */
export interface TarEntry {
  readonly name: string;
  readonly content: string | Buffer;
  /** "0" is a file, "2" a symbolic link, and "L" and "x" hold the name of the next entry. */
  readonly type?: string;
  /** A false size, if the archive must lie about it. */
  readonly saidBytes?: number;
  /** Bytes that are written over the header, by their position. */
  readonly patches?: Readonly<Record<number, string>>;
}

/** The bytes of a tar archive in the form of POSIX. */
export function createTar(entries: readonly TarEntry[]): Buffer {
  const blocks = entries.flatMap(({ name, content, type = "0", saidBytes, patches = {} }) => {
    const [header, bytes] = [Buffer.alloc(512), Buffer.from(content)];
    const folderEnd = Buffer.byteLength(name) > 100 ? name.lastIndexOf("/") : -1;
    header.write(name.slice(folderEnd + 1), 0, 100);
    header.write((saidBytes ?? bytes.length).toString(8).padStart(11, "0"), 124);
    header.write(`        ${type}`, 148);
    header.write("ustar\u000000", 257);
    header.write(name.slice(0, Math.max(0, folderEnd)), 345, 155);
    for (const [at, patch] of Object.entries(patches)) header.write(patch, Number(at), "latin1");
    const sum = header.reduce((all, byte) => all + byte, 0);
    header.write(`${sum.toString(8).padStart(6, "0")}\0`, 148);
    return [header, bytes, Buffer.alloc(-bytes.length & 511)];
  });
  return Buffer.concat([...blocks, Buffer.alloc(1024)]);
}
