import { FileType, Uri, window, workspace } from "vscode";
import type { ClassMarked } from "../../../../hosts/vscode/ui/api.ts";
import { fileArgument } from "../../../../hosts/vscode/ui/arguments.ts";
import { markInThread } from "./mark-in-thread.ts";
import {
  notifyWithButtons,
  refuse,
  type Refused,
} from "../../../../hosts/vscode/ui/notifications.ts";
import type { WindowContext } from "../../../../hosts/vscode/window/window-context.ts";
import { withProgressIfLong } from "../../../../hosts/vscode/ui/progress.ts";
import { parseUriOrPath } from "../../../../hosts/vscode/ui/parse-uri-or-path.ts";
import { MarksPanel, type ClassMarks } from "./marks-panel.ts";
import { workspaceOnDisk } from "../../../../hosts/vscode/ui/workspace-on-disk.ts";
import { threadFor } from "../../../../hosts/vscode/ui/thread.ts";

/** Marks the submissions in the given folder, or in one that the user chooses, and shows the marks. */
export async function markClassCommand(
  raw: unknown,
  context: WindowContext,
): Promise<ClassMarked | Refused | undefined> {
  const given = fileArgument(raw);
  const folder = given === null ? await chosenFolder() : parseUriOrPath(given);
  if (folder === undefined) return undefined;
  if (folder.scheme !== "file") return refuse("Only a folder on disk can be marked.");
  const marks = await marksOf(folder, context);
  if (marks === undefined || "refused" in marks) return marks;
  MarksPanel.show(marks, context, () => marksOf(folder, context));
  const { submissions } = marks.marked;
  return {
    submissions: submissions.map(({ name, folder: own, points, most, problem }) => {
      return { name, folder: own, points, most, problem };
    }),
    byHand: submissions.filter(({ byHand }) => byHand).map((each) => each.folder),
  };
}

async function marksOf(
  folder: Uri,
  { extension }: WindowContext,
): Promise<ClassMarks | Refused | undefined> {
  const name = workspace.asRelativePath(folder);
  const isFolder = await workspace.fs.stat(folder).then(
    ({ type }) => (type & FileType.Directory) !== 0,
    () => false,
  );
  if (!isFolder) return refuse(`There is no folder ${name}.`);
  const thread = threadFor("marking", extension);
  const marking = await withProgressIfLong(`Marking ${name}`, (signal, reportProgress) =>
    markInThread(thread, folder.fsPath, signal, (done, all) => {
      reportProgress(`${done} of ${all}`);
    }),
  );
  if (marking === undefined) return undefined;
  if (marking.kind === "unreadTask") return refuse(`${marking.problem}.`);
  if (marking.kind === "wrongTask") {
    const [problem] = marking.problems;
    return refuseTask(Uri.file(marking.task), problem?.line ?? 1, problem?.text ?? "");
  }
  const { marked, task } = marking;
  if (marked.submissions.length === 0) {
    const text = `${name} has no submissions. Choose the folder that contains a report, a folder or a zip for each student.`;
    return refuse([text, ...marked.notes].join(" "));
  }
  return { folder, marked, task: task === null ? null : Uri.file(task) };
}

/**
 * Tells the user about a mistake in the task. A button opens the file at the mistake. This does not wait
 * for the user.
 */
function refuseTask(task: Uri, line: number, problem: string): Refused {
  const name = workspace.asRelativePath(task);
  const text = `The task ${name} has a mistake in line ${line}. ${problem}`;
  void notifyWithButtons("warning", text, [{ label: "Open" }]).then(async (button) => {
    if (button === undefined) return;
    const editor = await window.showTextDocument(task);
    editor.revealRange(editor.document.lineAt(line - 1).range);
  });
  return { refused: text };
}

async function chosenFolder(): Promise<Uri | undefined> {
  const defaultUri = workspaceOnDisk();
  const chosen = await window.showOpenDialog({
    title: "Choose the Folder with All Submissions",
    openLabel: "Mark",
    canSelectFiles: false,
    canSelectFolders: true,
    ...(defaultUri && { defaultUri }),
  });
  return chosen?.[0];
}
