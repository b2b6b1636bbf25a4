import { commands, window, type LogOutputChannel, type MessageOptions } from "vscode";
import { calledBy, type Refused } from "../../../commands/index.ts";
import type { CommandId } from "./command-table.ts";
import { escapeUiText } from "./plain-text.ts";
import { unreachable } from "../../../raft/index.ts";

export type { Refused } from "../../../commands/index.ts";

// All notifications are shown from here. Text from outside, such as a file name, is always shown as plain
// text.

/** The status bar shows a confirmation for this time. */
const statusMessageMillis = 4000;

/** How serious a notification is. */
type NotificationSeverity = "warning" | "error";

/** A button of a notification. */
export interface NotificationButton {
  readonly label: string;
  readonly command: CommandId | BuiltInCommand;
  readonly argument?: unknown;
}

type BuiltInCommand =
  | "workbench.trust.manage"
  | "workbench.action.openSettings"
  | "workbench.action.openRemoteSettings"
  | "workbench.actions.view.problems"
  | "testing.showMostRecentOutput";

/**
 * Tells the user why nothing was done. The buttons offer what they can do. This does not wait for an
 * answer.
 */
export function refuse(text: string, ...offers: readonly NotificationButton[]): Refused {
  notify("warning", text, offers);
  return { refused: text };
}

/** Tells the user that a command has failed: the disk, a socket or VS Code itself did not do its part. */
export function reportCommandFailure(
  error: unknown,
  channel: Pick<LogOutputChannel, "error">,
): Refused {
  channel.error(error instanceof Error ? error : String(error));
  const reason = error instanceof Error ? error.message : String(error);
  const text = `Raft Lab could not do this: ${reason}`;
  notify("error", text, [showOutputButton()]);
  return { refused: text };
}

export function notify(
  severity: NotificationSeverity | "information",
  text: string,
  offers: readonly NotificationButton[],
): void {
  void notifyWithButtons(severity, text, offers).then((offer) => {
    if (offer === undefined) return;
    const mark = offer.command.startsWith("raftLab.") ? [calledBy("notification")] : [];
    // If one of our commands fails, it tells the user itself.
    void commands.executeCommand(offer.command, offer.argument, ...mark);
  });
}

/**
 * Shows a text with buttons. Returns the button that the user pressed, or undefined if they closed the
 * text.
 */
export async function notifyWithButtons<Button extends { readonly label: string }>(
  severity: NotificationSeverity | "information",
  text: string,
  buttons: readonly Button[],
  options: MessageOptions = {},
): Promise<Button | undefined> {
  const labels = buttons.map(({ label }) => escapeUiText(label));
  const { detail } = options;
  const plain = detail === undefined ? options : { ...options, detail: escapeUiText(detail) };
  const label = await show(severity, escapeUiText(text), plain, labels);
  return label === undefined ? undefined : buttons[labels.indexOf(label)];
}

/**
 * Confirms for a moment in the status bar that something was done. This is for results that the user does
 * not see.
 */
export function showDoneStatus(text: string): void {
  window.setStatusBarMessage(`$(check) ${escapeUiText(text)}`, statusMessageMillis);
}

/** Says in the status bar what is going on, until the work has ended. */
export function showStatusWhile(text: string, work: Promise<unknown>): void {
  window.setStatusBarMessage(`$(loading~spin) ${escapeUiText(text)}`, work);
}

export function showOutputButton(): NotificationButton {
  return { label: "Show Output", command: "raftLab.showOutput" };
}

function show(
  severity: NotificationSeverity | "information",
  text: string,
  options: MessageOptions,
  labels: readonly string[],
): Thenable<string | undefined> {
  switch (severity) {
    case "information":
      return window.showInformationMessage(text, options, ...labels);
    case "warning":
      return window.showWarningMessage(text, options, ...labels);
    case "error":
      return window.showErrorMessage(text, options, ...labels);
    default:
      return unreachable(severity);
  }
}
