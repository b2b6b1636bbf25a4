import { commands, l10n, workspace, type Disposable } from "vscode";
import { refuse, type NotificationButton, type Refused } from "./notifications.ts";

// What happens in Restricted Mode. Granting trust does not restart the extension host, so a start that waits
// for it is kept in memory.

const manageCommand = "workbench.trust.manage";

/** Runs a command, which tells the user itself if it fails. */
type Start = () => Thenable<unknown>;

/** A window has one cluster, so only the latest start waits. */
let pendingStart: Disposable | undefined;

/** Tells the user why a command needs trust. If `start` is given, it runs once trust is granted. */
export function refuseUntrusted(
  text: string,
  start?: Start,
  ...offers: readonly NotificationButton[]
): Refused {
  if (start !== undefined) startWhenTrusted(start);
  const manage: NotificationButton = {
    label: l10n.t("Manage Workspace Trust"),
    command: manageCommand,
  };
  return refuse(text, manage, ...offers);
}

/** For the button Manage Workspace Trust. If it stands in the place of `start`, that runs once trust is granted. */
export async function manageTrust(start?: Start): Promise<void> {
  // The button may be pressed after the grant, before its page has changed.
  if (workspace.isTrusted) return void (await start?.());
  if (start !== undefined) startWhenTrusted(start);
  await commands.executeCommand(manageCommand);
}

function startWhenTrusted(start: Start): void {
  pendingStart?.dispose();
  // During this event, the workspace's own `raftLab.folder` may not be in the settings yet.
  pendingStart = workspace.onDidGrantWorkspaceTrust(() => setTimeout(() => void start()));
}
