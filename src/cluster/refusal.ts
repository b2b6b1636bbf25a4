import { unreachable, type Millis, type NodeId, type RaftState } from "../raft/index.ts";
import type { ActionId, ClusterHappening, MessageId, Refusal } from "../trace/index.ts";
import { maxLinkDelayMillis, memberLimit, speedRange, type Action } from "./action.ts";
import { commandLimit, isCommand } from "./command.ts";

/** The present state of a cluster, which decides whether an action is possible. */
export interface Situation {
  /** Undefined if the node is no member. */
  lifeOf(node: NodeId): "up" | "starting" | "down" | undefined;
  leader(): NodeId | null;
  /** Whether the node leads, or believes that it leads. */
  isLeader(node: NodeId): boolean;
  isCut(from: NodeId, to: NodeId): boolean;
  isInFlight(message: MessageId): boolean;
  isPaused(): boolean;
  /** All members of the cluster, whether they run or not. */
  members(): readonly NodeId[];
}

/** The reason why an action is impossible, in a live or a simulated cluster; null if it is possible. */
export function refusalOf(action: Action, situation: Situation): Refusal | null {
  switch (action.kind) {
    case "submit":
      return submissionRefusal(action, situation);
    case "crash":
    case "compact":
      return lifeRefusal(action.node, "up", situation);
    case "restart":
      return lifeRefusal(action.node, "down", situation);
    case "transfer":
      if (situation.leader() === null) return { kind: "noLeader" };
      return lifeRefusal(action.to, "up", situation);
    case "addNode":
    case "removeNode":
      if (action.node === undefined && situation.members().length >= memberLimit) {
        return { kind: "tooMany", limit: memberLimit };
      }
      if (action.node !== undefined && situation.lifeOf(action.node) === undefined) {
        return { kind: "unknownNode", node: action.node };
      }
      return situation.leader() === null ? { kind: "noLeader" } : null;
    case "cutLink":
    case "healLink":
      return linkRefusal(action, situation);
    case "partition":
      return partitionRefusal(action.groups, situation);
    case "healAll":
      return null;
    case "disturb":
      return linkFaultRefusal(action, situation);
    case "dropMessage":
    case "duplicateMessage":
      return flightRefusal(action.message, situation);
    case "holdMessage":
      return flightRefusal(action.message, situation) ?? delayRefusal(0, action.millis);
    case "timeOut": {
      const { node } = action;
      const refusal = lifeRefusal(node, "up", situation);
      return refusal ?? (situation.isLeader(node) ? { kind: "isLeader", node } : null);
    }
    case "pause":
      return situation.isPaused() ? { kind: "alreadyPaused" } : null;
    case "resume":
      return situation.isPaused() ? null : { kind: "notPaused" };
    case "setSpeed": {
      const { slowest, fastest } = speedRange;
      // The comparison is written so that NaN is refused, too.
      const isInRange = action.speed >= slowest && action.speed <= fastest;
      return isInRange ? null : { kind: "badSpeed", slowest, fastest };
    }
    case "read":
      if ((action.name?.length ?? 0) > commandLimit)
        return { kind: "tooLong", limit: commandLimit };
      return receiverRefusal(action.node, situation);
    default:
      return unreachable(action);
  }
}

/** An action on the clock or on the links. No node takes part in it. */
export type ClusterAction = Extract<
  Action,
  {
    kind:
      | "cutLink"
      | "healLink"
      | "partition"
      | "healAll"
      | "disturb"
      | "pause"
      | "resume"
      | "setSpeed";
  }
>;

/** The event that tells that the action is done. `members` are the members of the cluster. */
export function happeningOf(
  id: ActionId,
  action: ClusterAction,
  members: readonly NodeId[],
): ClusterHappening {
  switch (action.kind) {
    case "cutLink":
      return { kind: "linkCut", from: action.from, to: action.to, action: id };
    case "healLink":
      return { kind: "linkHealed", from: action.from, to: action.to, action: id };
    case "partition":
      return { kind: "partitioned", groups: completeGroups(action.groups, members), action: id };
    case "healAll":
      return { kind: "allHealed", action: id };
    case "disturb": {
      const { from, to, delay, loss } = action;
      return { kind: "disturbed", from, to, delay, loss, action: id };
    }
    case "pause":
      return { kind: "paused", action: id };
    case "resume":
      return { kind: "resumed", action: id };
    case "setSpeed":
      return { kind: "speedSet", speed: action.speed, action: id };
    default:
      return unreachable(action);
  }
}

