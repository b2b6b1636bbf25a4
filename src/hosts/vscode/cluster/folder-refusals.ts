import type { LogOutputChannel } from "vscode";
import type { FolderProblem } from "../../../sources/live/index.ts";
import type { FileIsHeld } from "../../../platform/node/index.ts";
import type { StartArgument } from "../ui/arguments.ts";
import { folderFailureText } from "./folder-failure.ts";
import {
  refuse,
  showOutputButton,
  type NotificationButton,
  type Refused,
} from "../ui/notifications.ts";
import type { ClusterFolder } from "../ui/settings.ts";

/** Tells the user the first bad file and the reason. The output lists all bad files. */
export function refuseFiles(
  { shown }: ClusterFolder,
  problems: readonly FolderProblem[],
  { startAnew }: Pick<StartArgument, "startAnew">,
  channel: LogOutputChannel,
): Refused {
  for (const problem of problems) channel.error(problemText(problem));
  const [first] = problems;
  const what = first === undefined ? "" : problemText(first);
  const text =
    problems.length > 1
      ? `The files in ${shown} cannot be used. ${what} (And ${problems.length - 1} more.)`
      : `The files in ${shown} cannot be used. ${what}`;
  const anew: NotificationButton = {
    label: "Start Over",
    command: "raftLab.startCluster",
    argument: { startAnew: true },
  };
  // If the files could not be moved away this time, another try would fail, too.
  return refuse(text, ...(startAnew ? [] : [anew]), showOutputButton());
}

export function refuseFolder({ shown }: ClusterFolder, { reason }: FolderProblem): Refused {
  const text = `The folder ${shown} cannot be used: ${reason}.`;
  return refuse(text, folderSettingButton());
}

/**
 * Tells the user why the folder cannot be read or written.
 *
 * @throws the error if it is about something else
 */
export function refuseAccess(
  { shown }: ClusterFolder,
  error: unknown,
  channel: LogOutputChannel,
): Refused {
  const text = folderFailureText(error, shown);
  if (text === undefined) throw error;
  channel.error(error instanceof Error ? error : String(error));
  return refuse(text, folderSettingButton(), showOutputButton());
}

function folderSettingButton(): NotificationButton {
  return openSettingButton("raftLab.folder");
}

export function openSettingButton(argument: string): NotificationButton {
  return { label: "Open Settings", command: "workbench.action.openSettings", argument };
}

function problemText({ file, line, reason }: FolderProblem): string {
  return line === null ? `${file}: ${reason}` : `${file}, line ${line}: ${reason}`;
}

/** No file was moved: see `archiveCluster`. */
export function refuseLockedFile(error: FileIsHeld, channel: LogOutputChannel): Refused {
  channel.error(error);
  const text = `Another program has ${error.file} open, so it cannot be replaced. Close that program, then try again.`;
  return refuse(text, showOutputButton());
}
