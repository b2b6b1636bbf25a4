import { submittedCount } from "../../../cluster/index.ts";
import {
  ballotsOf,
  certainLog,
  savedVoteOf,
  type History,
  type Moment,
} from "../../../run/history/index.ts";
import {
  isScriptDriven,
  traitsOf,
  type NodePicture,
  type PeerPicture,
  type SourceInfo,
} from "../../panel/index.ts";
import {
  electionTimeoutOf,
  lastIndex,
  lastTerm,
  type NodeId,
  type RaftState,
} from "../../../raft/index.ts";
import {
  hasScriptEnded,
  isObserved,
  recogniseVariables,
  unstartedNodeView,
  type NodeView,
} from "../../../trace/index.ts";
import { failureText, type FormatContext } from "../../wording/sentences/index.ts";
import { deletedCommand } from "./newest-commands.ts";

/** True if the node may look different at the two moments. */
export function hasNodeChanged(id: NodeId, before: Moment, after: Moment): boolean {
  return (
    before.view.nodes.get(id) !== after.view.nodes.get(id) ||
    before.states.get(id) !== after.states.get(id) ||
    before.refusals.get(id) !== after.refusals.get(id)
  );
}

export function nodePicture(
  id: NodeId,
  moment: Moment,
  format: FormatContext,
  source: SourceInfo,
  history: History,
): NodePicture {
  const last = moment.view.nodes.get(id) ?? unstartedNodeView(id);
  const nodeView =
    last.life.kind === "running" || isObserved(moment) ? last : onDisk(last, moment, history);
  const state = moment.states.get(id);
  const ballots = ballotsOf(moment, id);
  const deleted = state && deletedCommand(id, moment, history, format);
  const commit = state && history.lastCauseOf(id, "commitIndex", moment.seq);
  const areCommandsKnown = !source.isObserved || traitsOf(source).hasPlainNoOps;
  const { life, role, leaderId, currentTerm, votedFor, log } = nodeView;
  return {
    id,
    life: life.kind,
    ...(hasScriptEnded(nodeView) && { isScriptEnd: true }),
    failure: life.kind === "failed" ? failureText(life.failure) : null,
    role,
    leaderId,
    currentTerm,
    ...(last.currentTerm > currentTerm && { unsavedTerm: last.currentTerm }),
    votedFor,
    lastLogIndex: lastIndex(log),
    lastLogTerm: lastTerm(log),
    ...(nodeView.logStart > 0 && { replacedUpTo: nodeView.logStart }),
    ...(deleted && { deleted }),
    savedIndex: nodeView.savedIndex,
    commitIndex: nodeView.commitIndex,
    ...(commit && { committedAt: commit.time }),
    lastApplied: nodeView.lastApplied,
    submitted: areCommandsKnown ? submittedIn(nodeView) : null,
    ...deadlines(isScriptDriven(source) ? undefined : state),
    ballots: ballots === null ? null : Object.fromEntries(ballots),
    peers: peersOf(state) ?? recordedPeersOf(nodeView),
    configuration: nodeView.configuration,
    ...(state?.role.kind === "leader" && state.role.change !== null && { isChangingMembers: true }),
    ...(nodeView.logged && { logged: nodeView.logged }),
  };
}

/** A node that is down, without what it had not saved. */
function onDisk(node: NodeView, { seq }: Moment, history: History): NodeView {
  const { currentTerm, votedFor } = savedVoteOf(node, seq, history);
  return { ...node, currentTerm, votedFor, log: certainLog(node) };
}

function submittedIn({ log, commitIndex }: NodeView): NodePicture["submitted"] {
  const [held, committed] = [submittedCount(log), submittedCount(log, commitIndex)];
  return held === null || committed === null ? null : { held, committed };
}

function deadlines(
  state: RaftState | undefined,
): Pick<NodePicture, "electionDeadline" | "electionTimeout" | "heartbeatDeadline"> {
  if (state === undefined) return { electionDeadline: null, heartbeatDeadline: null };
  const { role, electionDeadline } = state;
  return role.kind === "leader"
    ? { electionDeadline: null, heartbeatDeadline: role.heartbeatDeadline }
    : { electionDeadline, electionTimeout: electionTimeoutOf(state), heartbeatDeadline: null };
}

function peersOf(state: RaftState | undefined): Readonly<Record<NodeId, PeerPicture>> | null {
  if (state?.role.kind !== "leader") return null;
  return Object.fromEntries(
    state.role.progress.map(({ peer, nextIndex, matchIndex }): [NodeId, PeerPicture] => [
      peer,
      { nextIndex, matchIndex },
    ]),
  );
}

/**
 * What a recorded leader holds in its own nextIndex and matchIndex. Null unless both are recognised, and we
 * know how the program counts its entries.
 */
function recordedPeersOf(nodeView: NodeView): Readonly<Record<NodeId, PeerPicture>> | null {
  const { id, life, role, variables, indexShift, configuration } = nodeView;
  if (life.kind !== "running" || role !== "leader") return null;
  if (variables === undefined || indexShift === undefined) return null;
  const { nextIndex, matchIndex } = recogniseVariables(variables);
  const { voters } = configuration;
  if (nextIndex?.value.length !== voters.length || matchIndex?.value.length !== voters.length) {
    return null;
  }
  const peers = voters.map((peer, at): [NodeId, PeerPicture] => [
    peer,
    {
      nextIndex: (nextIndex.value[at] ?? 0) + indexShift,
      matchIndex: (matchIndex.value[at] ?? 0) + indexShift,
    },
  ]);
  return Object.fromEntries(peers.filter(([peer]) => peer !== id));
}
