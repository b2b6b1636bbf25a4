import { resultOf } from "../../cluster/index.ts";
import { claimsIn } from "./leaders/claims.ts";
import type { LoggedCluster } from "./runs/clusters.ts";
import { lineCountsOf, type LabLog } from "./runs/document.ts";
import { isOfNode, type LineCounts } from "./lines/line-counts.ts";

/** How much Raft Lab has understood of printed logs. Without it, "0 errors" could mean that nothing was read. */
export interface WhatWasRead extends Readonly<LineCounts> {
  /** The files in which a line of a node is understood. */
  readonly logs: number;
  /** The files in which all lines were guesses that had to be dropped. */
  readonly dropped: number;
  /** The nodes of the largest run. */
  readonly nodes: number;
  readonly runs: number;
  /** The regions, ranges, streams or queues, if the program has a cluster for each. */
  readonly groups: number;
  readonly leaderships: number;
  /** The lines of the tester. */
  readonly ofTester: number;
  readonly failedTests: TesterLines;
  readonly complaints: TesterLines;
}

export interface TesterLines {
  readonly count: number;
  /** `line` is counted from 1. `text` is the name of the test, or empty. */
  readonly first: { readonly file: string; readonly line: number; readonly text: string } | null;
}

const noLines: TesterLines = { count: 0, first: null };

export const noLinesRead: WhatWasRead = {
  logs: 0,
  dropped: 0,
  nodes: 0,
  runs: 0,
  groups: 0,
  leaderships: 0,
  understood: 0,
  guesses: 0,
  missed: 0,
  ofTester: 0,
  failedTests: noLines,
  complaints: noLines,
};

export function whatWasRead(
  logs: readonly LabLog[],
  clusters: readonly LoggedCluster[],
): WhatWasRead {
  const believed = new Set<string>();
  for (const { statements } of clusters) {
    for (const { log, isGuess } of statements) if (isGuess) believed.add(log.file);
  }
  const ofLogs = logs.map((log) => readOfLog(log, believed.has(log.file)));
  const parts = [...ofLogs, ...clusters.map(readOfCluster)];
  return { ...parts.reduce(bothRead, noLinesRead), ...runsAndGroups(clusters) };
}

/** The Raft groups of a program run at the same time. So the one with the most runs tells their number. */
export function runsAndGroups(
  clusters: readonly LoggedCluster[],
): Pick<WhatWasRead, "runs" | "groups"> {
  const ofGroups = new Map<string, number>();
  let [alone, most] = [0, 0];
  for (const { raftGroup, statements } of clusters) {
    if (statements.length === 0) continue;
    if (raftGroup === undefined) alone++;
    else {
      const runs = (ofGroups.get(raftGroup) ?? 0) + 1;
      ofGroups.set(raftGroup, runs);
      most = Math.max(most, runs);
    }
  }
  return { runs: alone + most, groups: ofGroups.size };
}

export function bothRead(one: WhatWasRead, other: WhatWasRead): WhatWasRead {
  return {
    logs: one.logs + other.logs,
    dropped: one.dropped + other.dropped,
    nodes: Math.max(one.nodes, other.nodes),
    runs: one.runs + other.runs,
    groups: one.groups + other.groups,
    leaderships: one.leaderships + other.leaderships,
    understood: one.understood + other.understood,
    guesses: one.guesses + other.guesses,
    missed: one.missed + other.missed,
    ofTester: one.ofTester + other.ofTester,
    failedTests: bothLines(one.failedTests, other.failedTests),
    complaints: bothLines(one.complaints, other.complaints),
  };
}

function bothLines(one: TesterLines, other: TesterLines): TesterLines {
  return { count: one.count + other.count, first: one.first ?? other.first };
}

/** The tester's lines are taken from the log itself, because it may begin in the middle of a test. */
function readOfLog(log: LabLog, areGuessesUsed: boolean): WhatWasRead {
  // A finding says that this program is not read.
  if (log.unread !== null) return noLinesRead;
  let [ofTester, failedTests, complaints] = [0, noLines, noLines];
  const at = (line: number, text: string) => ({
    count: 1,
    first: { file: log.file, line: line + 1, text },
  });
  for (const { line, statement } of log.statements) {
    const { said } = statement;
    if (said.kind === "complains" && said.complaint.about !== "signal") {
      complaints = bothLines(complaints, at(line, ""));
    }
    // The FAIL of the whole package counts only if no test is named.
    if (
      said.kind === "testEnds" &&
      !said.hasPassed &&
      (said.name !== null || failedTests.count === 0)
    ) {
      failedTests = bothLines(failedTests, at(line, said.name ?? ""));
    }
    if (!isOfNode(statement)) ofTester++;
  }
  const all = lineCountsOf(log);
  // If the guesses made no sense together, they were dropped. Then these lines are not understood.
  const counts = areGuessesUsed
    ? all
    : { understood: all.understood - all.guesses, guesses: 0, missed: all.missed + all.guesses };
  const logs = Math.min(counts.understood, 1);
  const dropped = Math.min(all.understood, 1) - logs;
  return { ...noLinesRead, ...counts, logs, dropped, ofTester, failedTests, complaints };
}

function readOfCluster(cluster: LoggedCluster): WhatWasRead {
  const nodes = new Set<string>();
  for (const { node } of cluster.statements) nodes.add(node);
  const leaderships = resultOf(claimsIn(cluster.statements)).length;
  return { ...noLinesRead, nodes: nodes.size, leaderships };
}
