import {
  CodeAction,
  CodeActionKind,
  Diagnostic,
  DiagnosticRelatedInformation,
  DiagnosticSeverity,
  languages,
  Location,
  type CodeActionContext,
  type Range,
  type TextDocument,
  type Uri,
} from "vscode";
import { bugKeyOf } from "../lab-check/index.ts";
import type { Diagnosis, Finding, SourceLocation } from "../../../rules/index.ts";
import type { Run } from "../../../run/index.ts";
import { virtualSeedOf } from "../../../views/panel/index.ts";
import { formatSourceLocation } from "../../../views/wording/index.ts";
import type { CommandId } from "../../../hosts/vscode/ui/command-table.ts";
import { diagnosisLines } from "./diagnosis-lines.ts";
import type { StudentLab } from "./labs.ts";
import { toEditorLocation } from "./editor-location.ts";
import type { LabTest } from "./test-tree.ts";

const showFinding: CommandId = "raftLab.showFinding";
const debugMoment: CommandId = "raftLab.debugMoment";

/** A finding or the diagnosis of a recorded test, with its location in VS Code's Problems. */
export interface RecordingProblem {
  readonly id: number;
  /** A problem replaces the one that has the same key. */
  readonly key: string;
  /** The Problems list one of those that have the same cause and location, whichever tests have shown them. */
  readonly bug: string;
  readonly isDiagnosis: boolean;
  readonly test: LabTest;
  /** The moment that shows it, as a number of events. */
  readonly seq: number;
  /** The reference is weak, because recordings are large: only the newest ones are kept. */
  readonly run: WeakRef<Run>;
  readonly uri: Uri;
  readonly diagnostic: Diagnostic;
}

/** A bug in the result of Check My Lab, with its location in VS Code's Problems. */
export type BugProblem = Pick<RecordingProblem, "bug" | "diagnostic" | "uri">;

/** What a problem says, before its locations are looked up. */
interface ProblemContent extends Pick<RecordingProblem, "key" | "seq"> {
  readonly code: string;
  readonly isDiagnosis?: boolean;
  readonly text: string;
  readonly severity: DiagnosticSeverity;
  readonly section: string;
  readonly locations: readonly SourceLocation[];
}

/** Shows the findings and diagnoses of recordings in VS Code's Problems, at the student's lines. */
export class Problems {
  readonly #collection = languages.createDiagnosticCollection("raftLab.recording");
  #problems: readonly RecordingProblem[] = [];
  /** The id of the newest problem for each key. A test shows a broken rule only once at each line. */
  readonly #seen = new Map<string, number>();
  /** The bugs of each lab's result, by the lab's folder. */
  readonly #bugs = new Map<string, readonly BugProblem[]>();
  readonly #comingBugs = new Map<string, Promise<readonly BugProblem[]>>();
  #count = 0;

