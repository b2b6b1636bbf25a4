import {
  languages,
  TestRunProfileKind,
  TestRunRequest,
  workspace,
  type Disposable,
  type CancellationToken,
  type Uri,
  type WebviewPanel,
} from "vscode";
import { argumentFields } from "../../../commands/index.ts";
import type {
  DebuggerStarted,
  FindingShown,
  HandlerShown,
  LabChecked,
  RunExplained,
} from "../../../hosts/vscode/ui/api.ts";
import { askToConfirm } from "../../../hosts/vscode/ui/ask.ts";
import { refuse, type Refused } from "../../../hosts/vscode/ui/notifications.ts";
import { Throttle } from "../../../hosts/vscode/ui/throttle.ts";
import { CheckCommands, defaultCheckMode, parseCheckMode } from "./check/check-commands.ts";
import { CheckedLabs } from "./check/checked-labs.ts";
import { CodeLenses } from "./code-lenses.ts";
import { DebugCommands } from "./debug-commands.ts";
import { explainRun } from "./explain-run.ts";
import { FailingSeeds } from "./failing-seeds.ts";
import { goToCode } from "./go-to-code.ts";
import { explainUnrecordableLabs, findLabs, type StudentLab } from "./labs.ts";
import { Problems } from "./problems.ts";
import { parseSeedArgument } from "./search-choice.ts";
import { showFinding } from "./show-finding.ts";
import {
  folderFromArguments,
  promptForLab,
  promptForTests,
  testsFromArguments,
} from "./test-choice.ts";
import type { TestRecorded } from "./test-recorded.ts";
import { TestRuns, type RecordingContext, type TestRunOutcome } from "./test-runs.ts";
import { TestTree, type LabTest } from "./test-tree.ts";
import { offerSearch } from "./virtual-result.ts";
import {
  debugModeItem,
  parseSearchMode,
  parseTestMode,
  promptForTestMode,
  testModeItems,
  withShardGroup,
  type TestMode,
  type TestModeItem,
} from "./test-mode-choice.ts";

/** The result of a command that runs tests; undefined if the user has stopped it. */
type TestCommandResult = Promise<TestRecorded | Refused | undefined>;

/** While the user types, the labs and their tests are read at most once in this time. */
const restMillis = 1000;

/** Finds, runs and records the tests of a student's own Raft. */
export class Recordings implements Disposable {
  readonly problems = new Problems();
  readonly #context: RecordingContext;
  readonly #tree = new TestTree();
  readonly #seeds: FailingSeeds;
  readonly #lenses: CodeLenses;
  readonly #runs: TestRuns;
  readonly #checked: CheckedLabs;
  readonly #checks: CheckCommands;
  readonly #debugging: DebugCommands;
  /** Folders that programs have named. They are looked into even if the workspace cannot be searched. */
  readonly #named = new Map<string, Uri>();
  readonly #searching = new Throttle(restMillis, () => void this.refresh());
  readonly #reading = new Throttle(restMillis, () => void this.#tree.show(this.#labs));
  readonly #disposables: readonly Disposable[];
  #labs: readonly StudentLab[] = [];

