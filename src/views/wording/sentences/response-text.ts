import { unreachable, type MembershipOutcome, type TransferOutcome } from "../../../raft/index.ts";
import type { Answer } from "../../../trace/index.ts";
import type { Words } from "./words.ts";

/** A node's response to a client. */
export function clientResponseText(response: Answer, words: Words): string {
  switch (response.kind) {
    case "committed":
      return words.t("Entry {0} is committed in term {1}.", response.index, response.term);
    case "superseded":
      return words.t(
        "The command was not applied: another leader's entry {0} was committed instead. Submit it again.",
        response.index,
      );
    case "notLeader":
      return response.leaderId === null
        ? words.t("It is not the leader, and does not know who is.")
        : words.t("It is not the leader; {0} is.", words.nameOf(response.leaderId));
    case "sessionExpired":
      return words.t(
        "This command is too old: the cluster no longer remembers whether it was applied.",
      );
    case "busy":
      return words.t("The leader is not accepting entries right now. Try again in a moment.");
    case "read":
      return words.t("The value was read as of entry {0}.", response.index);
    case "confirmed":
      return response.value === undefined
        ? words.t("The node confirmed the write.")
        : words.t("The node has answered the read.");
    case "readRefused":
      return response.leaderId === null
        ? words.t(
            "The read failed: the node knows of no leader that could confirm the latest value.",
          )
        : words.t(
            "The read failed: {0} did not confirm the latest value in time.",
            words.nameOf(response.leaderId),
          );
    default:
      return unreachable(response);
  }
}

/** How a transfer of the leadership ended. */
export function transferText(outcome: TransferOutcome, words: Words): string {
  switch (outcome.kind) {
    case "steppedDown":
      return words.t(
        "{0} was asked to start an election, and a new term has begun.",
        words.nameOf(outcome.to),
      );
    case "timedOut":
      return words.t(
        "{0} did not start an election in time, so the leader stays in office.",
        words.nameOf(outcome.to),
      );
    case "replaced":
      return words.t("A newer leadership transfer replaced this one.");
    case "notLeader":
      return outcome.leaderId === null
        ? words.t("It is not the leader, and does not know who is.")
        : words.t("It is not the leader; {0} is.", words.nameOf(outcome.leaderId));
    case "noPeer":
      return words.t("{0} is already the leader.", words.nameOf(outcome.to));
    default:
      return unreachable(outcome);
  }
}

/** How a change of the members ended, as a sentence. */
export function membershipText(outcome: MembershipOutcome, words: Words): string {
  switch (outcome.kind) {
    case "done":
      return words.t("The new configuration is committed.");
    case "steppedDown":
      return words.t(
        "The leader changed in the meantime. The new leader may still finish the change. Look at the nodes, then try again.",
      );
    case "timedOut":
      return words.t("{0} did not respond, so it was not added.", words.nameOf(outcome.node));
    case "busy":
      return words.t("Another change is in progress. Try again when it has finished.");
    case "noVoters":
      return words.t("No voter would be left.");
    case "notLeader":
      return outcome.leaderId === null
        ? words.t("It is not the leader, and does not know who is.")
        : words.t("It is not the leader; {0} is.", words.nameOf(outcome.leaderId));
    default:
      return unreachable(outcome);
  }
}
