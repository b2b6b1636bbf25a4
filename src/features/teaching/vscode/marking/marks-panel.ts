import {
  commands,
  Range,
  Uri,
  ViewColumn,
  window,
  workspace,
  type TextDocumentShowOptions,
  type WebviewPanel,
} from "vscode";
import { answerSheetOf, exampleTask, type MarkedClass } from "../../marking/index.ts";
import { pathOnDisk, type StoredSubmission } from "../../marking/node/index.ts";
import {
  decodeMarksRequest,
  type MarksRequest,
  type MarksUpdate,
} from "../../pages/marks/index.ts";
import { unreachable } from "../../../../raft/index.ts";
import { runFileExtension } from "../../../../hosts/vscode/ui/manifest.ts";
import type { Refused } from "../../../../hosts/vscode/ui/notifications.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";
import {
  onPageRequest,
  panelIcon,
  postToPage,
  showPage,
} from "../../../../hosts/vscode/ui/show-page.ts";
import { fileNameOf } from "../../../../hosts/vscode/ui/parse-uri-or-path.ts";
import { exportAnswers, exportMarks } from "./export-results.ts";
import { pickSubmissionFile, SubmissionFiles } from "./submission-files.ts";

type MarkAgain = () => Promise<ClassMarks | Refused | undefined>;

/** The marks of a class, and where they come from. */
export interface ClassMarks {
  readonly folder: Uri;
  readonly marked: MarkedClass;
  /** The file with the task; null for the default task. */
  readonly task: Uri | null;
}

/** The editor with the marks of a class. There is one for each folder. */
export class MarksPanel {
  static readonly #open = new Map<string, MarksPanel>();
  static #files: SubmissionFiles | undefined;
  readonly #panel: WebviewPanel;
  readonly #again: MarkAgain;
  #marks: ClassMarks;

  static show(marks: ClassMarks, context: WindowContext, again: MarkAgain): void {
    if (this.#files === undefined) {
      this.#files = new SubmissionFiles();
      context.extension.subscriptions.push(this.#files);
    }
    const key = marks.folder.toString();
    const known = this.#open.get(key);
    if (known === undefined) this.#open.set(key, new MarksPanel(marks, context, again));
    else known.#renew(marks);
  }

  private constructor(marks: ClassMarks, context: WindowContext, again: MarkAgain) {
    this.#marks = marks;
    this.#again = again;
    const { extensionUri } = context.extension;
    const title = `Marks: ${fileNameOf(marks.folder)}`;
    this.#panel = window.createWebviewPanel("raftLab.marks", title, ViewColumn.Active, {
      enableFindWidget: true,
    });
    this.#panel.iconPath = panelIcon(extensionUri);
    this.#panel.onDidDispose(() => MarksPanel.#open.delete(marks.folder.toString()));
    const { webview } = this.#panel;
    onPageRequest(webview, context.channel, decodeMarksRequest, (request) => this.#do(request));
    showPage(webview, extensionUri, { name: "marks", title });
  }

  #renew(marks: ClassMarks): void {
    this.#marks = marks;
    this.#panel.reveal();
    void postToPage(this.#panel, updateOf(marks));
  }

  async #do(request: MarksRequest): Promise<void> {
    switch (request.kind) {
      case "ready":
        return await postToPage(this.#panel, updateOf(this.#marks));
      case "look": {
        const { name } = this.#submission(request.folder) ?? {};
        if (name === undefined) return;
        const file = await pickSubmissionFile(this.#stored(request.folder), name);
        if (file !== undefined) await this.#openFile(request.folder, file, null);
        return;
      }
      case "open": {
        const { requirements = [] } = this.#submission(request.folder) ?? {};
        const location = requirements.find(({ id }) => id === request.id)?.place ?? null;
        if (location !== null) await this.#openFile(request.folder, location.file, location.line);
        return;
      }
      case "task":
        return await this.#openTask();
      case "again": {
        const marks = await this.#again();
        if (marks !== undefined && !("refused" in marks)) this.#renew(marks);
        return;
      }
      case "export":
        return await exportMarks(this.#marks.marked, this.#marks.folder);
      case "exportAnswers":
        return await exportAnswers(this.#marks.marked, this.#marks.folder);
      default:
        return unreachable(request);
    }
  }

  #submission(name: string): MarkedClass["submissions"][number] | undefined {
    return this.#marks.marked.submissions.find(({ folder }) => folder === name);
  }

  #stored(folder: string): StoredSubmission {
    return { root: this.#marks.folder.fsPath, uploads: this.#submission(folder)?.uploads ?? [] };
  }

  /** Opens a file below the marks, because the teacher goes through these row by row. */
  async #openFile(folder: string, file: string, line: number | null): Promise<void> {
    const stored = this.#stored(folder);
    // The run in a report is opened by opening the report as a run.
    const holder = file.slice(0, Math.max(0, file.lastIndexOf("/")));
    const run = file.endsWith(runFileExtension)
      ? ((await pathOnDisk(stored, file)) ?? (await pathOnDisk(stored, holder)))
      : null;
    if (run !== null) {
      await commands.executeCommand("raftLab.openRun", Uri.file(run));
      return;
    }
    const uri = await MarksPanel.#files?.uriOf(stored, file);
    if (uri === undefined) return;
    const at = (line ?? 1) - 1;
    const options: TextDocumentShowOptions = {
      viewColumn: await this.#groupBelow(),
      preview: true,
      ...(line !== null && { selection: new Range(at, 0, at, 0) }),
    };
    await commands.executeCommand("vscode.open", uri, options);
  }

  /** The table and the lines of a log are both wide, so a split into columns would cut off the evidence. */
  async #groupBelow(): Promise<ViewColumn> {
    const activeColumn = () => window.tabGroups.activeTabGroup.viewColumn;
    await commands.executeCommand("workbench.action.focusBelowGroup");
    if (activeColumn() === this.#panel.viewColumn)
      await commands.executeCommand("workbench.action.newGroupBelow");
    return activeColumn();
  }

  /**
   * Opens the task of the class. A class without one gets an example with comments, which the teacher can
   * change.
   */
  async #openTask(): Promise<void> {
    const { folder, task } = this.#marks;
    const uri = task ?? Uri.joinPath(folder, "lab.jsonc");
    const isThere = await workspace.fs.stat(uri).then(
      () => true,
      () => false,
    );
    if (!isThere) await workspace.fs.writeFile(uri, new TextEncoder().encode(exampleTask));
    await commands.executeCommand("vscode.open", uri, { viewColumn: ViewColumn.Beside });
  }
}

function updateOf({ folder, marked, task }: ClassMarks): MarksUpdate {
  const { nodes, entries, requirements } = marked.task;
  return {
    kind: "marked",
    marks: {
      folder: fileNameOf(folder),
      task: task && fileNameOf(task),
      nodes,
      entries,
      requirements: requirements.map(({ id, points: max }) => ({ id, most: max })),
      submissions: marked.submissions,
      likenesses: marked.likenesses,
      notes: marked.notes,
      answers: answerSheetOf(marked),
    },
  };
}
