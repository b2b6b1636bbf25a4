import type { Problem, FileNotice } from "../../sources/file-text/index.ts";
import type { FolderAnalysis, ProblemsByFile } from "../../sources/node-files/index.ts";
import type { ClosedLogTracker } from "./other-logs/closed-logs.ts";
import type { FileReader } from "./file-reader.ts";
import { hasChangedBelowEdits } from "./open-document.ts";
import { shownProblems } from "./other-logs/shown-problems.ts";

export interface ProblemListener {
  /** Reports the problems of one file, and the notice about it. A deleted file has neither. */
  checked(file: string, problems: readonly Problem[], notice: FileNotice | null): void;
  /** All files were checked. A change in one file can also change the highlighting in the others. */
  checkedAll(): void;
}

/** Reports the problems and notices of a folder, file by file. */
export class ProblemReporter {
  readonly #reader: FileReader;
  readonly #closedLogs: ClosedLogTracker | null;
  readonly #listener: ProblemListener;
  /** The next report names each of these again, or the problems of a deleted file would stay. */
  #publishedFiles = new Set<string>();

  constructor(reader: FileReader, closedLogs: ClosedLogTracker | null, listener: ProblemListener) {
    this.#reader = reader;
    this.#closedLogs = closedLogs;
    this.#listener = listener;
  }

  get publishedFiles(): ReadonlySet<string> {
    return this.#publishedFiles;
  }

  /** `isChecked` is true if the user has asked to check the folder. Then the problems of all files are shown. */
  publish(problems: ProblemsByFile, analysis: FolderAnalysis, isChecked: boolean): void {
    const { documents } = this.#reader;
    const logs = analysis.view.labLogs.filter(({ statements }) => statements.length > 0);
    const open = logs.find(({ file }) => documents.has(file));
    const isOpen = (file: string): boolean => documents.has(file);
    const checked = isChecked ? problems : shownProblems(problems, analysis, isOpen);
    const notices = new Map([...this.#reader.notices, ...(this.#closedLogs?.notices ?? [])]);
    const notice = this.#closedLogs?.notice ?? null;
    const log = open ?? logs[0];
    if (notice !== null && log !== undefined) notices.set(log.file, notice);
    for (const [file, { freshness }] of documents) {
      if (hasChangedBelowEdits(freshness))
        notices.set(file, { kind: "changedOnDisk", isChecked: freshness === "appended" });
    }
    const publishedFiles = new Set([...checked.keys(), ...notices.keys()]);
    for (const file of new Set([...publishedFiles, ...this.#publishedFiles])) {
      // The problems of the text on disk would underline the wrong lines of an edited text.
      const found = documents.get(file)?.freshness === "conflict" ? [] : (checked.get(file) ?? []);
      this.#listener.checked(file, found, notices.get(file) ?? null);
    }
    this.#publishedFiles = publishedFiles;
    this.#listener.checkedAll();
    this.#closedLogs?.compareWith(open?.file ?? (isChecked ? "" : null));
  }
}
