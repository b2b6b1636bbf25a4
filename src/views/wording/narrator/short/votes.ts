import {
  ignores,
  lastIndex,
  lastTerm,
  majorityOf,
  newestConfiguration,
  unreachable,
  type RaftState,
} from "../../../../raft/index.ts";
import type { Translate } from "../../index.ts";
import {
  compareVoterLog,
  voteReasonOf,
  votesAfter,
  type MessageOfKind,
  type VoteObjection,
} from "../../../../trace/index.ts";
import { sectionOfRule } from "../section-of-rule.ts";
import { nodeName } from "./phrases.ts";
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

export function voteRequestRemarks(
  { before }: BoardStep,
  request: VoteRequest,
  t: Translate,
): readonly Remark[] {
  const [node, candidate] = [nodeName(before.id), nodeName(request.from)];
  const reason = voteReasonOf(before, request);
  const describe = (objection: VoteObjection) => formatObjection(objection, before, request, t);
  if (reason.kind === "refused") {
    const [first] = reason.objections;
    return [remark(t("{0} refuses: {1}.", node, describe(first)), sectionOfRule(first.kind))];
  }
  if (reason.despite.length > 0) {
    return reason.despite.map((each) => {
      const text = t("{0} votes for {1}, although {2}.", node, candidate, describe(each));
      return ignoredRuleRemark(text, each.kind, t);
    });
  }
  const text = reason.isRepeated
    ? t("{0} repeats its vote for {1} in term {2}.", node, candidate, request.term)
    : t("{0} votes for {1} in term {2}.", node, candidate, request.term);
  return [remark(text, "§5.2")];
}

function formatObjection(
  objection: VoteObjection,
  voter: RaftState,
  request: VoteRequest,
  t: Translate,
): string {
  const { id, currentTerm } = voter;
  switch (objection.kind) {
    case "old-terms-are-refused":
      return t(
        "the request is from term {0}, and {1} is already in term {2}",
        request.term,
        nodeName(id),
        currentTerm,
      );
    case "one-vote-per-term": {
      const rival = objection.rival === id ? t("itself") : nodeName(objection.rival);
      return t("it has already voted for {0} in term {1}", rival, currentTerm);
    }
    case "up-to-date-log":
      return formatVoterAhead(voter, request, t);
    default:
      return unreachable(objection);
  }
}

/** Why the voter's log is more up to date than the candidate's. */
function formatVoterAhead(voter: RaftState, request: VoteRequest, t: Translate): string {
  const [candidate, own] = [nodeName(request.from), lastTerm(voter.log)];
  if (compareVoterLog(voter, request) === "longer") {
    return t("both logs end in term {0}, and its own is longer than {1}'s", own, candidate);
  }
  return request.lastLogIndex === 0
    ? t("its log has entries, and {0}'s is empty", candidate)
    : t(
        "its log ends in term {0}, and {1}'s only in term {2}",
        own,
        candidate,
        request.lastLogTerm,
      );
}

/** The reply is from the node's own term. */
export function voteReplyRemarks(
  step: BoardStep,
  { from, voteGranted }: MessageOfKind<"RequestVoteReply">,
  t: Translate,
): readonly Remark[] {
  const { id, role, currentTerm } = step.before;
  const node = nodeName(id);
  if (role.kind === "leader") {
    return [
      minorRemark(t("Nothing changes: {0} has already won term {1}.", node, currentTerm), "§5.2"),
    ];
  }
  if (role.kind === "follower") {
    return [minorRemark(t("Nothing changes: {0} is not a candidate.", node), "§5.2")];
  }
  if (voteGranted && role.votes.has(from)) {
    return [minorRemark(t("Nothing changes: {0} has already counted this vote.", node), "§5.2")];
  }
  return tallyRemarks(step, t);
}

/** Says how many votes a candidate has after this step, or that it has won. */
export function tallyRemarks(step: BoardStep, t: Translate): readonly Remark[] {
  const { after } = step;
  const count = votesAfter(step).size;
  const [node, term] = [nodeName(after.id), after.currentTerm];
  const needed = majorityOf(newestConfiguration(after).voters.length);
  if (after.role.kind !== "leader") {
    return [
      minorRemark(t("{0} has {1} of the {2} votes that it needs.", node, count, needed), "§5.2"),
    ];
  }
  const elected =
    needed === 1
      ? t("{0} needs only its own vote, and becomes leader of term {1}.", node, term)
      : t(
          "{0} has the {1} votes that it needs, and becomes leader of term {2}.",
          node,
          needed,
          term,
        );
  const early = t(
    "{0} becomes leader of term {1} with only {2} of the {3} votes that it needs.",
    node,
    term,
    count,
    needed,
  );
  const won =
    count < needed ? ignoredRuleRemark(early, "majority-elects", t) : keyRemark(elected, "§5.2");
  if (ignores(after, "no-op-first")) return [won];
  const noOp = t(
    "{0} begins its term with an empty entry (a no-op) at index {1}.",
    node,
    lastIndex(after.log),
  );
  return [won, minorRemark(noOp, "§8")];
}
