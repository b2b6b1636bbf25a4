import { unreachable, type Role } from "../../raft/index.ts";
import type { NodeView } from "../../trace/index.ts";
import { roleText, type Say } from "../../views/wording/index.ts";

/** A node in a row of a list: its role or state as a word, an icon and a colour, and its term and commit index. */
export function nodeSummary(
  node: NodeView | undefined,
  say: Say,
): Look & { readonly facts: readonly string[] } {
  const facts = [
    ...(node === undefined ? [] : [say("term {0}", node.currentTerm)]),
    ...(node?.life.kind === "running" ? [say("commit {0}", node.commitIndex)] : []),
  ];
  return { ...lookOf(node, say), facts };
}

interface Look {
  readonly word: string;
  readonly icon: string;
  readonly colour: string;
}

function lookOf(node: NodeView | undefined, say: Say): Look {
  const state = node?.life.kind ?? "crashed";
  switch (state) {
    case "crashed":
      return { word: say("crashed"), icon: "circle-slash", colour: "disabledForeground" };
    case "failed":
      return { word: say("stopped by an error"), icon: "error", colour: "errorForeground" };
    case "running":
      return node === undefined || node.role !== "follower" || isVoterItself(node)
        ? runningLook(node?.role ?? "follower", say)
        : notVoting(node, say);
    default:
      return unreachable(state);
  }
}

function runningLook(role: Role["kind"], say: Say): Look {
  return { word: roleText(role, say), ...roleLook(role) };
}

/** True if the node's vote counts, by the configuration in its own log (§6). */
function isVoterItself({ id, configuration }: NodeView): boolean {
  return configuration.voters.includes(id) || configuration.outgoing.includes(id);
}

function notVoting({ id, configuration }: NodeView, say: Say): Look {
  const word = configuration.learners.includes(id) ? say("learner") : say("not a member");
  return { word, icon: "circle-large-outline", colour: "charts.blue" };
}

function roleLook(role: Role["kind"]): Omit<Look, "word"> {
  switch (role) {
    case "leader":
      return { icon: "raftlab-crown", colour: "charts.green" };
    case "candidate":
      return { icon: "megaphone", colour: "charts.orange" };
    case "follower":
      return { icon: "circle-large-filled", colour: "charts.blue" };
    default:
      return unreachable(role);
  }
}
