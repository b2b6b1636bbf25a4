import { commands, window, workspace, type Disposable } from "vscode";
import { notifyWithButtons, type NotificationButton, type Refused } from "./notifications.ts";
import { allTabs, tabsSettled } from "./tabs.ts";

// What happens in Restricted Mode. Granting trust does not restart the extension host, so a start that waits
// for it is kept in memory.

const manageCommand = "workbench.trust.manage";

/** Runs a command, which tells the user itself if it fails. */
type Start = () => Thenable<unknown>;

/** A window has one cluster, so only the latest start waits. */
let pendingStart: Disposable | undefined;

/** The label of VS Code's page for trust, if we have opened that page. It depends on the user's language. */
let trustPageLabel: string | undefined;

let isRequestInSight = (): boolean => false;

/** Names the view that asks for trust by itself. While the user sees that request, no notification repeats it. */
export function deferToTrustRequest(isInSight: () => boolean): void {
  isRequestInSight = isInSight;
}

/** Tells the user why a command needs trust. */
export function refuseUntrusted(text: string): Refused {
  void askForTrust(text);
  return { refused: text };
}

async function askForTrust(text: string): Promise<void> {
  const manage: NotificationButton = { label: "Manage Workspace Trust", command: manageCommand };
  if ((await notifyWithButtons("warning", text, [manage])) === manage) await openTrustPage();
}

/** Opens the page for trust, wherever the user has begun, and runs `start` once trust is granted. `text` says why. */
export function startAfterTrust(
  text: string,
  start: Start,
  ...offers: readonly NotificationButton[]
): Refused {
  if (!isRequestInSight()) void explainRequest(text, offers);
  void manageTrust(start);
  return { refused: text };
}

/** The page for trust would cover what an offer opens. */
async function explainRequest(text: string, offers: readonly NotificationButton[]): Promise<void> {
  const pressed = await notifyWithButtons("information", text, offers);
  if (pressed === undefined) return;
  await closeTrustPage();
  await commands.executeCommand(pressed.command, pressed.argument);
}

/** For the button Manage Workspace Trust. If it stands in the place of `start`, that runs once trust is granted. */
export async function manageTrust(start?: Start): Promise<void> {
  // The button may be pressed after the grant, before its page has changed.
  if (workspace.isTrusted) return void (await start?.());
  if (start !== undefined) startWhenTrusted(start);
  await openTrustPage();
}

async function openTrustPage(): Promise<void> {
  const before = allTabs().map(({ label }) => label);
  await commands.executeCommand(manageCommand);
  await tabsSettled();
  // Other tabs, such as Welcome, may open or get another label meanwhile. Only the page takes the focus.
  const inFront = window.tabGroups.activeTabGroup.activeTab?.label ?? "";
  trustPageLabel = before.includes(inFront) ? undefined : inFront;
}

/** Closes the page for trust if we have opened it. It would lie behind the questions of the start. */
async function closeTrustPage(): Promise<void> {
  // The user grants trust on that page, so it is in front. A page of VS Code's own has no `input`.
  const tab = window.tabGroups.activeTabGroup.activeTab;
  if (tab === undefined || tab.input !== undefined || tab.isPinned) return;
  if (tab.label === trustPageLabel) await window.tabGroups.close(tab, true);
}

function startWhenTrusted(start: Start): void {
  pendingStart?.dispose();
  // During this event, the workspace's own `raftLab.folder` may not be in the settings yet.
  pendingStart = workspace.onDidGrantWorkspaceTrust(() =>
    setTimeout(() => void closeTrustPage().then(start, start)),
  );
}
