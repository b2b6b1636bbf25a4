import { DiagnosticSeverity, type Diagnostic } from "vscode-languageserver";
import {
  linesFileName,
  linesProblemCode,
  readLineForms,
  type LinesFileProblem,
} from "../../../sources/node-files/disk/index.ts";
import { oneLine } from "../../../sources/file-text/index.ts";

/** Reports mistakes in `raft-lines.json` files. Open files are checked while the user types. */
export class LinesFileDiagnostics {
  readonly #publish: (uri: string, diagnostics: Diagnostic[]) => void;
  readonly #open = new Set<string>();

  constructor(publish: (uri: string, diagnostics: Diagnostic[]) => void) {
    this.#publish = publish;
  }

  validate(uri: string, text: string): void {
    this.#open.add(uri);
    // A new file is empty for a moment. That is no mistake.
    this.#report(uri, text === "" ? [] : readLineForms(text).problems);
  }

  close(uri: string): void {
    this.#open.delete(uri);
    this.#report(uri, []);
  }

  /** Takes the mistakes of a file on disk. They are ignored while the file is open in the editor. */
  learned(uri: string, problems: readonly LinesFileProblem[]): void {
    if (!this.#open.has(uri)) this.#report(uri, problems);
  }

  #report(uri: string, problems: readonly LinesFileProblem[]): void {
    const diagnostics = problems.map(({ range, message }) => ({
      range,
      severity: DiagnosticSeverity.Error,
      source: "Raft Lab",
      code: linesProblemCode,
      message: oneLine(message),
    }));
    this.#publish(uri, diagnostics);
  }
}

export function isLinesFile(uri: string): boolean {
  return uri.endsWith(`/${linesFileName}`);
}
