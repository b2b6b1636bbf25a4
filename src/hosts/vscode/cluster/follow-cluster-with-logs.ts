import { window, type Disposable } from "vscode";
import type { RunningCluster } from "../../../commands/index.ts";
import { allTabs, isPanelTab, isReportTab, isTabOf, tabsSettled } from "../ui/tabs.ts";
import type { WindowContext } from "../window/window-context.ts";
import { fileStack, type FileLocation } from "./file-stack.ts";
import { replaceOldLogs } from "./open-logs.ts";

/** The cases in which our tabs change without a click on Log Files: a new cluster, a new panel, a lesson and a report. */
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
    ...hideLogsForPages({ lab, panel }, onError),
  ];
}

/** A lesson, the tour or a report gets the room of our tabs. The logs come back when the panel shows their cluster again. */
function hideLogsForPages(
  { lab, panel }: Pick<WindowContext, "lab" | "panel">,
  onError: (error: unknown) => void,
): readonly Disposable[] {
  let hadReport = isReportInFront();
  let lastLesson: object | undefined;
  let hidden:
    | { readonly cluster: RunningCluster | undefined; readonly logs: readonly FileLocation[] }
    | undefined;
  const update = () => {
    // The tour has several runs, and one guide.
    const lesson = panel.showsLesson ? (panel.guide ?? panel.otherRun) : undefined;
    const hasLessonBegun = lesson !== undefined && lesson !== lastLesson;
    lastLesson = lesson;
    const hasReport = isReportInFront();
    const hasReportAppeared = hasReport && !hadReport;
    hadReport = hasReport;
    if ((hasLessonBegun || hasReportAppeared) && fileStack.ownFiles.length > 0) {
      const logs = fileStack.logsBesidePanel.map((uri) => ({ uri, line: null }));
      hidden = { cluster: lab.latestStarted, logs };
      fileStack.close().catch(onError);
    }
    if (hidden === undefined || panel.otherRun !== undefined || lab.front !== undefined) return;
    if (hasReport || (panel.isOpen && !panel.isVisible)) return;
    const { cluster, logs } = hidden;
    hidden = undefined;
    // Files that the user has asked for meanwhile stay.
    if (cluster === lab.latestStarted && panel.isVisible && fileStack.ownFiles.length === 0)
      fileStack.replaceLogs(logs).catch(onError);
  };
  return [panel.onDidChange(update), window.tabGroups.onDidChangeTabs(update)];
}

function isReportInFront(): boolean {
  return window.tabGroups.all.some(({ activeTab }) => isReportTab(activeTab));
}

/** A panel that was closed opens again in the active group, which may be the small group of one of our files. The logs then move beside it. */
async function makeRoomForPanel(): Promise<void> {
  await tabsSettled();
  const tabs = window.tabGroups.all.find((group) => group.tabs.some(isPanelTab))?.tabs ?? [];
  const coversOurFile = fileStack.ownFiles.some((file) => tabs.some((tab) => isTabOf(tab, file)));
  if (!coversOurFile) return;
  const logs = fileStack.ownLogs.map((uri) => ({ uri, line: null }));
  await fileStack.close();
  if (logs.length > 0) await fileStack.replaceLogs(logs);
}
