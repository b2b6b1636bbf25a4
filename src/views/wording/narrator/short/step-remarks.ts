import type { Message } from "../../../../raft/index.ts";
import type { Translate } from "../../index.ts";
import { termReasonOf } from "../../../../trace/index.ts";
import { followerRemarks } from "./entries.ts";
import {
  appendReplyRemarks,
  heartbeatRemarks,
  leaderCommitRemarks,
  proposalRemarks,
  readRemarks,
} from "./leader.ts";
import { nodeName } from "./phrases.ts";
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
export function stepRemarks(step: BoardStep, t: Translate): readonly Remark[] {
  return [...inputRemarks(step, t), ...readRemarks(step, t)];
}

function inputRemarks(step: BoardStep, t: Translate): readonly Remark[] {
  const { before, input, after } = step;
  switch (input.kind) {
    case "receive":
      return messageRemarks(step, input.message, t);
    case "timeOut": {
      const text = t(
        "{0} becomes a candidate in term {1} and votes for itself.",
        nodeName(after.id),
        after.currentTerm,
      );
      return [remark(text, "§5.2")];
    }
    case "wake":
      return heartbeatRemarks(step, t);
    case "propose":
      return proposalRemarks(step, input.commands, t);
    case "saved":
      // A candidate counts its own vote only now, so this can be the vote that elects it.
      return before.role.kind === "candidate" && after.role.kind === "leader"
        ? tallyRemarks(step, t)
        : leaderCommitRemarks(step, t);
    default:
      return [];
  }
}

function messageRemarks(step: BoardStep, message: Message, t: Translate): readonly Remark[] {
  const { id, currentTerm, role } = step.before;
  const [node, term] = [nodeName(id), message.term];
  const reason = termReasonOf(step, message);
  if (reason === "notAdopted") {
    const text = t(
      "{0} ignores the message from term {1}, and stays in term {2}.",
      node,
      term,
      currentTerm,
    );
    return [ignoredRuleRemark(text, "newer-terms-are-adopted", t)];
  }
  const changed: Remark[] = [];
  if (reason === "adopted" && role.kind === "leader") {
    changed.push(keyRemark(t("{0} learns of term {1} and steps down.", node, term), "§5.1"));
  } else if (reason === "adopted" && role.kind === "candidate") {
    changed.push(
      remark(t("{0} learns of term {1} and gives up its election.", node, term), "§5.1"),
    );
  }
  if (message.kind === "RequestVote") return [...changed, ...voteRequestRemarks(step, message, t)];
  if (message.kind === "AppendEntries") return [...changed, ...followerRemarks(step, message, t)];
  if (reason === "adopted") {
    return changed.length > 0
      ? changed
      : [minorRemark(t("{0} moves on to term {1}.", node, term), "§5.1")];
  }
  if (reason === "older") {
    return [
      minorRemark(
        t(
          "{0} ignores the message: it is from term {1}, and {0} is already in term {2}.",
          node,
          term,
          currentTerm,
        ),
        "§5.1",
      ),
    ];
  }
  if (message.kind === "RequestVoteReply") return voteReplyRemarks(step, message, t);
  return message.kind === "AppendEntriesReply" ? appendReplyRemarks(step, message, t) : [];
}
