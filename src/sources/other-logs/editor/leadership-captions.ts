import type { Millis } from "../../../raft/index.ts";
import { formatLimitedList, sanitizeForDisplay } from "../../file-text/index.ts";
import type { Leadership } from "../leaders/leaderships.ts";
import { formatDurationRange } from "../lines/format-time.ts";
import {
  formatEndingClause,
  leadershipEndingTexts,
  longestByDuration,
  type LeaderAnalysis,
  type ReportedLeaderlessInterval,
} from "../result/leader-analysis.ts";
import { notableLeaderlessMillis } from "../result/leaderless.ts";
import { formatLeadershipCount } from "../result/leader-summary.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import { termOf, type NodeStatement } from "../runs/node-statement.ts";
import { cachedLeaderAnalyses } from "./cached-leader-analyses.ts";
import type { LabLogs } from "./messages.ts";

interface LineCaption {
  readonly line: number;
  readonly text: string;
  readonly leadsToLine?: number;
}

interface AnalysedRun {
  readonly cluster: LoggedCluster;
  readonly analysis: LeaderAnalysis;
}

/** With more leaderships, captions would double the length of the log. The first line still has their number. */
const maxCaptionedLeaderships = 200;

/**
 * Says what no single line of a supported program shows: who led in all, the name and the term of each leader, and how
 * its leadership ended. A student's lines say that themselves, and their meaning is only guessed.
 */
export function leadershipCaptionsOf(file: string, { clusters }: LabLogs): readonly LineCaption[] {
  const isKnownHere = ({ statements }: LoggedCluster) =>
    statements.some(({ log, isGuess }) => log.file === file && !isGuess);
  const runs = clusters.filter(isKnownHere).flatMap((cluster) => {
    const analysis = cachedLeaderAnalyses(clusters).get(cluster);
    return analysis === undefined || analysis.guess !== undefined ? [] : { cluster, analysis };
  });
  const analyses = runs.map(({ analysis }) => analysis);
  const all = analyses.flatMap(({ history }) => history.leaderships);
  if (all.length === 0) return [];
  const leaders = [...new Set(all.map(({ leader }) => sanitizeForDisplay(leader)))];
  const hasGroups = new Set(analyses.map(({ raftGroup }) => raftGroup)).size > 1;
  const [doubt] = analyses.flatMap(({ doubts }) => doubts);
  const summary = `${formatLeadershipCount(analyses)}: ${formatLimitedList(leaders)}`;
  return [
    { line: 0, text: doubt === undefined ? summary : `${summary}, but ${doubt.summary}` },
    ...(doubt === undefined ? worstOutageCaption(file, runs) : []),
    ...(all.length > maxCaptionedLeaderships
      ? []
      : runs.flatMap((run) => captionsOfRun(file, run, hasGroups))),
  ];
}

/** The times in which the whole cluster had no leader. */
function outagesOf(
  { intervals }: LeaderAnalysis,
  min: Millis,
): readonly ReportedLeaderlessInterval[] {
  return intervals.filter(({ millis, mayHaveHadLeader }) => millis >= min && !mayHaveHadLeader);
}

/** An ordinary election takes less. */
const minWorstOutageMillis: Millis = 1_000;

/** It leads to the first recognised line of this file since the outage began. */
function worstOutageCaption(file: string, runs: readonly AnalysedRun[]): readonly LineCaption[] {
  const worst = longestByDuration(
    runs.flatMap((run) =>
      outagesOf(run.analysis, minWorstOutageMillis).map((each) => ({ ...each, ...run })),
    ),
  );
  if (worst === undefined) return [];
  const { from, millis, max, row, cluster, analysis } = worst;
  const cause = row === undefined ? "" : formatEndingClause(analysis, row);
  const first = cluster.statements.find(
    ({ log, time }) => log.file === file && (time ?? NaN) >= from,
  );
  const text = `no leader for ${formatDurationRange(millis, max)}${cause}`;
  return [{ line: 0, text, ...(first && { leadsToLine: first.line }) }];
}

function captionsOfRun(
  file: string,
  { cluster: { statements }, analysis }: AnalysedRun,
  namesGroup: boolean,
): readonly LineCaption[] {
  const group =
    namesGroup && analysis.raftGroup !== null ? `${sanitizeForDisplay(analysis.raftGroup)}: ` : "";
  const { leaderships } = analysis.history;
  const outages = Map.groupBy(outagesOf(analysis, notableLeaderlessMillis), ({ row }) => row);
  const own = statements.filter(({ log }) => log.file === file);
  const losses = new Set(own.filter(isLossOfLeader).map(({ line }) => line));
  const news = Map.groupBy(own, ({ said }) => (said.kind === "knowsLeader" ? said.leader : null));
  return leaderships.flatMap((row, at) => {
    const { kind = "unknown", evidence } = analysis.endings[at] ?? {};
    const isAbout = (each: NodeStatement) => isDuring(each, row, leaderships[at + 1]);
    const line = row.file === file ? row.line : news.get(row.leader)?.find(isAbout)?.line;
    const [leader, term] = [
      sanitizeForDisplay(row.leader),
      row.term === null ? "" : ` term ${row.term}`,
    ];
    const [outage] = outages.get(at - 1) ?? [];
    const wait =
      outage && `, after ${formatDurationRange(outage.millis, outage.max)} without a leader`;
    const later = kind === "unknown" ? "" : ` · later it ${leadershipEndingTexts[kind]}`;
    // A leader may be known only from the line in which a follower has lost it.
    const isOver = row.file === file && losses.has(row.line);
    const text = isOver
      ? `${leader} had led${term}`
      : `${leader} leads${term}${wait ?? ""}${later}`;
    return [
      ...(line === undefined ? [] : [{ line, text: group + text }]),
      ...(evidence?.file === file ? [{ line: evidence.line, text: evidence.text }] : []),
    ];
  });
}

/** Whether a follower's news of its leader is about this leadership. */
function isDuring(news: NodeStatement, row: Leadership, next: Leadership | undefined): boolean {
  const [term, time] = [termOf(news), news.time ?? NaN];
  if (term !== null && row.term !== null) return term === row.term;
  return time >= (row.from ?? NaN) && time < (next === undefined ? Infinity : (next.from ?? NaN));
}

function isLossOfLeader({ said }: NodeStatement): boolean {
  return said.kind === "knowsLeader" && said.leader === null;
}
