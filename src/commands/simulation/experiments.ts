import type { RuleId } from "../../raft/index.ts";

/** How a student sees what a rule of Raft is for. */
export interface OmittedRuleExperiment {
  /** The rule in a few words. */
  readonly name: string;
  /** What goes wrong without the rule, as the end of a sentence. */
  readonly violation: string;
  /**
   * What to do in a simulation of five nodes. Missing if single messages must arrive in an exact order; the
   * rule's scenario then plays it. leave-out-rule.test.ts makes these moves.
   */
  readonly moves?: string;
}

export function omittedRuleExperiments(): Readonly<Record<RuleId, OmittedRuleExperiment>> {
  const twoCandidates =
    "Wait for a leader. Pause, choose Time Out on two followers, and press Play. Both become leaders of the same term.";
  return {
    "one-vote-per-term": {
      name: "One vote per term",
      violation: "two leaders are elected in one term.",
      moves: twoCandidates,
    },
    "majority-elects": {
      name: "A leader needs a majority of the votes",
      violation: "every candidate becomes leader.",
      moves: twoCandidates,
    },
    "random-timeouts": {
      name: "Election timeouts are random",
      violation: "nodes whose timers start together split every vote.",
      moves: "Just watch. All nodes time out together and vote for themselves, term after term.",
    },
    "up-to-date-log": {
      name: "Vote only for an up-to-date log",
      violation: "a new leader overwrites committed entries.",
      moves:
        "Isolate a follower, submit x=1, and wait until it is committed. Then pause, heal the network, choose Time Out on that node, and press Play. It wins, and overwrites x=1.",
    },
    "old-terms-are-refused": {
      name: "Reject requests from older terms",
      violation: "a deposed leader overwrites a committed entry.",
    },
    "newer-terms-are-adopted": {
      name: "Adopt a newer term",
      violation: "no leader is ever elected.",
      moves:
        "Just watch. A node reaches a new term only as a candidate, so it has always voted for itself already.",
    },
    "previous-entry-matches": {
      name: "Check the entry before the new ones",
      violation: "logs differ, and no node notices.",
      moves:
        "Isolate the leader, and submit x=1 to it. When the others have a new leader, crash that one. When they have a third, heal the network. The first leader commits x=1, which nobody else has.",
    },
    "conflicts-are-replaced": {
      name: "Delete conflicting entries",
      violation: "nodes apply different entries at one index.",
      moves:
        "Isolate the leader, and submit x=1 to it. When the others have a new leader, heal the network. The old leader keeps x=1 and applies it, but nobody else does.",
    },
    "only-conflicts-truncate": {
      name: "Delete only entries that conflict",
      violation: "a delayed request deletes a committed entry.",
    },
    "majority-commits": {
      name: "Commit only what a majority has stored",
      violation: "a confirmed command is lost.",
      moves:
        "Isolate the leader, and submit x=1 to it: it commits x=1 alone. When the others have a new leader, heal the network. x=1 is overwritten.",
    },
    "own-term-commits": {
      name: "Count replicas only for the current term",
      violation: "a committed entry is overwritten, as in Figure 8.",
    },
    "save-before-answering": {
      name: "Save to disk before replying",
      violation: "a node forgets its vote in a crash, and votes twice.",
    },
    "no-op-first": {
      name: "Start each term with a no-op entry",
      violation: "entries from earlier terms wait for the next command.",
      moves:
        "Submit x=1, and wait until it is committed. Crash all nodes, then restart them. They elect a leader, but no node applies x=1 again until you submit another entry.",
    },
    "both-configurations-agree": {
      name: "Change members by joint consensus",
      violation: "two majorities decide without sharing a node.",
    },
    "who-has-left-is-ignored": {
      name: "Ignore vote requests from removed nodes",
      violation: "a removed node deposes the leader.",
    },
    "old-snapshots-are-ignored": {
      name: "Ignore outdated snapshots",
      violation: "a delayed snapshot undoes applied entries.",
    },
    "reads-confirm-the-leader": {
      name: "Confirm leadership before a read",
      violation: "a deposed leader returns a stale value.",
      moves:
        "Submit x=1, then isolate the leader. When the others have a new leader, submit x=2. Then read x from the old leader: it still answers 1.",
    },
    "reads-wait-for-own-term": {
      name: "Commit in the current term before a read",
      violation: "a new leader returns a stale value.",
    },
    "repeated-once": {
      name: "Apply a retried command only once",
      violation: "a command is applied twice.",
    },
  };
}
