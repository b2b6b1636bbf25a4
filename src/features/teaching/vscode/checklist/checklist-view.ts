import {
  commands,
  Disposable,
  languages,
  RelativePattern,
  Uri,
  window,
  workspace,
  type WebviewView,
} from "vscode";
import { errorText } from "../../../../platform/node/index.ts";
import { setupName } from "../../../own-nodes/index.ts";
import {
  areLogsWorthSeeing,
  createChecklist,
  isCheckBehind,
  isDoneOnPanel,
  needsRecheck,
  type LabChecklist,
  type LabProgress,
  type LabWindowState,
  type ProjectKind,
} from "../../checklist/index.ts";
import { LabProgressFollower, type LabWorkPaths } from "../../checklist/node/index.ts";
import type { TraceEvent } from "../../../../trace/index.ts";
import {
  decodeChecklistRequest,
  type Checklist,
  type ChecklistRequest,
} from "../../pages/checklist/index.ts";
import { unknownHandIn, type ShownHandIn } from "../../pages/report/index.ts";
import { checklistViewId } from "../../../../hosts/vscode/ui/manifest.ts";
import { readSettings } from "../../../../hosts/vscode/ui/settings.ts";
import { onPageRequest, postToPage, showPage } from "../../../../hosts/vscode/ui/show-page.ts";
import { threadFor } from "../../../../hosts/vscode/ui/thread.ts";
import { hasSeveralRoots, workspaceOnDisk } from "../../../../hosts/vscode/ui/workspace-on-disk.ts";
import { findRaftosOutputFolder } from "../raftos-output-folder.ts";
import { savedRunUris } from "../../../../hosts/vscode/window/autosave-run.ts";
import { finishedTourChapters, hasTakenTour } from "../tour-progress.ts";
import { labReportUri } from "../lab-report.ts";
import {
  hasLastRun,
  isLastRunOfOtherCluster,
  isLastRunOfOwnProgram,
} from "../../../../hosts/vscode/window/last-run.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";
import {
  workspaceHasOneOf,
  type WorkspaceContexts,
} from "../../../../hosts/vscode/window/workspace-contexts.ts";
import { AnswerSaver, type ChangeReport } from "./answer-saver.ts";
import { clusterSituation } from "../../commands/checklist/index.ts";
import { runInMemory } from "./run-in-memory.ts";
import { findFirstEditorError } from "./editor-error.ts";
import { runChecklistAction } from "./run-checklist-action.ts";
import { FolderTicks } from "./folder-ticks.ts";
import { LabWorkThread } from "./lab-work-thread.ts";
import { labScripts, pathsOfOwnNodes } from "./own-lab.ts";
import { PressedButtons } from "./pressed-buttons.ts";
import { Refresher, type Urgency } from "./refresher.ts";
import { ViewedLogs } from "./viewed-logs.ts";

/** Only these events can change the list. So a cluster at rest is not checked again and again. */
const tellingEvents: ReadonlySet<TraceEvent["kind"]> = new Set([
  "started",
  "appeared",
  "crashed",
  "failed",
  "roleChanged",
  "voted",
  "saved",
  "applied",
  "restored",
  "linkCut",
  "linkHealed",
  "disturbed",
  "partitioned",
  "allHealed",
  "paused",
  "resumed",
  "nodeRemoved",
] as const);

type Projects = Pick<LabWindowState, "projects" | "scripts" | "hasFinishedFiles">;

interface CheckedLab {
  readonly progress: LabProgress;
  /** The window as it was when the check began. */
  readonly situation: LabWindowState;
  readonly paths: LabWorkPaths;
  /** How many edits of answers the check has seen. */
  readonly editCount: number;
}

/** The walkthrough, which has the same steps as the list. */
interface Walkthrough {
  readonly mayBeShown: boolean;
  follow(done: readonly string[]): void;
}

/** The editors of reports. */
interface Reports {
  readonly isLabReportVisible: boolean;
  readonly replace: ChangeReport;
  showHandIn(handIn: ShownHandIn): void;
}

