import { Uri, workspace, type ExtensionContext, type Memento } from "vscode";
import { errorName } from "../../../../cluster/index.ts";
import {
  answerLimits,
  answersFileName,
  readAnswers,
  serializeAnswers,
  type PracticeAnswers,
} from "../../answers/index.ts";
import {
  AnswerStorage,
  mergedAnswers,
  type AnswerStorageBackend,
  type FallbackStorageBackend,
} from "../../practice/index.ts";
import { describeWriteError } from "../../report/node/index.ts";
import { updateProgress } from "../../../../hosts/vscode/window/node/progress-files.ts";
import { writeAnswersFile } from "./node/write-answers-file.ts";
import { readSmallFile } from "./small-file.ts";

/** Keeps the answers in the extension's storage, for all windows whose folder has no file for them. */
export function createGlobalAnswerStorage({
  globalState,
  globalStorageUri,
}: ExtensionContext): AnswerStorage {
  const folder = Uri.joinPath(Uri.file(globalStorageUri.fsPath), "progress");
  const backend = backendIn(folder);
  // Uninstalling deletes the file, and a remote window has its own. The memento survives both, so it keeps a copy.
  const [copyKey, unsavedKey] = ["raftLab.practice.answers", "raftLab.practice.answers.unsaved"];
  const write = async (text: string) => {
    await workspace.fs.createDirectory(folder);
    await backend.write(text);
    // A damaged copy may be all that is left of some answers.
    const old = textIn(globalState, copyKey);
    if (old === undefined || readAnswers(old).kind === "answers")
      await globalState.update(copyKey, text);
  };
  const spare: FallbackStorageBackend = {
    read: (stored) =>
      textIn(globalState, unsavedKey) ?? completedBy(textIn(globalState, copyKey), stored),
    write: (text) => globalState.update(unsavedKey, text),
  };
  return new AnswerStorage({ ...backend, write }, spare);
}

/** Keeps the answers in the file `raft-practice.json` of a folder. */
export function createFolderAnswerStorage(
  folder: Uri,
  { workspaceState }: ExtensionContext,
): AnswerStorage {
  const key = `raftLab.practice.unsaved ${Uri.joinPath(folder, answersFileName).toString()}`;
  const spare: FallbackStorageBackend = {
    read: () => textIn(workspaceState, key),
    write: (text) => updateProgress(workspaceState, key, text),
  };
  return new AnswerStorage(backendIn(folder), spare);
}

function backendIn(folder: Uri): AnswerStorageBackend {
  const file = Uri.joinPath(folder, answersFileName);
  return {
    read: () => readSmallFile(file, answerLimits.fileBytes),
    write: (text) => writeFile(file, text).catch(inPlainWords),
    keepCopy: () => keepCopy(folder).catch(inPlainWords),
  };
}

function textIn(state: Memento, key: string): string | undefined {
  const value: unknown = state.get(key);
  return typeof value === "string" ? value : undefined;
}

/** The stored answers with those that only the copy has. Undefined if it adds nothing. */
function completedBy(copy: string | undefined, stored: PracticeAnswers): string | undefined {
  const read = copy === undefined ? undefined : readAnswers(copy);
  if (read?.kind !== "answers") return undefined;
  // Where both have a name or a puzzle, the copy may be the older one.
  const all = serializeAnswers(mergedAnswers(mergedAnswers(stored, read.answers), stored));
  return all === serializeAnswers(stored) ? undefined : all;
}

async function writeFile(file: Uri, text: string): Promise<void> {
  if (file.scheme === "file") await writeAnswersFile(file.fsPath, text);
  else await workspace.fs.writeFile(file, new TextEncoder().encode(text));
}

async function keepCopy(folder: Uri): Promise<string> {
  const taken = new Set((await workspace.fs.readDirectory(folder)).map(([name]) => name));
  let copy = `${answersFileName}.bak`;
  for (let number = 2; taken.has(copy); number++) copy = `${answersFileName}.${number}.bak`;
  await workspace.fs.copy(Uri.joinPath(folder, answersFileName), Uri.joinPath(folder, copy));
  return copy;
}

function inPlainWords(error: unknown): never {
  const isRefused = errorName(error) === "NoPermissions";
  const reason = isRefused ? "you have no permission to write there" : describeWriteError(error);
  throw new Error(reason, { cause: error });
}
