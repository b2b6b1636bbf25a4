import { DiagnosticSeverity, type Diagnostic } from "vscode-languageserver";
import type { TextDocument } from "vscode-languageserver-textdocument";
import {
  parseInSteps,
  runScenario,
  type ScenarioParseResult,
  type ScenarioProblem,
} from "../../sources/scenario/index.ts";
import { maxProblemsPerFile, oneLine } from "../../sources/file-text/index.ts";
import { TimeSlicer } from "../../platform/index.ts";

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

  async validate(document: TextDocument): Promise<void> {
    const { uri } = document;
    const now = { text: document.getText() };
    this.#newest.set(uri, now);
    const steps = parseInSteps(now.text);
    const slicer = new TimeSlicer();
    let step = steps.next();
    while (step.done !== true) {
      if (slicer.isOver) await slicer.rest();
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

/**
 * A puzzle is also played, because the editor has no other way to try its solution. That is quick: its scene
 * and its solution are short.
 */
function problemsOf(
  parsed: ScenarioParseResult,
  lines: readonly string[],
): readonly ScenarioProblem[] {
  if (parsed.kind === "problems") return parsed.problems;
  if (parsed.scenario.puzzle === undefined) return [];
  return runScenario(parsed.scenario).failures.map(({ line, text }) => {
    return { line, column: (lines[line - 1] ?? "").search(/\S/) + 1, text };
  });
}

/** Marks each problem at the word where it begins. */
function diagnosticsOf(parsed: ScenarioParseResult, text: string): Diagnostic[] {
  const lines = text.split("\n");
  const warning = parsed.kind === "scenario" ? parsed.scenario.warning : undefined;
  const problems = [...problemsOf(parsed, lines), ...(warning === undefined ? [] : [warning])];
  return problems.slice(0, maxProblemsPerFile).map((problem) => {
    const { line, column, text: message } = problem;
    const start = { line: line - 1, character: column - 1 };
    const [word = ""] =
      /^(?:"[^"]*"?|[^\s"]+)/.exec(lines[line - 1]?.slice(column - 1) ?? "") ?? [];
    return {
      range: { start, end: { ...start, character: start.character + word.length } },
      severity: problem === warning ? DiagnosticSeverity.Warning : DiagnosticSeverity.Error,
      source: "Raft Lab",
      message: oneLine(message),
    };
  });
}
