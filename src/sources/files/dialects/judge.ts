import type { Findings, ProblemKind } from "../findings.ts";
import type { LoggedCluster } from "./clusters.ts";
import { lineRange, type LabLog } from "./document.ts";
import { judgeApplied } from "./rules/applied.ts";
import { judgeClocks } from "./rules/clocks.ts";
import { explainComplaints } from "./rules/complaints.ts";
import { judgeElections } from "./rules/elections.ts";
import { judgeLeaders } from "./rules/leaders.ts";
import { judgeLostEntries } from "./rules/lost-entries.ts";
import { tellOfSeveralClusters } from "./rules/several-clusters.ts";
import { judgeSlowness } from "./rules/slowness.ts";
import { judgeTerms } from "./rules/terms.ts";
import { judgeVotes } from "./rules/votes.ts";

const unread: ProblemKind = { rule: "unknown-lines", severity: "information" };

const rules = [
  judgeLeaders,
  judgeVotes,
  judgeTerms,
  judgeApplied,
  judgeElections,
  judgeLostEntries,
  judgeSlowness,
  judgeClocks,
  explainComplaints,
];

/** Checks the logs of other programs, one cluster after the other. */
export function* judgeLabLogs(
  documents: readonly LabLog[],
  clusters: readonly LoggedCluster[],
  found: Findings,
): Generator<void> {
  for (const document of documents) {
    const { file, unread: program } = document;
    if (program === null) continue;
    found.add(file, unread, () => ({
      range: lineRange(document, 0),
      text: `This is a log of ${program}, which Raft Lab does not read, so it was not checked.`,
    }));
  }
  tellOfSeveralClusters(clusters, found);
  for (const cluster of clusters) {
    for (const judge of rules) {
      // Some rules work in steps.
      yield* judge(cluster, found) ?? [];
      yield;
    }
  }
}
