import { lstat, readdir } from "node:fs/promises";
import { join } from "node:path";

/** FAT, the coarsest file system in use, stores times in steps of two seconds. */
export const timeResolutionMillis = 2_000;

/** A file on disk, as far as `lstat` shows it. */
export interface FileVersion {
  /** Changes whenever the file is written or replaced. */
  readonly id: string;
  readonly bytes: number;
}

/**
 * Finds the files of a folder that have changed, by polling. File events are only a hint: a Mac reports an
 * append when the writer closes the file, and WSL below /mnt/c and network drives report nothing.
 */
export class FileVersions {
  readonly #folder: string;
  readonly #resolutionMillis: number;
  #versions = new Map<string, FileVersion>();

  /**
   * Two writes within the resolution of the disk's clock can leave the same size and time. So a file is reported
   * once more when its last write is `resolutionMillis` old. Files that only grow need none.
   */
  constructor(folder: string, resolutionMillis = 0) {
    this.#folder = folder;
    this.#resolutionMillis = resolutionMillis;
  }

  /** The version at the last scan; undefined if the file was missing. */
  of(file: string): FileVersion | undefined {
    return this.#versions.get(file);
  }

  /**
   * Returns the files that were created, changed or deleted since the last scan. `choose` gets the names in the
   * folder, and returns the files to follow.
   */
  async scan(choose: (names: readonly string[]) => Iterable<string>): Promise<readonly string[]> {
    const names = await readdir(this.#folder).catch(() => []);
    const versions = new Map<string, FileVersion>();
    const files = [...new Set(choose(names))];
    await Promise.all(
      files.map(async (file) => {
        const found = await lstat(join(this.#folder, file)).catch(() => undefined);
        if (found === undefined) return;
        const { ino, size, mtimeMs, ctimeMs } = found;
        const isRecent = Math.abs(Date.now() - mtimeMs) < this.#resolutionMillis;
        versions.set(file, { id: [ino, size, mtimeMs, ctimeMs, isRecent].join(), bytes: size });
      }),
    );
    const before = this.#versions;
    this.#versions = versions;
    const all = new Set([...versions.keys(), ...before.keys()]);
    return [...all].filter((file) => versions.get(file)?.id !== before.get(file)?.id);
  }
}