/**
 * The lab as a list that ticks itself off, in the side bar. It ticks the walkthrough, too, and tells the report's
 * editor whether to hand in. The lab is checked only while one of the three is visible.
 */
export class ChecklistView implements Disposable {
  readonly #context: WindowContext;
  readonly #inWorkspace: WorkspaceContexts;
  readonly #walkthrough: Walkthrough;
  readonly #reports: Reports;
  readonly #answers: AnswerSaver;
  readonly #viewedLogs: ViewedLogs;
  readonly #ticks = new FolderTicks();
  readonly #events: Disposable;
  readonly #refresher = new Refresher((signal) => this.#refresh(signal));
  readonly #thread: LabWorkThread;
  readonly #progress = new LabProgressFollower((paths) => this.#thread.read(paths));
  readonly #pressed = new PressedButtons();
  #view: WebviewView | undefined;
  #listening: Disposable | undefined;
  #shown: (LabChecklist & CheckedLab & { readonly now: LabWindowState }) | undefined;
  #following: ReturnType<typeof setTimeout> | undefined;
  /** The step that the page is to open. It is kept until a page has done so, because a hidden page gets no update. */
  #stepToOpen: string | undefined;
  #hasSubmitted = false;
  /** An event of our own cluster cannot change these. */
  #knownProjects: Promise<Projects> | undefined;
  #hasReadTour = false;
  /** The last update of the page, as JSON. */
  #posted: string | undefined;
  #editCount = 0;
  #isDisposed = false;

