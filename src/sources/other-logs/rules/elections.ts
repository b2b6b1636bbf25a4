import type { Term } from "../../../raft/index.ts";
import {
  sanitizeForDisplay,
  type ProblemCollector,
  type ProblemKind,
} from "../../file-text/index.ts";
import { findCommonSilence } from "../result/common-silence.ts";
import {
  findLeaderlessIntervals,
  formatLeaderlessInterval,
  indexPeriods,
  leaderlessWarningMillis,
  type LeaderlessInterval,
  type Period,
} from "../result/leaderless.ts";
import {
  findElectionStorms,
  formatStormRate,
  type ElectionStorm,
} from "../result/election-storms.ts";
import { findLeaderClaims } from "../leaders/claims.ts";
import { successionOf } from "../leaders/leaderships.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import type { LabLog } from "../runs/lab-log.ts";
import { leaderNamedIn, termOf, type NodeStatement } from "../runs/node-statement.ts";
import { visitLinesInSteps } from "../runs/node-term-tracker.ts";
import { formatLogDuration } from "../lines/format-time.ts";
import type { StatementAtLine } from "../lines/statement.ts";
import { checkFailingCandidates, maxElectionPauseMillis } from "./failing-candidates.ts";
import { lineReference, locationOfLogLine, relatedLogLocation } from "./locations.ts";

const storm: ProblemKind = { rule: "election-storm", severity: "warning" };
const excusableStorm: ProblemKind = { ...storm, severity: "information" };
const noLeader: ProblemKind = { rule: "elections-without-leader", severity: "warning" };
const quorum: ProblemKind = { rule: "lost-majority", severity: "information" };

/** A series of elections is reported if it has at least this many. */
const minInSeries = 6;
/** A finding lists at most this many elections. */
const maxLines = 8;

interface Election {
  readonly term: Term;
  readonly at: NodeStatement;
  hasLeader: boolean;
}

/**
 * Reports each leader that lost its majority, leaders that change every second, long series of elections
 * without a leader, and other long times without one.
 *
 * In a test, many elections can be right, for example while the test cuts the network. So the series of such
 * a test are reported only if it failed.
 */
export function* checkElections(
  cluster: LoggedCluster,
  found: ProblemCollector,
): Generator<void, void> {
  const { claims, leaderships: rows } = successionOf(cluster);
  // A leader that was paused prints the same line when it runs again, long after it was replaced.
  const afterPauses = new Set(
    claims.map(({ end }, row) => rows[row]?.end.kind === "replaced" && end?.at),
  );
  let byNode: ReadonlyMap<string, readonly NodeStatement[]> | undefined;
  for (const statement of cluster.statements) {
    if (statement.said.kind !== "losesQuorum" || afterPauses.has(statement)) continue;
    byNode ??= Map.groupBy(cluster.statements, ({ node }) => node);
    const silence = findCommonSilence(byNode, statement);
    found.add(statement.log.file, quorum, () => ({
      range: locationOfLogLine(statement).range,
      fact: `${statement.node} no longer leads, because it does not hear from a majority.`,
      explanation:
        silence === null
          ? "Look for a cut network or stopped nodes at this time."
          : `All nodes are silent for ${formatLogDuration(silence.millis)} before this line. If they usually print more often, their machine was asleep or paused.`,
    }));
  }
  yield;
  const isExcused = cluster.test !== null && cluster.test.hasPassed !== false;
  for (const each of yield* findElectionStorms(cluster))
    if (each.isFault || !isExcused) reportStorm(each, found);
  if (isExcused) return;
  const elections = yield* electionsOf(cluster);
  const logsWithWins = logsThatShowWins(cluster);
  if (logsWithWins.size === 0 || cluster.mayBeSeveralRuns) return;
  yield;
  const { gaps, leaderships } = successionOf(cluster);
  const mayHideWin = gaps.length > 0 || leaderships.every(({ basis }) => basis !== "win");
  const reportedKeys = new Set<string>();
  const reportedSeries: (readonly NodeStatement[])[] = [];
  for (const series of seriesIn(elections)) {
    const candidates = new Set(series.map(({ at }) => at.node));
    if (!series.every(({ at }) => logsWithWins.has(at.log))) continue;
    if (candidates.size === 1 && cluster.test === null) continue;
    for (const candidate of candidates) reportedKeys.add(candidate);
    reportWithoutLeader(series, mayHideWin, found);
    reportedSeries.push(series.map(({ at }) => at));
  }
  if (cluster.test !== null) return;
  const failing = checkFailingCandidates(
    cluster,
    { reportedKeys, logsWithWins, mayHideWin },
    found,
  );
  const periods = indexPeriods([...reportedSeries, ...failing].map(periodOf));
  const { ofCluster, ofNodes } = yield* findLeaderlessIntervals(cluster.statements);
  for (const interval of [...ofCluster, ...ofNodes]) {
    // The first node of a cluster waits until the others are started.
    const isOpening = interval.isFirst && interval.endsWith === "leader";
    if (interval.millis < leaderlessWarningMillis || interval.first.isGuess || isOpening) continue;
    if (!periods.overlap(interval)) reportInterval(interval, found);
  }
}

function periodOf(lines: readonly NodeStatement[]): Period {
  const from = lines[0]?.time ?? NaN;
  return { from, millis: (lines.at(-1)?.time ?? NaN) - from };
}

