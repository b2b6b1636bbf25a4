import {
  Disposable,
  Range,
  RelativePattern,
  Uri,
  window,
  workspace,
  type WebviewPanel,
  type ExtensionContext,
} from "vscode";
import { exerciseNamed, PracticeGuide } from "../../commands/index.ts";
import { answersFileName } from "../../answers/index.ts";
import {
  courseOutlineOf,
  type AnswerStorage,
  type OutlineRow,
  type SavedPracticeState,
} from "../../practice/index.ts";
import type { PracticeScreen } from "../../pages/practice/index.ts";
import { reportCommandFailure } from "../../../../hosts/vscode/ui/notifications.ts";
import { workspaceOnDisk } from "../../../../hosts/vscode/ui/workspace-on-disk.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";
import { updateProgress } from "../../../../hosts/vscode/window/node/progress-files.ts";
import { fileNameOf } from "../../../../hosts/vscode/ui/parse-uri-or-path.ts";
import { createFolderAnswerStorage, createGlobalAnswerStorage } from "./answer-storages.ts";
import type { CourseTree } from "./course-tree.ts";
import { PracticePanel } from "./practice-panel.ts";
import { nameInReport } from "./student-name.ts";
import { noFolderTask, readFolderTask, type TaskFileError } from "./task-in-folder.ts";

/** What the practice needs of the checklist. */
interface PracticeChecklist {
  readonly needsRoom: boolean;
  readonly isTourTaken: boolean;
}

/** Puzzles, questions and lessons in one window: the command, the page, the tree, and the files behind them. */
export class Practice implements Disposable {
  readonly #context: WindowContext;
  readonly #tree: CourseTree;
  readonly #checklist: PracticeChecklist;
  readonly #page: PracticePanel;
  readonly #disposables: Disposable[];
  #folder: WatchedFolder | undefined;
  #mistake: TaskFileError | null = null;
  /** Until the user opens the tree or the page, no file is read. */
  #isInUse = false;
  #isRefreshWaiting = false;

  readonly guide: PracticeGuide;

