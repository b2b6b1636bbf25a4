import {
  unreachable,
  type Role,
  type TransferOutcome,
  type MembershipOutcome,
  type Configuration,
  type NodeId,
} from "../../raft/index.ts";
import type { Answer, LossCause, Failure, Notice, Refusal } from "../../trace/index.ts";
import type { Words } from "./words.ts";

// Texts for all that can happen, in the user's words and language. Nothing here decides anything.

/** Why an action was refused, and what the user can do about it. */
export function refusalText(reason: Refusal, words: Words): string {
  switch (reason.kind) {
    case "unknownNode":
      return words.say("The cluster has no node {0}.", reason.node);
    case "notRunning":
      return words.say("{0} is not running. Restart it first.", words.nameOf(reason.node));
    case "alreadyRunning":
      return words.say("{0} is running already.", words.nameOf(reason.node));
    case "noLeader":
      return words.say(
        "No node leads, so nobody can take an entry. A leader is elected once a majority of the nodes is running.",
      );
    case "tooLong":
      return words.say("The entry is too long: at most {0} characters.", reason.limit);
    case "badCommand":
      return words.say("The entry is not a JSON object, so no state machine can apply it.");
    case "alreadyPaused":
      return words.say("The cluster is paused already.");
    case "notPaused":
      return words.say("The cluster is not paused.");
    case "badSpeed":
      return words.say("The speed must be from {0} to {1}.", reason.slowest, reason.fastest);
    case "linkIsCut": {
      const { from, to } = reason;
      return words.say(
        "The link from {0} to {1} is cut already.",
        words.nameOf(from),
        words.nameOf(to),
      );
    }
    case "linkIsWhole": {
      const { from, to } = reason;
      return words.say(
        "The link from {0} to {1} is not cut.",
        words.nameOf(from),
        words.nameOf(to),
      );
    }
    case "stopped":
      return words.say("The cluster was stopped.");
    case "tooMany":
      return words.say("A cluster here has at most {0} nodes.", reason.limit);
    case "inTwoGroups":
      return words.say("{0} is named twice. Put it into one group.", words.nameOf(reason.node));
    case "notInFlight":
      return words.say("The message is no longer on its way: it has arrived or was lost.");
    case "isLeader":
      return words.say(
        "{0} leads. Only the other nodes have an election timeout.",
        words.nameOf(reason.node),
      );
    case "badDelay":
      return words.say(
        "The delay must be from 0 to {0} ms, and its lower end must not be above its upper end.",
        reason.longest,
      );
    case "badLoss":
      return words.say("The loss must be from 0 to 1.");
    default:
      return unreachable(reason);
  }
}

/**
 * Why a node stopped by itself or could not start. The text is the end of a sentence that names the
 * node.
 */
export function failureText(failure: Failure, words: Words): string {
  switch (failure.kind) {
    case "invariant":
      return words.say("its program contradicts itself: {0}. This is a bug.", failure.claim);
    case "disk":
      // A node writes a missing file anew, so what is missing is the folder.
      if (failure.error.startsWith("ENOENT")) {
        return words.say(
          "{0} could not be written, because its folder was moved or deleted. Put the folder back and restart the node, or stop the cluster and start it anew.",
          failure.file,
        );
      }
      return words.say("{0} could not be written: {1}", failure.file, failure.error);
    case "damagedWal":
      return words.say(
        "{0} is damaged at line {1}, before its end, so entries that were acknowledged may be lost.",
        failure.file,
        failure.line,
      );
    case "unsupportedWal":
      return words.say(
        "{0} was written by another version of Raft Lab, as its line {1} says. Update the extension.",
        failure.file,
        failure.line,
      );
    case "foreignWal":
      return words.say("{0} belongs to {1}.", failure.file, ownerText(failure.owner));
    case "missingWal":
      return words.say(
        "{0} is missing. Without it, the node does not know its vote and could vote twice.",
        failure.file,
      );
    case "socket":
      return words.say("no socket could be opened on {0}: {1}", failure.address, failure.error);
    case "missingSnapshot":
      return words.say(
        "{0} is missing, or is an older version. Only this file held the entries up to {1}.",
        failure.file,
        failure.index,
      );
    case "damagedSnapshot":
      return words.say(
        "{0} is damaged at line {1}. Only this file held the entries up to {2}.",
        failure.file,
        failure.line,
        failure.index,
      );
    default:
      return unreachable(failure);
  }
}

/**
 * The owner that a file names is a node's id, sometimes with a cluster: `n2 of cluster …`. Users
 * know the node as `node2`.
 */
export function ownerText(owner: string): string {
  return owner.replace(/^n(?=\d)/, "node");
}

