import { Uri, workspace } from "vscode";
import { notUtf8, strictTextOfBytes, textOfBytes } from "../../../../platform/index.ts";
import { answersFileName, isCustomPuzzle, type PracticeTask } from "../../answers/index.ts";
import { lineOfPuzzle, readTask } from "../../marking/index.ts";
import { isTaskFile } from "../../marking/node/index.ts";
import { readLevel } from "../../puzzles/index.ts";
import { readSmallFile } from "./small-file.ts";

/** What a workspace folder says about practice. */
export interface FolderTask {
  /** Null if there is no task, if it asks for no practice, or if it has a mistake. */
  readonly task: PracticeTask | null;
  readonly mistake: TaskFileError | null;
  /** Whether the answers belong into this folder. */
  readonly keepsAnswers: boolean;
}

export interface TaskFileError {
  /** It begins with the name of the file and the line. */
  readonly text: string;
  readonly file: Uri;
  readonly line: number;
}

export const noFolderTask: FolderTask = { task: null, mistake: null, keepsAnswers: false };

const maxTaskBytes = 1024 * 1024;
const maxPuzzleBytes = 100 * 1024;
const undecodable = {
  kind: "problems",
  problems: [{ line: 1, text: `The file ${notUtf8}.` }],
} as const;

/** Reads the task as marking does, but through VS Code, because the folder may be virtual. It never rejects. */
export async function readFolderTask(folder: Uri): Promise<FolderTask> {
  const entries = await workspace.fs.readDirectory(folder).then(undefined, () => []);
  const names = entries.map(([name]) => name);
  const without = { ...noFolderTask, keepsAnswers: names.includes(answersFileName) };
  const [name] = names.filter(isTaskFile).toSorted();
  if (name === undefined) return without;
  // The lab's list says why a task cannot be read. It may not be about practice at all.
  const bytes = await readSmallFile(Uri.joinPath(folder, name), maxTaskBytes).catch(() => null);
  if (bytes === null) return without;
  const text = textOfBytes(bytes);
  const read = strictTextOfBytes(bytes) === undefined ? undecodable : readTask(text);
  if (read.kind === "task") {
    const { practice } = read.task;
    if (practice === undefined) return without;
    return { ...(await withOwnPuzzles(practice, folder, { name, text })), keepsAnswers: true };
  }
  const [first] = read.problems;
  if (first === undefined || !mentionsPractice(text)) return without;
  return { task: null, mistake: mistakeAt(folder, name, first), keepsAnswers: true };
}

/** For a task that cannot be read. The example task has `practice` in a comment. */
function mentionsPractice(text: string): boolean {
  return text.split("\n").some((line) => line.split("//", 1)[0]?.includes('"practice"'));
}

/** A puzzle that cannot be played is left out. The student can still do the rest of the task. */
async function withOwnPuzzles(
  task: PracticeTask,
  folder: Uri,
  taskFile: { readonly name: string; readonly text: string },
): Promise<Omit<FolderTask, "keepsAnswers">> {
  const puzzles = [];
  let mistake: TaskFileError | null = null;
  for (const puzzle of task.puzzles) {
    const { id } = puzzle;
    if (!isCustomPuzzle(id)) {
      puzzles.push(puzzle);
      continue;
    }
    const bytes = await readSmallFile(Uri.joinPath(folder, id), maxPuzzleBytes).catch(() => null);
    const text = bytes === null ? undefined : strictTextOfBytes(bytes);
    if (text === undefined) {
      const why = bytes === null ? "is missing, cannot be read, or is larger than 100 KB" : notUtf8;
      mistake ??= mistakeAt(folder, taskFile.name, {
        line: lineOfPuzzle(taskFile.text, id),
        text: `The puzzle ${id} ${why}.`,
      });
      continue;
    }
    const read = readLevel(text);
    const [first] = read.kind === "problems" ? read.problems : [];
    const wrong = { line: first?.line ?? 1, text: `${first?.text ?? "the file has no goal"}.` };
    if (read.kind === "level") puzzles.push({ ...puzzle, text });
    else mistake ??= mistakeAt(folder, id, wrong);
  }
  return { task: { ...task, puzzles }, mistake };
}

function mistakeAt(
  folder: Uri,
  name: string,
  { line, text }: { readonly line: number; readonly text: string },
): TaskFileError {
  const file = Uri.joinPath(folder, name);
  return { text: `${name}, line ${line}: ${text}`, file, line };
}
