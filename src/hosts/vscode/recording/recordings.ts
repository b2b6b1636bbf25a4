import {
  type Disposable,
  l10n,
  languages,
  TestMessage,
  TestRunProfileKind,
  TestRunRequest,
  workspace,
  type CancellationToken,
  type TestRun,
  type Uri,
} from "vscode";
import type { Run } from "../../../run/index.ts";
import type { FindingShown, HandlerShown, RunExplained, TestRecorded } from "../ui/api.ts";
import { fieldsOf } from "../ui/arguments.ts";
import { confirmed } from "../ui/ask.ts";
import { keepOpen } from "../window/keep-open.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import type { Parts } from "../window/parts.ts";
import { withProgress } from "../ui/progress.ts";
import { Throttle } from "../ui/throttle.ts";
import { CodeLenses } from "./code-lenses.ts";
import { explainRun } from "./explain-run.ts";
import { goToCode } from "./go-to-code.ts";
import { findLabs, obstacleText, type StudentLab } from "./labs.ts";
import { Problems } from "./problems.ts";
import { readyFor } from "./readiness.ts";
import { record } from "./record.ts";
import { tellResult } from "./result-text.ts";
import { showFinding } from "./show-finding.ts";
import { chosenTests, folderNamed, testsNamed } from "./test-choice.ts";
import { groupsOf, TestTree, type LabTest } from "./test-tree.ts";
import { askedWay, chosenWay, once, wayNamed, withGroup, type Way } from "./way-choice.ts";

/** The parts of the extension that recordings use. */
export type RecordingParts = Pick<Parts, "extension" | "lab" | "panel">;

/** How many recordings are kept. A problem can show its moment only if its recording is kept. */
const mostKept = 3;

/** While the user types, the labs and their tests are read at most once in this time. */
const restMillis = 1000;

/** Finds, runs and records the tests of a student's own Raft. */
export class Recordings implements Disposable {
  readonly problems = new Problems();
  readonly #parts: RecordingParts;
  readonly #tree = new TestTree();
  readonly #lenses = new CodeLenses();
  /** Folders that programs have named. They are looked into even if the workspace cannot be searched. */
  readonly #named = new Map<string, Uri>();
  readonly #searching = new Throttle(restMillis, () => void this.refresh());
  readonly #reading = new Throttle(restMillis, () => void this.#tree.show(this.#labs));
  readonly #closing = new AbortController();
  readonly #under = new Set<Promise<unknown>>();
  readonly #disposables: readonly Disposable[];
  #labs: readonly StudentLab[] = [];
  #kept: readonly Run[] = [];

  constructor(parts: RecordingParts) {
    this.#parts = parts;
    const { controller } = this.#tree;
    controller.refreshHandler = () => this.refresh();
    // VS Code uses the default profile unless the user chooses another one.
    this.#addProfile(l10n.t("Run and Record"), () => Promise.resolve(once), true);
    this.#addProfile(l10n.t("Run and Record with -race"), () =>
      Promise.resolve({ ...once, isRace: true }),
    );
    this.#addProfile(l10n.t("Repeat Until It Fails"), () => askedWay(false));
    this.#addProfile(l10n.t("Repeat Until It Fails with -race"), () => askedWay(true));
    const tests = { language: "go", scheme: "file", pattern: "**/*_test.go" };
    const isInLab = ({ path }: Uri) => this.#labs.some(({ uri }) => path.startsWith(uri.path));
    const seeChanged = (uri: Uri) => {
      if (uri.path.endsWith("_test.go") && isInLab(uri)) this.#reading.ask();
    };
    this.#disposables = [
      this.#tree,
      this.#lenses,
      this.problems,
      this.#searching,
      this.#reading,
      languages.registerCodeLensProvider(tests, this.#lenses),
      languages.registerCodeActionsProvider({ language: "go", scheme: "file" }, this.problems),
      workspace.onDidChangeWorkspaceFolders(() => this.#searching.ask()),
      workspace.onDidOpenTextDocument(({ uri }) => {
        if (uri.path.endsWith("_test.go") && !isInLab(uri)) this.#searching.ask();
      }),
      workspace.onDidChangeTextDocument(({ document }) => seeChanged(document.uri)),
      workspace.onDidSaveTextDocument(({ uri }) => seeChanged(uri)),
    ];
  }

  /** Looks for labs and their tests again. */
  async refresh(): Promise<void> {
    this.#labs = await findLabs([...this.#named.values()]);
    this.#lenses.show(this.#labs);
    await this.#tree.show(this.#labs);
  }

  get tests(): readonly LabTest[] {
    return this.#tree.tests;
  }

  /** `raftLab.recordTest`. */
  async record(raw: unknown): Promise<TestRecorded | Refused | undefined> {
    // A test that is already known starts at once, without a new search for labs.
    const isKnown = (testsNamed(raw, this.tests)?.length ?? 0) > 0;
    const folder = folderNamed(raw);
    if (folder !== null) this.#named.set(folder.toString(), folder);
    if (!isKnown) await this.refresh();
    if (!isKnown && (folder !== null || this.tests.length === 0)) {
      const obstacle = await obstacleText(folder === null ? [] : [folder]);
      if (obstacle !== undefined) return refuse(obstacle);
    }
    if (this.tests.length === 0) {
      return refuse(
        l10n.t(
          "No tests of the Raft lab of MIT 6.5840 were found. Open the folder that holds its src/raft.",
        ),
      );
    }
    const named = testsNamed(raw, this.tests);
    const tests = named ?? (await chosenTests(this.tests));
    if (tests === undefined) return undefined;
    const [first] = tests;
    if (first === undefined) return refuse(l10n.t("The lab has no test or part with this name."));
    const way = await (named === null ? chosenWay() : wayNamed(raw));
    if (way === undefined || "refused" in way) return way;
    const chosen = await withGroup(way, first.lab, fieldsOf(raw)["group"]);
    if (chosen === undefined) return undefined;
    const request = new TestRunRequest(tests.map(({ item }) => item));
    return await this.#run(request, tests, chosen);
  }