/** What a node found in its files or on its address. */
export function noticeText(notice: Notice, node: string, words: Words): string {
  switch (notice.kind) {
    case "tailCut":
      return words.say(
        "{0}: a crash left the end of {1} incomplete. Its last {2} bytes are removed; they held nothing that was acknowledged.",
        node,
        notice.file,
        notice.bytes,
      );
    case "fileDiffers":
      return words.say(
        "{0}: {1} was changed by somebody else. That version is kept as {2}; the file is written anew.",
        node,
        notice.file,
        notice.keptAs,
      );
    case "fileCompleted":
      return words.say(
        "{0}: {1} was missing or lagged behind, and is complete again.",
        node,
        notice.file,
      );
    case "imported":
      return words.say(
        "{0}: read from the files of raftos: {1}, up to term {2}.",
        node,
        entriesText(notice.entries, words),
        notice.term,
      );
    case "portMoved":
      return words.say(
        "{0}: the address {1} is in use by another program, so it listens on port {2} this time. Its files keep their names.",
        node,
        notice.address,
        notice.port,
      );
    case "logFileBegins":
      return notice.keptAs === null
        ? words.say("{0}: {1} begins after entry {2}.", node, notice.file, notice.after)
        : words.say(
            "{0}: {1} now begins after entry {2}, because a snapshot holds the entries before. The earlier version of the file is kept as {3}.",
            node,
            notice.file,
            notice.after,
            notice.keptAs,
          );
    default:
      return unreachable(notice);
  }
}

/** What a node answered a client. */
export function answerText(answer: Answer, words: Words): string {
  switch (answer.kind) {
    case "committed":
      return words.say("Entry {0} is committed in term {1}.", answer.index, answer.term);
    case "superseded":
      return words.say(
        "The entry was not stored: another leader's entry stands in its place, {0}. Submit it again.",
        answer.index,
      );
    case "notLeader":
      return answer.leaderId === null
        ? words.say("It does not lead, and does not know who does.")
        : words.say("It does not lead; {0} does.", words.nameOf(answer.leaderId));
    case "sessionExpired":
      return words.say(
        "This command is too old: the cluster no longer remembers whether it was applied.",
      );
    case "busy":
      return words.say("The leader takes no more entries for now. Submit it again in a moment.");
    case "read":
      return words.say("Read with every entry up to {0} applied.", answer.index);
    case "readRefused":
      return answer.leaderId === null
        ? words.say("Not read: the node knows no leader that could confirm the newest value.")
        : words.say(
            "Not read: {0} did not confirm the newest value in time.",
            words.nameOf(answer.leaderId),
          );
    default:
      return unreachable(answer);
  }
}

/** How a transfer of the leadership ended. */
export function transferText(outcome: TransferOutcome, words: Words): string {
  switch (outcome.kind) {
    case "steppedDown":
      return words.say(
        "A newer term has begun, for which {0} was asked to stand.",
        words.nameOf(outcome.to),
      );
    case "timedOut":
      return words.say(
        "{0} did not stand for election within an election timeout. The leader goes on.",
        words.nameOf(outcome.to),
      );
    case "replaced":
      return words.say("A newer transfer of leadership replaced this one.");
    case "notLeader":
      return outcome.leaderId === null
        ? words.say("It does not lead, and does not know who does.")
        : words.say("It does not lead; {0} does.", words.nameOf(outcome.leaderId));
    case "noPeer":
      return words.say("{0} leads already.", words.nameOf(outcome.to));
    default:
      return unreachable(outcome);
  }
}

export function roleText(role: Role["kind"], { say }: Pick<Words, "say">): string {
  switch (role) {
    case "follower":
      return say("follower");
    case "candidate":
      return say("candidate");
    case "leader":
      return say("leader");
    default:
      return unreachable(role);
  }
}

/** Why a message did not arrive. The text is the end of a sentence about the message. */
export function dropText(reason: LossCause, words: Words): string {
  switch (reason) {
    case "lost":
      return words.say("on the way");
    case "cut":
      return words.say("the link is cut");
    case "down":
      return words.say("the receiver is down");
    case "disconnected":
      return words.say("the connection broke");
    case "byHand":
      return words.say("dropped by hand");
    default:
      return unreachable(reason);
  }
}

export function entriesText(count: number, words: Words): string {
  return count === 1 ? words.say("1 entry") : words.say("{0} entries", count);
}

/** How a change of the members ended, as a sentence. */
export function membershipText(outcome: MembershipOutcome, words: Words): string {
  switch (outcome.kind) {
    case "done":
      return words.say("The new configuration is committed.");
    case "steppedDown":
      return words.say(
        "The leader changed in the meantime. The new leader may still finish the change. Look at the nodes, then try again.",
      );
    case "timedOut":
      return words.say("{0} did not answer, so it was not added.", words.nameOf(outcome.node));
    case "busy":
      return words.say("Another change is under way. Try again when it is over.");
    case "noVoters":
      return words.say("No voter would be left.");
    case "notLeader":
      return outcome.leaderId === null
        ? words.say("It does not lead, and knows of no leader.")
        : words.say("It does not lead; {0} does.", words.nameOf(outcome.leaderId));
    default:
      return unreachable(outcome);
  }
}

/** `n1 n2 n3`, or `n1 n2 n3 → n1 n2` during a change of the members. Learners follow after a plus. */
export function configurationText(
  { voters, outgoing, learners }: Configuration,
  words: Words,
): string {
  const names = (nodes: readonly NodeId[]): string => nodes.map(words.nameOf).join(" ");
  const old = outgoing.length === 0 ? "" : `${names(outgoing)} → `;
  const added = learners.length === 0 ? "" : ` + ${names(learners)}`;
  return `${old}${names(voters)}${added}`;
}
