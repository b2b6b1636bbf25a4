import { l10n, type LogOutputChannel } from "vscode";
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
  return l10n.t(
    'If git now refuses a command, stop the cluster, and move {0} out of the repository. Run "git checkout -- {0}", and repeat the refused command. Then copy the moved files back, unless that command was a pull.',
    shown,
  );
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
    label: l10n.t("Start Raft Cluster"),
    command: "raftLab.startCluster",
  };
  notify("error", text, error.loss.kind === "moved" ? [again] : [showOutputButton()]);
  await lab.stopStarted();
}

export function folderLostText({ shown }: ClusterFolder, { loss }: FolderLost): string {
  if (loss.kind === "moved") {
    return l10n.t(
      "The folder {0} was moved, renamed or deleted, so its cluster has been stopped.",
      shown,
    );
  }
  return loss.host === null
    ? l10n.t("The cluster in {0} was started elsewhere, so it has been stopped here.", shown)
    : l10n.t(
        "The cluster in {0} was started on another computer, so it has been stopped here.",
        shown,
      );
}

function cannotConnectText(error: Error): string {
  return l10n.t(
    "The nodes cannot connect to each other on 127.0.0.1: {0}. A firewall or a security program may block them. They keep trying.",
    errorText(error),
  );
}

function fileLockedText(file: string): string {
  return l10n.t(
    "Another program has {0} open. Raft Lab will keep trying for up to a minute.",
    file,
  );
}

function rewrittenText(file: string, keptAs: string | null): string {
  return keptAs === null
    ? l10n.t("{0} was deleted while the cluster was running. It has been written again.", file)
    : l10n.t(
        "{0} was changed by another program while the cluster was running. It has been written again, and the changed version is kept as {1}.",
        file,
        keptAs,
      );
}

function movedAsideText(file: string, keptAs: string): string {
  return l10n.t(
    "{0} is from another time in the cluster's history, so no node may start from it. It is kept as {1}.",
    file,
    keptAs,
  );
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
  const text = l10n.t("{0} can no longer write {1}: {2}", name, file, errorText(error));
  channel.error(text);
  notify("warning", text, [showOutputButton()]);
}