  /** `raftLab.goToCode`. */
  async goToCode(raw: unknown): Promise<HandlerShown | Refused> {
    if (this.#labs.length === 0) await this.refresh();
    return await goToCode(raw, this.#parts.panel, this.#labs);
  }

  /** `raftLab.showFinding`, called with the number of a problem. */
  showFinding(raw: unknown): FindingShown | Refused {
    return showFinding(this.problems.byId(raw), this.#parts.panel);
  }

  /** `raftLab.explainRun`. */
  explainRun(): Promise<RunExplained | Refused> {
    return explainRun(this.#parts.panel);
  }

  /** Stops the tests that are running. */
  async close(): Promise<void> {
    this.#closing.abort();
    await Promise.allSettled(this.#under);
  }

  dispose(): void {
    this.#closing.abort();
    for (const each of this.#disposables) each.dispose();
  }

  #addProfile(
    label: string,
    ask: () => Promise<Way | Refused | undefined>,
    isDefault = false,
  ): void {
    const run = async (request: TestRunRequest, token: CancellationToken): Promise<void> => {
      if (request.include === undefined && !(await this.#areAllMeant())) return;
      const way = await ask();
      if (way === undefined || "refused" in way || token.isCancellationRequested) return;
      const wanted = request.include?.flatMap((item) => this.#tree.below(item)) ?? this.tests;
      const left = new Set(request.exclude?.flatMap((item) => this.#tree.below(item)));
      const tests = [...new Set(wanted)].filter((test) => !left.has(test));
      // Each lab is its own Go package, and one `go test` runs one package.
      for (const ofLab of groupsOf(tests, ({ lab }) => lab.folder)) {
        const chosen = ofLab[0] && (await withGroup(way, ofLab[0].lab));
        if (chosen === undefined) return;
        await this.#run(request, ofLab, chosen, token);
      }
    };
    this.#tree.controller.createRunProfile(label, TestRunProfileKind.Run, run, isDefault);
  }

  /**
   * VS Code's command to run all tests starts the tests of the Go extension, and ours, too. These are
   * the same tests. They measure time, so they would disturb each other. That is why we ask first.
   */
  #areAllMeant(): Promise<boolean> {
    return confirmed({
      question: l10n.t("Record all {0} tests of the lab?", this.tests.length),
      detail: l10n.t(
        "This takes many minutes. If the Go extension runs the same tests at the same time, some may fail because the computer is busy.",
      ),
      yes: l10n.t("Record All"),
    });
  }

  #run(
    request: TestRunRequest,
    tests: readonly LabTest[],
    way: Way,
    token?: CancellationToken,
  ): Promise<TestRecorded | Refused | undefined> {
    const run = this.#tree.controller.createTestRun(request);
    const recording = this.#record(run, tests, way, token).finally(() => {
      run.end();
      this.#under.delete(recording);
    });
    this.#under.add(recording);
    return recording;
  }

  async #record(
    run: TestRun,
    tests: readonly LabTest[],
    way: Way,
    token?: CancellationToken,
  ): Promise<TestRecorded | Refused | undefined> {
    const [first, ...others] = tests;
    if (first === undefined) return undefined;
    const ready = await readyFor(first.lab);
    if ("refused" in ready) {
      run.appendOutput(`${ready.refused}\r\n`);
      for (const { item } of tests) run.skipped(item);
      return ready;
    }
    const name = others.length === 0 ? first.name : first.lab.name;
    const title =
      way.repeat === null ? l10n.t("Recording {0}", name) : l10n.t("Repeating {0}", name);
    const stopping = new AbortController();
    const stop = () => stopping.abort();
    const listening = [run.token, token].map((each) => each?.onCancellationRequested(stop));
    try {
      const recorded = await withProgress(title, (signal, tell) =>
        record(
          { tests: [first, ...others], ...way, go: ready.go },
          {
            ...this.#parts,
            testRun: run,
            tell,
            problems: this.problems,
            signal: AbortSignal.any([signal, stopping.signal, this.#closing.signal]),
            keep: (kept) => {
              this.#kept = [kept, ...this.#kept].slice(0, mostKept);
              keepOpen(name, kept, this.#parts.lab.runs);
            },
          },
        ),
      );
      if (recorded !== undefined) {
        const isShown = this.#parts.panel.guest === this.#kept[0];
        tellResult({ name, recorded, isRepeated: way.repeat !== null, isShown });
      }
      return recorded;
    } catch (error) {
      // The Test Explorer does not show errors that a run throws, so we report them.
      const reason = error instanceof Error ? error.message : String(error);
      const text = l10n.t("{0} could not be recorded: {1}", name, reason);
      for (const { item } of tests) run.errored(item, new TestMessage(text));
      return refuse(text);
    } finally {
      for (const each of listening) each?.dispose();
    }
  }
}
