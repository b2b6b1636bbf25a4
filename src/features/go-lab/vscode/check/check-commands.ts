import {
  commands,
  TestRunRequest,
  ViewColumn,
  window,
  workspace,
  type CancellationToken,
  type Disposable,
  type WebviewPanel,
} from "vscode";
import { argumentFields } from "../../../../commands/index.ts";
import { isLabPassing, testsWithoutResult } from "../../lab-check/index.ts";
import { defaultCheckMinutes } from "../../index.ts";
import type { LabResultRequest } from "../../pages/lab-result/index.ts";
import type { LabChecked } from "../../../../hosts/vscode/ui/api.ts";
import type { CommandId } from "../../../../hosts/vscode/ui/command-table.ts";
import {
  refuse,
  showStatusWhile,
  type Refused,
} from "../../../../hosts/vscode/ui/notifications.ts";
import { Throttle } from "../../../../hosts/vscode/ui/throttle.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";
import type { StudentLab } from "../labs.ts";
import { toEditorLocation, toEditorLocationAfterEdit } from "../editor-location.ts";
import type { Problems } from "../problems.ts";
import { prepareLabForTests } from "../prepare-lab.ts";
import type { LabTest, TestTree } from "../test-tree.ts";
import { LabResultPanel } from "./lab-result-panel.ts";
import { bugProblems } from "./bug-problems.ts";
import type { CheckedLab } from "./checked-lab.ts";
import type { CheckedLabs, CheckRequest } from "./checked-labs.ts";
import { reportTestVerdicts } from "./test-verdicts.ts";

export type CheckMode = Omit<CheckRequest, "go">;

export const defaultCheckMode: CheckMode = { way: "own", millis: defaultCheckMinutes * 60_000 };

/** Reads `{ way, minutes }` from the arguments of a command. */
export function parseCheckMode(raw: unknown): CheckMode | Refused {
  const { way = "own", minutes = defaultCheckMinutes } = argumentFields(raw);
  if (way !== "own" && way !== "race" && way !== "real")
    return refuse('The argument "way" must be "own", "race" or "real".');
  if (typeof minutes !== "number" || !Number.isFinite(minutes) || minutes <= 0)
    return refuse("To limit a check, specify a number of minutes above 0.");
  return { way, millis: minutes * 60_000 };
}

/** After files have changed, the labs are compared with their results at most once in this time. */
const restMillis = 500;

/** Check My Lab in a window: its editor, and the same result in the Problems and in the Test Explorer. */
export class CheckCommands implements Disposable {
  readonly #checked: CheckedLabs;
  readonly #tree: TestTree;
  readonly #problems: Problems;
  readonly #panel: LabResultPanel;
  readonly #reading = new Throttle(restMillis, () => void this.#checked.read(this.#labs));
  readonly #disposables: readonly Disposable[];
  /** The states that the Test Explorer has got for each lab. */
  readonly #marked = new Map<string, string>();
  #labs: readonly StudentLab[] = [];

