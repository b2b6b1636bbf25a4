import type { Message } from "../../../../raft/index.ts";
import { termReasonOf } from "../../../../trace/index.ts";
import { followerRemarks } from "./entries.ts";
import {
  appendReplyRemarks,
  heartbeatRemarks,
  leaderCommitRemarks,
  proposalRemarks,
  readRemarks,
} from "./leader.ts";
import { nodeName } from "../../../../views/wording/narrator/index.ts";
import {
  ignoredRuleRemark,
  keyRemark,
  minorRemark,
  remark,
  type BoardStep,
  type Remark,
} from "./remark.ts";
import { tallyRemarks, voteReplyRemarks, voteRequestRemarks } from "./votes.ts";

/** Says in short sentences what a node did in a step. A game has no snapshots and no changes of its members. */
export function stepRemarks(step: BoardStep): readonly Remark[] {
  return [...inputRemarks(step), ...readRemarks(step)];
}

function inputRemarks(step: BoardStep): readonly Remark[] {
  const { before, input, after } = step;
  switch (input.kind) {
    case "receive":
      return messageRemarks(step, input.message);
    case "timeOut": {
      const text = `${nodeName(after.id)} becomes a candidate in term ${after.currentTerm} and votes for itself.`;
      return [remark(text, "§5.2")];
    }
    case "wake":
      return heartbeatRemarks(step);
    case "propose":
      return proposalRemarks(step, input.commands);
    case "saved":
      // A candidate counts its own vote only now, so this can be the vote that elects it.
      return before.role.kind === "candidate" && after.role.kind === "leader"
        ? tallyRemarks(step)
        : leaderCommitRemarks(step);
    default:
      return [];
  }
}

function messageRemarks(step: BoardStep, message: Message): readonly Remark[] {
  const { id, currentTerm, role } = step.before;
  const [node, term] = [nodeName(id), message.term];
  const reason = termReasonOf(step, message);
  if (reason === "notAdopted") {
    const text = `${node} ignores the message from term ${term}, and stays in term ${currentTerm}.`;
    return [ignoredRuleRemark(text, "newer-terms-are-adopted")];
  }
  const changed: Remark[] = [];
  if (reason === "adopted" && role.kind === "leader") {
    changed.push(keyRemark(`${node} learns of term ${term} and steps down.`, "§5.1"));
  } else if (reason === "adopted" && role.kind === "candidate") {
    changed.push(remark(`${node} learns of term ${term} and gives up its election.`, "§5.1"));
  }
  if (message.kind === "RequestVote") return [...changed, ...voteRequestRemarks(step, message)];
  if (message.kind === "AppendEntries") return [...changed, ...followerRemarks(step, message)];
  if (reason === "adopted") {
    return changed.length > 0
      ? changed
      : [minorRemark(`${node} moves on to term ${term}.`, "§5.1")];
  }
  if (reason === "older") {
    return [
      minorRemark(
        `${node} ignores the message: it is from term ${term}, and ${node} is already in term ${currentTerm}.`,
        "§5.1",
      ),
    ];
  }
  if (message.kind === "RequestVoteReply") return voteReplyRemarks(step, message);
  return message.kind === "AppendEntriesReply" ? appendReplyRemarks(step, message) : [];
}
