import { l10n } from "vscode";
import type { RuleId } from "../../../raft/index.ts";

/** How a student sees what a rule of Raft is for. */
export interface Experiment {
  /** The rule in a few words. */
  readonly name: string;
  /** What goes wrong without the rule, as the end of a sentence. */
  readonly harm: string;
  /**
   * What to do in a simulation of five nodes. Missing if single messages must arrive in an exact order; the
   * rule's scenario then plays it. leave-out-rule.test.ts makes these moves.
   */
  readonly moves?: string;
}

export function experiments(): Readonly<Record<RuleId, Experiment>> {
  const twoCandidates = l10n.t(
    "Wait for a leader. Pause, choose Time Out on two followers, and press Play. Both become leaders of the same term.",
  );
  return {
    "one-vote-per-term": {
      name: l10n.t("One vote per term"),
      harm: l10n.t("two leaders are elected in one term."),
      moves: twoCandidates,
    },
    "majority-elects": {
      name: l10n.t("A leader needs a majority of the votes"),
      harm: l10n.t("every candidate becomes leader."),
      moves: twoCandidates,
    },
    "random-timeouts": {
      name: l10n.t("Election timeouts are random"),
      harm: l10n.t("every election ends in a split vote."),
      moves: l10n.t(
        "Just watch. All nodes time out together and vote for themselves, term after term.",
      ),
    },
    "up-to-date-log": {
      name: l10n.t("Vote only for an up-to-date log"),
      harm: l10n.t("a new leader overwrites committed entries."),
      moves: l10n.t(
        "Isolate a follower, submit x=1, and wait until it is committed. Then pause, heal the network, choose Time Out on that node, and press Play. It wins, and overwrites x=1.",
      ),
    },
    "old-terms-are-refused": {
      name: l10n.t("Reject requests from older terms"),
      harm: l10n.t("a deposed leader overwrites a committed entry."),
    },
    "newer-terms-are-adopted": {
      name: l10n.t("Adopt a newer term"),
      harm: l10n.t("no leader is ever elected."),
      moves: l10n.t(
        "Just watch. A node reaches a new term only as a candidate, so it has always voted for itself already.",
      ),
    },
    "previous-entry-matches": {
      name: l10n.t("Check the entry before the new ones"),
      harm: l10n.t("logs differ, and no node notices."),
      moves: l10n.t(
        "Isolate the leader, and submit x=1 to it. When the others have a new leader, crash that one. When they have a third, heal the network. The first leader commits x=1, which nobody else has.",
      ),
    },
    "conflicts-are-replaced": {
      name: l10n.t("Delete conflicting entries"),
      harm: l10n.t("nodes apply different entries at one index."),
      moves: l10n.t(
        "Isolate the leader, and submit x=1 to it. When the others have a new leader, heal the network. The old leader keeps x=1 and applies it, but nobody else does.",
      ),
    },
    "only-conflicts-truncate": {
      name: l10n.t("Delete only entries that conflict"),
      harm: l10n.t("a delayed request deletes a committed entry."),
    },
    "majority-commits": {
      name: l10n.t("Commit only what a majority has stored"),
      harm: l10n.t("a confirmed command is lost."),
      moves: l10n.t(
        "Isolate the leader, and submit x=1 to it: it commits x=1 alone. When the others have a new leader, heal the network. x=1 is overwritten.",
      ),
    },
    "own-term-commits": {
      name: l10n.t("Count replicas only for the current term"),
      harm: l10n.t("a committed entry is overwritten, as in Figure 8."),
    },
    "save-before-answering": {
      name: l10n.t("Save to disk before replying"),
      harm: l10n.t("a node forgets its vote in a crash, and votes twice."),
    },
    "no-op-first": {
      name: l10n.t("Start each term with a no-op entry"),
      harm: l10n.t("entries from earlier terms wait for the next command."),
      moves: l10n.t(
        "Submit x=1, and wait until it is committed. Crash all nodes, then restart them. They elect a leader, but no node applies x=1 again until you submit another entry.",
      ),
    },
    "both-configurations-agree": {
      name: l10n.t("Change members by joint consensus"),
      harm: l10n.t("two majorities decide without sharing a node."),
    },
    "who-has-left-is-ignored": {
      name: l10n.t("Ignore vote requests from removed nodes"),
      harm: l10n.t("a removed node deposes the leader."),
    },
    "old-snapshots-are-ignored": {
      name: l10n.t("Ignore outdated snapshots"),
      harm: l10n.t("a delayed snapshot undoes applied entries."),
    },
    "reads-confirm-the-leader": {
      name: l10n.t("Confirm leadership before a read"),
      harm: l10n.t("a deposed leader returns a stale value."),
      moves: l10n.t(
        "Submit x=1, then isolate the leader. When the others have a new leader, submit x=2. Then read x from the old leader: it still answers 1.",
      ),
    },
    "reads-wait-for-own-term": {
      name: l10n.t("Commit in the current term before a read"),
      harm: l10n.t("a new leader returns a stale value."),
    },
    "repeated-once": {
      name: l10n.t("Apply a retried command only once"),
      harm: l10n.t("a command is applied twice."),
    },
  };
}
