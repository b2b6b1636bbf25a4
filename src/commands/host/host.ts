import type { PanelCommand } from "../../views/panel/index.ts";
import type { Played, Refused } from "./command-results.ts";
import type {
  Confirmation,
  PickItem,
  PickOptions,
  PickOrTypeOptions,
  PickSomeOptions,
  TextInputOptions,
  TextInputResult,
} from "./prompts.ts";

/**
 * How commands reach the user. A host also provides a subclass of `Panel`.
 *
 * Texts may hold names and values from outside, so a host shows all of them as plain text. A question
 * returns undefined if the user closes it.
 */
export interface Host {
  pickOne<Item extends PickItem>(options: PickOptions<Item>): Promise<Item | undefined>;
  /** Lets the user tick several items, or none. */
  pickSome<Item extends PickItem>(
    options: PickSomeOptions<Item>,
  ): Promise<readonly Item[] | undefined>;
  /** Lets the user choose an item or type another text. */
  pickOrType<Item extends PickItem>(options: PickOrTypeOptions<Item>): Promise<Item | undefined>;
  askText(options: TextInputOptions): Promise<TextInputResult | undefined>;
  /** Asks before something that cannot be undone. Returns true if the user confirms. */
  confirmed(confirmation: Confirmation): Promise<boolean>;

  /** Shows a text with buttons, and does not wait for the user. */
  notify(
    severity: "information" | "warning" | "error",
    text: string,
    offers: readonly NotificationAction[],
  ): void;
  /** Warns the user that nothing was done, and why. The command returns the result to its caller. */
  refuse(text: string, ...offers: readonly NotificationAction[]): Refused;
  /** Confirms for a moment a result that the user does not see. */
  showDoneStatus(text: string): void;
  /** Runs a task, shows its progress, and lets the user cancel it. */
  withProgress<Result>(title: string, task: CancellableTask<Result>): Promise<Result>;
  /** As `withProgress`, but shows nothing if the task ends soon, or within `delayMillis`. */
  withProgressIfLong<Result>(
    title: string,
    task: CancellableTask<Result>,
    delayMillis?: number,
  ): Promise<Result>;
  /** Takes the details that are too long for a notification. */
  readonly output: HostOutput;

  /** Puts a text on the clipboard. */
  copy(text: string): PromiseLike<void>;
  /** False for a command that this host cannot carry out. */
  has(id: ButtonCommandId): boolean;
  /** Carries out a command: one of `sharedCommands`, or one of the host's own. */
  execute(id: ButtonCommandId, ...given: readonly unknown[]): PromiseLike<unknown>;
  /** Plays a scenario that comes with Raft Lab. `name` is that of its file, without `.raft`. */
  playScenario(name: string): PromiseLike<Played | Refused | undefined>;
}

export interface HostOutput {
  info(text: string): void;
  warn(text: string): void;
  error(error: string | Error): void;
}

/** The commands that a button of the panel or of a notification can call. */
export type ButtonCommandId = `raftLab.${PanelCommand | "showPanel" | "showRun"}`;

/** A button of a notification. A host that lacks the command leaves the button out. */
export interface NotificationAction {
  readonly label: string;
  readonly command: ButtonCommandId;
  readonly argument?: unknown;
}

/** A task that can be cancelled. It can tell its progress in a few words. */
export type CancellableTask<Result> = (
  signal: AbortSignal,
  reportProgress: (message: string) => void,
) => Promise<Result>;

export function showOutputAction(): NotificationAction {
  return { label: "Show Output", command: "raftLab.showOutput" };
}
