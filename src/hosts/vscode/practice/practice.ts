import {
  commands,
  Disposable,
  l10n,
  Range,
  RelativePattern,
  Uri,
  window,
  workspace,
  type WebviewPanel,
  type ExtensionContext,
} from "vscode";
import { answersFileName, withLesson, withStudentName } from "../../../teaching/answers/index.ts";
import {
  courseOutlineOf,
  isLessonId,
  PracticeSession,
  rowOfItem,
  type AnswerKeeper,
  type CourseExercise,
  type CourseItem,
  type CourseStanding,
  type LessonId,
  type OutlineRow,
  type PracticePlace,
} from "../../../teaching/practice/index.ts";
import type { Level } from "../../../teaching/puzzles/index.ts";
import type { PracticeScreen, PracticeAction } from "../../../views/practice/index.ts";
import type { Practised } from "../ui/api.ts";
import type { CommandId } from "../ui/manifest.ts";
import { refuse, refuseFailed, type Refused } from "../ui/notifications.ts";
import { say } from "../ui/say.ts";
import { workspaceOnDisk } from "../ui/workspace-on-disk.ts";
import type { Parts } from "../window/parts.ts";
import { hasTakenTour } from "../window/tour-taken.ts";
import { fileNameOf } from "../ui/uri-of.ts";
import { keeperInEditor, keeperInFolder } from "./answers-places.ts";
import type { CourseTree } from "./course-tree.ts";
import { PracticePanel } from "./practice-panel.ts";
import { exerciseNamed, practiseArgument } from "./practise-argument.ts";
import { askStudentName, nameInReport } from "./student-name.ts";
import { noFolderTask, taskInFolder, type TaskMistake } from "./task-in-folder.ts";

/** Puzzles, questions and lessons in one window: the command, the page, the tree, and the files behind them. */
export class Practice implements Disposable {
  readonly #parts: Parts;
  readonly #tree: CourseTree;
  readonly #page: PracticePanel;
  readonly #session: PracticeSession;
  readonly #disposables: Disposable[];
  #folder: WatchedFolder | undefined;
  #mistake: TaskMistake | null = null;
  /** Until the user opens the tree or the page, no file is read. */
  #isInUse = false;
  #isRefreshWaiting = false;
  /** How often the user has gone to an exercise. */
  #visits = 0;

