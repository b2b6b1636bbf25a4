import {
  ignores,
  lastIndex,
  lastTerm,
  majorityOf,
  newestConfiguration,
  type Message,
  type NodeId,
  type RaftState,
} from "../../../../raft/index.ts";
import type { Say } from "../../index.ts";
import { nodeName } from "./phrases.ts";
import { aside, neglect, remark, turningPoint, type Remark, type BoardStep } from "./remark.ts";

// Says how a node answers a request for its vote, and how a candidate counts the votes (§5.2, §5.4.1).

type VoteRequest = Extract<Message, { kind: "RequestVote" }>;

export function voteRequestRemarks(
  step: BoardStep,
  request: VoteRequest,
  say: Say,
): readonly Remark[] {
  const { before } = step;
  const { term } = request;
  const [node, candidate] = [nodeName(before.id), nodeName(request.from)];
  if (term < before.currentTerm) {
    const text = say(
      "{0} refuses: the request is from term {1}, and {0} is already in term {2}.",
      node,
      term,
      before.currentTerm,
    );
    return [remark(text, "§5.1")];
  }
  const votedFor = term === before.currentTerm ? before.votedFor : null;
  const rival = rivalOf(before, request);
  const chosen = rival === null ? undefined : nameOrItself(rival, before.id, say);
  const ahead = whyAhead(step, request, say);
  if (chosen !== undefined && !ignores(before, "one-vote-per-term")) {
    return [
      remark(
        say("{0} refuses: it has already voted for {1} in term {2}.", node, chosen, term),
        "§5.2",
      ),
    ];
  }
  if (ahead !== undefined && !ignores(before, "up-to-date-log")) {
    return [remark(say("{0} refuses: {1}.", node, ahead), "§5.4.1")];
  }
  const neglects: Remark[] = [];
  if (chosen !== undefined) {
    const text = say(
      "{0} votes for {1}, although it has already voted for {2} in term {3}.",
      node,
      candidate,
      chosen,
      term,
    );
    neglects.push(neglect(text, "one-vote-per-term", say));
  }
  if (ahead !== undefined) {
    neglects.push(
      neglect(
        say("{0} votes for {1}, although {2}.", node, candidate, ahead),
        "up-to-date-log",
        say,
      ),
    );
  }
  if (neglects.length > 0) return neglects;
  const text =
    votedFor === null
      ? say("{0} votes for {1} in term {2}.", node, candidate, term)
      : say("{0} repeats its vote for {1} in term {2}.", node, candidate, term);
  return [remark(text, "§5.2")];
}

/** The other candidate for which the voter has voted in the term of the request. */
export function rivalOf(voter: RaftState, { term, from }: Message): NodeId | null {
  return term === voter.currentTerm && voter.votedFor !== from ? voter.votedFor : null;
}

function nameOrItself(node: NodeId, self: NodeId, say: Say): string {
  return node === self ? say("itself") : nodeName(node);
}

/** Why the voter's log is more up to date than the candidate's. Undefined if it is not. */
function whyAhead(
  { before: { log } }: BoardStep,
  request: VoteRequest,
  say: Say,
): string | undefined {
  const { lastLogTerm, lastLogIndex } = request;
  const [candidate, own] = [nodeName(request.from), lastTerm(log)];
  if (own === lastLogTerm && lastIndex(log) > lastLogIndex) {
    return say("both logs end in term {0}, and its own is longer than {1}'s", own, candidate);
  }
  if (own <= lastLogTerm) return undefined;
  return lastLogIndex === 0
    ? say("its log has entries, and {0}'s is empty", candidate)
    : say("its log ends in term {0}, and {1}'s only in term {2}", own, candidate, lastLogTerm);
}

/** The reply is from the node's own term. */
export function voteReplyRemarks(
  step: BoardStep,
  { from, voteGranted }: Extract<Message, { kind: "RequestVoteReply" }>,
  say: Say,
): readonly Remark[] {
  const { id, role, currentTerm } = step.before;
  const node = nodeName(id);
  if (role.kind === "leader") {
    return [
      aside(say("Nothing changes: {0} has already won term {1}.", node, currentTerm), "§5.2"),
    ];
  }
  if (role.kind === "follower") {
    return [aside(say("Nothing changes: {0} is not a candidate.", node), "§5.2")];
  }
  if (voteGranted && role.votes.has(from)) {
    return [aside(say("Nothing changes: {0} has already counted this vote.", node), "§5.2")];
  }
  return tallyRemarks(step, role.votes.size + (voteGranted ? 1 : 0), say);
}

/** A candidate has `count` votes after this step. */
export function tallyRemarks({ after }: BoardStep, count: number, say: Say): readonly Remark[] {
  const [node, term] = [nodeName(after.id), after.currentTerm];
  const needed = majorityOf(newestConfiguration(after).voters.length);
  if (after.role.kind !== "leader") {
    return [aside(say("{0} has {1} of the {2} votes that it needs.", node, count, needed), "§5.2")];
  }
  const elected =
    needed === 1
      ? say("{0} needs only its own vote, and becomes leader of term {1}.", node, term)
      : say(
          "{0} has the {1} votes that it needs, and becomes leader of term {2}.",
          node,
          needed,
          term,
        );
  const early = say(
    "{0} becomes leader of term {1} with only {2} of the {3} votes that it needs.",
    node,
    term,
    count,
    needed,
  );
  const won =
    count < needed ? neglect(early, "majority-elects", say) : turningPoint(elected, "§5.2");
  if (ignores(after, "no-op-first")) return [won];
  const noOp = say(
    "{0} begins its term with an empty entry (a no-op) at index {1}.",
    node,
    lastIndex(after.log),
  );
  return [won, aside(noOp, "§8")];
}
