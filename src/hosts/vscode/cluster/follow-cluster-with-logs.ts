import { window, type Disposable } from "vscode";
import { allTabs, isPanelTab, isTabOf, tabsSettled } from "../ui/tabs.ts";
import type { WindowContext } from "../window/window-context.ts";
import { fileStack } from "./file-stack.ts";
import { replaceOldLogs } from "./open-logs.ts";

/** The two cases in which our tabs change without a click on Log Files: a new cluster, and a new panel. */
export function followClusterWithLogs({
  lab,
  panel,
  channel,
}: Pick<WindowContext, "lab" | "panel" | "channel">): readonly Disposable[] {
  const onError = (error: unknown) => channel.error(String(error));
  let cluster = lab.latestStarted;
  let hadPanel = allTabs().some(isPanelTab);
  return [
    lab.onDidChange(() => {
      if (lab.latestStarted === cluster) return;
      cluster = lab.latestStarted;
      if (cluster !== undefined) replaceOldLogs(cluster).catch(onError);
    }),
    panel.onDidChange(() => {
      if (panel.isOpen && !hadPanel) makeRoomForPanel().catch(onError);
      hadPanel = panel.isOpen;
    }),
  ];
}

/** A panel that was closed opens again in the active group, which may be the small group of one of our files. */
async function makeRoomForPanel(): Promise<void> {
  await tabsSettled();
  const tabs = window.tabGroups.all.find((group) => group.tabs.some(isPanelTab))?.tabs ?? [];
  const coversOurFile = fileStack.ownFiles.some((file) => tabs.some((tab) => isTabOf(tab, file)));
  if (coversOurFile) await fileStack.close();
}
