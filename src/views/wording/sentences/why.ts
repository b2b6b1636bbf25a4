import type { CommitVerdict, Copy, EntryStatus, HowCommitted } from "../../../run/history/index.ts";
import { unreachable, type LogIndex, type NodeId, type Term } from "../../../raft/index.ts";
import { joined, type CitedSentence } from "../index.ts";
import type { Words } from "./words.ts";

/** Why an entry is committed or not, and what would change it. */
export function whyTexts(status: EntryStatus, words: Words): readonly CitedSentence[] {
  const { verdict, copies, isObserved } = status;
  if (isObserved) return observedTexts(status, words);
  return [
    ...whereTexts(status, words),
    ...verdictTexts(verdict, status, words),
    ...copiesTexts(copies, words),
  ];
}

/**
 * What the logs of a recorded program show about an entry. We do not know which copies its leader has
 * counted, or whether the program follows the paper. So these texts draw no conclusions.
 */
function observedTexts(
  { index, entry, copies, verdict }: EntryStatus,
  words: Words,
): readonly CitedSentence[] {
  if (entry === null) return [{ text: words.t("No log has an entry {0}.", index), section: "" }];
  const holders = copies.filter(({ what }) => what.kind === "saved" || what.kind === "saving");
  const where = words.t(
    "Entry {0} of term {1} is in {2} of {3} logs: {4}.",
    index,
    entry.term,
    holders.length,
    copies.length,
    listed(
      holders.map(({ node }) => node),
      words,
    ),
  );
  const commit =
    verdict.kind === "committed"
      ? words.t("Nodes that know it is committed: {0}.", listed(verdict.knownBy, words))
      : words.t("The recording does not show that the entry is committed.");
  const others = copies.filter(({ what }) => what.kind === "lacks" || what.kind === "conflicts");
  return [
    { text: where, section: "§5.3" },
    { text: commit, section: "§5.3" },
    ...copiesTexts(others, words),
  ];
}

function whereTexts(status: EntryStatus, words: Words): readonly CitedSentence[] {
  const { index, entry, copies, needed, joint } = status;
  if (entry === null) return [];
  const holders = copies.filter(({ what }) => what.kind === "saved").map(({ node }) => node);
  const [count, all] = [holders.length, copies.length];
  const names = listed(holders, words);
  if (count === 0) {
    return [
      {
        text: words.t("Entry {0} of term {1} is not on any disk yet.", index, entry.term),
        section: "§5.3",
      },
    ];
  }
  if (joint !== null) return [jointText(index, entry.term, joint, names, words)];
  const text =
    count >= needed
      ? words.t(
          "Entry {0} of term {1} is stored on {2} of {3} nodes, a majority: {4}.",
          index,
          entry.term,
          count,
          all,
          names,
        )
      : words.t(
          "Entry {0} of term {1} is stored on {2} of {3} nodes: {5}. A majority is {4}.",
          index,
          entry.term,
          count,
          all,
          needed,
          names,
        );
  return [{ text, section: "§5.3" }];
}

/** While two configurations are joint, an entry needs a majority of each (§6). */
function jointText(
  index: LogIndex,
  term: Term,
  { incoming, outgoing }: NonNullable<EntryStatus["joint"]>,
  names: string,
  words: Words,
): CitedSentence {
  const text = words.t(
    "Entry {0} of term {1} is stored on {2} of {3} new members ({4} needed) and on {5} of {6} old members ({7} needed): {8}.",
    index,
    term,
    incoming.held,
    incoming.of,
    incoming.needed,
    outgoing.held,
    outgoing.of,
    outgoing.needed,
    names,
  );
  return { text, section: "§6" };
}

/** What the leader of a joint configuration still waits for. */
function jointVerdict(leader: NodeId, words: Words): readonly CitedSentence[] {
  const text = words.t(
    "It is not committed yet: the leader, {0}, needs majorities of both the new and the old members.",
    words.nameOf(leader),
  );
  return [{ text, section: "§6" }];
}

function verdictTexts(
  verdict: CommitVerdict,
  status: EntryStatus,
  words: Words,
): readonly CitedSentence[] {
  switch (verdict.kind) {
    case "committed":
      return committedTexts(verdict.knownBy, verdict.how, words);
    case "spreading":
      if (status.joint !== null) return jointVerdict(verdict.leader, words);
      return [
        {
          text: words.t(
            "It is not committed: the leader, {0}, has counted {1} of the {2} copies it needs and keeps replicating it.",
            words.nameOf(verdict.leader),
            verdict.acknowledged.length,
            status.needed,
          ),
          section: "§5.3",
        },
      ];
    case "uncounted":
      if (status.joint !== null) return jointVerdict(verdict.leader, words);
      return [
        {
          text: words.t(
            "It is not committed yet: the leader, {0}, has acknowledgements for {1} of the {2} copies it needs.",
            words.nameOf(verdict.leader),
            verdict.acknowledged.length,
            status.needed,
          ),
          section: "§5.3",
        },
      ];
    case "olderTerm":
      return olderTermTexts(words.nameOf(verdict.leader), verdict, status.entry?.term ?? 0, words);
    case "leaderLacks":
      return [
        {
          text: words.t(
            "The leader, {0}, has no entry {1}. The entry that other nodes have there is not committed, and the leader's next entries can replace it.",
            words.nameOf(verdict.leader),
            status.index,
          ),
          section: "§5.3",
        },
      ];
    case "noLeader":
      return [
        {
          text: words.t(
            "There is no leader to commit it. The next leader may keep it or replace it.",
          ),
          section: "§5.2",
        },
      ];
    case "nowhere":
      return [{ text: words.t("No log has an entry {0}.", status.index), section: "" }];
    default:
      return unreachable(verdict);
  }
}

