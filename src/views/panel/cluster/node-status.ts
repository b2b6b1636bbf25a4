import { unreachable, type LogIndex, type NodeId } from "../../../raft/index.ts";
import { traitsOf, type NodePicture, type PanelPicture } from "../protocol/protocol.ts";
import { blameCertaintyOf } from "./shown-diagnosis.ts";
import { missingLogText, loggedIndexes, loggedRoleText } from "./logged-node.ts";
import {
  isMajorityKnown,
  membershipStatusIn,
  ownConfiguration,
  talliesOf,
  type VoterCount,
} from "./voting.ts";

/** In a cluster with more nodes, the nodes on the ring have no text beside them. */
export const maxLabelledNodes = 9;

/** True if the node believes that it leads, but can commit nothing more. */
export function isStaleLeader(
  { id }: NodePicture,
  { facts }: Pick<PanelPicture, "facts">,
): boolean {
  return facts.staleLeaders.includes(id);
}

/** Whether the node's entry at this index can never be committed. */
export function isDoomedAt({ id }: NodePicture, index: LogIndex, { facts }: PanelPicture): boolean {
  return index >= (facts.firstDoomed[id] ?? Infinity);
}

/** True if the node was found to hang by the moment shown, and has not crashed since. */
export function isHanging(
  { id, life }: NodePicture,
  { findings, clock, timeline }: PanelPicture,
): boolean {
  return findings.some(({ seq, hang }) => {
    if (hang?.node !== id || seq > clock.seq || life !== "running") return false;
    const since = timeline.lanes[id]?.filter(({ from }) => from >= hang.time && from < clock.time);
    return since?.some(({ what }) => what === "down") !== true;
  });
}

/** True if the node lacks at least two committed entries. A single one may still be on its way. */
export function isLagging({ life, lastLogIndex }: NodePicture, leader: NodePicture): boolean {
  return life === "running" && lastLogIndex + 1 < leader.commitIndex;
}

/** Counts the votes of a candidate, by the configuration in the candidate's log. */
export function voteTallies(
  node: NodePicture,
  picture: Pick<PanelPicture, "facts">,
): readonly [VoterCount, ...VoterCount[]] {
  const configuration = ownConfiguration(node, picture);
  return talliesOf(configuration, (voter) => node.ballots?.[voter] === "granted");
}

/** Whether we know which entries the nodes have saved. A recording may lack this. */
export function isPersistenceKnown({
  source,
  nodes,
}: Pick<PanelPicture, "source" | "nodes">): boolean {
  return !source.isObserved || nodes.some(({ savedIndex }) => savedIndex > 0);
}

/** False if no line of a played log has given the node's term. */
export function isTermKnown({ logged, currentTerm }: NodePicture): boolean {
  return logged === undefined || currentTerm > 0;
}

/** The node's term in short: `t5`, or `t?` if it is unknown. */
export function shortTermOf(node: NodePicture): string {
  return `t${isTermKnown(node) ? node.currentTerm : "?"}`;
}

/** The name that users read for a node: `node1`. */
export function nodeNameLookup({ members }: Pick<PanelPicture, "members">): (id: NodeId) => string {
  const names = new Map(members.map(({ id, name }) => [id, name]));
  return (id) => names.get(id) ?? id;
}

/** Whether a node looks the same, apart from its timers. Every heartbeat changes those. */
export function isSameExceptTimers(one: NodePicture, other: NodePicture): boolean {
  const keyOf = (node: NodePicture) =>
    JSON.stringify({
      ...node,
      electionDeadline: node.electionDeadline === null,
      electionTimeout: null,
      heartbeatDeadline: node.heartbeatDeadline === null,
    });
  return one === other || keyOf(one) === keyOf(other);
}

/** How much time a node's timer has left, and the same as a part of the longest timeout. */
export function remainingTimer(
  node: NodePicture,
  { timing }: Pick<PanelPicture, "timing">,
  time: number,
): { readonly part: number; readonly millis: number } | null {
  if (node.life !== "running") return null;
  const isLeader = node.heartbeatDeadline !== null;
  const deadline = node.heartbeatDeadline ?? node.electionDeadline;
  if (deadline === null) return null;
  const whole = isLeader ? timing.heartbeatMillis : timing.electionTimeoutMillis.max;
  const millis = Math.max(0, deadline - time);
  return { part: Math.min(1, millis / Math.max(1, whole)), millis };
}