/** Completes the groups of a partition: each member that is in no group gets a group of its own. */
function completeGroups(
  groups: readonly (readonly NodeId[])[],
  members: readonly NodeId[],
): readonly (readonly NodeId[])[] {
  const named = new Set(groups.flat());
  const alone = members.filter((id) => !named.has(id)).map((id) => [id]);
  return [...groups.filter(({ length }) => length > 0), ...alone];
}

/** The leader of the newest term. A leader of an older term may not know yet that it was replaced. */
export function newestLeader(states: readonly (RaftState | undefined)[]): NodeId | null {
  let newest: RaftState | undefined;
  for (const state of states) {
    if (state?.role.kind !== "leader") continue;
    if (newest === undefined || state.currentTerm > newest.currentTerm) newest = state;
  }
  return newest?.id ?? null;
}

function submissionRefusal(
  { node, command }: Extract<Action, { kind: "submit" }>,
  situation: Situation,
): Refusal | null {
  if (command.length > commandLimit) return { kind: "tooLong", limit: commandLimit };
  if (!isCommand(command)) return { kind: "badCommand" };
  return receiverRefusal(node, situation);
}

/** Why `node` cannot take a command or a read. If `node` is null, this is about the leader. */
function receiverRefusal(node: NodeId | null, situation: Situation): Refusal | null {
  if (node !== null) return lifeRefusal(node, "up", situation);
  return situation.leader() === null ? { kind: "noLeader" } : null;
}

function lifeRefusal(node: NodeId, wanted: "up" | "down", situation: Situation): Refusal | null {
  const life = situation.lifeOf(node);
  if (life === undefined) return { kind: "unknownNode", node };
  if (life === wanted) return null;
  return { kind: wanted === "up" ? "notRunning" : "alreadyRunning", node };
}

function linkRefusal(
  { kind, from, to }: Extract<Action, { kind: "cutLink" | "healLink" }>,
  situation: Situation,
): Refusal | null {
  for (const node of [from, to]) {
    if (situation.lifeOf(node) === undefined) return { kind: "unknownNode", node };
  }
  const isCut = situation.isCut(from, to);
  if (kind === "cutLink") return isCut ? { kind: "linkIsCut", from, to } : null;
  return isCut ? null : { kind: "linkIsWhole", from, to };
}

function partitionRefusal(
  groups: readonly (readonly NodeId[])[],
  situation: Situation,
): Refusal | null {
  const members = new Set(situation.members());
  const named = new Set<NodeId>();
  for (const node of groups.flat()) {
    if (!members.has(node)) return { kind: "unknownNode", node };
    if (named.has(node)) return { kind: "inTwoGroups", node };
    named.add(node);
  }
  return null;
}

function linkFaultRefusal(
  { from, to, delay, loss }: Extract<Action, { kind: "disturb" }>,
  situation: Situation,
): Refusal | null {
  for (const node of [from, to]) {
    if (node !== null && situation.lifeOf(node) === undefined) return { kind: "unknownNode", node };
  }
  const isProbability = loss >= 0 && loss <= 1;
  return isProbability ? delayRefusal(delay.min, delay.max) : { kind: "badLoss" };
}

/** The comparison is written so that NaN is refused, too. */
function delayRefusal(min: Millis, max: Millis): Refusal | null {
  const isDelay = min >= 0 && min <= max && max <= maxLinkDelayMillis;
  return isDelay ? null : { kind: "badDelay", longest: maxLinkDelayMillis };
}

function flightRefusal(message: MessageId, situation: Situation): Refusal | null {
  return situation.isInFlight(message) ? null : { kind: "notInFlight", message };
}
