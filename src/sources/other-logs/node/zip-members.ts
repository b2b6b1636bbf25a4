import { ArchiveNames } from "./archive-names.ts";

/** A file in a zip or in a tar archive. */
export interface ArchiveMember {
  /** Names the file also if it has no `path`. It is only shown, and never used as a path. */
  readonly name: string;
  /** With slashes. Undefined for a path that leads out of the archive. */
  readonly path: string | undefined;
  /** The size after unpacking. `pieces` fails as soon as the file turns out to be larger. */
  readonly bytes: number;
  /** Why the file cannot be unpacked; null if it can. */
  readonly obstacle: "password" | "method" | "link" | null;
  readonly pieces: () => AsyncIterable<Uint8Array>;
}

export interface ZipMembers {
  /** The number of files and folders, which is known before they are listed. */
  readonly count: number;
  readonly list: () => Promise<readonly ArchiveMember[]>;
  readonly close: () => void;
}

const options = { decodeStrings: false, autoClose: false } as const;
const utf8Flag = 0x800;

/**
 * Opens a zip by its path or its bytes. Nothing is unpacked to disk, and a file is unpacked only when it is read.
 *
 * @throws if the zip is damaged
 */
export async function zipMembers(source: string | Buffer): Promise<ZipMembers> {
  const { default: yauzl } = await import("yauzl");
  const zip = await (typeof source === "string"
    ? yauzl.openPromise(source, options)
    : yauzl.fromBufferPromise(source, options));
  const list = async () => {
    const members: ArchiveMember[] = [];
    const names = new ArchiveNames();
    for await (const entry of zip.eachEntry()) {
      const isUtf8 = (entry.generalPurposeBitFlag & utf8Flag) !== 0;
      const { name, path } = names.decode(entry.fileName, isUtf8);
      if (path?.endsWith("/") === true) continue;
      members.push({
        name,
        path,
        bytes: entry.uncompressedSize,
        obstacle: entry.isEncrypted() ? "password" : entry.canDecodeFileData() ? null : "method",
        async *pieces() {
          yield* await zip.openReadStreamPromise(entry);
        },
      });
    }
    return members;
  };
  return { count: zip.entryCount, list, close: () => zip.close() };
}
