import { l10n } from "vscode";
import type { Action } from "../../../cluster/index.ts";
import { unreachable } from "../../../raft/index.ts";
import {
  answerText,
  failureText,
  membershipText,
  refusalText,
  transferText,
} from "../../../views/wording/sentences/index.ts";
import type { Outcome } from "../../../run/index.ts";
import type { RunningCluster } from "./running-cluster.ts";
import { offerOutput, refuse, type Refused } from "../ui/notifications.ts";
import { withProgressIfLong } from "../ui/progress.ts";

/** The actions that have no answer: they are carried out or not. */
export type Change = Exclude<Action, { readonly kind: "submit" | "read" }>;

/** Lets the cluster carry out an action. If the action fails, tells the user why and answers the reason. */
export async function performAction(
  running: RunningCluster,
  action: Change,
  title: string,
): Promise<Refused | undefined> {
  const outcome = await withProgressIfLong(title, (signal) => running.perform(action, signal));
  return refusedBy(outcome, running);
}

/**
 * Lets the cluster carry out several actions at the same time. If some fail, tells the user why the first
 * of these did.
 */
export async function performAll(
  running: RunningCluster,
  actions: readonly Change[],
  title: string,
): Promise<Refused | undefined> {
  const outcomes = await withProgressIfLong(title, (signal) =>
    Promise.all(actions.map((action) => running.perform(action, signal))),
  );
  const failed = outcomes.find(({ kind }) => kind !== "done");
  return failed && refusedBy(failed, running);
}

/** If an action has failed, tells the user why and answers the reason. */
export function refusedBy(
  outcome: Outcome,
  { words, history }: RunningCluster,
): Refused | undefined {
  switch (outcome.kind) {
    case "done":
      return undefined;
    case "refused":
      return refuse(refusalText(outcome.reason, words));
    case "stopped":
      return refuse(refusalText({ kind: "stopped" }, words));
    case "failed": {
      const { node, failure } = outcome;
      const text = l10n.t(
        "{0} could not start: {1}",
        words.nameOf(node),
        failureText(failure, words),
      );
      return refuse(text, offerOutput());
    }
    case "nothingYet":
      return refuse(
        l10n.t(
          "The cluster is still working on this, but Raft Lab has stopped waiting for the result.",
        ),
      );
    case "answered":
      return refuse(answerText(outcome.answer, words));
    case "notTransferred":
      return refuse(transferText(outcome.why, words));
    case "membersNotChanged":
      return refuse(membershipText(outcome.why, words));
    case "unanswered":
      return refuse(
        history.isObserved
          ? l10n.t("{0} has not answered.", words.nameOf(outcome.node))
          : l10n.t("{0} stopped before it could answer.", words.nameOf(outcome.node)),
      );
    default:
      return unreachable(outcome);
  }
}