/** Says why a node does not run. */
export function downNodeText({ life, isScriptEnd }: NodePicture): string {
  if (life === "failed") return "failed";
  return isScriptEnd === true ? "script ended" : "crashed";
}

export function shownRoleText(
  node: NodePicture,
  picture: PanelPicture,
  { showsVotes = true } = {},
): string {
  if (node.logged !== undefined && !isStaleLeader(node, picture)) {
    return loggedRoleText(node, node.logged);
  }
  if (node.life !== "running") return downNodeText(node);
  if (isHanging(node, picture)) return "hangs";
  if (node.role === "candidate") {
    // Between two events of one step, a candidate that has lost has no ballots any more.
    return showsVotes && node.ballots !== null ? candidateText(node, picture) : "candidate";
  }
  if (node.role === "leader") {
    return isStaleLeader(node, picture) ? "stale leader" : "leader";
  }
  const status = membershipStatusIn(picture.facts.configuration, node.id);
  switch (status) {
    case "voter":
      return "follower";
    case "learner":
      return "learner";
    case "outside":
      return "not a member";
    default:
      return unreachable(status);
  }
}

function candidateText(node: NodePicture, picture: PanelPicture): string {
  const [now, old] = voteTallies(node, picture);
  if (!isMajorityKnown(picture)) {
    return now.counted === 1 ? "candidate · 1 vote" : `candidate · ${now.counted} votes`;
  }
  if (old === undefined) {
    return now.counted === 1
      ? `candidate · 1 vote, needs ${now.needed}`
      : `candidate · ${now.counted} votes, needs ${now.needed}`;
  }
  const { counted, needed } = old;
  return `candidate · ${now.counted}/${now.needed} and ${counted}/${needed} votes`;
}

/** The second line of text beside a node. If the node is down, the line tells what is on its disk. */
export function timerText(node: NodePicture, picture: PanelPicture, time: number): string {
  if (node.logged !== undefined) return node.logged.isHearsay ? missingLogText() : "";
  if (node.life !== "running") {
    if (node.lastLogIndex === 0) return "no entries";
    // We do not know what a student's own node has saved.
    return traitsOf(picture.source).isReadFromMessages
      ? `had log up to ${node.lastLogIndex}`
      : `keeps log up to ${node.lastLogIndex}`;
  }
  const timer = remainingTimer(node, picture, time);
  if (timer === null) return "";
  const left = roundedMillis(timer.millis);
  return node.role === "leader" ? `heartbeat in ${left}` : `timeout in ${left}`;
}

/** Rounds up to tens of milliseconds, because single milliseconds flicker and cannot be read. */
export function roundedMillis(millis: number): string {
  const rounded = Math.ceil(millis / 10) * 10;
  return rounded >= 1000 ? `${(rounded / 1000).toFixed(1)} s` : `${rounded} ms`;
}

/**
 * What a screen reader says of a node. A node that is down has lost its commitIndex, so the text
 * leaves it out.
 */
export function nodeLabel(node: NodePicture, picture: PanelPicture): string {
  const state = stateLabel(node, picture);
  const blame = blameCertaintyOf(node.id, picture);
  if (blame === undefined) return state;
  return blame === "certain" ? `${state}, at fault` : `${state}, probably at fault`;
}

function stateLabel(node: NodePicture, picture: PanelPicture): string {
  const name = nodeNameLookup(picture)(node.id);
  const role = shownRoleText(node, picture);
  if (node.logged !== undefined) {
    const term = isTermKnown(node) ? `term ${node.currentTerm}` : "term unknown";
    const missing = node.logged.isHearsay ? ["known only from other nodes' lines"] : [];
    return [name, role, term, ...loggedIndexes(node.logged), ...missing].join(", ");
  }
  if (node.life !== "running") {
    const { currentTerm, lastLogIndex } = node;
    return traitsOf(picture.source).isReadFromMessages
      ? `${name}, ${role}, last seen: term ${currentTerm}, log up to ${lastLogIndex}`
      : `${name}, ${role}, on disk: term ${currentTerm}, log up to ${lastLogIndex}`;
  }
  return `${name}, ${role}, term ${node.currentTerm}, log up to ${node.lastLogIndex}, committed up to ${node.commitIndex}`;
}

/** The `data-vscode-context` of an element whose context menu is that of this node. */
export function nodeMenuContext({ id, life }: NodePicture): string {
  return JSON.stringify({
    webviewSection: "node",
    node: id,
    nodeState: life,
    preventDefaultContextMenuItems: true,
  });
}