function committedTexts(
  knownBy: readonly NodeId[],
  how: HowCommitted | null,
  words: Words,
): readonly CitedSentence[] {
  const known = {
    text: words.t("Nodes that know it is committed: {0}.", listed(knownBy, words)),
    section: "§5.3",
  };
  const lasting = {
    // Not every leader after the entry's own term: one may have been elected before the commit (Figure 8).
    text: words.t(
      "Every future leader will have it: a candidate without it cannot win a majority.",
    ),
    section: "§5.4.1",
  };
  return how === null ? [known, lasting] : [howText(how, words), known, lasting];
}

function howText({ kind, by, term, index }: HowCommitted, words: Words): CitedSentence {
  return kind === "counted"
    ? {
        text: words.t(
          "It is committed: {0} created it as leader of term {1} and replicated it on a majority.",
          words.nameOf(by),
          term,
        ),
        section: "§5.3",
      }
    : {
        text: words.t(
          "It is committed: {0}, leader of term {1}, replicated its own entry {2} on a majority, which also commits all earlier entries.",
          words.nameOf(by),
          term,
          index,
        ),
        section: "§5.4.2",
      };
}

/** A majority alone does not commit an entry of an earlier leader (Figure 8). */
function olderTermTexts(
  leader: string,
  { leaderTerm, ownEntry }: { readonly leaderTerm: Term; readonly ownEntry: LogIndex | null },
  term: Term,
  words: Words,
): readonly CitedSentence[] {
  const rule = words.t(
    "It is not committed: it is from term {0}, and {1} is the leader of term {2}. A leader counts copies only for entries from its own term.",
    term,
    leader,
    leaderTerm,
  );
  const remedy =
    ownEntry === null
      ? words.t(
          "{0} has no entry from its own term yet. Committing the first one will commit this entry too.",
          leader,
        )
      : words.t(
          "It is committed as soon as a majority has entry {0}, the first from term {1}.",
          ownEntry,
          leaderTerm,
        );
  return [rule, remedy].map((text) => ({ text, section: "§5.4.2" }));
}

/** Why a node lacks an entry, if others may lack it for the same reason. */
type CommonReason = "coming" | "cut" | "down";

function commonReason({ isUp, what }: Copy): CommonReason | null {
  if (what.kind !== "lacks") return null;
  if (!isUp) return "down";
  if (what.isCut) return "cut";
  return what.isComing ? "coming" : null;
}

/** Says why nodes have no saved copy. Those that lack it for the same reason share a sentence. */
function copiesTexts(copies: readonly Copy[], words: Words): readonly CitedSentence[] {
  return copies.flatMap((copy) => {
    const reason = commonReason(copy);
    const alike = copies.filter((other) => commonReason(other) === reason);
    if (reason === null || alike.length === 1) return copyTexts(copy, words);
    if (alike[0] !== copy) return [];
    const names = alike.map(({ node }) => words.nameOf(node));
    return [commonText(reason, joined(names, words.t), words)];
  });
}

function commonText(reason: CommonReason, names: string, words: Words): CitedSentence {
  switch (reason) {
    case "down":
      return { text: words.t("{0} are down and do not have it.", names), section: "§5.5" };
    case "cut": {
      const text = words.t("{0} do not have it: their links from the leader are cut.", names);
      return { text, section: "§5.3" };
    }
    case "coming":
      return { text: words.t("It is on its way to {0}.", names), section: "§5.3" };
    default:
      return unreachable(reason);
  }
}

function copyTexts({ node, isUp, what }: Copy, words: Words): readonly CitedSentence[] {
  const name = words.nameOf(node);
  switch (what.kind) {
    case "saved":
      return [];
    case "saving":
      return [
        {
          text: isUp
            ? words.t("{0} is still saving it, so its copy does not count yet.", name)
            : words.t("{0} went down before saving it.", name),
          section: "§5.3",
        },
      ];
    case "conflicts":
      return [
        {
          text: words.t("{0} has a different entry there, from term {1}.", name, what.term),
          section: "§5.3",
        },
      ];
    case "lacks": {
      const { isCut, isComing, nextIndex } = what;
      if (!isUp)
        return [{ text: words.t("{0} is down and does not have it.", name), section: "§5.5" }];
      if (isCut) {
        const text = words.t("{0} does not have it: its link from the leader is cut.", name);
        return [{ text, section: "§5.3" }];
      }
      if (isComing) return [{ text: words.t("It is on its way to {0}.", name), section: "§5.3" }];
      if (nextIndex === null)
        return [{ text: words.t("{0} does not have it.", name), section: "§5.3" }];
      return [
        {
          text: words.t("{0} does not have it yet; its nextIndex is {1}.", name, nextIndex),
          section: "§5.3",
        },
      ];
    }
    default:
      return unreachable(what);
  }
}

function listed(nodes: readonly NodeId[], words: Words): string {
  return nodes.map((node) => words.nameOf(node)).join(", ");
}
