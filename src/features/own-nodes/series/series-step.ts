import { unreachable, type Millis, type NodeId } from "../../../raft/index.ts";

/** What the series does next. It is plain data. */
export type SeriesStep =
  | { readonly kind: "awaitLeader" }
  /** `hasClients` is false if the protocol of the clients is unknown. */
  | { readonly kind: "calm"; readonly leader: NodeId; readonly hasClients: boolean }
  | {
      readonly kind:
        | "cutLeader"
        | "readAtOldLeader"
        | "writeAtOldLeader"
        | "cutFollower"
        | "letAsk"
        | "repeat"
        | "revive"
        | "killLeader"
        | "restart";
      readonly node: NodeId;
    }
  /** `node` is the leader that is cut off, and `follower` the old leader that comes back. */
  | { readonly kind: "conflict"; readonly node: NodeId; readonly follower: NodeId }
  | { readonly kind: "disturb"; readonly lossPercent: number; readonly delay: Millis }
  | { readonly kind: "heal" | "restartAll" };

/** The step in a few words, for a bookmark or a line of progress. */
export function seriesStepText(step: SeriesStep, nameOf: (node: NodeId) => string): string {
  switch (step.kind) {
    case "awaitLeader":
      return "Wait for a leader";
    case "calm":
      return `${nameOf(step.leader)} leads${step.hasClients ? ", and clients begin" : ""}`;
    case "cutLeader":
      return `Cut off the leader, ${nameOf(step.node)}`;
    case "readAtOldLeader":
      return `Read at the old leader, ${nameOf(step.node)}`;
    case "writeAtOldLeader":
      return `Write at the old leader, ${nameOf(step.node)}`;
    case "conflict":
      return `Cut off ${nameOf(step.node)}, and bring back ${nameOf(step.follower)} with its conflicting entries`;
    case "letAsk":
      return `Let ${nameOf(step.node)} ask for votes before it can catch up`;
    case "repeat":
      return `Deliver an old request to ${nameOf(step.node)} again`;
    case "restart":
      return `Restart ${nameOf(step.node)}, cut off from the others`;
    case "revive":
      return `Restart ${nameOf(step.node)}, which has ended`;
    case "restartAll":
      return "Kill all nodes, and restart them";
    case "cutFollower":
      return `Cut off a follower, ${nameOf(step.node)}`;
    case "killLeader":
      return `Kill the leader, ${nameOf(step.node)}`;
    case "disturb":
      return `Lose ${step.lossPercent}% of the messages, and delay the others by up to ${step.delay} ms`;
    case "heal":
      return "Heal the network";
    default:
      return unreachable(step);
  }
}
