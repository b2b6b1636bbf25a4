import type { RuleId } from "../../raft/index.ts";
import type { Host } from "../host/host.ts";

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

export function experiments({ say }: Host): Readonly<Record<RuleId, Experiment>> {
  const twoCandidates = say(
    "Wait for a leader. Pause, choose Time Out on two followers, and press Play. Both become leaders of the same term.",
  );
  return {
    "one-vote-per-term": {
      name: say("One vote per term"),
      harm: say("two leaders are elected in one term."),
      moves: twoCandidates,
    },
    "majority-elects": {
      name: say("A leader needs a majority of the votes"),
      harm: say("every candidate becomes leader."),
      moves: twoCandidates,
    },
    "random-timeouts": {
      name: say("Election timeouts are random"),
      harm: say("every election ends in a split vote."),
      moves: say(
        "Just watch. All nodes time out together and vote for themselves, term after term.",
      ),
    },
    "up-to-date-log": {
      name: say("Vote only for an up-to-date log"),
      harm: say("a new leader overwrites committed entries."),
      moves: say(
        "Isolate a follower, submit x=1, and wait until it is committed. Then pause, heal the network, choose Time Out on that node, and press Play. It wins, and overwrites x=1.",
      ),
    },
    "old-terms-are-refused": {
      name: say("Reject requests from older terms"),
      harm: say("a deposed leader overwrites a committed entry."),
    },
    "newer-terms-are-adopted": {
      name: say("Adopt a newer term"),
      harm: say("no leader is ever elected."),
      moves: say(
        "Just watch. A node reaches a new term only as a candidate, so it has always voted for itself already.",
      ),
    },
    "previous-entry-matches": {
      name: say("Check the entry before the new ones"),
      harm: say("logs differ, and no node notices."),
      moves: say(
        "Isolate the leader, and submit x=1 to it. When the others have a new leader, crash that one. When they have a third, heal the network. The first leader commits x=1, which nobody else has.",
      ),
    },
    "conflicts-are-replaced": {
      name: say("Delete conflicting entries"),
      harm: say("nodes apply different entries at one index."),
      moves: say(
        "Isolate the leader, and submit x=1 to it. When the others have a new leader, heal the network. The old leader keeps x=1 and applies it, but nobody else does.",
      ),
    },
    "only-conflicts-truncate": {
      name: say("Delete only entries that conflict"),
      harm: say("a delayed request deletes a committed entry."),
    },
    "majority-commits": {
      name: say("Commit only what a majority has stored"),
      harm: say("a confirmed command is lost."),
      moves: say(
        "Isolate the leader, and submit x=1 to it: it commits x=1 alone. When the others have a new leader, heal the network. x=1 is overwritten.",
      ),
    },
    "own-term-commits": {
      name: say("Count replicas only for the current term"),
      harm: say("a committed entry is overwritten, as in Figure 8."),
    },
    "save-before-answering": {
      name: say("Save to disk before replying"),
      harm: say("a node forgets its vote in a crash, and votes twice."),
    },
    "no-op-first": {
      name: say("Start each term with a no-op entry"),
      harm: say("entries from earlier terms wait for the next command."),
      moves: say(
        "Submit x=1, and wait until it is committed. Crash all nodes, then restart them. They elect a leader, but no node applies x=1 again until you submit another entry.",
      ),
    },
    "both-configurations-agree": {
      name: say("Change members by joint consensus"),
      harm: say("two majorities decide without sharing a node."),
    },
    "who-has-left-is-ignored": {
      name: say("Ignore vote requests from removed nodes"),
      harm: say("a removed node deposes the leader."),
    },
    "old-snapshots-are-ignored": {
      name: say("Ignore outdated snapshots"),
      harm: say("a delayed snapshot undoes applied entries."),
    },
    "reads-confirm-the-leader": {
      name: say("Confirm leadership before a read"),
      harm: say("a deposed leader returns a stale value."),
      moves: say(
        "Submit x=1, then isolate the leader. When the others have a new leader, submit x=2. Then read x from the old leader: it still answers 1.",
      ),
    },
    "reads-wait-for-own-term": {
      name: say("Commit in the current term before a read"),
      harm: say("a new leader returns a stale value."),
    },
    "repeated-once": {
      name: say("Apply a retried command only once"),
      harm: say("a command is applied twice."),
    },
  };
}
