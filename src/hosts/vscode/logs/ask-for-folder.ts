import { window, workspace, type Uri } from "vscode";

/** Undefined if the user closes the dialog. */
export async function askForFolder(openLabel: string): Promise<Uri | undefined> {
  const defaultUri = workspace.workspaceFolders?.[0]?.uri;
  const chosen = await window.showOpenDialog({
    canSelectFiles: false,
    canSelectFolders: true,
    openLabel,
    ...(defaultUri === undefined ? {} : { defaultUri }),
  });
  return chosen?.[0];
}
