import { pathInArchive } from "./archive-names.ts";
import type { ArchiveMember } from "./zip-members.ts";

const block = 512;
const longestName = 64 * 1024;

/**
 * The files in a tar archive, in the forms of POSIX and of GNU. A file can be read only until the next one is asked
 * for. `count` is called with the size of each entry before it is read, also of links and folders.
 *
 * @throws if the archive is damaged or breaks off
 */
export async function* tarMembers(
  pieces: AsyncIterator<Uint8Array>,
  count: (bytes: number) => void,
): AsyncGenerator<ArchiveMember> {
  let rest: Uint8Array = new Uint8Array();
  let position = 0;
  async function* upTo(end: number): AsyncGenerator<Uint8Array> {
    while (position < end) {
      if (rest.length === 0) {
        const next = await pieces.next();
        if (next.done === true) throw new Error("The archive breaks off.");
        rest = next.value;
      }
      const piece = rest.subarray(0, end - position);
      [rest, position] = [rest.subarray(piece.length), position + piece.length];
      yield piece;
    }
  }
  const read = async (length: number) => {
    const parts: Buffer[] = [];
    for await (const piece of upTo(position + length)) parts.push(Buffer.from(piece));
    return Buffer.concat(parts).toString("latin1");
  };
  /** A long name is the content of an entry before that of the file. */
  let longName: string | undefined;
  for (let header = await read(block); /[^\0]/.test(header); header = await read(block)) {
    const field = (at: number, length: number) =>
      header.slice(at, at + length).split("\0")[0] ?? "";
    const [bytes, type] = [Number.parseInt(field(124, 12), 8), field(156, 1)];
    if (!(bytes >= 0) || Number.parseInt(field(148, 8), 8) !== checksumOf(header)) {
      throw new Error("The archive is damaged.");
    }
    count(bytes);
    const [end, next] = [position + bytes, position + Math.ceil(bytes / block) * block];
    if (type === "L" || type === "x") {
      const text = await read(Math.min(bytes, longestName));
      longName =
        type === "L"
          ? text.split("\0")[0]
          : /(?:^|\n)\d{1,9} path=([^\n]{1,65536})/.exec(text)?.[1];
    } else if (type !== "K") {
      const folder = field(257, 6) === "ustar" ? field(345, 155) : "";
      const name = longName ?? (folder === "" ? field(0, 100) : `${folder}/${field(0, 100)}`);
      longName = undefined;
      // `tar -P` keeps the slash in front of /var/log.
      const path = pathInArchive(Buffer.from(name.replace(/^\//, ""), "latin1"), false);
      if (type === "0" || type === "")
        yield { path, bytes, obstacle: null, pieces: () => upTo(end) };
    }
    for await (const skipped of upTo(next)) void skipped;
  }
  // The checksum of gzip comes after the blocks of zeros. They are some kilobytes, so more is not unpacked.
  for (let more = 0; more < 8 && (await pieces.next()).done !== true;) more++;
}

/** The field of the checksum itself counts as spaces. */
function checksumOf(header: string): number {
  const bytes = Buffer.from(header, "latin1").fill(" ", 148, 156);
  return bytes.reduce((sum, byte) => sum + byte, 0);
}
