import { TabInputText, window, type Uri } from "vscode";

/**
 * The file that the user looks at. VS Code gives extensions the editor of a file a moment after its tab, and
 * never that of a very large file.
 */
export function activeFileUri(): Uri | undefined {
  const input = window.tabGroups.activeTabGroup.activeTab?.input;
  return (
    window.activeTextEditor?.document.uri ?? (input instanceof TabInputText ? input.uri : undefined)
  );
}
