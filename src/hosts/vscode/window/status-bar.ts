import { StatusBarAlignment, window, type Disposable, type StatusBarItem } from "vscode";
import { runNotice, type Lab } from "../../../commands/index.ts";
import type { CommandId } from "../ui/command-table.ts";
import { statusBarContent, transitionalStatus, type StatusBarContent } from "./status.ts";
import { Throttle } from "../ui/throttle.ts";
import { unreachable } from "../../../raft/index.ts";
import { leaderIn } from "../../../trace/index.ts";

/** Our item in the status bar. It shows the leader and the term, opens the panel, and is hidden without a cluster. */
export class StatusBar implements Disposable {
  readonly #lab: Lab;
  readonly #item: StatusBarItem;
  readonly #throttle = new Throttle(100, () => this.#refresh());
  #shown: StatusBarContent | undefined;

  constructor(lab: Lab, name: string) {
    this.#lab = lab;
    this.#item = window.createStatusBarItem("raftLab.status", StatusBarAlignment.Left, 50);
    this.#item.name = name;
    this.#item.command = "raftLab.showPanel" satisfies CommandId;
    lab.onDidChange(() => this.#throttle.schedule());
    lab.onDidHappen(() => this.#throttle.schedule());
  }

  dispose(): void {
    this.#throttle.dispose();
    this.#item.dispose();
  }

  #refresh(): void {
    const shown = this.#status();
    // Every change of the item sends a message to the window, so equal texts are not set again.
    if (isSameStatus(shown, this.#shown)) return;
    this.#shown = shown;
    if (shown === undefined) return this.#item.hide();
    this.#item.text = shown.text;
    this.#item.tooltip = shown.tooltip;
    this.#item.accessibilityInformation = { label: shown.accessibleLabel };
    this.#item.show();
  }

  #status(): StatusBarContent | undefined {
    const { state } = this.#lab;
    switch (state.kind) {
      case "idle":
        return undefined;
      case "starting":
      case "stopping":
        return transitionalStatus(state.kind);
      case "running": {
        const { run, watch, format } = state.running;
        const notice = runNotice(run, this.#lab);
        return statusBarContent({ view: watch.view, leader: leaderIn(watch.view), format, notice });
      }
      default:
        return unreachable(state);
    }
  }
}

function isSameStatus(
  one: StatusBarContent | undefined,
  other: StatusBarContent | undefined,
): boolean {
  return one?.text === other?.text && one?.tooltip === other?.tooltip;
}
