import type {
  CommitVerdict,
  Could,
  EntryStatus,
  HowCommitted,
  ReplicaStatus,
} from "../../../run/history/index.ts";
import { unreachable, type LogIndex, type NodeId, type Term } from "../../../raft/index.ts";
import { joinWithAnd, type CitedSentence } from "../index.ts";
import { byMemberOrder, type FormatContext } from "./format-context.ts";

export type LinkedSentence = CitedSentence & { readonly could?: Could };

/** Why an entry is committed or not, and what would change it. */
export function explainCommitStatus(
  status: EntryStatus,
  format: FormatContext,
): readonly LinkedSentence[] {
  const { verdict, copies, isObserved } = status;
  if (isObserved) return observedTexts(status, format);
  return [
    ...whereTexts(status, format),
    ...(status.isCommitUnknown ? [unknownCommitText()] : verdictTexts(verdict, status, format)),
    ...fateTexts(status, format),
    ...(verdict.kind === "doomed" ? [] : copiesTexts(copies, format)),
    ...status.nonVoters.map((node) => ({
      text: `${format.nameOf(node)} has the entry, but is not counted: it is not a voter.`,
      section: "§6",
    })),
  ];
}

function unknownCommitText(): CitedSentence {
  const text =
    "It is older than this run, and nodes do not save their commit index. They learn it when a leader commits an entry of its own term.";
  return { text, section: "§5.4.2" };
}

/** Whether a later leader can lack the entry. */
function fateTexts(
  { fate, verdict, index, entry }: EntryStatus,
  { nameOf }: FormatContext,
): readonly LinkedSentence[] {
  const section = "§5.4.1";
  // Not every leader after the entry's own term: one may have been elected before the commit (Figure 8).
  if (fate?.kind === "committed")
    return [
      {
        text: "Every future leader will have it: a candidate without it cannot win a majority.",
        section,
      },
    ];
  if (fate?.kind === "safe")
    return [
      {
        text: "It is safe: no node without it can win a later term, so every later leader keeps it.",
        section,
      },
    ];
  if (fate?.kind !== "open" || fate.rivals.length === 0 || verdict.kind === "leaderLacks")
    return [];
  const rivals = joinWithAnd(fate.rivals.toSorted(byMemberOrder).map(nameOf));
  const text = `${rivals} could win an election without it`;
  const without = { index, term: entry?.term ?? 0 };
  return [
    {
      text: `It can still be lost: with all nodes up and in reach, ${text}.`,
      section,
      could: { text, future: { kind: "election", nodes: fate.rivals, without } },
    },
  ];
}

/**
 * What the logs of a recorded program show about an entry. We do not know which copies its leader has
 * counted, or whether the program follows the paper. So these texts draw no conclusions.
 */
function observedTexts(
  { index, entry, copies, holders, verdict }: EntryStatus,
  format: FormatContext,
): readonly CitedSentence[] {
  if (entry === null) return [{ text: `No log has an entry ${index}.`, section: "" }];
  const where = `Entry ${index} of term ${entry.term} is in ${holders.length} of ${copies.length} logs: ${listed(holders, format)}.`;
  const commit =
    verdict.kind === "committed"
      ? knownByText(verdict.knownBy, format)
      : "The recording does not show that the entry is committed.";
  const others = copies.filter(({ what }) => what.kind === "lacks" || what.kind === "conflicts");
  return [
    { text: where, section: "§5.3" },
    { text: commit, section: "§5.3" },
    ...copiesTexts(others, format),
  ];
}

function whereTexts(status: EntryStatus, format: FormatContext): readonly CitedSentence[] {
  const { index, entry, copies, needed, joint } = status;
  if (entry === null) return [];
  const holders = copies.filter(({ what }) => what.kind === "saved").map(({ node }) => node);
  const [count, all] = [holders.length, copies.length];
  const names = listed(holders, format);
  if (count === 0) {
    return [
      {
        text: `Entry ${index} of term ${entry.term} is not known to be on any voter's disk yet.`,
        section: "§5.3",
      },
    ];
  }
  if (joint !== null) return [jointText(index, entry.term, joint, names)];
  const text =
    count >= needed
      ? `Entry ${index} of term ${entry.term} is stored on ${count} of ${all} nodes, a majority: ${names}.`
      : `Entry ${index} of term ${entry.term} is stored on ${count} of ${all} nodes: ${names}. A majority is ${needed}.`;
  return [{ text, section: "§5.3" }];
}

