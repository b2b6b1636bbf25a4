import {
  CodeAction,
  CodeActionKind,
  Diagnostic,
  DiagnosticRelatedInformation,
  DiagnosticSeverity,
  l10n,
  languages,
  Location,
  type CodeActionContext,
  type Range,
  type TextDocument,
  type Uri,
} from "vscode";
import type { Finding } from "../../../rules/index.ts";
import type { Run } from "../../../run/index.ts";
import type { CommandId } from "../ui/manifest.ts";
import { handlerIn } from "./handlers.ts";
import type { LabTest } from "./test-tree.ts";

const showFinding: CommandId = "raftLab.showFinding";

/** A finding about a recorded test, with its place in VS Code's Problems. */
export interface Problem {
  readonly id: number;
  readonly test: LabTest;
  readonly finding: Finding;
  /** The reference is weak, because recordings are large: only the newest ones are kept. */
  readonly run: WeakRef<Run>;
  readonly uri: Uri;
  readonly diagnostic: Diagnostic;
}

/** Shows the findings of recordings in VS Code's Problems, at the student's handlers. */
export class Problems {
  readonly #collection = languages.createDiagnosticCollection("raftLab.recording");
  #problems: readonly Problem[] = [];
  /** The findings so far. Each test shows a broken rule only once for each handler. */
  readonly #seen = new Set<string>();
  #count = 0;

  /** Removes the problems of these tests, because they are recorded again. */
  forget(tests: readonly LabTest[]): void {
    const ids = new Set(tests.map(({ item }) => item.id));
    this.#problems = this.#problems.filter(({ test }) => !ids.has(test.item.id));
    for (const key of this.#seen) if (ids.has(key.split("\n")[0] ?? "")) this.#seen.delete(key);
    this.#show();
  }

  async add(finding: Finding, test: LabTest, run: Run): Promise<void> {
    const key = [test.item.id, finding.code, finding.method].join("\n");
    if (this.#seen.has(key)) return;
    this.#seen.add(key);
    const { item, lab } = test;
    if (item.uri === undefined || item.range === undefined) return;
    const ofTest = new Location(item.uri, item.range);
    const handler = finding.method === undefined ? undefined : await handlerIn(lab, finding.method);
    const { uri, range } = handler ?? ofTest;
    const diagnostic = new Diagnostic(range, textOf(finding), severityOf(finding));
    diagnostic.source = l10n.t("Raft Lab: {0}", test.name);
    if (finding.section !== "") diagnostic.code = finding.section;
    diagnostic.relatedInformation = [
      new DiagnosticRelatedInformation(ofTest, l10n.t("The recorded test")),
    ];
    // The test may have been recorded again during the search for the handler.
    if (!this.#seen.has(key)) return;
    const id = ++this.#count;
    const problem = { id, test, finding, run: new WeakRef(run), uri, diagnostic };
    this.#problems = [...this.#problems, problem];
    this.#show();
  }

  byId(id: unknown): Problem | undefined {
    return this.#problems.find((each) => each.id === id);
  }

  provideCodeActions(
    { uri }: TextDocument,
    _range: Range,
    { diagnostics }: CodeActionContext,
  ): CodeAction[] {
    const here = this.#problems.filter((problem) => problem.uri.toString() === uri.toString());
    const shown = diagnostics.flatMap((diagnostic) => {
      const problem = here.find((each) => isSame(each.diagnostic, diagnostic));
      return problem === undefined ? [] : [{ problem, diagnostic }];
    });
    return shown.map(({ problem, diagnostic }) => {
      // One handler can break several rules: the user chooses by what each action shows.
      const title =
        shown.length === 1
          ? l10n.t("Show on the Cluster Panel")
          : l10n.t("Show on the Cluster Panel: {0}", diagnostic.message);
      const action = new CodeAction(title, CodeActionKind.QuickFix);
      action.command = { title, command: showFinding, arguments: [problem.id] };
      action.diagnostics = [diagnostic];
      return action;
    });
  }

  dispose(): void {
    this.#collection.dispose();
  }

  #show(): void {
    this.#collection.clear();
    const files = new Map(this.#problems.map(({ uri }) => [uri.toString(), uri]));
    for (const [key, uri] of files) {
      const here = this.#problems.filter((problem) => problem.uri.toString() === key);
      this.#collection.set(
        uri,
        here.map(({ diagnostic }) => diagnostic),
      );
    }
  }
}

function textOf({ text, certainty }: Finding): string {
  return certainty === "likely" ? l10n.t("Likely, not certain: {0}", text) : text;
}

/** VS Code's Problems do not list hints, so a likely finding is shown as information. */
function severityOf({ certainty }: Finding): DiagnosticSeverity {
  return certainty === "likely" ? DiagnosticSeverity.Information : DiagnosticSeverity.Error;
}

/** VS Code passes copies of our diagnostics, so they are compared by their texts. */
function isSame(one: Diagnostic, other: Diagnostic): boolean {
  return one.message === other.message && one.source === other.source;
}
