import { Uri } from "vscode";
import {
  acceptAnyNode,
  nodePickItems,
  type PickItem,
  type RunningCluster,
} from "../../../commands/index.ts";
import type { LogIndex } from "../../../raft/index.ts";
import { labFilesIn } from "../../../sources/node-files/disk/index.ts";
import { logFileBeginsAfter, storedNodes } from "../../../sources/live/index.ts";
import { fileKindOfName } from "../../../sources/file-text/index.ts";
import type { NodeView } from "../../../trace/index.ts";
import type { Opened } from "../ui/api.ts";
import { pickSome } from "../ui/ask.ts";
import { refuse, showDoneStatus, type Refused } from "../ui/notifications.ts";
import { readSettings } from "../ui/settings.ts";
import type { WindowContext } from "../window/window-context.ts";
import { pickDifferingLogs } from "./node/differing-logs.ts";
import { defaultStackSize, fileStack } from "./file-stack.ts";

export interface LogsRequest {
  /** Null stands for the lab's folder. */
  readonly folder: string | null;
  /** If false, only the three logs that differ most are opened. */
  readonly all: boolean;
  /** The entry to show; null for the ends of the logs. */
  readonly index: LogIndex | null;
  /** If the logs are open already, a user may choose others, and the panel's button also closes them. */
  readonly from: "program" | "palette" | "panel";
}

interface LogItem extends PickItem {
  readonly path: string;
  readonly node: NodeView | undefined;
  readonly beginsAfter: LogIndex;
}

/** Opens the replicated logs of a folder beside the panel. Returns undefined if the user wants none opened. */
export async function openLogs(
  { folder: given, all, index, from }: LogsRequest,
  context: WindowContext,
): Promise<Opened | Refused | undefined> {
  const { lab, panel } = context;
  // This is read first, so that a double click does not close what it has opened.
  const visible = fileStack.openLogPaths;
  const folder = given ?? labFolder(context);
  if (folder === undefined) return refuse("No cluster is running. Start one first.");
  await lab.latestStarted?.files?.settled();
  const logs = await logsIn(folder, lab.latestStarted);
  if (logs.length === 0) return refuse(`${folder} has no replicated logs.`);

  const shown = logs.filter(({ path }) => visible.includes(path));
  const maxShown = all ? logs.length : Math.min(logs.length, defaultStackSize);
  const hasMore = logs.length > maxShown;
  // Of a larger cluster, the user may have chosen fewer than three.
  const minShown = hasMore && from !== "program" ? 1 : maxShown;
  const isOpen = shown.length >= minShown;
  const isRepeated = isOpen && panel.isVisible && index === null && from !== "program";
  let chosen: readonly LogItem[] | undefined = shown;
  if (!isOpen) chosen = await pickDifferingLogs(logs, maxShown);
  else if (isRepeated && hasMore) chosen = await askForLogs(logs, shown);
  else if (isRepeated && from === "panel") chosen = [];
  if (chosen === undefined) return undefined;

  const [first] = chosen;
  if (first === undefined) {
    await fileStack.close();
    if (fileStack.logPaths.length > 0) {
      showDoneStatus(
        "Logs stay open if they are unsaved, or if you have opened, moved or pinned them.",
      );
    }
    return undefined;
  }
  const locations = chosen.map(({ path, beginsAfter }) => {
    return { uri: Uri.file(path), line: index === null ? null : index - beginsAfter };
  });
  // A program that asks for all logs relies on having them in sight together with the panel.
  await fileStack.showLogs(locations, panel, !all);
  if (fileStack.openLogPaths.length > fileStack.logPaths.length) {
    showDoneStatus(`${chosen.length} logs are open as tabs, because they do not fit side by side.`);
  } else if (hasMore && !isOpen) {
    showDoneStatus(
      `${chosen.length} of ${logs.length} logs are open. Press Log Files again to choose others.`,
    );
  }
  return { file: first.path };
}

/** After Start Over, the files of our tabs may be gone. The logs of the new cluster then replace them. */
export async function replaceOldLogs(running: RunningCluster): Promise<void> {
  const { files, cluster } = running;
  if (files === null) return;
  const current = cluster.known.flatMap(({ id }) => Object.values(files.filesOf(id)));
  const isCurrent = ({ fsPath }: Uri) => current.some((path) => Uri.file(path).fsPath === fsPath);
  if (fileStack.ownFiles.every(isCurrent)) return;
  const shown = fileStack.openLogPaths.length;
  await files.settled();
  const logs = shown === 0 ? [] : await logsIn(files.folder, running);
  const chosen = await pickDifferingLogs(logs, Math.max(shown, defaultStackSize));
  await fileStack.replaceLogs(chosen.map(({ path }) => ({ uri: Uri.file(path), line: null })));
}

function labFolder({ lab, extension }: WindowContext): string | undefined {
  const started = lab.latestStarted?.files?.folder;
  if (started !== undefined) return started;
  const settings = readSettings(extension);
  return settings.kind === "bad" ? undefined : settings.folder.path;
}

function askForLogs(items: readonly LogItem[], shown: readonly LogItem[]) {
  const placeholder = "Which logs? Choose none to close them";
  return pickSome({ title: "Log Files", placeholder, items }, shown);
}

/** If the folder names its members, their order counts, and nodes that have left are left out. */
async function logsIn(
  folder: string,
  latest: RunningCluster | undefined,
): Promise<readonly LogItem[]> {
  const { names } = await labFilesIn(folder);
  const all = names
    .filter((name) => fileKindOfName(name) === "log")
    .map((label) => {
      const path = Uri.joinPath(Uri.file(folder), label).fsPath;
      return { label, path, node: undefined, beginsAfter: 0 };
    });
  const cluster = latest?.files?.folder === folder ? latest : undefined;
  const rows = cluster?.watch.isEnded === false ? nodePickItems(cluster, acceptAnyNode) : [];
  const ofMembers = await Promise.all(
    (await storedNodes(folder)).map(async ({ member, files }) => ({
      label: member.name,
      description: member.address,
      ...rows.find(({ node }) => node === member.id),
      path: Uri.file(files.log).fsPath,
      node: cluster?.watch.view.nodes.get(member.id),
      beginsAfter: await logFileBeginsAfter(files),
    })),
  );
  const present = ofMembers.filter(({ path }) => all.some((log) => log.path === path));
  return present.length > 0 ? present : all;
}