/** While two configurations are joint, an entry needs a majority of each (§6). */
function jointText(
  index: LogIndex,
  term: Term,
  { incoming, outgoing }: NonNullable<EntryStatus["joint"]>,
  names: string,
): CitedSentence {
  const text = `Entry ${index} of term ${term} is stored on ${incoming.held} of ${incoming.of} new members (${incoming.needed} needed) and on ${outgoing.held} of ${outgoing.of} old members (${outgoing.needed} needed): ${names}.`;
  return { text, section: "§6" };
}

/** What the leader of a joint configuration still waits for. */
function jointVerdict(leader: string): readonly CitedSentence[] {
  const text = `It is not committed yet: ${leader}, needs majorities of both the new and the old members.`;
  return [{ text, section: "§6" }];
}

function verdictTexts(
  verdict: CommitVerdict,
  status: EntryStatus,
  format: FormatContext,
): readonly LinkedSentence[] {
  const role = status.isLeaderStale ? "the stale leader" : "the leader";
  const leaderText = (leader: NodeId) => `${role}, ${format.nameOf(leader)}`;
  switch (verdict.kind) {
    case "committed":
      return committedTexts(verdict.knownBy, verdict.how, format);
    case "doomed": {
      const text = `It can never be committed, because entry ${verdict.by.index} of term ${verdict.by.term} is. A node deletes it when a newer leader's entries reach it.`;
      return [{ text, section: "§5.3" }];
    }
    case "spreading":
      if (status.joint !== null) return jointVerdict(leaderText(verdict.leader));
      return [
        {
          text: `It is not committed: ${leaderText(verdict.leader)}, has counted ${verdict.acknowledged.length} of the ${status.needed} copies it needs and keeps replicating it.`,
          section: "§5.3",
        },
      ];
    case "uncounted":
      if (status.joint !== null) return jointVerdict(leaderText(verdict.leader));
      return [
        {
          text: `It is not committed yet: ${leaderText(verdict.leader)}, has acknowledgements for ${verdict.acknowledged.length} of the ${status.needed} copies it needs.`,
          section: "§5.3",
        },
      ];
    case "olderTerm":
      return olderTermTexts(format.nameOf(verdict.leader), role, verdict, status.entry?.term ?? 0);
    case "leaderLacks": {
      const { leader } = verdict;
      const text = "could overwrite it";
      const entry = { index: status.index, term: status.entry?.term ?? 0 };
      return [
        {
          text: `It is not committed: ${leaderText(leader)}, lacks it, and ${text}.`,
          section: "§5.3",
          ...(status.fate && { could: { text, future: { kind: "overwrite", leader, entry } } }),
        },
      ];
    }
    case "noLeader":
      return [{ text: "No current leader can commit it.", section: "§5.2" }];
    case "nowhere":
      return [{ text: `No log has an entry ${status.index}.`, section: "" }];
    default:
      return unreachable(verdict);
  }
}

function committedTexts(
  knownBy: readonly NodeId[],
  how: HowCommitted | null,
  format: FormatContext,
): readonly CitedSentence[] {
  const known = { text: knownByText(knownBy, format), section: "§5.3" };
  return how === null ? [known] : [howText(how, format), known];
}

function knownByText(nodes: readonly NodeId[], format: FormatContext): string {
  return nodes.length === 0
    ? "No running node knows yet that it is committed."
    : `Nodes that know it is committed: ${listed(nodes, format)}.`;
}