  constructor(parts: Parts, tree: CourseTree) {
    const { extension, panel } = parts;
    this.#parts = parts;
    this.#tree = tree;
    this.#page = new PracticePanel(parts, (action, turn) =>
      this.#guarded(this.#perform(action, turn)),
    );
    this.#session = new PracticeSession({
      say,
      ownKeeper: keeperInEditor(extension),
      look: () => this.#look(),
      changed: (standing, screen) => this.#show(standing, screen),
    });
    this.#disposables = [
      this.#page,
      panel.onDidPlayScenario((file) => this.#guarded(this.#lessonEnded(file))),
      workspace.onDidChangeWorkspaceFolders(() => this.refresh()),
      // Another window may have stored answers, and not every file system reports its changes.
      window.onDidChangeWindowState(({ focused }) => focused && this.refresh()),
    ];
  }

  /** The command Practise. */
  async practise(raw: unknown): Promise<Practised | Refused | undefined> {
    const wanted = practiseArgument(raw);
    const standing = await this.#session.begin();
    if (wanted.kind === "first") return await this.#go(this.#session.upNext, standing, true);
    if (wanted.kind === "exercise") return await this.#go(exerciseNamed(wanted.id), standing);
    if (wanted.kind === "lesson") {
      if (isLessonId(wanted.id)) return await this.#go({ kind: "lesson", id: wanted.id }, standing);
      return refuse(l10n.t("There is no lesson “{0}”.", wanted.id));
    }
    if (wanted.kind === "name") await this.#storeName(await askStudentName(standing.answers.name));
    else await this.#showMistake();
    return undefined;
  }

  /** Opens the puzzle of a file. `text` is what the editor holds, which may not be saved. */
  async openFile(name: string, text: string, level: Level): Promise<void> {
    await this.#session.openFile(name, text, level);
    this.#page.reveal();
  }

  async outline(): Promise<readonly OutlineRow[]> {
    return courseOutlineOf(await this.#session.refresh(), say);
  }

  /** Shows the last exercise again in the webview that VS Code has brought back, or closes it. */
  async adopt(panel: WebviewPanel): Promise<void> {
    this.#page.adopt(panel);
    // The user may have begun something else before VS Code showed the old tab.
    if (this.#page.hasScreen) return;
    const place = lastPlace(this.#parts.extension);
    const isOpen = place !== undefined && (await this.#session.open(place.exercise, place.moves));
    if (!isOpen) panel.dispose();
  }

  refresh(): void {
    if (!this.#isInUse || this.#isRefreshWaiting) return;
    this.#isRefreshWaiting = true;
    this.#guarded(this.#session.refresh());
  }

  /** Settles when the last answer is stored. */
  settled(): Promise<void> {
    return this.#session.settled();
  }

  dispose(): void {
    for (const each of [...this.#disposables, this.#folder?.watching]) each?.dispose();
  }

  #guarded(work: Promise<unknown>): void {
    work.catch((error: unknown) => refuseFailed(error, this.#parts.channel));
  }

  async #perform(action: PracticeAction, turn: number): Promise<void> {
    const onward = await this.#session.perform(action, turn);
    if (onward !== undefined) await this.#go(onward, await this.#session.refresh());
  }

  /** The tree follows the page while the user sees it. `opensTree` also brings it to the front. */
  async #go(
    item: CourseItem,
    standing: CourseStanding,
    opensTree = false,
  ): Promise<Practised | Refused | undefined> {
    if (item.kind === "lesson") return await this.#playLesson(item.id);
    const row = rowOfItem(courseOutlineOf(standing, say), item);
    if (row !== undefined) void this.#tree.reveal(row, opensTree);
    const visit = ++this.#visits;
    if (!(await this.#hasName(item, standing))) {
      // After a double click, the second prompt for the name has closed the first one.
      if (visit !== this.#visits) return undefined;
      const text = l10n.t("These questions count for your task, so they need your name.");
      const again = { label: l10n.t("Enter My Name"), command: "raftLab.practise" } as const;
      return refuse(text, { ...again, argument: item.id });
    }
    // After a reload, VS Code brings back the page only if its tab is in front.
    const last = this.#page.hasScreen ? undefined : lastPlace(this.#parts.extension);
    if (!(await this.#session.open(item, last?.exercise.id === item.id ? last.moves : []))) {
      return refuse(l10n.t("There is no puzzle and no kind of question “{0}”.", item.id));
    }
    this.#page.reveal();
    return item;
  }

  /** Only the questions of a task need a name. Answers false if the student does not give it. */
  async #hasName(exercise: CourseExercise, standing: CourseStanding): Promise<boolean> {
    const isNeeded = exercise.kind === "questions" && standing.isAsked(exercise);
    if (!isNeeded || standing.answers.name !== "") return true;
    return await this.#storeName(
      (await nameInReport(this.#parts.extension)) ?? (await askStudentName("")),
    );
  }

  async #storeName(name: string | undefined): Promise<boolean> {
    if (name !== undefined) await this.#session.store((answers) => withStudentName(answers, name));
    return name !== undefined;
  }

  async #showMistake(): Promise<void> {
    if (this.#mistake === null) return;
    const { file, line } = this.#mistake;
    await window.showTextDocument(file, { selection: new Range(line - 1, 0, line - 1, 0) });
  }

  async #playLesson(id: LessonId): Promise<Practised> {
    if (id === "tour") await commands.executeCommand("raftLab.startTour" satisfies CommandId);
    else
      await commands.executeCommand("raftLab.playScenario" satisfies CommandId, this.#fileOf(id));
    return { kind: "lesson", id };
  }

  /** A lesson also counts if the user has chosen it with Play Lesson. */
  async #lessonEnded(file: Uri): Promise<void> {
    const id = fileNameOf(file).slice(0, -".raft".length);
    if (!isLessonId(id) || file.fsPath !== this.#fileOf(id).fsPath) return;
    await this.#session.store((answers) => withLesson(answers, id));
  }

  #fileOf(lesson: LessonId): Uri {
    return Uri.joinPath(this.#parts.extension.extensionUri, "scenarios", `${lesson}.raft`);
  }

  async #look() {
    this.#isInUse = true;
    this.#isRefreshWaiting = false;
    const folder = this.#watchedFolder();
    const { task, mistake, keepsAnswers } = folder ? await taskInFolder(folder.uri) : noFolderTask;
    this.#mistake = mistake;
    return {
      task,
      mistake: mistake?.text ?? null,
      hasTakenTour: hasTakenTour(this.#parts.extension),
      keeper: keepsAnswers ? (folder?.keeper ?? null) : null,
    };
  }

  /** The folder of the lab's report. In a virtual workspace, it is the first one. */
  #watchedFolder(): WatchedFolder | undefined {
    const uri = workspaceOnDisk() ?? workspace.workspaceFolders?.[0]?.uri;
    if (uri?.toString() === this.#folder?.uri.toString()) return this.#folder;
    this.#folder?.watching.dispose();
    this.#folder = uri && {
      uri,
      keeper: keeperInFolder(uri, this.#parts.extension),
      watching: watch(uri, () => this.refresh()),
    };
    return this.#folder;
  }

  #show(standing: CourseStanding, screen: PracticeScreen | null): void {
    this.#tree.show(courseOutlineOf(standing, say));
    if (screen === null) return;
    this.#page.show(screen);
    rememberPlace(this.#parts.extension, this.#session.place);
  }
}

interface WatchedFolder {
  readonly uri: Uri;
  readonly keeper: AnswerKeeper;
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
function lastPlace({ workspaceState }: ExtensionContext): PracticePlace | undefined {
  const kept: unknown = workspaceState.get(key);
  const [id, ...moves] = Array.isArray(kept) ? kept.map(String) : [];
  return id === undefined ? undefined : { exercise: exerciseNamed(id), moves };
}

function rememberPlace({ workspaceState }: ExtensionContext, place: PracticePlace | null): void {
  void workspaceState.update(key, place === null ? undefined : [place.exercise.id, ...place.moves]);
}