  /** Shows the bugs of a lab's result in place of its earlier ones. */
  async showBugs({ folder }: StudentLab, coming: Promise<readonly BugProblem[]>): Promise<void> {
    this.#comingBugs.set(folder, coming);
    const bugs = await coming;
    if (this.#comingBugs.get(folder) !== coming) return;
    this.#bugs.set(folder, bugs);
    this.#show();
  }

  /** Removes the problems of these tests, because they are recorded again. */
  forget(tests: readonly LabTest[]): void {
    const ids = new Set(tests.map(({ item }) => item.id));
    this.#problems = this.#problems.filter(({ test }) => !ids.has(test.item.id));
    for (const key of this.#seen.keys())
      if (ids.has(key.split("\n")[0] ?? "")) this.#seen.delete(key);
    this.#show();
  }

  /** Shows a finding while its test still runs. */
  async add(finding: Finding, test: LabTest, run: Run): Promise<void> {
    const { code, section, places: locations = [], at } = finding;
    const key = keyOf(test, code, locations);
    const content = {
      key,
      code,
      text: textOf(finding),
      severity: severityOf(finding),
      section,
      locations,
    };
    if (!this.#seen.has(key)) await this.#put({ ...content, seq: at.seq + 1 }, test, run);
  }

  /** Shows the diagnosis of each failed test, in place of the finding that is its cause. */
  async diagnose(
    diagnoses: readonly Diagnosis[],
    tests: readonly LabTest[],
    run: Run,
  ): Promise<void> {
    for (const diagnosis of diagnoses) {
      const test = tests.find(({ name }) => name === diagnosis.test);
      if (test === undefined) continue;
      const { cause, seq } = diagnosis;
      const { check = "", section = "", places: locations = [] } = cause ?? {};
      const key = keyOf(test, check, locations);
      const text = diagnosisLines(diagnosis).join("\n");
      const severity = DiagnosticSeverity.Error;
      const content = {
        key,
        code: check,
        text,
        severity,
        section,
        locations,
        seq,
        isDiagnosis: true,
      };
      await this.#put(content, test, run);
    }
  }

  byId(id: unknown): RecordingProblem | undefined {
    return this.#problems.find((each) => each.id === id);
  }

  /** The diagnosis that a message in the Test Explorer shows. The message of an older run may have none. */
  byMessage(testId: unknown, text: unknown): RecordingProblem | undefined {
    return this.#problems.find(
      ({ test, diagnostic }) => test.item.id === testId && diagnostic.message === text,
    );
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
    return shown.flatMap(({ problem, diagnostic }) => {
      const actionFor = (name: string, command: CommandId, argument: unknown) => {
        // One handler can break several rules: the user chooses by what each action shows.
        const title =
          shown.length === 1 ? name : `${name}: ${diagnostic.message.replaceAll("\n", " ")}`;
        const action = new CodeAction(title, CodeActionKind.QuickFix);
        action.command = { title, command, arguments: [argument] };
        action.diagnostics = [diagnostic];
        return action;
      };
      const show = actionFor("Show on the Cluster Panel", showFinding, problem.id);
      if (virtualSeedOf(problem.run.deref()?.description.about ?? null) === undefined)
        return [show];
      return [show, actionFor("Debug This Moment", debugMoment, { problem: problem.id })];
    });
  }

  dispose(): void {
    this.#collection.dispose();
  }

  async #put(content: ProblemContent, test: LabTest, run: Run): Promise<void> {
    const { item, lab } = test;
    if (item.uri === undefined || item.range === undefined) return;
    const { key, code, text, severity, section, locations, seq, isDiagnosis = false } = content;
    const id = ++this.#count;
    this.#seen.set(key, id);
    const ofTest = new Location(item.uri, item.range);
    const [first, ...further] = await Promise.all(
      locations.map((location) => toEditorLocation(location, lab)),
    );
    const { uri, range } = first ?? ofTest;
    const diagnostic = new Diagnostic(range, text, severity);
    diagnostic.source = `Raft Lab: ${test.name}`;
    if (section !== "") diagnostic.code = section;
    diagnostic.relatedInformation = [
      ...further.flatMap((location, at) => {
        const line = locations[at + 1]?.code ?? "";
        return location === undefined ? [] : [new DiagnosticRelatedInformation(location, line)];
      }),
      new DiagnosticRelatedInformation(ofTest, "The recorded test"),
    ];
    // While the files were read, the test may have been recorded again, or its diagnosis may have come.
    if (this.#seen.get(key) !== id) return;
    // Without a location, nothing shows that two tests have failed for the same reason.
    const bug = first === undefined ? key : bugKeyOf(code, locations);
    const about = { id, key, bug, isDiagnosis, test, seq };
    const problem = { ...about, run: new WeakRef(run), uri, diagnostic };
    this.#problems = [...this.#problems.filter((each) => each.key !== key), problem];
    this.#show();
  }

  #show(): void {
    // The diagnosis is the only error of its test, so that it is listed above its effects.
    const diagnosed = new Set(
      this.#problems.filter((each) => each.isDiagnosis).map(({ test }) => test.item.id),
    );
    for (const { test, isDiagnosis, diagnostic } of this.#problems) {
      if (isDiagnosis || !diagnosed.has(test.item.id)) continue;
      if (diagnostic.severity === DiagnosticSeverity.Error)
        diagnostic.severity = DiagnosticSeverity.Warning;
    }
    // A recorded problem has quick fixes, so it stands in place of the same bug of the result.
    const all = [
      ...this.#problems.toSorted(
        (one, other) => Number(other.isDiagnosis) - Number(one.isDiagnosis),
      ),
      ...[...this.#bugs.values()].flat(),
    ];
    const bugs = Map.groupBy(all, ({ uri, bug }) => `${uri.toString()}\n${bug}`);
    const shown = [...bugs.values()].flatMap((same) => same.slice(0, 1));
    this.#collection.clear();
    this.#collection.set(shown.map(({ uri, diagnostic }) => [uri, [diagnostic]]));
  }
}

function keyOf({ item }: LabTest, code: string, [location]: readonly SourceLocation[]): string {
  return [item.id, code, location?.file, location?.line].join("\n");
}

function textOf({ text, certainty, places: [location] = [] }: Finding): string {
  const what = certainty === "likely" ? `A hint: ${text}` : text;
  // The underlined line may be innocent, so the text says why it is underlined.
  const needsReason =
    location !== undefined && (location.precision !== "exact" || location.did !== undefined);
  return needsReason ? `${what} (${formatSourceLocation(location)})` : what;
}

/** VS Code's Problems do not list hints, so a likely finding is shown as information. */
function severityOf({ certainty }: Finding): DiagnosticSeverity {
  return certainty === "likely" ? DiagnosticSeverity.Information : DiagnosticSeverity.Error;
}

/** VS Code passes copies of our diagnostics, so they are compared by their texts. */
function isSame(one: Diagnostic, other: Diagnostic): boolean {
  return one.message === other.message && one.source === other.source;
}
