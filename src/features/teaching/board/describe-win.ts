import { sameEntry, unreachable } from "../../../raft/index.ts";
import type { Game, WinEvidence } from "../../../sources/scenario/index.ts";
import { replaceIdsWithNames } from "../../../views/wording/sentences/index.ts";
import { joinWithAnd, type CitedSentence } from "../../../views/wording/index.ts";
import {
  formatEntryWithIndex,
  formatReadResult,
  formatShortCommand,
  formatShortEntry,
  nodeName,
} from "../../../views/wording/narrator/index.ts";
import { findGoalEntry, type GoalEntry } from "./goal-entries.ts";

/** What is true now that the game is won, one sentence for each condition. Null if it is not won. */
export function describeWin(game: Game): readonly CitedSentence[] | null {
  return game.winEvidence?.map((winEvidence) => winEvidenceSentence(winEvidence, game)) ?? null;
}

function winEvidenceSentence(winEvidence: WinEvidence, game: Game): CitedSentence {
  const goalEntry = findGoalEntry(winEvidence, game);
  switch (winEvidence.kind) {
    case "breaks": {
      const { text, section } = winEvidence.finding;
      if (goalEntry === undefined)
        return { text: replaceIdsWithNames(text, { nameOf: nodeName }), section };
      const lacks = `${nodeName(goalEntry.node)} has been elected without ${formatEntryWithIndex(goalEntry)}, although that entry was committed.`;
      return { text: lacks, section };
    }
    case "twoLeaders": {
      const { one, other } = winEvidence;
      const [first, second] = [nodeName(one.id), nodeName(other.id)];
      const text =
        one.currentTerm === other.currentTerm
          ? `${first} and ${second} are both leaders of term ${one.currentTerm}.`
          : `${first} leads term ${one.currentTerm}, and ${second} leads term ${other.currentTerm} at the same time.`;
      return { text, section: "§5.2" };
    }
    case "confirmedLost": {
      const { entry, index, leader } = winEvidence;
      const text = `A client was told that ${formatShortCommand(entry.command)} is committed as entry ${index}. But ${nodeName(leader.id)}, the leader of term ${leader.currentTerm}, does not have that entry.`;
      return { text, section: "§5.4" };
    }
    case "confirmedOverwritten": {
      const text = `A client was told that ${formatShortEntry(winEvidence.entry, winEvidence.index)} is committed as entry ${winEvidence.index}. ${deletionText(winEvidence)}`;
      return { text, section: "§5.4" };
    }
    case "majorityOverwritten": {
      const text = `A majority of the nodes had stored ${formatEntryWithIndex(winEvidence)}. ${deletionText(winEvidence)}`;
      return { text, section: "§5.4.2" };
    }
    case "staleRead": {
      const { node, name, value, missed } = winEvidence;
      const text = `${nodeName(node)} answered that ${formatReadResult(name, value)}, although a client had been told before the read that ${formatShortCommand(missed.entry.command)} is committed.`;
      return { text, section: "§8" };
    }
    case "appliedTwice": {
      const { node, entry, firstIndex, index } = winEvidence;
      const text = `${nodeName(node)} has applied the one command ${formatShortEntry(entry, index)} twice: as entry ${firstIndex} and as entry ${index}.`;
      return { text, section: "§8" };
    }
    case "voted": {
      const { voter, candidate } = winEvidence;
      const text = `${nodeName(voter.id)} has voted for ${nodeName(candidate)} in term ${voter.currentTerm}.`;
      return { text, section: "§5.2" };
    }
    case "holds":
      return {
        text: goalEntry === undefined ? expectationText(winEvidence) : appliedText(goalEntry, game),
        section: "",
      };
    default:
      return unreachable(winEvidence);
  }
}

function appliedText(goalEntry: GoalEntry, { committed }: Game): string {
  const [node, own] = [nodeName(goalEntry.node), formatEntryWithIndex(goalEntry)];
  const rival = committed.find(
    ({ index, entry }) => index === goalEntry.index && !sameEntry(entry, goalEntry.entry),
  );
  if (rival === undefined) return `${node} has committed and applied ${own}.`;
  return `${node} has committed and applied ${own}. But ${formatEntryWithIndex(rival)} is committed, too, at the same index.`;
}

function deletionText({
  node,
  replacement,
}: Extract<WinEvidence, { replacement: unknown }>): string {
  return replacement === undefined
    ? `But ${nodeName(node)} has deleted it.`
    : `But ${nodeName(node)} has replaced it with an entry of term ${replacement.term}.`;
}

function expectationText({ expectation, nodes }: Extract<WinEvidence, { kind: "holds" }>): string {
  const names = joinWithAnd(nodes.map(nodeName));
  switch (expectation.kind) {
    case "role":
      return nodes.map((node) => roleText(nodeName(node), expectation.role)).join(" ");
    case "log":
      return `On ${names}, the terms of the entries are ${expectation.terms.join(", ")}.`;
    case "applied": {
      const { commands } = expectation;
      if (commands.length === 0) return `No command is applied on ${names}.`;
      return `Applied on ${names}, in this order: ${commands.map(formatShortCommand).join(", ")}.`;
    }
    case "committed": {
      const { what, on } = expectation;
      const where = on === "all" ? "all nodes" : `at least ${on} of the nodes`;
      if (what.kind === "index") return `Entry ${what.index} is committed on ${where}.`;
      if (what.kind === "acknowledged") return `Every confirmed command is applied on ${where}.`;
      return `Applied on ${where}: ${what.commands.map(formatShortCommand).join(", ")}.`;
    }
    case "uncommitted": {
      const { what } = expectation;
      if (what.kind === "index") return `No node has ever committed entry ${what.index}.`;
      return `No node has ever committed ${what.commands.map(formatShortCommand).join(", ")}.`;
    }
    default:
      return unreachable(expectation);
  }
}

function roleText(node: string, role: "leader" | "follower" | "candidate"): string {
  if (role === "leader") return `${node} is a leader.`;
  return role === "follower" ? `${node} is a follower.` : `${node} is a candidate.`;
}
