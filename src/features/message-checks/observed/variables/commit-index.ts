import { counted } from "../../../../cluster/index.ts";
import { majorityOf, type LogIndex, type Term } from "../../../../raft/index.ts";
import { callInFact } from "../model/calls.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { ClusterFact, NodeNumber } from "../model/facts.ts";
import { MaxByKey } from "../model/max-by-key.ts";
import { needsMessages, needsReplicaCounts } from "../model/detector-needs.ts";
import { variableWriteClue } from "../model/node-variables.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { savedTermAt } from "../model/indexed-log.ts";
import { highMatchIndexCause, wrongMajorityCountCause } from "../replication/early-commit.ts";
import { Acknowledgements } from "./acknowledgements.ts";

const variables = ["currentTerm", "commitIndex"] as const;

/**
 * The fact, if its node is the first to call an entry committed. A lower index is not checked: a node may learn
 * it from any message, or from its disk.
 */
function newCommitIn(fact: ClusterFact, cluster: ObservedCluster) {
  const step = cluster.variables.stepIn(fact);
  const commit = step && cluster.variables.commitIn(step);
  if (step === undefined || commit === undefined) return undefined;
  const term = cluster.variables.termIn(step.now);
  const isNew = commit.to > Math.max(commit.from, cluster.variables.committed);
  return term !== undefined && isNew ? { ...commit, node: step.node, term } : undefined;
}

/** The same, if the node leads. `holders` counts the leader and those that have acknowledged the entry. */
function leadersCommitIn(fact: ClusterFact, cluster: ObservedCluster, known: Acknowledgements) {
  const commit = newCommitIn(fact, cluster);
  if (commit === undefined) return undefined;
  const { node, term, to } = commit;
  const followers = known.followersOf(node, term);
  const holders = 1 + followers.filter((each) => known.isKnownToHold(each, to, node, term)).length;
  return followers.length === 0 ? undefined : { ...commit, holders };
}

/** Figure 2: a leader sets commitIndex = N only if a majority of matchIndex[i] ≥ N. */
export const commitIndexHasMajority: ObservedDetector = {
  id: "quorum-holds-committed",
  needs: { ...needsReplicaCounts, variables },
  yieldsTo: ["quorum-holds-committed", "only-success-is-counted", "old-replies-are-dropped"],
  watch(cluster) {
    const acknowledgements = new Acknowledgements(cluster);
    return (fact, found, at) => {
      acknowledgements.take(fact);
      const commit = leadersCommitIn(fact, cluster, acknowledgements);
      if (commit === undefined || commit.holders >= majorityOf(cluster.members)) return;
      const { node, term, name, to, holders } = commit;
      const known = `${counted(holders, "node")} of ${cluster.members} ${holders === 1 ? "is" : "are"} known to hold that entry`;
      found({
        about: `${node} ${term}`,
        text: `node ${node} leads term ${term} and raises ${commit.text}, but only ${known}`,
        possibleCauses: [
          wrongMajorityCountCause(to),
          highMatchIndexCause({ method: "AppendEntries" }, to),
        ],
        call: null,
        node,
        clues: [variableWriteClue(name, at)],
      });
    };
  },
};

/** Figure 2: and only if log[N].term == currentTerm. */
export const commitIndexIsOfOwnTerm: ObservedDetector = {
  id: "leader-commits-own-term",
  needs: { ...needsReplicaCounts, variables },
  yieldsTo: ["leader-commits-own-term"],
  watch(cluster) {
    const acknowledgements = new Acknowledgements(cluster);

    function termAt(node: NodeNumber, index: LogIndex): Term | undefined {
      const log = cluster.savedBy(node)?.placed;
      if (log !== undefined) return savedTermAt(log, index);
      return cluster.audit.isSound ? cluster.logs.of(node).termAt(index) : undefined;
    }

    return (fact, found, at) => {
      acknowledgements.take(fact);
      const commit = leadersCommitIn(fact, cluster, acknowledgements);
      if (commit === undefined || commit.holders < majorityOf(cluster.members)) return;
      const { node, term, name, to } = commit;
      const entryTerm = termAt(node, to) ?? term;
      // An entry of its own term on a majority commits all before it, and a leader may go there step by step.
      const last = Math.max(acknowledgements.onMajority(node, term), to);
      const mayHaveOwnEntryOnMajority = (termAt(node, last) ?? term) >= term;
      // No later leader can lack an entry that every node holds (§5.4.2).
      const isOnAllNodes = commit.holders === cluster.members;
      if (entryTerm >= term || mayHaveOwnEntryOnMajority || isOnAllNodes) return;
      found({
        about: `${node} ${term}`,
        text: `node ${node} leads term ${term} and raises ${commit.text}, but that entry is of term ${entryTerm}`,
        advice: "A leader must first commit an entry of its own term",
        call: null,
        node,
        clues: [variableWriteClue(name, at)],
      });
    };
  },
};

/** Figure 2: a follower sets commitIndex = min(leaderCommit, index of last new entry). */
export const followerCommitsWhatIsTold: ObservedDetector = {
  id: "follower-commits-what-is-told",
  needs: needsMessages({
    assumptions: ["entries", "leaderCommit"],
    occasions: ["commits"],
    variables,
  }),
  watch(cluster) {
    const acknowledgements = new Acknowledgements(cluster);
    /** The newest term in which each node has sent AppendEntries, and in which it has got one. */
    const [led, followed] = [new MaxByKey<NodeNumber>(), new MaxByKey<NodeNumber>()];
    let areCommitsRead = true;
    return (fact, found, at) => {
      acknowledgements.take(fact);
      const call = callInFact(fact, "arrived", "AppendEntries");
      if (call !== undefined) {
        const { term, leaderCommit, mayCommitMore, sent } = call.request;
        led.raise(call.from, term);
        followed.raise(call.to, term);
        const isUnread = leaderCommit === undefined && (sent?.leaderCommit ?? 0) > 0;
        if (isUnread || mayCommitMore === true) areCommitsRead = false;
      }
      const commit = newCommitIn(fact, cluster);
      if (commit === undefined || !areCommitsRead) return;
      const { node, term, name, to } = commit;
      const isFollower = followed.of(node) === term && led.of(node) < term;
      const mayLead = acknowledgements.followersOf(node, term).length > 0;
      // A former leader may still count the replies of its own term.
      const hadMajorityAsLeader = acknowledgements.onMajority(node, led.of(node)) >= to;
      if (!isFollower || mayLead || hadMajorityAsLeader) return;
      const { committed } = cluster.variables;
      const entriesText = committed === 0 ? "any entry" : `more than entry ${committed}`;
      found({
        about: `${node}`,
        text: `node ${node} is a follower and raises ${commit.text}, but no leader has committed ${entriesText}`,
        advice: "A follower's commitIndex must not go beyond LeaderCommit",
        call: null,
        node,
        clues: [variableWriteClue(name, at)],
      });
    };
  },
};
