import { isVoter, newestConfiguration, type NodeId, type RaftState } from "../../../raft/index.ts";
import type { History, Moment } from "../../../run/history/index.ts";
import type { CitedSentence } from "../../wording/index.ts";
import type { FormatContext } from "../../wording/sentences/index.ts";

/** Why a running node has its role, and why it still has it. Empty if the nodes may break Raft's rules. */
export function roleReasons(
  node: NodeId,
  moment: Moment,
  history: History,
  format: FormatContext,
): readonly CitedSentence[] {
  const [state, view] = [moment.states.get(node), moment.view.nodes.get(node)];
  // Within a step, the state is ahead of what the panel shows.
  const isShown = state?.role.kind === view?.role && state?.currentTerm === view?.currentTerm;
  if (state === undefined || !isShown || !history.keepsRulesAt(moment)) return [];
  const { nameOf } = format;
  const [name, term] = [nameOf(node), state.currentTerm];
  const texts =
    state.role.kind === "leader"
      ? [
          `${name} is the leader: it has won term ${term}.`,
          "It still leads: no message has moved it to a newer term, and a leader has no election timer.",
        ]
      : state.role.kind === "candidate"
        ? [
            `${name} is a candidate: it has started an election in term ${term}.`,
            "It still is one: it has not counted a majority of votes, and knows no leader.",
          ]
        : [followerText(node, moment, history, format), stillFollowerText(state)];
  return texts.map((text) => ({ text, section: "§5.2" }));
}

function followerText(
  node: NodeId,
  { seq }: Moment,
  history: History,
  { nameOf }: FormatContext,
): string {
  const name = nameOf(node);
  const cause = history.lastCauseOf(node, "role", seq);
  const isAllKnown = history.start.seq === 0 && history.firstDifference === undefined;
  if (cause === undefined && !isAllKnown) return `${name} is a follower.`;
  if (cause === undefined || cause.kind === "started")
    return `${name} is a follower: every node starts as one.`;
  const message = cause.kind === "received" ? history.journey(cause.id)?.message : undefined;
  if (message?.kind === "AppendEntries")
    return `${name} is a follower: it learnt that ${nameOf(message.from)} had won term ${message.term}.`;
  const next = history.eventBefore(cause.seq + 2);
  return next?.kind === "termChanged"
    ? `${name} is a follower: it learnt of the newer term ${next.term}.`
    : `${name} is a follower: it has stepped down.`;
}

function stillFollowerText(state: RaftState): string {
  if (!isVoter(newestConfiguration(state), state.id))
    return "It is not a voter in its newest configuration.";
  return state.extensions.preVote
    ? "It stays one until its election timer runs out, and a majority would vote for it."
    : "It stays one until its election timer runs out. Each heartbeat of its leader resets that timer.";
}
