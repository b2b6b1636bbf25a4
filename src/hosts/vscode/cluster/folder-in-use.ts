import { unreachable } from "../../../raft/index.ts";
import type { FolderInUse } from "../../../sources/live/index.ts";
import { notify, notifyWithButtons, refuse, type Refused } from "../ui/notifications.ts";
import type { ClusterFolder } from "../ui/settings.ts";
import type { WindowContext } from "../window/window-context.ts";

/**
 * Tells the user that another process runs the cluster. If that process can be asked to stop, a button calls
 * `startHere`. A program passes null: it is only refused.
 */
export function refuseFolderInUse(
  { shown }: ClusterFolder,
  used: FolderInUse,
  startHere: (() => void) | null,
): Refused {
  if (startHere === null) return refuse(stopItThereText(shown, used));
  const text = folderInUseText(shown, used);
  const buttons = used.holder === "cannotBeAsked" ? [] : [{ label: "Stop It and Start Here" }];
  void notifyWithButtons("warning", text, buttons).then((pressed) => pressed && startHere());
  return { refused: text };
}

/** Stops the cluster because another window has asked for it. Resolves when its run is saved. */
export async function stopForOtherWindow(
  { shown }: ClusterFolder,
  { lab, lastRun, channel }: WindowContext,
): Promise<void> {
  // The cluster may still be starting. The other window then asks again.
  if (lab.started.kind !== "running") return;
  const text = `The cluster in ${shown} was stopped here, because Stop It and Start Here was chosen in another window. Its files and its run are saved.`;
  await lab.stopStarted();
  await lastRun.settled();
  channel.info(text);
  notify("warning", text, []);
}

function folderInUseText(folder: string, used: FolderInUse): string {
  const { holder, host, processId } = used;
  if (host !== null && holder !== "canBeAsked") {
    return stopItThereText(folder, used);
  }
  switch (holder) {
    case "canBeAsked":
      return host === null
        ? `Another window is running the cluster in ${folder}, perhaps a browser tab that was closed or has crashed. You lose nothing if you stop it and start it here.`
        : `The cluster in ${folder} is running on another computer or in a container.`;
    case "didNotStop":
      return `The window that runs the cluster in ${folder} was asked to stop it, but has not done so. Stop it there. If that window is gone, end process ${processId}; the nodes' files are safe.`;
    case "cannotBeAsked":
      return `An older version of Raft Lab is running the cluster in ${folder}, and cannot be asked to stop. Stop it in its window. If that window is gone, end process ${processId}; the nodes' files are safe.`;
    default:
      return unreachable(holder);
  }
}

function stopItThereText(folder: string, { processId, host }: FolderInUse): string {
  if (host !== null) {
    return `The cluster in ${folder} is running on another computer or in a container. Stop it there. If that computer was switched off, try again in a minute.`;
  }
  return `Another window is running the cluster in ${folder} (process ${processId}). Stop it there.`;
}
