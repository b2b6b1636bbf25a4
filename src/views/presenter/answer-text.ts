import { unreachable, type MembershipOutcome, type TransferOutcome } from "../../raft/index.ts";
import type { Answer } from "../../trace/index.ts";
import type { Words } from "./words.ts";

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
