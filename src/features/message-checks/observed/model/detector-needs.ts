import type { ClusterFact, TesterComplaint } from "./facts.ts";
import type { CheckedVariable } from "./node-variables.ts";
import type { ObservedCluster } from "./observed-cluster.ts";
import type { ActivityCounts, AssumptionName, FactSubject } from "./assumptions.ts";
import { hasTesterComplaint } from "./test-end.ts";

/** What the findings of a detector rest on, and when it has something to check. */
export interface DetectorNeeds {
  readonly assumptions: readonly AssumptionName[];
  /** It must have seen all of these since the test began, because one more could excuse a node. */
  readonly all: readonly FactSubject[];
  /** It has nothing to check unless all of these happen in a test. */
  readonly occasions: readonly (keyof ActivityCounts)[];
  /** For a detector of the program's variables: it runs only if all of these are surely recognised. */
  readonly variables?: readonly CheckedVariable[];
  /** For a detector that speaks only at the end of some tests: whether this end is one of them. */
  readonly ending?: (end: ClusterFact, cluster: ObservedCluster) => boolean;
}

/** For a detector of the program's faults, or of what the service is told. It reads no message. */
export function needsWithoutMessages(needs: Partial<DetectorNeeds> = {}): DetectorNeeds {
  return { assumptions: [], all: [], occasions: [], ...needs };
}

/** Each detector of messages needs their kinds and terms. Any of them may bring a node into a newer term. */
export function needsMessages({
  assumptions = [],
  all = [],
  ...rest
}: Partial<DetectorNeeds> = {}): DetectorNeeds {
  const ofEntries = assumptions.includes("entries") ? (["carriedEntries"] as const) : [];
  return {
    assumptions: ["message", "term", ...assumptions],
    all: ["RequestVote", "AppendEntries", "InstallSnapshot", ...ofEntries, ...all],
    occasions: ["requests"],
    ...rest,
  };
}

/** For a detector that compares the entries that a node has accepted with its saved log. */
export const needsSavedLogs = needsMessages({
  assumptions: ["success", "entries", "savedLog"],
  all: ["saved"],
  occasions: ["entries", "saves"],
});

/** For a detector that counts the nodes that hold a committed entry. */
export const needsReplicaCounts = needsMessages({
  assumptions: ["success", "entries", "leaderCommit"],
  all: ["entries", "successes"],
  occasions: ["commits"],
});

/** The end of a test with one of these complaints. */
export function endsWithComplaint(...kinds: readonly TesterComplaint["kind"][]) {
  return (end: ClusterFact): boolean => hasTesterComplaint(end, ...kinds);
}
