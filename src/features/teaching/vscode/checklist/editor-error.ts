import { DiagnosticSeverity, languages, Uri } from "vscode";
import type { FileError } from "../../checklist/index.ts";
import { diagnosticSource } from "../../../../hosts/vscode/ui/manifest.ts";
import { fileNameOf } from "../../../../hosts/vscode/ui/parse-uri-or-path.ts";

/** The first error that the editor shows in the nodes' folder. Unlike the checker, it also reads unsaved text. */
export function findFirstEditorError(folder: string): FileError | undefined {
  const { fsPath } = Uri.file(folder);
  for (const [uri, diagnostics] of languages.getDiagnostics()) {
    const error = diagnostics.find(
      ({ source, severity }) =>
        source === diagnosticSource && severity === DiagnosticSeverity.Error,
    );
    if (error === undefined || Uri.joinPath(uri, "..").fsPath !== fsPath) continue;
    return { file: fileNameOf(uri), line: error.range.start.line + 1, text: error.message };
  }
  return undefined;
}
