import { sameEntry, unreachable } from "../../../raft/index.ts";
import type { Game, WinEvidence } from "../../../sources/scenario/index.ts";
import { replaceIdsWithNames } from "../../../views/wording/sentences/index.ts";
import { joinWithAnd, type CitedSentence, type Translate } from "../../../views/wording/index.ts";
import {
  formatEntryWithIndex,
  formatReadResult,
  formatShortCommand,
  formatShortEntry,
  nodeName,
} from "../../../views/wording/narrator/index.ts";
import { findGoalEntry, type GoalEntry } from "./goal-entries.ts";

/** What is true now that the game is won, one sentence for each condition. Null if it is not won. */
export function describeWin(game: Game, t: Translate): readonly CitedSentence[] | null {
  return game.winEvidence?.map((winEvidence) => winEvidenceSentence(winEvidence, game, t)) ?? null;
}

function winEvidenceSentence(winEvidence: WinEvidence, game: Game, t: Translate): CitedSentence {
  const goalEntry = findGoalEntry(winEvidence, game);
  switch (winEvidence.kind) {
    case "breaks": {
      const { text, section } = winEvidence.finding;
      if (goalEntry === undefined)
        return { text: replaceIdsWithNames(text, { t, nameOf: nodeName }), section };
      const lacks = t(
        "{0} has been elected without {1}, although that entry was committed.",
        nodeName(goalEntry.node),
        formatEntryWithIndex(goalEntry, t),
      );
      return { text: lacks, section };
    }
    case "twoLeaders": {
      const { one, other } = winEvidence;
      const [first, second] = [nodeName(one.id), nodeName(other.id)];
      const text =
        one.currentTerm === other.currentTerm
          ? t("{0} and {1} are both leaders of term {2}.", first, second, one.currentTerm)
          : t(
              "{0} leads term {1}, and {2} leads term {3} at the same time.",
              first,
              one.currentTerm,
              second,
              other.currentTerm,
            );
      return { text, section: "§5.2" };
    }
    case "confirmedLost": {
      const { entry, index, leader } = winEvidence;
      const text = t(
        "A client was told that {0} is committed as entry {1}. But {2}, the leader of term {3}, does not have that entry.",
        formatShortCommand(entry.command),
        index,
        nodeName(leader.id),
        leader.currentTerm,
      );
      return { text, section: "§5.4" };
    }
    case "confirmedOverwritten": {
      const text = t(
        "A client was told that {0} is committed as entry {1}. {2}",
        formatShortEntry(winEvidence.entry, winEvidence.index),
        winEvidence.index,
        deletionText(winEvidence, t),
      );
      return { text, section: "§5.4" };
    }
    case "majorityOverwritten": {
      const text = t(
        "A majority of the nodes had stored {0}. {1}",
        formatEntryWithIndex(winEvidence, t),
        deletionText(winEvidence, t),
      );
      return { text, section: "§5.4.2" };
    }
    case "staleRead": {
      const { node, name, value, missed } = winEvidence;
      const text = t(
        "{0} answered that {1}, although a client had been told before the read that {2} is committed.",
        nodeName(node),
        formatReadResult(name, value, t),
        formatShortCommand(missed.entry.command),
      );
      return { text, section: "§8" };
    }
    case "appliedTwice": {
      const { node, entry, firstIndex, index } = winEvidence;
      const text = t(
        "{0} has applied the one command {1} twice: as entry {2} and as entry {3}.",
        nodeName(node),
        formatShortEntry(entry, index),
        firstIndex,
        index,
      );
      return { text, section: "§8" };
    }
    case "voted": {
      const { voter, candidate } = winEvidence;
      const text = t(
        "{0} has voted for {1} in term {2}.",
        nodeName(voter.id),
        nodeName(candidate),
        voter.currentTerm,
      );
      return { text, section: "§5.2" };
    }
    case "holds":
      return {
        text:
          goalEntry === undefined
            ? expectationText(winEvidence, t)
            : appliedText(goalEntry, game, t),
        section: "",
      };
    default:
      return unreachable(winEvidence);
  }
}

function appliedText(goalEntry: GoalEntry, { committed }: Game, t: Translate): string {
  const [node, own] = [nodeName(goalEntry.node), formatEntryWithIndex(goalEntry, t)];
  const rival = committed.find(
    ({ index, entry }) => index === goalEntry.index && !sameEntry(entry, goalEntry.entry),
  );
  if (rival === undefined) return t("{0} has committed and applied {1}.", node, own);
  return t(
    "{0} has committed and applied {1}. But {2} is committed, too, at the same index.",
    node,
    own,
    formatEntryWithIndex(rival, t),
  );
}

function deletionText(
  { node, replacement }: Extract<WinEvidence, { replacement: unknown }>,
  t: Translate,
): string {
  return replacement === undefined
    ? t("But {0} has deleted it.", nodeName(node))
    : t("But {0} has replaced it with an entry of term {1}.", nodeName(node), replacement.term);
}

function expectationText(
  { expectation, nodes }: Extract<WinEvidence, { kind: "holds" }>,
  t: Translate,
): string {
  const names = joinWithAnd(nodes.map(nodeName), t);
  switch (expectation.kind) {
    case "role":
      return nodes.map((node) => roleText(nodeName(node), expectation.role, t)).join(" ");
    case "log":
      return t("On {0}, the terms of the entries are {1}.", names, expectation.terms.join(", "));
    case "applied": {
      const { commands } = expectation;
      if (commands.length === 0) return t("No command is applied on {0}.", names);
      return t(
        "Applied on {0}, in this order: {1}.",
        names,
        commands.map(formatShortCommand).join(", "),
      );
    }
    case "committed": {
      const { what, on } = expectation;
      const where = on === "all" ? t("all nodes") : t("at least {0} of the nodes", on);
      if (what.kind === "index") return t("Entry {0} is committed on {1}.", what.index, where);
      if (what.kind === "acknowledged")
        return t("Every confirmed command is applied on {0}.", where);
      return t("Applied on {0}: {1}.", where, what.commands.map(formatShortCommand).join(", "));
    }
    case "uncommitted": {
      const { what } = expectation;
      if (what.kind === "index") return t("No node has ever committed entry {0}.", what.index);
      return t("No node has ever committed {0}.", what.commands.map(formatShortCommand).join(", "));
    }
    default:
      return unreachable(expectation);
  }
}

function roleText(node: string, role: "leader" | "follower" | "candidate", t: Translate): string {
  if (role === "leader") return t("{0} is a leader.", node);
  return role === "follower" ? t("{0} is a follower.", node) : t("{0} is a candidate.", node);
}
