import { unreachable, type Role, type Term } from "../../raft/index.ts";
import { isStaleLeaderIn } from "../../run/history/index.ts";
import {
  hasScriptEnded,
  termColourNumber,
  termColoursIn,
  type ClusterView,
  type NodeView,
  type TermColours,
} from "../../trace/index.ts";
import { roleText } from "../../views/wording/index.ts";

/** A node in a row of a list. As on the panel, the icon shows its role or state, and the colour its term. */
export function nodeSummary(
  node: NodeView | undefined,
  view: ClusterView,
): NodeAppearance & { readonly facts: readonly string[] } {
  const facts = [
    ...(node === undefined ? [] : [`term ${node.currentTerm}`]),
    ...(node?.life.kind === "running" ? [`commit ${node.commitIndex}`] : []),
  ];
  return { ...appearanceOf(node, view), facts };
}

interface NodeAppearance {
  readonly word: string;
  readonly icon: string;
  readonly colour: string;
}

function appearanceOf(node: NodeView | undefined, view: ClusterView): NodeAppearance {
  if (node === undefined || node.life.kind === "crashed") {
    const word = hasScriptEnded(node) ? "script ended" : "crashed";
    return { word, icon: "circle-slash", colour: "disabledForeground" };
  }
  if (node.life.kind === "failed") {
    return { word: "stopped by an error", icon: "error", colour: "errorForeground" };
  }
  const { id, role, configuration, currentTerm } = node;
  const colour = termColourId(currentTerm, termColoursIn(view));
  if (isStaleLeaderIn(view, node)) return { word: "stale leader", icon: "warning", colour };
  if (role !== "follower" || isVoterItself(node)) {
    return { word: roleText(role), icon: iconOf(role), colour };
  }
  const word = configuration.learners.includes(id) ? "learner" : "not a member";
  return { word, icon: "circle-large-outline", colour };
}

/** The id of a term's theme colour. */
export function termColourId(term: Term, colours?: TermColours): string {
  return term === 0 ? "foreground" : `raftLab.term${termColourNumber(term, colours)}`;
}

/** True if the node's vote counts, by the configuration in its own log (§6). */
function isVoterItself({ id, configuration }: NodeView): boolean {
  return configuration.voters.includes(id) || configuration.outgoing.includes(id);
}

function iconOf(role: Role["kind"]): string {
  switch (role) {
    case "leader":
      return "raftlab-crown";
    case "candidate":
      return "megaphone";
    case "follower":
      return "circle-large-filled";
    default:
      return unreachable(role);
  }
}
