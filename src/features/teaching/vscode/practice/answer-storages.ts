import { l10n, Uri, workspace, type ExtensionContext, type Memento } from "vscode";
import { errorName } from "../../../../cluster/index.ts";
import { answerLimits, answersFileName } from "../../answers/index.ts";
import { AnswerStorage, type FallbackStorageBackend } from "../../practice/index.ts";
import { describeWriteError } from "../../report/node/index.ts";
import { t } from "../../../../hosts/vscode/ui/translate.ts";
import { writeAnswersFile } from "./node/write-answers-file.ts";
import { readSmallFile } from "./small-file.ts";

/** Keeps the answers in VS Code, for all windows that have no file for them. */
export function createGlobalAnswerStorage({ globalState }: ExtensionContext): AnswerStorage {
  const key = "raftLab.practice.answers";
  const backend = {
    read: () => Promise.resolve(textIn(globalState, key) ?? null),
    write: async (text: string) => await globalState.update(key, text),
    async keepCopy() {
      await globalState.update(`${key}.bak`, globalState.get(key));
      return `${key}.bak`;
    },
  };
  return new AnswerStorage(backend, spareIn(globalState, `${key}.unsaved`), t);
}

/** Keeps the answers in the file `raft-practice.json` of a folder. */
export function createFolderAnswerStorage(
  folder: Uri,
  { workspaceState }: ExtensionContext,
): AnswerStorage {
  const file = Uri.joinPath(folder, answersFileName);
  const backend = {
    read: () => readSmallFile(file, answerLimits.fileBytes),
    write: (text: string) => write(file, text).catch(inPlainWords),
    keepCopy: () => keepCopy(folder).catch(inPlainWords),
  };
  const key = `raftLab.practice.unsaved ${file.toString()}`;
  return new AnswerStorage(backend, spareIn(workspaceState, key), t);
}

function spareIn(state: Memento, key: string): FallbackStorageBackend {
  return { read: () => textIn(state, key), write: (text) => state.update(key, text) };
}

function textIn(state: Memento, key: string): string | undefined {
  const value: unknown = state.get(key);
  return typeof value === "string" ? value : undefined;
}

async function write(file: Uri, text: string): Promise<void> {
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
  const reason = isRefused
    ? l10n.t("you have no permission to write there")
    : describeWriteError(error, t);
  throw new Error(reason, { cause: error });
}
