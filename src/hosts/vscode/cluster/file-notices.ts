import type { LogOutputChannel } from "vscode";
import type { NodeId } from "../../../raft/index.ts";
import type { FolderLost, OpenOptions } from "../../../sources/live/index.ts";
import { errorText } from "../../../platform/node/index.ts";
import { notify, showOutputButton, type NotificationButton } from "../ui/notifications.ts";
import type { WindowContext } from "../window/window-context.ts";
import type { ClusterFolder } from "../ui/settings.ts";

/** Tells the user what happens to the files and sockets of a running cluster. */
export function fileNoticesOf(
  folder: ClusterFolder,
  context: WindowContext,
): Pick<
  OpenOptions,
  "fileFailed" | "folderLost" | "waitsFor" | "wroteAgain" | "movedAside" | "cannotConnect"
> {
  const { channel } = context;
  let [hasAdvised, hasConnectionFailed] = [false, false];
  // One git command replaces several files, and the way out is said once.
  const notifyReplaced = (text: string, keptAs: string | null) => {
    const advises = !hasAdvised && /^cluster\.json|\.(?:wal|snapshot)\.differs/.test(keptAs ?? "");
    hasAdvised ||= advises;
    notifyWarning(advises ? `${text} ${gitAdvice(folder)}` : text, channel);
  };
  return {
    fileFailed: (node, file, error) => notifyWriteFailed({ node, file, error }, context),
    folderLost: (error) => void stopOnFolderLost(folder, error, context),
    waitsFor: (file) => notifyWarning(fileLockedText(file), channel),
    wroteAgain: (file, keptAs) => notifyReplaced(rewrittenText(file, keptAs), keptAs),
    movedAside: (file, keptAs) => notifyReplaced(movedAsideText(file, keptAs), keptAs),
    // All connections usually fail for one reason.
    cannotConnect(error) {
      if (!hasConnectionFailed) notifyWarning(cannotConnectText(error), channel);
      hasConnectionFailed = true;
    },
  };
}

function notifyWarning(text: string, channel: LogOutputChannel): void {
  channel.warn(text);
  notify("warning", text, [showOutputButton()]);
}

/**
 * Git takes the files that were written again for the user's changes, and refuses to overwrite them. Only these files
 * have all entries, so the way out must keep them.
 */
function gitAdvice({ shown }: ClusterFolder): string {
  return `If git now refuses a command, stop the cluster, and move ${shown} out of the repository. Run "git checkout -- ${shown}", and repeat the refused command. Then copy the moved files back, unless that command was a pull.`;
}

/** Two clusters that write to one folder would damage its files, so this one ends. */
async function stopOnFolderLost(
  folder: ClusterFolder,
  error: FolderLost,
  { lab, channel }: WindowContext,
): Promise<void> {
  const text = folderLostText(folder, error);
  channel.error(text);
  // Start Raft Cluster finds the folder under its new name.
  const again: NotificationButton = {
    label: "Start Raft Cluster",
    command: "raftLab.startCluster",
  };
  notify("error", text, error.loss.kind === "moved" ? [again] : [showOutputButton()]);
  await lab.stopStarted();
}

export function folderLostText({ shown }: ClusterFolder, { loss }: FolderLost): string {
  if (loss.kind === "moved") {
    return `The folder ${shown} was moved, renamed or deleted, so its cluster has been stopped.`;
  }
  return loss.host === null
    ? `The cluster in ${shown} was started elsewhere, so it has been stopped here.`
    : `The cluster in ${shown} was started on another computer, so it has been stopped here.`;
}

function cannotConnectText(error: Error): string {
  return `The nodes cannot connect to each other on 127.0.0.1: ${errorText(error)}. A firewall or a security program may block them. They keep trying.`;
}

function fileLockedText(file: string): string {
  return `Another program has ${file} open. Raft Lab will keep trying for up to a minute.`;
}

function rewrittenText(file: string, keptAs: string | null): string {
  return keptAs === null
    ? `${file} was deleted while the cluster was running. It has been written again.`
    : `${file} was changed by another program while the cluster was running. It has been written again, and the changed version is kept as ${keptAs}.`;
}

function movedAsideText(file: string, keptAs: string): string {
  return `${file} is from another time in the cluster's history, so no node may start from it. It is kept as ${keptAs}.`;
}

interface FailedFile {
  readonly node: NodeId;
  readonly file: string;
  readonly error: unknown;
}

/**
 * Tells the user that a file can no longer be written. The node runs on, because it does not need this
 * file.
 */
function notifyWriteFailed(
  { node, file, error }: FailedFile,
  { lab, channel }: WindowContext,
): void {
  // While the cluster is being opened, the names of its nodes are not known here yet.
  const name = lab.latestStarted?.format.nameOf(node) ?? node.replace("n", "node");
  const text = `${name} can no longer write ${file}: ${errorText(error)}`;
  channel.error(text);
  notify("warning", text, [showOutputButton()]);
}
