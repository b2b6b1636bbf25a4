import type { Term } from "../../../../raft/index.ts";
import type { Call, ClusterFact, NodeNumber } from "./facts.ts";
import type { ActivityCounts } from "./assumptions.ts";

export const noActivity: ActivityCounts = {
  tests: 0,
  failedTests: 0,
  requests: 0,
  elections: 0,
  votes: 0,
  leaderships: 0,
  entries: 0,
  commits: 0,
  saves: 0,
  restarts: 0,
  snapshots: 0,
};

/** Counts what the nodes of one test do. */
export class ActivityCounter {
  readonly #counts: Record<keyof ActivityCounts, number> = { ...noActivity };
  readonly #elections = new Set<Term>();
  readonly #leaderships = new Set<Term>();
  readonly #started = new Set<NodeNumber>();

  get counts(): ActivityCounts {
    return this.#counts;
  }

  take(fact: ClusterFact): void {
    const counts = this.#counts;
    switch (fact.kind) {
      case "testBegan":
        counts.tests++;
        return;
      case "testEnded":
        if (fact.hasFailed || fact.complaints.length > 0) counts.failedTests++;
        return;
      case "appeared":
        if (this.#started.has(fact.node)) counts.restarts++;
        this.#started.add(fact.node);
        return;
      case "called":
        return this.#send(fact.call);
      case "answered":
        if (fact.call.request.kind === "RequestVote") counts.votes++;
        if (fact.call.request.kind === "InstallSnapshot") counts.snapshots++;
        return;
      case "saved":
        counts.saves++;
        return;
      case "applied":
        counts.commits = Math.max(counts.commits, fact.index);
        return;
      case "snapshotTaken":
        counts.snapshots++;
        return;
      default:
    }
  }

  #send({ request }: Call): void {
    const counts = this.#counts;
    counts.requests++;
    if (request.kind === "RequestVote") counts.elections = this.#elections.add(request.term).size;
    if (request.kind !== "AppendEntries") return;
    const { term, prevLogIndex = 0, entries, leaderCommit = 0 } = request;
    counts.leaderships = this.#leaderships.add(term).size;
    if (entries !== undefined && entries.length > 0)
      counts.entries = Math.max(counts.entries, prevLogIndex + entries.length);
    counts.commits = Math.max(counts.commits, leaderCommit);
  }
}
