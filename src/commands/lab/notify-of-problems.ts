import type { NodeId } from "../../raft/index.ts";
import {
  eventLevelOf,
  eventText,
  replaceIdsWithNames,
} from "../../views/wording/sentences/index.ts";
import { showOutputAction } from "../host/host.ts";
import { withReplacementAdvice } from "./lost-disk.ts";
import { showsPresentOf } from "./shows-present.ts";
import { ThrottledNotifier } from "./throttled-notifier.ts";
import type { CommandContext } from "./command.ts";

/** Notifies the user of problems that the nodes report, and of what the checks find. */
export function notifyOfProblems({ host, lab, panel }: CommandContext): { dispose(): void } {
  /** The node of each failure, by its text. The advice waits for the notification, when the others have started. */
  const failedNodes = new Map<string, NodeId>();
  const notifier = new ThrottledNotifier((severity, first, more) => {
    const node = failedNodes.get(first);
    const { text, offers } =
      node === undefined || lab.view === undefined
        ? { text: first, offers: [] }
        : withReplacementAdvice(first, node, lab.view);
    const message = more === 0 ? text : `${text} (And ${more} more.)`;
    host.notify(severity, message, [...offers, showOutputAction()]);
  });
  lab.onDidHappen(({ running, what }) => {
    if (what.kind !== "noticed" && what.kind !== "failed") return;
    // If an action made the node fail, the command for this action tells the user.
    if (what.kind === "failed" && what.action !== null) return;
    const level = eventLevelOf(what);
    if (level !== "warning" && level !== "error") return;
    const text = eventText(what, running.format);
    if (what.kind === "failed") failedNodes.set(text, what.node);
    // Runs of older releases have the same notice, but no backup.
    const cutFile =
      what.kind === "noticed" && what.notice.kind === "tailCut" ? what.notice.file : undefined;
    notifier.notify(
      level,
      cutFile === undefined ? text : `${text} They are kept in ${cutFile}.cut.`,
    );
  });
  lab.onDidFind(({ running, what }) => {
    // A bug of a student gives many findings, and their notifications would cover the panel that lists them.
    if (running.history.isObserved && panel.isVisible && panel.run === running.run) return;
    if (showsPresentOf(running, panel)) return;
    const formatted = replaceIdsWithNames(what.text, running.format);
    if (what.certainty === "proved") {
      notifier.notify("error", `A rule of Raft is broken: ${formatted}`);
    } else notifier.notify("warning", `A rule of Raft may be broken: ${formatted}`);
  });
  return { dispose: () => notifier.clear() };
}
