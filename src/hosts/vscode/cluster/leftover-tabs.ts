import { TabInputWebview, window, type Tab } from "vscode";
import { panelView } from "../ui/manifest.ts";

/**
 * The tabs of cluster panels that were open behind another editor when the window was closed. VS Code hands
 * such a panel over only when the user looks at it. If a new panel opens before, there are two tabs with one
 * name.
 */
export function leftoverPanelTabs(): readonly Tab[] {
  const tabs = window.tabGroups.all.flatMap((group) => group.tabs);
  return tabs.filter(isPanelTab);
}

export function isPanelTab({ input }: Tab): boolean {
  return input instanceof TabInputWebview && input.viewType.endsWith(panelView);
}

/** Closes those of the tabs that the user does not look at. */
export async function closeHiddenTabs(tabs: readonly Tab[]): Promise<void> {
  await window.tabGroups.close(
    tabs.filter(({ isActive }) => !isActive),
    true,
  );
}
