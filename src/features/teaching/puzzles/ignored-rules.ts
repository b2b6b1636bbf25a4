import { rules, type RuleId } from "../../../raft/index.ts";
import type { CitedSentence } from "../../../views/wording/index.ts";

/** What the nodes do in place of these rules, with the rules' sections of the paper. */
export function describeIgnoredRules(ids: readonly RuleId[]): CitedSentence {
  return cited(ids, ({ id }) => instead[id]());
}

/** What these rules say. */
export function quotedRules(ids: readonly RuleId[]): CitedSentence {
  const { text, section } = cited(ids, ({ says }) => says);
  return { text: `The rule: ${text}`, section };
}

function cited(
  ids: readonly RuleId[],
  textOf: (rule: (typeof rules)[number]) => string,
): CitedSentence {
  const named = rules.filter(({ id }) => ids.includes(id));
  return {
    text: named.map(textOf).join(" "),
    section: [...new Set(named.map(({ section }) => section))].join(", "),
  };
}

const instead: Record<RuleId, () => string> = {
  "one-vote-per-term": () => "Here a node may vote for several candidates in one term.",
  "majority-elects": () =>
    "Here a candidate becomes leader at once, without a majority of the votes.",
  "random-timeouts": () => "Here all nodes have the same election timeout.",
  "up-to-date-log": () =>
    "Here a node votes for a candidate even if the candidate's log is behind its own.",
  "old-terms-are-refused": () => "Here a node accepts entries from the leader of an older term.",
  "newer-terms-are-adopted": () => "Here a node ignores every message from a newer term.",
  "previous-entry-matches": () =>
    "Here a follower accepts new entries even if its entry just before them is from a different term than the leader's.",
  "conflicts-are-replaced": () =>
    "Here a follower keeps an entry that conflicts with the leader's.",
  "only-conflicts-truncate": () =>
    "Here a follower deletes everything after the entries of a request, even if nothing conflicts.",
  "majority-commits": () => "Here a leader commits an entry as soon as it is on its own disk.",
  "own-term-commits": () =>
    "Here a leader commits any entry that it has counted on a majority, even one from an earlier term.",
  "save-before-answering": () =>
    "Here a node replies at once, before its disk has saved its term, its vote and its log.",
  "no-op-first": () => "Here a new leader appends nothing until a client submits a command.",
  "both-configurations-agree": () =>
    "Here the members change in one step, without a majority of the old members.",
  "who-has-left-is-ignored": () =>
    "Here a node heeds vote requests even from nodes that were removed.",
  "old-snapshots-are-ignored": () =>
    "Here a node installs a snapshot even if it has already committed more.",
  "reads-confirm-the-leader": () =>
    "Here a leader answers a read without checking that it is still the leader.",
  "reads-wait-for-own-term": () =>
    "Here a new leader answers reads before it has committed an entry of its own term.",
  "repeated-once": () => "Here a command is applied again when its client retries it.",
};
