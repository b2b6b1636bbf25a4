import type { Action } from "../../cluster/index.ts";
import { membersIn, unreachable, type NodeId } from "../../raft/index.ts";
import {
  clientResponseText,
  failureText,
  membershipText,
  refusalText,
  transferText,
} from "../../views/wording/sentences/index.ts";
import type { ActionOutcome } from "../../run/index.ts";
import type { Refused } from "../host/command-results.ts";
import { showOutputAction, type Host } from "../host/host.ts";
import { withReplacementAdvice } from "../lab/lost-disk.ts";
import type { RunningCluster } from "../lab/running-cluster.ts";
import { refuseWithoutLeader } from "./refuse-without-leader.ts";

/** The actions that have no response: they are carried out or not. */
export type ClusterControlAction = Exclude<Action, { readonly kind: "submit" | "read" }>;

/** Lets the cluster carry out an action. If the action fails, tells the user why and returns the reason. */
export async function performAction(
  running: RunningCluster,
  action: ClusterControlAction,
  title: string,
  host: Host,
): Promise<Refused | undefined> {
  const outcome = await host.withProgressIfLong(title, (signal) => running.perform(action, signal));
  return reportActionFailure(outcome, running, host);
}

/**
 * Lets the cluster carry out several actions at the same time. If some fail, tells the user why the first
 * of these did.
 */
export async function performAll(
  running: RunningCluster,
  actions: readonly ClusterControlAction[],
  title: string,
  host: Host,
): Promise<Refused | undefined> {
  const outcomes = await host.withProgressIfLong(title, (signal) =>
    Promise.all(actions.map((action) => running.perform(action, signal))),
  );
  const failed = outcomes.find(({ kind }) => kind !== "done");
  return failed && reportActionFailure(failed, running, host);
}

/** If an action has failed, tells the user why and returns the reason. `fate` says what becomes of an unfinished one. */
export function reportActionFailure(
  outcome: ActionOutcome,
  running: RunningCluster,
  host: Host,
  fate = "",
): Refused | undefined {
  const { format, watch } = running;
  const refuseWithFate = (text: string) => host.refuse(`${text} ${fate}`.trimEnd());
  switch (outcome.kind) {
    case "done":
      return undefined;
    case "refused":
      if (outcome.reason.kind === "noLeader") return refuseWithoutLeader(watch.view, host);
      return host.refuse(refusalText(outcome.reason, format));
    case "stopped":
      return host.refuse(refusalText({ kind: "stopped" }, format));
    case "failed": {
      const { node, failure } = outcome;
      const text = `${format.nameOf(node)} could not start: ${failureText(failure)}`;
      const advice = withReplacementAdvice(text, node, watch.view);
      return host.refuse(advice.text, ...advice.offers, showOutputAction());
    }
    case "nothingYet":
      return host.refuse(
        "The cluster is still working on this, but Raft Lab has stopped waiting for the result.",
      );
    case "answered":
      return host.refuse(clientResponseText(outcome.answer, format));
    case "notTransferred":
      return host.refuse(transferText(outcome.why, format));
    case "membersNotChanged":
      return refuseWithFate(membershipText(outcome.why, format));
    case "unanswered":
      return refuseWithFate(unansweredText(outcome.node, running));
    default:
      return unreachable(outcome);
  }
}

/** Why a node gives no reply. A node that is no member any more gives up its requests, even while it still runs. */
export function unansweredText(node: NodeId, { format, history }: RunningCluster): string {
  const { nameOf } = format;
  if (history.isObserved) return `${nameOf(node)} has not replied.`;
  const view = history.view.nodes.get(node);
  const hasLeft =
    view === undefined ||
    (view.life.kind === "running" && !membersIn(view.configuration).includes(node));
  return hasLeft
    ? `${nameOf(node)} left the cluster before it could reply.`
    : `${nameOf(node)} stopped before it could reply.`;
}
