import { DiagnosticSeverity, type Diagnostic, type Position } from "vscode-languageserver";

/**
 * Sends the diagnostics of each file to the editor, but only when they have changed.
 *
 * The server pushes diagnostics; the editor does not pull them. This has two reasons. Most diagnostics are
 * about files that are not open. And only a push can wait until a file is complete: otherwise diagnostics
 * would flash while a program rewrites the file.
 */
export class DiagnosticsPublisher {
  readonly #send: (uri: string, diagnostics: Diagnostic[]) => void;
  readonly #sent = new Map<string, readonly Diagnostic[]>();

  constructor(send: (uri: string, diagnostics: Diagnostic[]) => void) {
    this.#send = send;
  }

  publish(uri: string, diagnostics: Diagnostic[]): void {
    if (JSON.stringify(this.#sent.get(uri) ?? []) === JSON.stringify(diagnostics)) return;
    if (diagnostics.length === 0) this.#sent.delete(uri);
    else this.#sent.set(uri, diagnostics);
    this.#send(uri, diagnostics);
  }

  hasErrorAt(uri: string, position: Position): boolean {
    return (this.#sent.get(uri) ?? []).some(
      ({ severity, range: { start, end } }) =>
        severity === DiagnosticSeverity.Error &&
        isInOrder(start, position) &&
        isInOrder(position, end),
    );
  }
}

function isInOrder(first: Position, second: Position): boolean {
  return (first.line - second.line || first.character - second.character) <= 0;
}
