import type { Findings, ProblemKind } from "../../text/index.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import { lineRange, type LabLog } from "../runs/document.ts";
import { judgeApplied } from "./applied.ts";
import { judgeClocks } from "./clocks.ts";
import { explainComplaints } from "./complaints.ts";
import { judgeElections } from "./elections.ts";
import { judgeLeaders } from "./leaders.ts";
import { judgeLostEntries } from "./lost-entries.ts";
import { tellOfSeveralClusters } from "./several-clusters.ts";
import { judgeSlowness } from "./slowness.ts";
import { judgeTerms } from "./terms.ts";
import { LogVerdicts } from "./verdicts.ts";
import { judgeVotes } from "./votes.ts";

const unread: ProblemKind = { rule: "unknown-lines", severity: "information" };

/** Rules that compare lines. Their findings depend on the strength of the evidence. */
const weighedRules = [judgeLeaders, judgeVotes, judgeTerms, judgeApplied];
/** Rules that report what a program says itself, or what is no error. */
const otherRules = [judgeElections, judgeLostEntries, judgeSlowness, judgeClocks];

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
      fact: `This is a log of ${program}, which Raft Lab does not read, so it was not checked.`,
    }));
  }
  tellOfSeveralClusters(clusters, found);
  const verdicts = new LogVerdicts(found, clusters);
  for (const cluster of clusters) {
    for (const judge of weighedRules) {
      yield* judge(cluster, verdicts);
      yield;
    }
    for (const judge of otherRules) {
      // Some rules work in steps.
      yield* judge(cluster, found) ?? [];
      yield;
    }
  }
  verdicts.finish();
  for (const document of documents) {
    explainComplaints(document, clusters, found);
    yield;
  }
}
