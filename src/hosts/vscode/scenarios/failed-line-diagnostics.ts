import {
  Diagnostic,
  DiagnosticSeverity,
  languages,
  workspace,
  type Disposable,
  type TextDocument,
} from "vscode";
import type { FailedLine } from "../../../sources/scenario/index.ts";

/** Underlines the lines of a scenario that failed when it was played, until its text changes. */
export class FailedLineDiagnostics implements Disposable {
  readonly #shown = languages.createDiagnosticCollection("raftLab.scenario");
  readonly #listeners = [
    workspace.onDidChangeTextDocument(({ document, contentChanges }) => {
      // Each deletion is a message to the window, and a log changes many times a second.
      if (contentChanges.length > 0 && this.#shown.has(document.uri))
        this.#shown.delete(document.uri);
    }),
    workspace.onDidCloseTextDocument(({ uri }) => this.#shown.delete(uri)),
  ];

  /** Underlines these lines, and no longer those of the last time. */
  show(document: TextDocument, failures: readonly FailedLine[]): void {
    const diagnostics = failures.map(({ line, text }) => {
      const { range, text: whole, firstNonWhitespaceCharacterIndex } = document.lineAt(line - 1);
      const start = range.start.with({ character: firstNonWhitespaceCharacterIndex });
      const end = range.end.with({ character: whole.trimEnd().length });
      const shown = new Diagnostic(range.with(start, end), text, DiagnosticSeverity.Error);
      shown.source = "Raft Lab";
      return shown;
    });
    this.#shown.set(document.uri, diagnostics);
  }

  dispose(): void {
    for (const each of [this.#shown, ...this.#listeners]) each.dispose();
  }
}
