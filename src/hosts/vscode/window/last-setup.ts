import { Uri, type ExtensionContext } from "vscode";
import { updateProgress } from "./node/progress-files.ts";

const fileKey = "raftLab.ownNodes.file";
const taskKey = "raftLab.ownNodes.task";

/** The `raft-nodes.jsonc` from which the student's nodes were last started. */
export function lastSetupFile({ workspaceState }: ExtensionContext): Uri | undefined {
  const path = workspaceState.get(fileKey);
  return typeof path === "string" ? Uri.file(path) : undefined;
}

/** Which of that file's tasks was started, if it has tasks. */
export function lastSetupTask({ workspaceState }: ExtensionContext): number | undefined {
  const task = workspaceState.get(taskKey);
  return typeof task === "number" ? task : undefined;
}

export async function rememberSetup(
  file: Uri,
  task: number | undefined,
  { workspaceState }: ExtensionContext,
): Promise<void> {
  await Promise.all([
    updateProgress(workspaceState, fileKey, file.fsPath),
    updateProgress(workspaceState, taskKey, task),
  ]);
}
