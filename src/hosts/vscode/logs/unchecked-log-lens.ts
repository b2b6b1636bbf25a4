import {
  CodeLens,
  EventEmitter,
  languages,
  Range,
  type Disposable,
  type TextDocument,
} from "vscode";
import { LensInStatusBar } from "./lens-in-status-bar.ts";

/** Says above a log that it waits for the user's Yes. Its colours and "No problems" would otherwise look like a result. */
export class UncheckedLogLens implements Disposable {
  readonly #changed = new EventEmitter<void>();
  readonly #provider: Disposable;
  readonly #status: LensInStatusBar;

  constructor(isWaiting: (document: TextDocument) => boolean) {
    const lensesOf = (document: TextDocument) => (isWaiting(document) ? [lensOf(document)] : []);
    this.#status = new LensInStatusBar("raftLab.uncheckedLog", lensesOf);
    this.#provider = languages.registerCodeLensProvider(
      ["log", "Log", "plaintext"].map((language) => ({ scheme: "file", language })),
      {
        onDidChangeCodeLenses: this.#changed.event,
        provideCodeLenses: lensesOf,
      },
    );
  }

  refresh(): void {
    this.#changed.fire();
    this.#status.refresh();
  }

  dispose(): void {
    this.#provider.dispose();
    this.#status.dispose();
    this.#changed.dispose();
  }
}

function lensOf({ uri }: TextDocument): CodeLens {
  return new CodeLens(new Range(0, 0, 0, 0), {
    title: "Not checked yet. Check as a Raft Log",
    tooltip: "Raft Lab has to guess what the lines of this log mean, so it asks first.",
    command: "raftLab.treatAsRaftLog",
    arguments: [uri],
  });
}