  constructor(
    context: Pick<WindowContext, "channel" | "extension">,
    checked: CheckedLabs,
    tree: TestTree,
    problems: Problems,
  ) {
    this.#checked = checked;
    this.#tree = tree;
    this.#problems = problems;
    this.#panel = new LabResultPanel(context, checked, (request, shown) =>
      this.#handleRequest(request, shown),
    );
    const files = workspace.createFileSystemWatcher("**/*.go");
    const read = () => this.#reading.schedule();
    this.#disposables = [
      this.#panel,
      this.#reading,
      files,
      files.onDidChange(read),
      files.onDidCreate(read),
      files.onDidDelete(read),
      // The watcher does not see a lab outside the workspace, nor a check in the terminal.
      workspace.onDidSaveTextDocument(({ languageId }) => {
        if (languageId !== "go") return;
        read();
        this.#panel.replay().catch((error: unknown) => context.channel.error(String(error)));
      }),
      window.onDidEndTerminalShellExecution(read),
      checked.onDidChange((lab) => void this.#publishResult(lab)),
    ];
  }

  /** Shows what is saved about these labs. */
  async show(labs: readonly StudentLab[]): Promise<void> {
    this.#labs = labs;
    await this.#checked.read(labs);
  }

  /** Takes the tab that VS Code has restored. It closes if its lab is gone. */
  adopt(page: WebviewPanel, folder: string): void {
    if (this.#checked.of(folder) === undefined) page.dispose();
    else this.#panel.adopt(page, folder);
  }

  async showResult(lab: StudentLab): Promise<LabChecked> {
    await this.#checked.read([lab]);
    this.#panel.show(lab.uri.toString());
    return this.#resultAbout(lab);
  }

  async check(
    lab: StudentLab,
    mode: CheckMode,
    token?: CancellationToken,
  ): Promise<LabChecked | Refused> {
    const ready = await prepareLabForTests(lab);
    if ("refused" in ready) return ready;
    const ofShort = this.#tree.shortTests.filter((test) => test.lab.folder === lab.folder);
    this.#problems.forget([...this.#testsOf(lab), ...ofShort]);
    const stopping = new AbortController();
    const listening = token?.onCancellationRequested(() => stopping.abort());
    // The editor has the progress and the button that stops. A notification would only cover it.
    const running = this.#checked.run(lab, { ...mode, go: ready.go.path }, stopping.signal);
    this.#panel.show(lab.uri.toString());
    showStatusWhile(`Checking ${lab.name}`, running);
    await running.finally(() => listening?.dispose());
    return this.#resultAbout(lab);
  }

  dispose(): void {
    for (const each of this.#disposables) each.dispose();
  }

  #testsOf({ folder }: StudentLab): readonly LabTest[] {
    return this.#tree.tests.filter(({ lab }) => lab.folder === folder);
  }

  #resultAbout(lab: StudentLab): LabChecked {
    const { result, isOld = false } = this.#checked.of(lab.uri.toString()) ?? {};
    if (!result) return { sentence: null, isSound: false, isOld };
    return {
      sentence: result.formatted.sentence,
      isSound: !isOld && isLabPassing(result.checkResult),
      isOld,
    };
  }

  async #publishResult({ lab, result, isOld }: CheckedLab): Promise<void> {
    if (result === null) return;
    const tests = this.#testsOf(lab);
    await this.#problems.showBugs(lab, bugProblems(tests, result.formatted.items, isOld));
    const states = result.checkResult.parts.flatMap((part) => part.tests.map(({ state }) => state));
    const isRunning = this.#checked.isRunning(lab);
    // Each marking is a run in VS Code's list of results, so the states are marked when the check has ended.
    const mark = JSON.stringify([
      result.check.digest,
      states,
      isOld,
      result.checkResult.isReplayOnly,
    ]);
    if (isRunning || tests.length === 0 || this.#marked.get(lab.folder) === mark) return;
    this.#marked.set(lab.folder, mark);
    const { controller } = this.#tree;
    const items = tests.map(({ item }) => item);
    if (result.checkResult.isReplayOnly) return controller.invalidateTestResults(items);
    const request = new TestRunRequest(items, [], undefined, false, true);
    const run = controller.createTestRun(request, "Check My Lab", false);
    await reportTestVerdicts(run, tests, result);
    run.end();
    if (isOld) controller.invalidateTestResults(items);
  }

  async #handleRequest(
    request: Exclude<LabResultRequest, { kind: "ready" }>,
    { lab, result }: CheckedLab,
  ): Promise<void> {
    if (request.kind === "press") {
      const { action } = request;
      const open =
        result === null ? [] : testsWithoutResult(result.checkResult).map(({ name }) => name);
      // Real time is slow, so it is spent on the tests without a result, if there are any.
      const only = action === "real" && open.length > 0 ? open : undefined;
      if (action === "stop") await this.#checked.stop(lab);
      else await this.check(lab, { ...defaultCheckMode, way: action, only });
      return;
    }
    const bug = result?.checkResult.bugs.find(({ key }) => key === request.bug);
    if (bug === undefined) return;
    if (request.kind === "open") {
      const sourceLocation = bug.cause?.places[0];
      const location =
        sourceLocation &&
        ((await toEditorLocationAfterEdit(sourceLocation, lab)) ??
          (await toEditorLocation(sourceLocation, lab)));
      const options = { viewColumn: ViewColumn.One };
      if (location)
        await window.showTextDocument(location.uri, { ...options, selection: location.range });
      return;
    }
    const { seed, diagnosis } = bug.failure;
    const folder = lab.uri.toString();
    const ran = await execute("raftLab.runSeedAgain", { folder, seed });
    if (request.kind === "show" || ran === undefined || "refused" in argumentFields(ran)) return;
    await execute("raftLab.debugMoment", { diagnosis: diagnosis.test, isEarlier: bug.isEarlier });
  }
}

function execute(command: CommandId, argument: object): Thenable<unknown> {
  return commands.executeCommand(command, argument);
}
