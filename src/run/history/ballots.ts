import { membersIn, newestConfiguration, type NodeId, type Term } from "../../raft/index.ts";
import type { Moment } from "../../trace/index.ts";
import { hasVoters, isUp } from "./reachability.ts";

export type Ballot = "granted" | "refused" | "none";

/**
 * How each member has answered the candidate `node` in its current term. The candidate's own vote is
 * included. Null if the node is not a candidate.
 */
export function ballotsOf(moment: Moment, node: NodeId): ReadonlyMap<NodeId, Ballot> | null {
  const election = electionOf(moment, node);
  if (election === null) return null;
  const { term, members, votes } = election;
  const replies = moment.refusals.get(node);
  const refused = replies?.term === term ? replies.by : new Set<NodeId>();
  return new Map(
    members.map((member) => {
      if (votes.has(member)) return [member, "granted"];
      return [member, refused.has(member) ? "refused" : "none"];
    }),
  );
}

interface Election {
  readonly term: Term;
  readonly members: readonly NodeId[];
  readonly votes: ReadonlySet<NodeId>;
}

function electionOf(moment: Moment, node: NodeId): Election | null {
  const state = moment.states.get(node);
  if (state === undefined) return observedElection(moment, node);
  const { role, currentTerm: term } = state;
  if (role.kind !== "candidate") return null;
  return { term, members: membersIn(newestConfiguration(state)), votes: role.votes };
}

/** The election of a recorded candidate. Only the replies that have arrived show its votes. */
function observedElection(moment: Moment, node: NodeId): Election | null {
  const nodeView = moment.view.nodes.get(node);
  if (nodeView?.role !== "candidate" || !isUp(moment, node)) return null;
  const { currentTerm: term, votedFor, configuration } = nodeView;
  const replies = moment.refusals.get(node);
  const granted = replies?.term === term ? (replies.granted ?? []) : [];
  const own = votedFor === node ? [node] : [];
  const members = hasVoters(nodeView) ? membersIn(configuration) : [...moment.view.nodes.keys()];
  // A played log seldom shows a vote both when it is given and when it arrives.
  const given = [...moment.view.nodes.values()]
    .filter(
      (each) => each.logged && each.votedFor === node && term > 0 && each.currentTerm === term,
    )
    .map(({ id }) => id);
  return { term, members, votes: new Set([...own, ...granted, ...given]) };
}
