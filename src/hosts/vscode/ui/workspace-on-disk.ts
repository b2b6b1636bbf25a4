import { workspace, type Uri } from "vscode";

/** The first workspace folder that is on disk. Others may be on a server, where no cluster can run. */
export function workspaceOnDisk(): Uri | undefined {
  return workspace.workspaceFolders?.find(({ uri }) => uri.scheme === "file")?.uri;
}