  constructor(context: RecordingContext) {
    this.#context = context;
    this.#seeds = new FailingSeeds(context.extension.workspaceState);
    this.#checked = new CheckedLabs(context.extension);
    this.#checks = new CheckCommands(context, this.#checked, this.#tree, this.problems);
    this.#lenses = new CodeLenses(this.#seeds, this.#checked);
    this.#runs = new TestRuns(context, this.problems, this.#seeds, this.#checked);
    this.#debugging = new DebugCommands(context, this.#runs, this.problems, this.#seeds);
    const { controller } = this.#tree;
    controller.refreshHandler = () => this.refresh();
    // VS Code uses the default profile unless the user chooses another one. The rarer modes are under "More…".
    const modes = testModeItems().filter(({ hasLens }) => hasLens);
    for (const [at, testMode] of modes.entries())
      this.#addProfile(testMode, TestRunProfileKind.Run, at === 0);
    controller.createRunProfile("Check My Lab", TestRunProfileKind.Run, (request, token) =>
      this.#checkChosen(request, token),
    );
    this.#addProfile(debugModeItem(), TestRunProfileKind.Debug, true);
    const tests = { language: "go", scheme: "file", pattern: "**/*_test.go" };
    const isInLab = ({ path }: Uri) => this.#labs.some(({ uri }) => path.startsWith(uri.path));
    const seeChanged = (uri: Uri) => {
      if (uri.path.endsWith("_test.go") && isInLab(uri)) this.#reading.schedule();
    };
    this.#disposables = [
      this.#tree,
      this.#seeds,
      this.#checks,
      this.#checked,
      this.#lenses,
      this.problems,
      this.#searching,
      this.#reading,
      languages.registerCodeLensProvider(tests, this.#lenses),
      languages.registerCodeActionsProvider({ language: "go", scheme: "file" }, this.problems),
      workspace.onDidChangeWorkspaceFolders(() => this.#searching.schedule()),
      workspace.onDidOpenTextDocument(({ uri }) => {
        if (uri.path.endsWith("_test.go") && !isInLab(uri)) this.#searching.schedule();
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
    await this.#checks.show(this.#labs);
  }

  get tests(): readonly LabTest[] {
    return this.#tree.tests;
  }

  /** `raftLab.checkLab`. */
  async checkLab(raw: unknown): Promise<LabChecked | Refused | undefined> {
    const mode = parseCheckMode(raw);
    if ("refused" in mode) return mode;
    const { folder, isShown } = argumentFields(raw);
    const obstacle = await this.#lookFor({ folder });
    if (obstacle !== undefined) return refuse(obstacle);
    const named = testsFromArguments({ folder }, this.tests);
    if (named?.length === 0) return refuse("This folder contains no tests of the Raft lab.");
    const lab = await promptForLab(named ?? this.tests, "Check My Lab");
    if (lab === undefined) return undefined;
    return await (isShown === true ? this.#checks.showResult(lab) : this.#checks.check(lab, mode));
  }

  /** Takes the editor of a result that VS Code has restored. */
  async adoptResult(page: WebviewPanel, state: unknown): Promise<void> {
    const folder = folderFromArguments(state);
    if (folder !== null) this.#named.set(folder.toString(), folder);
    await this.refresh();
    this.#checks.adopt(page, folder?.toString() ?? "");
  }

  /** `raftLab.recordTest`. */
  record(raw: unknown): TestCommandResult {
    return this.#runNamed(raw, "Record Test", (areNamed) =>
      areNamed ? parseTestMode(raw) : promptForTestMode(),
    );
  }

  /** `raftLab.findFailure`. */
  async findFailure(raw: unknown): TestCommandResult {
    const testMode = parseSearchMode(raw);
    if ("refused" in testMode) return testMode;
    return await this.#runNamed(raw, "Find a Failure", () => Promise.resolve(testMode));
  }

  /** `raftLab.runSeedAgain`. */
  async runSeedAgain(raw: unknown): TestCommandResult {
    const meant = this.#seedMeant(raw);
    if (meant === undefined) {
      return refuse("There is no seed to run again. Find a failure first.", offerSearch());
    }
    return await this.#runSeed(meant, "Run This Seed Again", {});
  }

  /** `raftLab.debugSeed`. For a test without a seed, it takes the seed with which that test has failed. */
  async debugSeed(raw: unknown): TestCommandResult {
    const { label, ask } = debugModeItem();
    const { seed, test } = argumentFields(raw);
    const meant = seed === undefined && test !== undefined ? undefined : this.#seedMeant(raw);
    return await (meant === undefined
      ? this.#runNamed(raw, label, ask)
      : this.#runSeed(meant, label, { isDebugged: true }));
  }

  /** `raftLab.debugMoment`. */
  debugMoment(raw: unknown): Promise<DebuggerStarted | Refused | undefined> {
    return this.#debugging.atMoment(raw);
  }

  /** `raftLab.goToCode`. */
  async goToCode(raw: unknown): Promise<HandlerShown | Refused> {
    if (this.#labs.length === 0) await this.refresh();
    return await goToCode(raw, this.#context.panel, this.#labs);
  }

  /** `raftLab.showFinding`, called with the number of a problem. */
  showFinding(raw: unknown): FindingShown | Refused {
    return showFinding(this.problems.byId(raw), this.#context.panel);
  }

  /** `raftLab.explainRun`. */
  explainRun(): Promise<RunExplained | Refused> {
    return explainRun(this.#context.panel);
  }

  /** Stops the tests that are running, and the debugger. */
  async close(): Promise<void> {
    await Promise.all([this.#runs.close(), this.#checked.close(), this.#debugging.close()]);
  }

  dispose(): void {
    void this.close();
    for (const each of this.#disposables) each.dispose();
  }

  /** The arguments if they name a seed. Otherwise the seed of the panel, or else the last that has failed. */
  #seedMeant(raw: unknown): unknown {
    return argumentFields(raw)["seed"] === undefined
      ? (this.#runs.shownSeed ?? this.#seeds.newest)
      : raw;
  }

  async #runSeed(
    meant: unknown,
    title: string,
    mode: Pick<TestMode, "isDebugged">,
  ): TestCommandResult {
    const seed = parseSeedArgument(meant);
    if ("refused" in seed) return seed;
    if (this.#labs.length === 0) await this.refresh();
    const { test } = seed;
    const among = () => (seed.script === undefined ? this.tests : this.#tree.shortTests);
    const folder = among()
      .find(({ name }) => name === test)
      ?.lab.uri.toString();
    const named = { folder, ...argumentFields(meant), ...(test !== null && { test }) };
    const testMode = { ...mode, isRace: seed.isRace, repeat: null, seed };
    return await this.#runNamed(named, title, () => Promise.resolve(testMode), among);
  }

  /** Runs the tests that a command's arguments name. If they name none, asks the user under this title. */
  async #runNamed(
    raw: unknown,
    title: string,
    ask: (areNamed: boolean) => Promise<TestMode | Refused | undefined>,
    among = () => this.tests,
  ): TestCommandResult {
    const obstacle = await this.#lookFor(raw);
    if (obstacle !== undefined) return refuse(obstacle);
    const named = testsFromArguments(raw, among());
    const tests = named ?? (await promptForTests(this.tests, title));
    if (tests === undefined) return undefined;
    const [first, ...others] = tests;
    if (first === undefined) return refuse("The lab has no test or part with this name.");
    const testMode = await ask(named !== null);
    if (testMode === undefined || "refused" in testMode) return testMode;
    if (testMode.seed !== undefined && others.length > 0) {
      return refuse("A seed runs one test. Name that test.");
    }
    const chosen = await withShardGroup(testMode, first.lab, argumentFields(raw)["group"]);
    if (chosen === undefined) return undefined;
    const request = new TestRunRequest(tests.map(({ item }) => item));
    return await this.#start(request, [first, ...others], chosen);
  }

  #start(
    request: TestRunRequest,
    tests: readonly [LabTest, ...LabTest[]],
    testMode: TestMode,
    token?: CancellationToken,
  ): Promise<TestRunOutcome> {
    const run = (mode: TestMode) =>
      this.#runs.start(this.#tree.controller.createTestRun(request), tests, mode, token);
    return testMode.isDebugged === true
      ? this.#debugging.fromStart(tests, testMode, run)
      : run(testMode);
  }

  /** Looks for the tests that a command's arguments name. Returns why no test can run, if that is so. */
  async #lookFor(raw: unknown): Promise<string | undefined> {
    const folder = folderFromArguments(raw);
    if (folder !== null) this.#named.set(folder.toString(), folder);
    // A test that is already known starts at once, without a new search for labs.
    if ((testsFromArguments(raw, this.tests)?.length ?? 0) > 0) return undefined;
    await this.refresh();
    if (folder !== null || this.tests.length === 0) {
      const obstacle = await explainUnrecordableLabs(folder === null ? [] : [folder]);
      if (obstacle !== undefined) return obstacle;
    }
    if (this.tests.length > 0) return undefined;
    return "No tests of the Raft lab of MIT 6.5840 were found. Open the folder that contains its src/raft.";
  }

  async #checkChosen(request: TestRunRequest, token: CancellationToken): Promise<void> {
    for (const tests of this.#tree.requested(request)) {
      const [first] = tests;
      if (first === undefined || token.isCancellationRequested) return;
      const isWholeLab = this.tests.filter(({ lab }) => lab === first.lab).length === tests.length;
      const only = isWholeLab ? undefined : tests.map(({ name }) => name);
      await this.#checks.check(first.lab, { ...defaultCheckMode, only }, token);
    }
  }

  #addProfile(
    { label, isVirtual, ask }: TestModeItem,
    kind: TestRunProfileKind,
    isDefault: boolean,
  ): void {
    const { controller } = this.#tree;
    const run = async (request: TestRunRequest, token: CancellationToken): Promise<void> => {
      if (request.include === undefined && !isVirtual && !(await this.#areAllMeant())) return;
      const testMode = await ask();
      if (testMode === undefined || "refused" in testMode || token.isCancellationRequested) return;
      for (const [first, ...others] of this.#tree.requested(request)) {
        const chosen = first && (await withShardGroup(testMode, first.lab));
        if (first === undefined || chosen === undefined) return;
        const ended = await this.#start(request, [first, ...others], chosen, token);
        if (testMode.isDebugged === true) return;
        // A search ends with its first failure. The next lab's failure would take its place on the panel.
        if (ended === undefined || ("virtual" in ended && ended.virtual.seed !== null)) return;
      }
    };
    controller.createRunProfile(label, kind, run, isDefault);
  }

  /**
   * VS Code's command to run all tests starts the tests of the Go extension, and ours, too. These are
   * the same tests. They measure time, so they would disturb each other. That is why we ask first.
   */
  #areAllMeant(): Promise<boolean> {
    return askToConfirm({
      question: `Record all ${this.tests.length} tests of the lab?`,
      detail:
        "This takes many minutes. If the Go extension runs the same tests at the same time, some may fail because the computer is busy.",
      yes: "Record All",
    });
  }
}
