import { setTimeout } from "node:timers/promises";
import { commands, TabInputText, window, type Disposable, type Tab } from "vscode";

/** A user who has just switched tabs is likely to switch again. */
const settleMillis = 1000;

/** A reload brings its tab to the front. With an outdated list of tabs, it would undo a switch to another tab. */
export class ActiveTabTracker implements Disposable {
  #labels = activeTabLabels();
  #switchedAt = performance.now();
  readonly #subscription = window.tabGroups.onDidChangeTabs(() => {
    const labels = activeTabLabels();
    if (labels !== this.#labels) this.#switchedAt = performance.now();
    this.#labels = labels;
  });

  /** Resolves when the same tabs have been in front for a while, and the window has just confirmed that. */
  async settled(): Promise<void> {
    for (;;) {
      // The window sends its earlier changes before the response to any command.
      await commands.executeCommand("vscode.getEditorLayout");
      const left = this.#switchedAt + settleMillis - performance.now();
      if (left <= 0) return;
      await setTimeout(left);
    }
  }

  dispose(): void {
    this.#subscription.dispose();
  }
}

function activeTabLabels(): string {
  return window.tabGroups.all.map(({ activeTab }) => activeTab?.label).join("\n");
}

const reloadOptions = {
  forceReload: true,
  preserveFocus: true,
  /** `EditorActivation.PRESERVE`: the active editor group stays the active one. */
  activation: 3,
  /** The text editor, even if the user has chosen another one for such files. */
  override: "default",
};

/**
 * A hidden tab needs nothing, because VS Code reads its file when it comes to the front.
 *
 * The API cannot reload a document, and Revert File acts on the active editor and drops edits. `_workbench.open`
 * is the command behind `vscode.open`, and passes on `forceReload`. VS Code never reloads a dirty document for
 * it, even if the user begins to type at this moment.
 */
export async function reloadIfVisible(uri: unknown): Promise<void> {
  const group = window.tabGroups.all.find(({ activeTab }) => shows(activeTab, uri));
  const tab = group?.activeTab;
  if (group === undefined || !(tab?.input instanceof TabInputText) || tab.isDirty) return;

  // VS Code 1.100 replaces the objects of all groups and tabs after a switch, so we cannot keep or compare them.
  const { viewColumn } = group;
  const currentGroup = () => window.tabGroups.all.find((each) => each.viewColumn === viewColumn);
  const isOurs = (each: Tab) => each.group.viewColumn === viewColumn && shows(each, uri);

  // The user may switch to another tab, or close this one, before the window gets our command.
  const meanwhile: { chosenIndex?: number; isClosed?: boolean; isReopened?: boolean } = {};
  const subscription = window.tabGroups.onDidChangeTabs(({ closed, opened }) => {
    if (closed.some(isOurs)) meanwhile.isClosed = true;
    if (meanwhile.isClosed === true && opened.some(isOurs)) meanwhile.isReopened = true;
    const activeTab = currentGroup()?.activeTab;
    if (activeTab !== undefined && !shows(activeTab, uri)) {
      meanwhile.chosenIndex = activeTab.group.tabs.indexOf(activeTab);
    }
  });
  try {
    // This command counts the groups from 0.
    const column = viewColumn - 1;
    await commands.executeCommand("_workbench.open", tab.input.uri, [column, reloadOptions]);
  } finally {
    subscription.dispose();
  }

  const { chosenIndex, isReopened = false } = meanwhile;
  const front = currentGroup()?.activeTab;
  if (front === undefined || !shows(front, uri) || front.isDirty) return;
  if (isReopened) await window.tabGroups.close(front, true);
  else if (chosenIndex !== undefined && front.group.isActive)
    await commands.executeCommand("workbench.action.openEditorAtIndex", chosenIndex);
}

function shows(tab: Tab | undefined, uri: unknown): boolean {
  return tab?.input instanceof TabInputText && tab.input.uri.toString() === uri;
}
