import type { ProblemCollector, ProblemKind } from "../../file-text/index.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import { lineRange, type LabLog } from "../runs/lab-log.ts";
import { checkAppliedEntries } from "./applied.ts";
import { checkClockSkew } from "./clocks.ts";
import { explainTesterFailures } from "./tester-failures.ts";
import { checkElections } from "./elections.ts";
import { checkGuessedTerms } from "./guessed-terms.ts";
import { checkLeaders } from "./leaders.ts";
import { checkLostEntries } from "./lost-entries.ts";
import { reportSeveralClusters, reportTermWonAgain } from "./several-clusters.ts";
import { checkSlowness } from "./slowness.ts";
import { checkTerms } from "./terms.ts";
import { LogViolationReporter } from "./violation-reporter.ts";
import { checkVotes } from "./votes.ts";

const unread: ProblemKind = { rule: "unknown-lines", severity: "information" };

/** Rules that compare lines. Their findings depend on the strength of the evidence. */
const weighedRules = [checkLeaders, checkVotes, checkTerms, checkAppliedEntries];
/** Rules that report what a program says itself, or what is no error. */
const otherRules = [
  checkElections,
  checkGuessedTerms,
  checkLostEntries,
  checkSlowness,
  checkClockSkew,
];

/** Checks the logs of other programs, one cluster after the other. */
export function* checkLabLogs(
  documents: readonly LabLog[],
  clusters: readonly LoggedCluster[],
  found: ProblemCollector,
): Generator<void> {
  for (const document of documents) {
    const { file, unread: program } = document;
    if (program === null) continue;
    found.add(file, unread, () => ({
      range: lineRange(document, 0),
      fact: `This is a log of ${program}, which Raft Lab does not read, so it was not checked.`,
    }));
  }
  reportSeveralClusters(clusters, found);
  reportTermWonAgain(clusters, found);
  const reporter = new LogViolationReporter(found, clusters);
  for (const cluster of clusters) {
    for (const check of weighedRules) {
      yield* check(cluster, reporter);
      yield;
    }
    for (const check of otherRules) {
      // Some rules work in steps.
      yield* check(cluster, found) ?? [];
      yield;
    }
  }
  reporter.finish();
  for (const document of documents) {
    explainTesterFailures(document, clusters, found);
    yield;
  }
}