function howText({ kind, by, term, index }: HowCommitted, format: FormatContext): CitedSentence {
  return kind === "counted"
    ? {
        text: `It is committed: ${format.nameOf(by)} created it as leader of term ${term} and replicated it on a majority.`,
        section: "§5.3",
      }
    : {
        text: `It is committed: ${format.nameOf(by)}, leader of term ${term}, replicated its own entry ${index} on a majority, which also commits all earlier entries.`,
        section: "§5.4.2",
      };
}

/** A majority alone does not commit an entry of an earlier leader (Figure 8). */
function olderTermTexts(
  leader: string,
  role: string,
  { leaderTerm, ownEntry }: { readonly leaderTerm: Term; readonly ownEntry: LogIndex | null },
  term: Term,
): readonly CitedSentence[] {
  const rule = `It is not committed: it is from term ${term}, and ${leader} is ${role} of term ${leaderTerm}. A leader counts copies only for entries from its own term.`;
  const remedy =
    ownEntry === null
      ? `${leader} has no entry from its own term yet. Committing the first one will commit this entry too.`
      : `It is committed as soon as the leader learns that a majority has entry ${ownEntry}, the first from term ${leaderTerm}.`;
  return [rule, remedy].map((text) => ({ text, section: "§5.4.2" }));
}

/** Why a node lacks an entry, if others may lack it for the same reason. */
type CommonReason = "coming" | "cut" | "down";

function commonReason({ isUp, what }: ReplicaStatus): CommonReason | null {
  if (what.kind !== "lacks") return null;
  if (!isUp) return "down";
  if (what.isCut) return "cut";
  return what.isComing ? "coming" : null;
}

/** Says why nodes have no saved copy. Those that lack it for the same reason share a sentence. */
function copiesTexts(
  copies: readonly ReplicaStatus[],
  format: FormatContext,
): readonly CitedSentence[] {
  return copies.flatMap((copy) => {
    const reason = commonReason(copy);
    const alike = copies.filter((other) => commonReason(other) === reason);
    if (reason === null || alike.length === 1) return copyTexts(copy, format);
    if (alike[0] !== copy) return [];
    const names = alike.map(({ node }) => format.nameOf(node));
    return [commonText(reason, joinWithAnd(names))];
  });
}

function commonText(reason: CommonReason, names: string): CitedSentence {
  switch (reason) {
    case "down":
      return { text: `${names} are down and do not have it.`, section: "§5.5" };
    case "cut": {
      const text = `${names} do not have it: their links from the leader are cut.`;
      return { text, section: "§5.3" };
    }
    case "coming":
      return { text: `It is on its way to ${names}.`, section: "§5.3" };
    default:
      return unreachable(reason);
  }
}

function copyTexts(
  { node, isUp, what }: ReplicaStatus,
  format: FormatContext,
): readonly CitedSentence[] {
  const name = format.nameOf(node);
  switch (what.kind) {
    case "saved":
      return [];
    case "saving":
      return [
        {
          text: isUp
            ? `${name} is still saving it, so its copy does not count yet.`
            : `${name} went down while saving it, so its disk may lack it.`,
          section: "§5.3",
        },
      ];
    case "conflicts":
      return [
        { text: `${name} has a different entry there, from term ${what.term}.`, section: "§5.3" },
      ];
    case "lacks": {
      const { isCut, isComing, nextIndex } = what;
      if (!isUp) return [{ text: `${name} is down and does not have it.`, section: "§5.5" }];
      if (isCut) {
        const text = `${name} does not have it: its link from the leader is cut.`;
        return [{ text, section: "§5.3" }];
      }
      if (isComing) return [{ text: `It is on its way to ${name}.`, section: "§5.3" }];
      if (nextIndex === null) return [{ text: `${name} does not have it.`, section: "§5.3" }];
      return [
        { text: `${name} does not have it yet; its nextIndex is ${nextIndex}.`, section: "§5.3" },
      ];
    }
    default:
      return unreachable(what);
  }
}

function listed(nodes: readonly NodeId[], format: FormatContext): string {
  return nodes.toSorted(byMemberOrder).map(format.nameOf).join(", ");
}
