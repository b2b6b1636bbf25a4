import { TabInputText, Uri, window, type Disposable, type Memento } from "vscode";
import { nodeOfFileName } from "../../../../sources/file-text/index.ts";
import { fileNameOf } from "../../../../hosts/vscode/ui/parse-uri-or-path.ts";
import { updateProgress } from "../../../../hosts/vscode/window/node/progress-files.ts";

const key = "raftLab.seenLogs";
const maxRemembered = 100;

/** Remembers which logs of nodes the student has had in sight, however they were opened. */
export class ViewedLogs implements Disposable {
  readonly #state: Memento;
  readonly #listening: Disposable;
  #seen: readonly string[];

  constructor(state: Memento, onSeen: () => void) {
    const stored = state.get(key);
    this.#state = state;
    this.#seen = Array.isArray(stored) ? stored.map(String) : [];
    this.#listening = window.tabGroups.onDidChangeTabs(() => this.#look() && onSeen());
  }

  /** Those of these files in a folder that were in sight, or are now. */
  among(folder: string, names: readonly string[]): readonly string[] {
    this.#look();
    return names.filter((name) => this.#seen.includes(Uri.joinPath(Uri.file(folder), name).fsPath));
  }

  /** The paths of all logs that were in sight so far. */
  get paths(): readonly string[] {
    return this.#seen;
  }

  forget(paths: readonly string[]): void {
    if (paths.length > 0) this.#keep(this.#seen.filter((path) => !paths.includes(path)));
  }

  dispose(): void {
    this.#listening.dispose();
  }

  /** True if a log is in sight for the first time. */
  #look(): boolean {
    const added = window.tabGroups.all
      .flatMap(({ activeTab: tab }) => (tab?.input instanceof TabInputText ? tab.input.uri : []))
      .filter(
        (uri) => nodeOfFileName(fileNameOf(uri)) !== null && !this.#seen.includes(uri.fsPath),
      );
    if (added.length > 0) this.#keep([...this.#seen, ...added.map(({ fsPath }) => fsPath)]);
    return added.length > 0;
  }

  #keep(paths: readonly string[]): void {
    this.#seen = paths.slice(-maxRemembered);
    void updateProgress(this.#state, key, this.#seen);
  }
}
