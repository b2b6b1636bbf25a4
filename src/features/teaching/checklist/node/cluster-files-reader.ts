import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import {
  fileKindOfName,
  withLineFeeds,
  type UndecodedBytes,
} from "../../../../sources/file-text/index.ts";
import { FolderWals } from "../../../../sources/live/written/index.ts";
import { LabFolder, walStemsOf } from "../../../../sources/node-files/index.ts";
import {
  FileVersions,
  labFilesIn,
  readLabFile,
  timeResolutionMillis,
} from "../../../../sources/node-files/disk/index.ts";

/** Under a steady stream of entries the files never rest. Then the last reading counts. */
const maxRounds = 10;

/** The files in the folder of one of our clusters. A file is read again only when it has changed. */
export class ClusterFilesReader {
  readonly folder: string;
  #lab = new LabFolder();
  readonly #files = new Map<string, FileText>();
  readonly #versions: FileVersions;
  readonly #wals: FolderWals;
  /** Another program may hold a file for a while. Its version does not change when it is free again. */
  readonly #unread = new Set<string>();

  constructor(folder: string) {
    this.folder = folder;
    this.#versions = new FileVersions(folder, timeResolutionMillis);
    this.#wals = new FolderWals(folder);
  }

  /** The result's `analysis()` is the same object until a file changes. */
  async read(): Promise<LabFolder> {
    const { names } = await labFilesIn(this.folder);
    const scan = () => this.#versions.scan(() => names);
    const before = new Map(this.#files);
    let changed: readonly string[] = [...new Set([...this.#unread, ...(await scan())])];
    // The nodes may be running, and a log from before an entry would contradict a state from after it.
    for (let round = 1; changed.length > 0; round++) {
      for (const name of changed) await this.#readFile(name, names.includes(name));
      changed = round < maxRounds ? await scan() : [];
    }
    // Of several files that show the same, a reason names the first. So their order must not depend on their age.
    const present = names.filter((name) => this.#files.has(name));
    const hasOtherFiles = present.join("/") !== this.#lab.files.join("/");
    if (hasOtherFiles) this.#lab = new LabFolder();
    for (const name of present) {
      const file = this.#files.get(name);
      if (file !== undefined && (hasOtherFiles || !isDeepStrictEqual(file, before.get(name))))
        this.#lab.set(name, file.text, undefined, file.undecoded);
    }
    this.#lab.setWals(await this.#wals.read(walStemsOf(present)));
    return this.#lab;
  }

  async #readFile(name: string, isListed: boolean): Promise<void> {
    const read = isListed ? await readLabFile(join(this.folder, name)) : undefined;
    if (isListed && read?.kind !== "text") this.#unread.add(name);
    else this.#unread.delete(name);
    if (read?.kind !== "text") return void this.#files.delete(name);
    const text = fileKindOfName(name) === "nodeOutput" ? withLineFeeds(read.text) : read.text;
    this.#files.set(name, { text, undecoded: read.undecoded });
  }
}

interface FileText {
  readonly text: string;
  readonly undecoded: readonly UndecodedBytes[] | undefined;
}