/** Returns none if too few elections can be without a leader. */
function* electionsOf(cluster: LoggedCluster): Generator<void, readonly Election[]> {
  const claims = yield* findLeaderClaims(cluster.statements);
  const led = new Set(claims.map(({ term }) => term));
  // A long log may have many elections that all have a leader. Following each of them would take long.
  const unled = cluster.statements.filter(
    (at) => at.said.kind === "stands" && !led.has(termOf(at) ?? NaN),
  );
  if (unled.length < minInSeries) return [];
  // A gap begins and ends with a term that may have had a leader.
  for (const { terms } of successionOf(cluster).gaps) {
    if (terms !== null) led.add(terms.from).add(terms.to);
  }
  const winners = new Set(claims.map(({ first }) => first.at));
  const elections = new Map<Term, Election>();
  /** The term in which each node was a candidate last. */
  const tries = new Map<string, Term>();
  yield* visitLinesInSteps(cluster, (at, term) => {
    const { said, node } = at;
    if (said.kind === "stands") {
      tries.set(node, term);
      if (!elections.has(term)) elections.set(term, { term, at, hasLeader: false });
    }
    // A candidate may print its term before the increment, and a follower may name no term.
    const tried = tries.get(node);
    if (winners.has(at) && tried !== undefined && tried >= term - 1) led.add(tried);
    if (leaderNamedIn(at) !== null)
      led.add((said.kind === "knowsLeader" ? said.term : null) ?? term);
  });
  for (const each of elections.values()) each.hasLeader = led.has(each.term);
  return [...elections.values()];
}

/**
 * The logs that would show a win. The programs of some students print no line when a node becomes leader, or
 * one that is not understood.
 */
function logsThatShowWins({ statements }: LoggedCluster): ReadonlySet<LabLog> {
  const logs = [...new Set(statements.map(({ log }) => log))];
  const shows = ({ statement: { isOfStudent, said } }: StatementAtLine) => {
    return !isOfStudent || said.kind === "leads";
  };
  return new Set(logs.filter((log) => log.statements.some(shows)));
}

/** The series of at least `minInSeries` elections that follow each other without a leader. */
function seriesIn(elections: readonly Election[]): readonly (readonly Election[])[] {
  const all: Election[][] = [[]];
  for (const each of elections) {
    const pause = (each.at.time ?? NaN) - (all.at(-1)?.at(-1)?.at.time ?? NaN);
    if (each.hasLeader || pause > maxElectionPauseMillis) all.push([]);
    if (!each.hasLeader) all.at(-1)?.push(each);
  }
  return all.filter(({ length }) => length >= minInSeries);
}

function reportStorm(series: ElectionStorm, found: ProblemCollector): void {
  const { claims, millis, isFault } = series;
  const [first, last] = [claims[0]?.first.at, claims.at(-1)?.first.at];
  if (first === undefined || last === undefined) return;
  found.add(first.log.file, isFault ? storm : excusableStorm, () => ({
    range: locationOfLogLine(first).range,
    fact: `A leader is elected ${formatStormRate(series)} from here to ${lineReference(last, first)}: ${claims.length} in ${formatLogDuration(millis)}.`,
    explanation:
      "If no node is stopped or cut off, heartbeats come too late for the election timeout, or do not reset it.",
    because: someOf(claims).map(({ leader, term, first: { at } }) =>
      relatedLogLocation(
        at,
        `${sanitizeForDisplay(leader)} leads${term === null ? "" : ` in term ${term}`}.`,
      ),
    ),
  }));
}

/** `mayHideWin` is true if the history has a gap, or if no line shows what a win looks like. */
function reportWithoutLeader(
  elections: readonly Election[],
  mayHideWin: boolean,
  found: ProblemCollector,
): void {
  const [first, last] = [elections[0], elections.at(-1)];
  if (first === undefined || last === undefined) return;
  found.add(first.at.log.file, noLeader, () => {
    const millis = (last.at.time ?? 0) - (first.at.time ?? 0);
    const every =
      millis <= 0 ? " in each term" : ` every ${Math.round(millis / (elections.length - 1))} ms`;
    const length = millis < leaderlessWarningMillis ? "" : ` for ${formatLogDuration(millis)},`;
    const none =
      mayHideWin || elections.some(({ at }) => at.isGuess)
        ? `no recognised line shows a winner of these ${elections.length} elections`
        : `none of these ${elections.length} elections has a winner`;
    return {
      range: locationOfLogLine(first.at).range,
      fact: `An election${every}${length} from here to ${lineReference(last.at, first.at)}, and ${none}.`,
      explanation:
        "If a majority of the nodes is up and connected, their election timeouts are too similar, or votes are not counted.",
      because: someOf(elections).map(({ at, term }) =>
        relatedLogLocation(at, `${sanitizeForDisplay(at.node)} is a candidate in term ${term}.`),
      ),
    };
  });
}

function reportInterval(interval: LeaderlessInterval, found: ProblemCollector): void {
  const { first, last, endsWith } = interval;
  const text = formatLeaderlessInterval(interval, first.offset);
  // The text about a single node begins with its name, which keeps its case.
  const sentence =
    interval.nodes.length === 1 ? text : text.charAt(0).toUpperCase() + text.slice(1);
  found.add(first.log.file, noLeader, () => ({
    range: locationOfLogLine(first).range,
    fact: `${sentence}.`,
    explanation:
      "Nodes whose logs are missing may have had one. Check whether a majority of the nodes is up and connected.",
    because: [
      relatedLogLocation(
        last,
        endsWith === "leader"
          ? "The cluster has a leader again here."
          : "The last line that shows it.",
      ),
    ],
  }));
}

/** The lines that a finding lists besides its own, which is the first. */
function someOf<T>(all: readonly T[]): readonly T[] {
  return [...all.slice(1, maxLines), ...all.slice(maxLines).slice(-1)];
}
