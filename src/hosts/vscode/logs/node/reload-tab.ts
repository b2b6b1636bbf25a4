import { commands, window, type Tab, type Uri } from "vscode";
import { isTabOf, openQuietly } from "../../ui/tabs.ts";

/** `override` asks for the text editor, even if the user has chosen another one for such files. */
const reloadOptions = { forceReload: true, override: "default" };

/**
 * Reloads a file that is in front of an editor group other than the active one. Returns false if there is no such
 * group. A hidden tab needs nothing, because VS Code reads its file when it comes to the front.
 *
 * The API cannot reload a document, and Revert File acts only on the active editor. `forceReload` builds the editor
 * anew, so the editor loses its focus, and for a moment its marks. VS Code never reloads a dirty document for it, even
 * if the user begins to type just then.
 */
export async function reloadIfInactive(file: Uri): Promise<boolean> {
  const group = window.tabGroups.all.find(
    ({ isActive, activeTab }) => !isActive && isTabOf(activeTab, file),
  );
  if (group === undefined) return false;

  // VS Code 1.100 replaces the objects of all groups and tabs after a switch, so we cannot keep or compare them.
  const { viewColumn } = group;
  const currentGroup = () => window.tabGroups.all.find((each) => each.viewColumn === viewColumn);
  const isOurs = (tab: Tab) => tab.group.viewColumn === viewColumn && isTabOf(tab, file);

  // The user may click into the editor, switch to another tab, or close this one, before the window gets our command.
  const meanwhile: { chosenIndex?: number; isClosed?: boolean; isReopened?: boolean } = {};
  const subscription = window.tabGroups.onDidChangeTabs(({ closed, opened }) => {
    if (closed.some(isOurs)) meanwhile.isClosed = true;
    if (meanwhile.isClosed === true && opened.some(isOurs)) meanwhile.isReopened = true;
    const activeTab = currentGroup()?.activeTab;
    if (activeTab !== undefined && !isTabOf(activeTab, file)) {
      meanwhile.chosenIndex = activeTab.group.tabs.indexOf(activeTab);
    }
  });
  try {
    await openQuietly(file, viewColumn, reloadOptions);
  } finally {
    subscription.dispose();
  }

  const { chosenIndex, isReopened = false } = meanwhile;
  const front = currentGroup()?.activeTab;
  if (front === undefined || !isTabOf(front, file)) return true;
  if (isReopened && !front.isDirty) await window.tabGroups.close(front, true);
  else if (front.group.isActive) {
    // This also gives the keyboard back to the tab.
    const index = chosenIndex ?? front.group.tabs.indexOf(front);
    await commands.executeCommand("workbench.action.openEditorAtIndex", index);
  }
  return true;
}
