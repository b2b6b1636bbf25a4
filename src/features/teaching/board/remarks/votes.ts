import {
  ignores,
  lastIndex,
  lastTerm,
  majorityOf,
  newestConfiguration,
  unreachable,
  type RaftState,
} from "../../../../raft/index.ts";
import {
  compareVoterLog,
  voteReasonOf,
  votesAfter,
  type MessageOfKind,
  type VoteObjection,
} from "../../../../trace/index.ts";
import { sectionOfRule, nodeName } from "../../../../views/wording/narrator/index.ts";
import {
  ignoredRuleRemark,
  keyRemark,
  minorRemark,
  remark,
  type BoardStep,
  type Remark,
} from "./remark.ts";

// Says how a node answers a request for its vote, and how a candidate counts the votes (§5.2, §5.4.1).

type VoteRequest = MessageOfKind<"RequestVote">;

export function voteRequestRemarks({ before }: BoardStep, request: VoteRequest): readonly Remark[] {
  const [node, candidate] = [nodeName(before.id), nodeName(request.from)];
  const reason = voteReasonOf(before, request);
  const describe = (objection: VoteObjection) => formatObjection(objection, before, request);
  if (reason.kind === "refused") {
    const [first] = reason.objections;
    return [remark(`${node} refuses: ${describe(first)}.`, sectionOfRule(first.kind))];
  }
  if (reason.despite.length > 0) {
    return reason.despite.map((each) => {
      const text = `${node} votes for ${candidate}, although ${describe(each)}.`;
      return ignoredRuleRemark(text, each.kind);
    });
  }
  const text = reason.isRepeated
    ? `${node} repeats its vote for ${candidate} in term ${request.term}.`
    : `${node} votes for ${candidate} in term ${request.term}.`;
  return [remark(text, "§5.2")];
}

function formatObjection(objection: VoteObjection, voter: RaftState, request: VoteRequest): string {
  const { id, currentTerm } = voter;
  switch (objection.kind) {
    case "old-terms-are-refused":
      return `the request is from term ${request.term}, and ${nodeName(id)} is already in term ${currentTerm}`;
    case "one-vote-per-term": {
      const rival = objection.rival === id ? "itself" : nodeName(objection.rival);
      return `it has already voted for ${rival} in term ${currentTerm}`;
    }
    case "up-to-date-log":
      return formatVoterAhead(voter, request);
    default:
      return unreachable(objection);
  }
}

/** Why the voter's log is more up to date than the candidate's. */
function formatVoterAhead(voter: RaftState, request: VoteRequest): string {
  const [candidate, own] = [nodeName(request.from), lastTerm(voter.log)];
  if (compareVoterLog(voter, request) === "longer") {
    return `both logs end in term ${own}, and its own is longer than ${candidate}'s`;
  }
  return request.lastLogIndex === 0
    ? `its log has entries, and ${candidate}'s is empty`
    : `its log ends in term ${own}, and ${candidate}'s only in term ${request.lastLogTerm}`;
}

/** The reply is from the node's own term. */
export function voteReplyRemarks(
  step: BoardStep,
  { from, voteGranted }: MessageOfKind<"RequestVoteReply">,
): readonly Remark[] {
  const { id, role, currentTerm } = step.before;
  const node = nodeName(id);
  if (role.kind === "leader") {
    return [minorRemark(`Nothing changes: ${node} has already won term ${currentTerm}.`, "§5.2")];
  }
  if (role.kind === "follower") {
    return [minorRemark(`Nothing changes: ${node} is not a candidate.`, "§5.2")];
  }
  if (voteGranted && role.votes.has(from)) {
    return [minorRemark(`Nothing changes: ${node} has already counted this vote.`, "§5.2")];
  }
  return tallyRemarks(step);
}

/** Says how many votes a candidate has after this step, or that it has won. */
export function tallyRemarks(step: BoardStep): readonly Remark[] {
  const { after } = step;
  const count = votesAfter(step).size;
  const [node, term] = [nodeName(after.id), after.currentTerm];
  const needed = majorityOf(newestConfiguration(after).voters.length);
  if (after.role.kind !== "leader") {
    return [minorRemark(`${node} has ${count} of the ${needed} votes that it needs.`, "§5.2")];
  }
  const elected =
    needed === 1
      ? `${node} needs only its own vote, and becomes leader of term ${term}.`
      : `${node} has the ${needed} votes that it needs, and becomes leader of term ${term}.`;
  const early = `${node} becomes leader of term ${term} with only ${count} of the ${needed} votes that it needs.`;
  const won =
    count < needed ? ignoredRuleRemark(early, "majority-elects") : keyRemark(elected, "§5.2");
  if (ignores(after, "no-op-first")) return [won];
  const noOp = `${node} begins its term with an empty entry (a no-op) at index ${lastIndex(after.log)}.`;
  return [won, minorRemark(noOp, "§8")];
}
