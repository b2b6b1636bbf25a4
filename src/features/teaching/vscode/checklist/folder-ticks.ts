import { Uri } from "vscode";
import {
  FileCache,
  readSavedTicks,
  saveTicks,
  ticksFileName,
  type SavedTicks,
} from "../../checklist/node/index.ts";

const noTicks: SavedTicks = { tour: false, seenLogs: [] };

/** The saved ticks of the cluster that the list shows. Await each call before the next one. */
export class FolderTicks {
  readonly #cache = new FileCache<SavedTicks | undefined>((ticks) => ticks !== undefined);
  /** Undefined if no file can take ticks. */
  #file: { readonly folder: string; readonly cluster: string; ticks: SavedTicks } | undefined;
  #hasStudentActed = false;

  get saved(): SavedTicks {
    return this.#file?.ticks ?? noTicks;
  }

  /** A folder without one of our clusters gets no file. */
  async read(folder: string, cluster: string | undefined): Promise<void> {
    if (cluster === undefined) return void (this.#file = undefined);
    const path = Uri.joinPath(Uri.file(folder), ticksFileName).fsPath;
    const ticks = await this.#cache.get([path], cluster, () => readSavedTicks(folder, cluster));
    this.#file = ticks && { folder, cluster, ticks };
  }

  /** Call this when the student has done something that may change a tick. */
  noteAction(): void {
    this.#hasStudentActed = true;
  }

  /** Writes only after an action. Git may have put an older file in place, and would refuse to work on a changed one. */
  async save(ticks: SavedTicks): Promise<void> {
    const file = this.#file;
    if (file === undefined || !this.#hasStudentActed) return;
    this.#hasStudentActed = false;
    if (JSON.stringify(ticks) === JSON.stringify(file.ticks)) return;
    await saveTicks(file.folder, file.cluster, ticks);
    file.ticks = ticks;
  }
}
