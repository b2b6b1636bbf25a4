import type { ClusterFact, TesterComplaint } from "./facts.ts";
import type { CheckedVariable } from "./node-variables.ts";
import type { ObservedCluster } from "./observed-cluster.ts";
import type { AssumptionName, Exercised, FactSubject } from "./assumptions.ts";
import { complains } from "./test-end.ts";

/** What the findings of a detector rest on, and when it has something to check. */
export interface Needs {
  readonly assumptions: readonly AssumptionName[];
  /** It must have seen all of these since the test began, because one more could excuse a node. */
  readonly all: readonly FactSubject[];
  /** It has nothing to check unless all of these happen in a test. */
  readonly occasions: readonly (keyof Exercised)[];
  /** For a detector of the program's variables: it runs only if all of these are surely recognised. */
  readonly variables?: readonly CheckedVariable[];
  /** For a detector that speaks only at the end of some tests: whether this end is one of them. */
  readonly ending?: (end: ClusterFact, cluster: ObservedCluster) => boolean;
}

/** For a detector of the program's faults, or of what the service is told. It reads no message. */
export function withoutMessages(needs: Partial<Needs> = {}): Needs {
  return { assumptions: [], all: [], occasions: [], ...needs };
}

/** Each detector of messages needs their kinds and terms. Any of them may bring a node into a newer term. */
export function ofMessages({ assumptions = [], all = [], ...rest }: Partial<Needs> = {}): Needs {
  return {
    assumptions: ["message", "term", ...assumptions],
    all: ["RequestVote", "AppendEntries", "InstallSnapshot", ...all],
    occasions: ["requests"],
    ...rest,
  };
}

/** For a detector that compares the entries that a node has accepted with its saved log. */
export const ofSavedLogs = ofMessages({
  assumptions: ["success", "entries", "savedLog"],
  all: ["saved"],
  occasions: ["entries", "saves"],
});

/** For a detector that counts the nodes that hold a committed entry. */
export const ofHolders = ofMessages({
  assumptions: ["success", "entries", "leaderCommit"],
  all: ["entries", "successes"],
  occasions: ["commits"],
});

/** The end of a test with one of these complaints. */
export function complaint(...kinds: readonly TesterComplaint["kind"][]) {
  return (end: ClusterFact): boolean => complains(end, ...kinds);
}
