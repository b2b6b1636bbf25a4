/** A rule of the paper, and the property that breaks without it. */
interface RuleShape {
  readonly id: string;
  /** The section or figure of the paper. */
  readonly section: string;
  readonly says: string;
  /**
   * The property that breaks if nodes ignore the rule. It is an id of src/rules/book.ts, or `progress` if the
   * cluster comes to a halt. The core imports nothing, so a test holds the ids to the book.
   */
  readonly keeps: string;
}

/**
 * The rules of Figure 2 and of §5 to §8 that nodes in a simulation can ignore, so that users see what a rule
 * is good for. A live cluster follows all of them.
 */
export const rules = [
  {
    id: "one-vote-per-term",
    section: "§5.2",
    says: "A node votes for at most one candidate per term, first come, first served.",
    keeps: "one-vote-per-term",
  },
  {
    id: "majority-elects",
    section: "§5.2",
    says: "A candidate becomes leader only when a majority of the nodes has voted for it in its term.",
    keeps: "leader-elected-by-quorum",
  },
  {
    id: "random-timeouts",
    section: "§5.2",
    says: "Each node picks its election timeout at random, so that split votes are rare.",
    keeps: "progress",
  },
  {
    id: "up-to-date-log",
    section: "§5.4.1",
    says: "A node votes only for a candidate whose log is at least as up-to-date as its own.",
    keeps: "leader-completeness",
  },
  {
    id: "old-terms-are-refused",
    section: "§5.1",
    says: "A node rejects a request from an older term.",
    keeps: "committed-stays",
  },
  {
    id: "newer-terms-are-adopted",
    section: "§5.1",
    says: "A node that sees a newer term becomes a follower in that term.",
    keeps: "progress",
  },
  {
    id: "previous-entry-matches",
    section: "§5.3",
    says: "A follower accepts entries only if its entry just before them has the same term as the leader's.",
    keeps: "log-matching",
  },
  {
    id: "conflicts-are-replaced",
    section: "§5.3",
    says: "A follower deletes an entry that conflicts with the leader's, and all entries after it.",
    keeps: "log-matching",
  },
  {
    id: "only-conflicts-truncate",
    section: "Figure 2",
    says: "A follower deletes entries only if they conflict, so a delayed request never shortens its log.",
    keeps: "committed-stays",
  },
  {
    id: "majority-commits",
    section: "§5.3",
    says: "A leader commits an entry only after a majority of the nodes has stored it.",
    keeps: "quorum-holds-committed",
  },
  {
    id: "own-term-commits",
    section: "§5.4.2",
    says: "A leader counts replicas only for entries from its own term; earlier entries are committed along with them.",
    keeps: "leader-commits-own-term",
  },
  {
    id: "save-before-answering",
    section: "Figure 2",
    says: "A node saves its term, its vote and its log to disk before it replies.",
    keeps: "promise-after-save",
  },
  {
    id: "no-op-first",
    section: "§8",
    says: "A leader starts its term with a no-op entry, which commits the earlier entries along with it.",
    keeps: "progress",
  },
  {
    id: "both-configurations-agree",
    section: "§6",
    says: "While the members change, a majority of the old and a majority of the new members must agree.",
    keeps: "leader-completeness",
  },
  {
    id: "who-has-left-is-ignored",
    section: "§6",
    says: "While it hears from a leader, a node ignores vote requests from nodes that were removed.",
    keeps: "progress",
  },
  {
    id: "old-snapshots-are-ignored",
    section: "§7",
    says: "A node ignores a snapshot that covers only entries it has already committed.",
    keeps: "snapshot-is-committed",
  },
  {
    id: "reads-confirm-the-leader",
    section: "§8",
    says: "Before it answers a read, a leader checks with a majority that it is still the leader.",
    keeps: "reads-see-what-was-acknowledged",
  },
  {
    id: "reads-wait-for-own-term",
    section: "§8",
    says: "A new leader answers reads only after it has committed an entry from its own term.",
    keeps: "reads-see-what-was-acknowledged",
  },
  {
    id: "repeated-once",
    section: "§8",
    says: "A command that its client retries is applied only once.",
    keeps: "repeated-command-commits-once",
  },
] as const satisfies readonly RuleShape[];

export type Rule = (typeof rules)[number];
export type RuleId = Rule["id"];

/**
 * Whether the node follows every rule. Only then can it rely on the properties of Figure 3, and take a
 * violation for a bug. A node that ignores a rule carries on as Figure 2 says, so that users see the damage.
 */
export function followsAllRules({ ignoring }: { readonly ignoring: readonly RuleId[] }): boolean {
  return ignoring.length === 0;
}

/** Whether the node ignores this rule. */
export function ignores(
  { ignoring }: { readonly ignoring: readonly RuleId[] },
  rule: RuleId,
): boolean {
  // This is called very often, and the list is nearly always empty. So we look at its length first.
  return ignoring.length > 0 && ignoring.includes(rule);
}
