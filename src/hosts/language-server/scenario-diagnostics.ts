import { DiagnosticSeverity, type Diagnostic } from "vscode-languageserver";
import type { TextDocument } from "vscode-languageserver-textdocument";
import { parseInSteps, type Parsed } from "../../sources/scenario/index.ts";
import { problemLimit } from "../../sources/files/index.ts";
import { Slices, visible } from "../../sources/files/node/index.ts";

/**
 * Reports the mistakes in scenarios while the user types. A long text is read in slices. If it changes
 * meanwhile, the rest of the old text is not read.
 */
export class ScenarioDiagnostics {
  readonly #publish: (uri: string, diagnostics: Diagnostic[]) => void;
  /** The newest text of each open scenario, by its URI. */
  readonly #newest = new Map<string, { readonly text: string }>();

  constructor(publish: (uri: string, diagnostics: Diagnostic[]) => void) {
    this.#publish = publish;
  }

  async look(document: TextDocument): Promise<void> {
    const { uri } = document;
    const now = { text: document.getText() };
    this.#newest.set(uri, now);
    const steps = parseInSteps(now.text);
    const slices = new Slices();
    let step = steps.next();
    while (step.done !== true) {
      await slices.rest();
      if (this.#newest.get(uri) !== now) return;
      step = steps.next();
    }
    this.#publish(uri, diagnosticsOf(step.value, now.text));
  }

  close(uri: string): void {
    this.#newest.delete(uri);
    this.#publish(uri, []);
  }
}

/** Marks each problem at the word where it begins. */
function diagnosticsOf(parsed: Parsed, text: string): Diagnostic[] {
  if (parsed.kind === "scenario") return [];
  const lines = text.split("\n");
  return parsed.problems.slice(0, problemLimit).map(({ line, column, text: message }) => {
    const start = { line: line - 1, character: column - 1 };
    const [word = ""] =
      /^(?:"[^"]*"?|[^\s"]+)/.exec(lines[line - 1]?.slice(column - 1) ?? "") ?? [];
    return {
      range: { start, end: { ...start, character: start.character + word.length } },
      severity: DiagnosticSeverity.Error,
      source: "Raft Lab",
      message: visible(message),
    };
  });
}
