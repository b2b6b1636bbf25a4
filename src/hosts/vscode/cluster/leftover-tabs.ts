import { window } from "vscode";
import { allTabs, isPanelTab } from "../ui/tabs.ts";

/**
 * Closes the cluster panels that were behind another editor when the window was closed. VS Code restores such a
 * panel only when the user looks at it. If a new panel opens before that, there are two tabs with one name.
 *
 * VS Code 1.100 replaces all tab objects when a tab opens, so we cannot remember the old tabs. The new panel is
 * the one in front. If none is in front, we cannot tell them apart, and close nothing.
 */
export async function closeLeftoverPanelTabs(): Promise<void> {
  const tabs = allTabs().filter(isPanelTab);
  const hidden = tabs.filter(({ isActive }) => !isActive);
  const unpinned = hidden.filter(({ isPinned }) => !isPinned);
  if (unpinned.length > 0 && hidden.length < tabs.length)
    await window.tabGroups.close(unpinned, true);
}
