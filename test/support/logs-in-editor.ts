/** Logs of nodes in the workspace of a VS Code under test, and the findings that VS Code shows in them. */
import assert from "node:assert/strict";
import { mkdtemp, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import * as vscode from "vscode";
import { until } from "./until.ts";

export const validLogText =
  '{"term": 1, "command": {}}\n{"term": 1, "command": {"x": 1}}\n{"term": 3, "command": {"y": 2}}\n';
export const logFileNames = [8000, 8001, 8002].map((port) => `127.0.0.1_${port}.log`);

/** Makes a new folder with these files in the workspace. */
export async function folderWith(files: Readonly<Record<string, string>>): Promise<string> {
  const root = vscode.workspace.workspaceFolders?.[0]?.uri.fsPath;
  assert(root !== undefined, "no folder is open");
  const folder = await mkdtemp(join(root, "logs-"));
  for (const [name, text] of Object.entries(files)) await writeFile(join(folder, name), text);
  return folder;
}

export function threeLogs(): Promise<string> {
  return folderWith(Object.fromEntries(logFileNames.map((name) => [name, validLogText])));
}

export async function show(path: string): Promise<vscode.TextEditor> {
  return vscode.window.showTextDocument(await vscode.workspace.openTextDocument(path));
}

/** Waits until VS Code shows `count` findings of Raft Lab in a file, and returns them. */
export function waitForDiagnostics(
  path: string,
  count: number,
): Promise<readonly vscode.Diagnostic[]> {
  return until(`${count} findings in ${basename(path)}`, () => {
    const all = vscode.languages.getDiagnostics(vscode.Uri.file(path));
    const ours = all.filter(({ source }) => source === "Raft Lab");
    return ours.length === count ? ours : undefined;
  });
}

/** Waits until a query has a result: the language server starts only with the first log. */
export function untilAnswered<T>(
  ask: () => Thenable<readonly T[] | undefined>,
): Promise<readonly T[]> {
  return until("an answer", async () => {
    const result = await ask();
    return result?.length === 0 ? undefined : result;
  });
}
