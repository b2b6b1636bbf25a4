import { basename, join } from "node:path";
import {
  entryLogsIn,
  entryLogsOfNodeFolders,
  examineFile,
  hasOwnCluster,
} from "../../sources/node-files/disk/index.ts";
import { fileKindOfName, formatDetectionBytes, groupLogs } from "../../sources/file-text/index.ts";
import { QuietFiles, type QuietTiming } from "./quiet-files.ts";

/** What a look at a file has shown. A short file `mayBecomeLog`, so a change is worth another look. */
type Examined = "log" | "mayBecomeLog" | "other";

/** Repeats the search of `check` for logs of entries. The folder may be /var/log, so each file is opened rarely. */
export class EntryLogSearch {
  readonly #path: string;
  readonly #examined = new Map<string, Examined>();
  /** The files that have changed since they were opened. */
  readonly #changed = new Set<string>();
  readonly #quiet: QuietFiles;
  #isFirstLook = true;

  constructor(path: string, timing: QuietTiming) {
    this.#path = path;
    this.#quiet = new QuietFiles(path, timing);
  }

  /** The logs that lie there now. Subfolders are searched again only for an open log in one of them. Never rejects. */
  async next(isOneCluster: boolean, open: readonly string[]): Promise<readonly string[]> {
    const isLog = async (file: string) =>
      open.includes(file) || (await this.#examine(file, isOneCluster)) === "log";
    const found = [...(await entryLogsIn(this.#path, "", isLog))];
    const searchesBelow =
      open.some((file) => file.includes("/")) || (this.#isFirstLook && !hasOwnCluster(found));
    this.#isFirstLook = false;
    const takesAnyFolder = isOneCluster && found.length === 0;
    if (searchesBelow)
      found.push(...(await entryLogsOfNodeFolders(this.#path, takesAnyFolder, isLog)));
    // A neighbour of an open log may get its first entry later, without a file event.
    const groups = groupLogs([...new Set([...open, ...this.#examined.keys()])], (file) => file);
    const neighbours = groups.filter(({ logs }) => logs.some((file) => open.includes(file)));
    return [...found, ...neighbours.flatMap(({ logs }) => logs)];
  }

  async #examine(file: string, isOneCluster: boolean): Promise<Examined | undefined> {
    const known = this.#examined.get(file);
    if (known !== undefined || fileKindOfName(basename(file)) === "log") return known;
    if (this.#changed.has(file) && (await this.#quiet.waitMillis(file)) > 0) return undefined;
    this.#changed.delete(file);
    const found = await examineFile(join(this.#path, file), isOneCluster).catch(() => null);
    // An empty file is opened again even if its event is lost.
    if (found?.start.length === 0) return undefined;
    const isShort = found === null || found.start.length < formatDetectionBytes;
    const examined = found?.isLog === true ? "log" : isShort ? "mayBecomeLog" : "other";
    this.#examined.set(file, examined);
    return examined;
  }

  changed(file: string): void {
    if (this.#examined.get(file) !== "mayBecomeLog") return;
    this.#examined.delete(file);
    this.#changed.add(file);
  }

  reset(): void {
    this.#examined.clear();
    this.#changed.clear();
    this.#isFirstLook = true;
  }
}
