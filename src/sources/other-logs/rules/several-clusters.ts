import { getOrInsert } from "../../../platform/index.ts";
import {
  sanitizeForDisplay,
  type ProblemCollector,
  type ProblemKind,
} from "../../file-text/index.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import type { NodeStatement } from "../runs/node-statement.ts";
import { visitLines } from "../runs/node-term-tracker.ts";
import { locationOfLogLine, relatedLogLocation } from "./locations.ts";

const kind: ProblemKind = { rule: "several-clusters", severity: "information" };

/**
 * Logs of clusters without a common node are checked apart, so two leaders in one term are right. But if the
 * user meant to start one cluster, this is the only sign that it became two. So it is told once.
 */
export function reportSeveralClusters(
  clusters: readonly LoggedCluster[],
  found: ProblemCollector,
): void {
  const wins = new Map<string, { readonly at: NodeStatement; readonly group: string }>();
  let isReported = false;
  for (const { group, ...cluster } of clusters.filter(({ isApart }) => isApart)) {
    visitLines(cluster, (at, term) => {
      if (at.said.kind !== "leads" || isReported) return;
      // Consul and Nomad run on the same hosts, but on other ports. Nobody takes them for one cluster.
      const port = /:(\d{1,5})$/.exec(at.node)?.[1] ?? "";
      const other = getOrInsert(wins, `${term} ${port}`, () => ({ at, group }));
      if (other.group === group) return;
      isReported = true;
      found.add(at.log.file, kind, () => ({
        range: locationOfLogLine(at).range,
        fact: `These logs are from clusters that have no node in common, so they were checked separately: ${sanitizeForDisplay(other.group, 100)}; ${sanitizeForDisplay(group, 100)}.`,
        explanation:
          "If they should be one cluster, it was started twice: each new node must join the first one.",
        because: [relatedLogLocation(other.at, `${other.at.node} leads in term ${term}, too.`)],
      }));
    });
  }
}

const wonAgain: ProblemKind = {
  rule: "terms-never-go-back",
  severity: "information",
  certainty: "likely",
  isUndecided: true,
};

/** A new run and a cluster that has lost its terms print the same lines. So that is told once. */
export function reportTermWonAgain(
  clusters: readonly LoggedCluster[],
  found: ProblemCollector,
): void {
  const winsIn = (cluster: LoggedCluster) => {
    const wins = new Map<number, NodeStatement>();
    visitLines(cluster, (at, term) => {
      if (at.said.kind === "leads" && term !== null && !wins.has(term)) wins.set(term, at);
    });
    return wins;
  };
  for (const [position, cluster] of clusters.entries()) {
    const before = clusters[position - 1];
    if (cluster.followsRun !== true || before === undefined) continue;
    const earlier = winsIn(before);
    for (const [term, at] of winsIn(cluster)) {
      const other = earlier.get(term);
      if (other === undefined) continue;
      return found.add(at.log.file, wonAgain, () => ({
        range: locationOfLogLine(at).range,
        summary: `Term ${term} is won twice.`,
        fact: `Term ${term} is won twice: this is a new run, or the nodes have lost their term.`,
        explanation:
          "If it is a new run, give each run a file of its own. Otherwise, save currentTerm before a node replies.",
        because: [relatedLogLocation(other, `${other.node} leads in term ${term}, too.`)],
      }));
    }
  }
}
