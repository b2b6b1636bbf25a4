import { watch, type FSWatcher } from "node:fs";
import { realpath } from "node:fs/promises";
import { isAbsolute } from "node:path";
import { setTimeout } from "node:timers/promises";
import { isLabFileName } from "../../sources/node-files/disk/index.ts";

/** The nodes write their files at almost the same time. One reading should see them all. */
const gatherMillis = 10;
const maxRestMillis = 400;

/**
 * Calls `read` as soon as the system reports that a node's file has changed. The editor's file events come
 * a third of a second later, so a new line would be shown long before its mark.
 *
 * This only saves time. If the folder cannot be watched, the poll finds the change.
 */
export class FolderWatcher {
  readonly #read: () => Promise<void>;
  #watcher: FSWatcher | undefined;
  #hasChanged = false;
  #isReading = false;
  #isClosed = false;

  /** `read` must not reject. */
  constructor(path: string, read: () => Promise<void>) {
    this.#read = read;
    this.#start(path).catch(() => this.close());
  }

  close(): void {
    this.#isClosed = true;
    this.#watcher?.close();
  }

  async #start(path: string): Promise<void> {
    // On Windows, Node can abort if it watches a short name such as RAFT-L~1.
    const folder = await realpath(path);
    if (this.#isClosed) return;
    this.#watcher = watch(folder, { persistent: false }, (_event, file) => {
      // Windows reports a deleted folder by its whole path, again and again.
      if (file !== null && isAbsolute(file)) this.close();
      else if (file === null || isLabFileName(file)) void this.#readChanges();
    });
    this.#watcher.on("error", () => this.close());
  }

  async #readChanges(): Promise<void> {
    this.#hasChanged = true;
    if (this.#isReading) return;
    this.#isReading = true;
    while (this.#hasChanged && !this.#isClosed) {
      await setTimeout(gatherMillis);
      this.#hasChanged = false;
      const start = performance.now();
      await this.#read();
      // Nodes that never stop writing must not keep a core busy.
      await setTimeout(Math.min(4 * (performance.now() - start), maxRestMillis));
    }
    this.#isReading = false;
  }
}