  constructor(context: WindowContext, tree: CourseTree, checklist: PracticeChecklist) {
    const { extension, panel, host } = context;
    this.#context = context;
    this.#tree = tree;
    this.#checklist = checklist;
    this.#page = new PracticePanel(context, (action, turn) =>
      this.#guarded(this.guide.perform(action, turn)),
    );
    this.guide = new PracticeGuide(host, {
      ownStorage: createGlobalAnswerStorage(extension),
      look: () => this.#look(),
      show: (outline, screen) => this.#show(outline, screen),
      reveal: () => this.#page.reveal(),
      // On a laptop, the unfolded tree would push the last steps of the lab out of sight.
      select: (row, opens) => void tree.reveal(row, opens && !checklist.needsRoom),
      knownName: () => nameInReport(extension),
      showMistake: () => this.#showMistake(),
      // After a reload, VS Code brings back the page only if its tab is in front.
      savedMoves: (puzzleId) => {
        const last = this.#page.hasScreen ? undefined : lastState(extension);
        return last?.exercise.id === puzzleId ? last.moves : undefined;
      },
    });
    this.#disposables = [
      this.#page,
      panel.onDidPlayScenario((file) => this.#guarded(this.#lessonEnded(file))),
      workspace.onDidChangeWorkspaceFolders(() => this.refresh()),
      // Another window may have stored answers, and not every file system reports its changes.
      window.onDidChangeWindowState(({ focused }) => focused && this.refresh()),
    ];
  }

  async outline(): Promise<readonly OutlineRow[]> {
    return courseOutlineOf(await this.guide.session.refresh());
  }

  /** Shows the last exercise again in the webview that VS Code has brought back, or closes it. */
  async adopt(panel: WebviewPanel): Promise<void> {
    this.#page.adopt(panel);
    // The user may have begun something else before VS Code showed the old tab.
    if (this.#page.hasScreen) return;
    const state = lastState(this.#context.extension);
    const isOpen =
      state !== undefined && (await this.guide.session.open(state.exercise, state.moves));
    if (!isOpen) panel.dispose();
  }

  refresh(): void {
    if (!this.#isInUse || this.#isRefreshWaiting) return;
    this.#isRefreshWaiting = true;
    this.#guarded(this.guide.session.refresh());
  }

  /** Settles when the last answer is stored. */
  settled(): Promise<void> {
    return this.guide.session.settled();
  }

  dispose(): void {
    for (const each of [...this.#disposables, this.#folder?.watching]) each?.dispose();
  }

  #guarded(work: Promise<unknown>): void {
    work.catch((error: unknown) => reportCommandFailure(error, this.#context.channel));
  }

  async #showMistake(): Promise<void> {
    if (this.#mistake === null) return;
    const { file, line } = this.#mistake;
    await window.showTextDocument(file, { selection: new Range(line - 1, 0, line - 1, 0) });
  }

  async #lessonEnded(file: Uri): Promise<void> {
    const name = fileNameOf(file);
    const bundled = Uri.joinPath(this.#context.extension.extensionUri, "scenarios", name);
    if (file.fsPath === bundled.fsPath)
      await this.guide.playedToEnd(name.slice(0, -".raft".length));
  }

  async #look() {
    this.#isInUse = true;
    this.#isRefreshWaiting = false;
    const folder = this.#watchedFolder();
    const { task, mistake, keepsAnswers } = folder
      ? await readFolderTask(folder.uri)
      : noFolderTask;
    this.#mistake = mistake;
    return {
      task,
      mistake: mistake?.text ?? null,
      hasTakenTour: this.#checklist.isTourTaken,
      storage: keepsAnswers ? (folder?.storage ?? null) : null,
    };
  }

  /** The folder of the lab's report. In a virtual workspace, it is the first one. */
  #watchedFolder(): WatchedFolder | undefined {
    const uri = workspaceOnDisk() ?? workspace.workspaceFolders?.[0]?.uri;
    if (uri?.toString() === this.#folder?.uri.toString()) return this.#folder;
    this.#folder?.watching.dispose();
    this.#folder = uri && {
      uri,
      storage: createFolderAnswerStorage(uri, this.#context.extension),
      watching: watch(uri, () => this.refresh()),
    };
    return this.#folder;
  }

  #show(outline: readonly OutlineRow[], screen: PracticeScreen | null): void {
    this.#tree.show(outline);
    if (screen === null) return;
    this.#page.show(screen);
    rememberState(this.#context.extension, this.guide.session.savedState);
  }
}

interface WatchedFolder {
  readonly uri: Uri;
  readonly storage: AnswerStorage;
  readonly watching: Disposable;
}

function watch(folder: Uri, changed: () => void): Disposable {
  const watchers = [`{*.jsonc,${answersFileName}}`, "**/*.raft"].map((pattern) =>
    workspace.createFileSystemWatcher(new RelativePattern(folder, pattern)),
  );
  const listeners = watchers.flatMap((watcher) => [
    watcher.onDidCreate(changed),
    watcher.onDidChange(changed),
    watcher.onDidDelete(changed),
  ]);
  return Disposable.from(...watchers, ...listeners);
}

/** Holds the id of the exercise, and then the moves. */
const key = "raftLab.practice.place";

/** What the page showed before the window was reloaded; undefined if that cannot be shown again. */
function lastState({ workspaceState }: ExtensionContext): SavedPracticeState | undefined {
  const saved: unknown = workspaceState.get(key);
  const [id, ...moves] = Array.isArray(saved) ? saved.map(String) : [];
  return id === undefined ? undefined : { exercise: exerciseNamed(id), moves };
}

function rememberState(
  { workspaceState }: ExtensionContext,
  state: SavedPracticeState | null,
): void {
  void updateProgress(
    workspaceState,
    key,
    state === null ? undefined : [state.exercise.id, ...state.moves],
  );
}