  constructor(
    context: WindowContext,
    inWorkspace: WorkspaceContexts,
    walkthrough: Walkthrough,
    reports: Reports,
  ) {
    this.#context = context;
    this.#inWorkspace = inWorkspace;
    this.#walkthrough = walkthrough;
    this.#reports = reports;
    this.#thread = new LabWorkThread(threadFor("checklist", context.extension));
    this.#answers = new AnswerSaver(
      () => labReportUri(context.extension),
      (file, write) => reports.replace(file, write),
    );
    this.#viewedLogs = new ViewedLogs(context.extension.workspaceState, () => {
      this.#ticks.noteAction();
      this.#showAgain();
    });
    this.#events = context.lab.onDidHappen(({ running, what }) => {
      if (running.isSimulated) return;
      this.#progress.takeEvent();
      this.#ticks.noteAction();
      if (what.seq === 0) this.#hasSubmitted = false;
      // The logs of a new cluster have the same names as those that the student has seen.
      if (what.seq === 0 && what.kind === "started" && what.saved.currentTerm === 0)
        this.#viewedLogs.forget(this.#viewedLogs.paths);
      if (what.kind === "requested") this.#hasSubmitted = true;
    });
  }

  /** Whether the user sees more steps than fit into half of a laptop's side bar. */
  get needsRoom(): boolean {
    return this.#view?.visible === true && (this.#shown?.checklist.items.length ?? 0) > 4;
  }

  /** Whether the user sees the list ask for trust in the workspace. */
  get asksForTrust(): boolean {
    const actions = [...(this.#shown?.actions.values() ?? [])];
    return this.#view?.visible === true && actions.some(({ kind }) => kind === "manageTrust");
  }

  get cluster(): string | undefined {
    return this.#shown?.progress.cluster;
  }

  get isTourTaken(): boolean {
    return hasTakenTour(this.#context.extension) || this.#ticks.saved.tour;
  }

  noteTourChapter(): void {
    this.#hasReadTour = true;
    this.#ticks.noteAction();
    this.refresh();
  }

  /** Shows the list, with the first step that the report lacks. */
  async openMissingStep(): Promise<void> {
    const step = this.#shown?.handIn.missingStep;
    this.#stepToOpen = step;
    if (step !== undefined && isDoneOnPanel(step)) this.#context.panel.showWithoutFocus();
    await commands.executeCommand(`${checklistViewId}.focus`);
    if (this.#shown !== undefined) this.#post(this.#shown.checklist);
  }

  /** Shows the page in the view that VS Code has opened. */
  adopt(view: WebviewView): void {
    this.#view = view;
    view.onDidChangeVisibility(() => {
      this.#posted = undefined;
      this.refresh(true);
    });
    view.onDidDispose(() => {
      if (this.#view === view) this.#view = undefined;
    });
    const { extension, channel } = this.#context;
    onPageRequest(view.webview, channel, decodeChecklistRequest, (request) => this.#do(request));
    showPage(view.webview, extension.extensionUri, { name: "checklist", title: "Your Lab" });
    this.refresh();
  }

  /** `isUrgent` is true after an action of the user. */
  refresh(isUrgent = false): void {
    this.#knownProjects = undefined;
    this.#check(isUrgent ? "urgent" : "normal");
  }

  #check(urgency: Urgency): void {
    const isSeen =
      this.#view?.visible === true ||
      this.#walkthrough.mayBeShown ||
      this.#reports.isLabReportVisible;
    if (this.#isDisposed || !isSeen) return;
    this.#listening ??= this.#listen();
    this.#refresher.ask(urgency);
  }

  dispose(): void {
    this.#isDisposed = true;
    clearTimeout(this.#following);
    void this.#answers.save();
    this.#refresher.dispose();
    this.#thread.dispose();
    this.#viewedLogs.dispose();
    this.#events.dispose();
    this.#listening?.dispose();
  }

  #listen(): Disposable {
    const { lab, extension } = this.#context;
    const refresh = (): void => this.refresh();
    const refreshNow = (): void => this.refresh(true);
    // The task, the report and the folder of the nodes usually lie side by side.
    const folder = Uri.joinPath(labReportUri(extension), "..");
    const watcher = workspace.createFileSystemWatcher(new RelativePattern(folder, "*"));
    return Disposable.from(
      watcher,
      watcher.onDidCreate(refresh),
      watcher.onDidChange(refresh),
      watcher.onDidDelete(refresh),
      languages.onDidChangeDiagnostics(() => {
        const error = this.#shown && findFirstEditorError(this.#shown.paths.folder);
        if (JSON.stringify(error) !== JSON.stringify(this.#shown?.now.editorError))
          this.#showAgain();
      }),
      workspace.onDidSaveTextDocument(refreshNow),
      workspace.onDidGrantWorkspaceTrust(() => this.#showAgain()),
      workspace.onDidChangeConfiguration(
        (change) => change.affectsConfiguration("raftLab") && refresh(),
      ),
      window.onDidChangeWindowState(({ focused }) => focused && refreshNow()),
      lab.onDidChange(() => {
        this.#followCluster();
        refreshNow();
      }),
      lab.onDidFind(({ running }) => running.isOwnProgram && refresh()),
      lab.onDidHappen(({ running, what }) => {
        // The messages of another program show no saving and no applying.
        const isOfLog = what.kind === "appended" || what.kind === "committed";
        const isPreVote = what.kind === "sent" && what.message.kind === "PreVote";
        const isTelling =
          tellingEvents.has(what.kind) || isPreVote || (running.isOwnProgram && isOfLog);
        const isByUser = "action" in what && what.action !== null;
        if (running.isSimulated || !isTelling) return;
        this.#followCluster();
        if (running.isOwnProgram) this.refresh(isByUser);
        else this.#check(isByUser ? "urgent" : "burst");
      }),
    );
  }

  /** Shows a change of the cluster without waiting for the check. Events come in bursts, and one look serves a burst. */
  #followCluster(): void {
    this.#following ??= setTimeout(() => {
      this.#following = undefined;
      const shown = this.#shown;
      if (shown === undefined || this.#view?.visible !== true) return;
      const { cluster, simulation } = this.#situation();
      const isSame = JSON.stringify(cluster) === JSON.stringify(shown.now.cluster);
      if (isSame && simulation === shown.now.simulation) return;
      this.#show(shown);
      this.#check("urgent");
    }, 0);
  }

  async #do(request: ChecklistRequest): Promise<void> {
    const shown = this.#shown;
    // The page may have changed itself, as it does when it disables a pressed button.
    this.#posted = undefined;
    if (request.kind === "ready") {
      // A new page must not get an older answer than the one that was typed into the last page.
      if (shown?.editCount === this.#editCount) this.#show(shown);
      return this.refresh();
    }
    if (request.kind === "opened") {
      this.#stepToOpen = undefined;
      return;
    }
    if (request.kind === "typed") {
      this.#editCount++;
      return this.#answers.type(request.question, request.answer, this.cluster);
    }
    const action = shown?.actions.get(request.key);
    if (shown === undefined || action === undefined) return;
    if (action.kind === "openStep") return await this.openMissingStep();
    try {
      await this.#pressed.press(request.key, async () => {
        await this.#answers.save();
        if (action.kind === "startTask") await this.#context.lab.stopStarted();
        await runChecklistAction(action, shown.paths, this.#context.panel);
      });
    } finally {
      this.refresh(true);
    }
  }

  async #refresh(signal: AbortSignal): Promise<void> {
    const { lab, lastRun, extension, channel } = this.#context;
    // Logs that the student opens during this check must not be forgotten: they may be newer than its result.
    const seenEarlier = this.#viewedLogs.paths;
    const enableButtons = this.#pressed.beginCheck();
    const { latestStarted } = lab;
    // The situation is read first. So every later change of the cluster counts as one that the check may have missed.
    const situation = {
      ...this.#situation(),
      ...(await (this.#knownProjects ??= this.#projects())),
    };
    const settings = readSettings(extension);
    const files = lab.latestStarted?.files;
    const folder = files?.folder ?? (settings.kind === "settings" ? settings.folder.path : null);
    if (folder === null) return this.#showProblem(settings.kind === "bad" ? settings.text : "");
    const paths = {
      workspace: workspaceOnDisk()?.fsPath ?? null,
      folder,
      run: savedRunUris(extension).last.fsPath,
      isRunOfOtherCluster: await isLastRunOfOtherCluster(extension, folder),
      report: labReportUri(extension).fsPath,
      ...(await pathsOfOwnNodes(extension)),
      isOwnProgram: isLastRunOfOwnProgram(extension),
    };
    try {
      await Promise.all([
        files?.settled(),
        paths.isOwnProgram ? lastRun.save() : lastRun.settled(),
      ]);
      const unsaved = Array.from(this.#answers.unsaved, ([question, answer]) => {
        return { question, answer: answer.trim() };
      });
      const editCount = this.#editCount;
      const progress = await this.#progress.update(
        paths,
        runInMemory(lab.latestStarted, lastRun.newestPart),
      );
      await this.#ticks.read(paths.folder, progress.cluster);
      // Such a check may have read parts of two clusters. A new check follows when the start has ended.
      const overlapsStart = lab.started.kind === "starting" || lab.latestStarted !== latestStarted;
      const isInDoubt = this.#refresher.isAsked && needsRecheck(progress, paths.isOwnProgram);
      if (this.#shown !== undefined && (overlapsStart || isInDoubt)) return;
      const answers = [...unsaved, ...progress.answers];
      if (!areLogsWorthSeeing(progress)) this.#viewedLogs.forget(seenEarlier);
      enableButtons();
      this.#show({ progress: { ...progress, answers }, situation, paths, editCount });
      await this.#saveTicks(progress, paths.folder);
    } catch (error) {
      if (signal.aborted) return;
      channel.error(error instanceof Error ? error : String(error));
      this.#showProblem(`The files of your lab cannot be read: ${errorText(error)}`);
    }
  }

  #seenLogs(progress: LabProgress, folder: string): readonly string[] {
    if (!areLogsWorthSeeing(progress)) return [];
    const seen = [...this.#ticks.saved.seenLogs, ...this.#viewedLogs.among(folder, progress.logs)];
    return progress.logs.filter((log) => seen.includes(log));
  }

  async #saveTicks(progress: LabProgress, folder: string): Promise<void> {
    if (!workspace.isTrusted) return;
    const { lab, channel } = this.#context;
    const { saved } = this.#ticks;
    // A teacher who only opens a student's folder must neither tick the tour nor, with another task, clear the logs.
    const isOwnLab = this.#hasReadTour || lab.latestStarted !== undefined;
    if (!isOwnLab && !areLogsWorthSeeing(progress)) return;
    const tour = isOwnLab ? this.isTourTaken : saved.tour;
    // If this fails, the extension's storage still has the ticks.
    await this.#ticks
      .save({ tour, seenLogs: this.#seenLogs(progress, folder) })
      .catch((error: unknown) => channel.warn(errorText(error)));
  }

  #show(checked: CheckedLab): void {
    const { progress, situation, paths } = checked;
    const editorError = findFirstEditorError(paths.folder);
    const { cluster, simulation } = this.#situation();
    const now = {
      ...situation,
      cluster,
      simulation,
      isCheckBehind: isCheckBehind(situation.cluster, cluster),
      hasSubmitted: this.#hasSubmitted,
      editorError,
      seenLogs: this.#seenLogs(progress, paths.folder),
      isTourTaken: this.isTourTaken,
      isUntrusted: !workspace.isTrusted,
    };
    this.#shown = { ...checked, now, ...createChecklist(progress, now) };
    this.#post(this.#shown.checklist);
    this.#walkthrough.follow(doneIn(this.#shown.checklist));
    const { kind: state, text, missingStep } = this.#shown.handIn;
    const unconfirmed = progress.report?.unconfirmed.map(({ question }) => question) ?? [];
    const namesStep = missingStep !== undefined;
    this.#reports.showHandIn({ kind: "handIn", state, text, namesStep, unconfirmed });
  }

  /** Checking can take seconds. Meanwhile the list must not ask for trust that it has, or say that the files agree beside an error. */
  #showAgain(): void {
    if (this.#shown !== undefined && this.#view?.visible === true) this.#show(this.#shown);
    this.refresh();
  }

  #situation(): LabWindowState {
    const { lab, extension } = this.#context;
    const root = workspaceOnDisk();
    return {
      isTourTaken: this.isTourTaken,
      tourChapters: finishedTourChapters(extension),
      isOwnProgram: isLastRunOfOwnProgram(extension),
      lacksFolder: root === undefined,
      rootName: root && hasSeveralRoots() ? workspace.getWorkspaceFolder(root)?.name : undefined,
      hasSubmitted: this.#hasSubmitted,
      ...clusterSituation(lab),
    };
  }

  async #projects(): Promise<Projects> {
    const { extension } = this.#context;
    const scripts = await labScripts(extension);
    const hasOwnNodes =
      scripts !== undefined ||
      isLastRunOfOwnProgram(extension) ||
      (await workspaceHasOneOf([setupName]));
    const projects: readonly ProjectKind[] = [
      ...((await this.#inWorkspace.hasGoLab()) ? (["goLab"] as const) : []),
      ...(hasOwnNodes ? (["ownNodes"] as const) : []),
    ];
    const isUnstarted = scripts !== undefined && !hasLastRun(extension);
    const hasFinishedFiles = isUnstarted && (await findRaftosOutputFolder()) !== undefined;
    return { projects, scripts, hasFinishedFiles };
  }

  #showProblem(text: string): void {
    this.#shown = undefined;
    const note = { text, isProblem: true, button: null };
    const labels = { next: "", answer: "", noAnswer: "", unconfirmed: "", keep: "" };
    this.#post({ note, items: [], current: "", labels });
    this.#reports.showHandIn(unknownHandIn);
  }

  #post(checklist: Checklist): void {
    const view = this.#view;
    if (view === undefined) return;
    const summary = this.#shown?.summary ?? "";
    if (view.description !== summary) view.description = summary;
    const opens = this.#stepToOpen !== undefined && { opens: this.#stepToOpen };
    const update = { ...checklist, ...opens, pressed: this.#pressed.keys };
    // Most checks change nothing, and each message makes the window work.
    if (this.#posted !== JSON.stringify(update)) void postToPage(view, update);
    this.#posted = JSON.stringify(update);
  }
}

function doneIn({ items }: Checklist): readonly string[] {
  return items.filter(({ state }) => state === "done").map(({ id }) => id);
}
