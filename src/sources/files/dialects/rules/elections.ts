import type { Millis, Term } from "../../../../raft/index.ts";
import type { Findings, ProblemKind } from "../../findings.ts";
import { shownText } from "../../shown-text.ts";
import type { LoggedCluster } from "../clusters.ts";
import { leaderIn, type NodeStatement } from "../node-statement.ts";
import { followInSteps } from "../nodes.ts";
import { judgeLonelyCandidates, longestPause } from "./lonely-candidates.ts";
import { lineText, placeOf, related } from "./places.ts";

const storm: ProblemKind = { rule: "election-storm", severity: "information" };
const noLeader: ProblemKind = { rule: "elections-without-leader", severity: "warning" };
const quorum: ProblemKind = { rule: "lost-majority", severity: "information" };

/** A series of elections is reported if it has at least this many. */
const fewestInSeries = 6;
/** A leader whose heartbeats arrive leads for longer than this. */
const soonMillis: Millis = 1_500;
/** A finding lists at most this many elections. */
const mostLines = 8;

interface Election {
  readonly term: Term;
  readonly at: NodeStatement;
  readonly time: Millis | null;
  readonly hasLeader: boolean;
}

/**
 * Reports each leader that lost its majority, and long series of elections: with a leader in each, or with
 * none at all.
 *
 * In a test, many elections can be right, for example while the test cuts the network. So the series of a
 * test are reported only if the test failed.
 */
export function* judgeElections(cluster: LoggedCluster, found: Findings): Generator<void, void> {
  for (const statement of cluster.statements) {
    if (statement.said.kind !== "losesQuorum") continue;
    found.add(statement.log.file, quorum, () => ({
      range: placeOf(statement).range,
      text: `${statement.node} no longer leads, because it does not hear from a majority. Look for a cut network or stopped nodes at this time.`,
    }));
  }
  yield;
  if (cluster.test !== null && cluster.test.hasPassed !== false) return;
  const elections = yield* electionsOf(cluster);
  for (const series of seriesIn(elections, isSoonAfterLeader)) tellStorm(series, found);
  if (!saysWhoLeads(cluster)) return;
  yield;
  const areWithoutLeader = (before: Election, next: Election) =>
    !before.hasLeader && !next.hasLeader && (next.time ?? 0) - (before.time ?? 0) <= longestPause;
  const told = new Set<string>();
  for (const series of seriesIn(elections, areWithoutLeader)) {
    const candidates = new Set(series.map(({ at }) => at.node));
    if (candidates.size === 1 && cluster.test === null) continue;
    for (const candidate of candidates) told.add(candidate);
    tellWithoutLeader(series, found);
  }
  if (cluster.test === null) judgeLonelyCandidates(cluster, told, found);
}

function isSoonAfterLeader(before: Election, next: Election): boolean {
  if (!before.hasLeader || before.time === null || next.time === null) return false;
  return next.time - before.time < soonMillis;
}

/** True if the logs say when a node becomes leader. The programs of some students print no such line. */
function saysWhoLeads({ statements }: LoggedCluster): boolean {
  const logs = new Set(statements.map(({ log }) => log));
  return [...logs].some((log) =>
    log.statements.some(({ statement }) => {
      return !statement.isOfStudent || statement.said.kind === "leads";
    }),
  );
}

function* electionsOf(cluster: LoggedCluster): Generator<void, readonly Election[]> {
  const elections = new Map<Term, Election>();
  yield* followInSteps(cluster, (statement, term) => {
    const { time, said } = statement;
    const known = elections.get(term);
    if (said.kind === "stands" && known === undefined) {
      elections.set(term, { term, at: statement, time, hasLeader: false });
    }
    // A follower may have joined the leader's term before this line, or name the term in it.
    const led =
      leaderIn(statement) === null ? undefined : elections.get(termOfLeader(statement, term));
    if (led !== undefined) elections.set(led.term, { ...led, hasLeader: true });
  });
  return [...elections.values()];
}

function termOfLeader({ said }: NodeStatement, term: Term): Term {
  return (said.kind === "knowsLeader" ? said.term : null) ?? term;
}

/**
 * Splits the elections into series: `goesOn` tells if an election belongs to the one before it. Returns only
 * the series with at least `fewestInSeries` elections.
 */
function seriesIn(
  elections: readonly Election[],
  goesOn: (before: Election, next: Election) => boolean,
): readonly (readonly Election[])[] {
  const all: Election[][] = [];
  for (const [at, election] of elections.entries()) {
    const before = elections[at - 1];
    const series = all.at(-1);
    if (before !== undefined && series !== undefined && goesOn(before, election)) {
      series.push(election);
    } else all.push([election]);
  }
  return all.filter(({ length }) => length >= fewestInSeries);
}

function tellStorm(elections: readonly Election[], found: Findings): void {
  tell(elections, storm, found, (every, last) => {
    return `An election${every} from here to ${last}, though each has a leader. If no node is stopped or cut off, the election timeouts are too short, or a heartbeat does not reset them.`;
  });
}

function tellWithoutLeader(elections: readonly Election[], found: Findings): void {
  tell(elections, noLeader, found, (every, last) => {
    return `An election${every} from here to ${last}, and none of these ${elections.length} has a leader. If a majority of the nodes is up and connected, their election timeouts are too much alike, or votes are not counted.`;
  });
}

function tell(
  elections: readonly Election[],
  kind: ProblemKind,
  found: Findings,
  textOf: (every: string, last: string) => string,
): void {
  const [first, last] = [elections[0], elections.at(-1)];
  if (first === undefined || last === undefined) return;
  found.add(first.at.log.file, kind, () => {
    const millis = (last.time ?? 0) - (first.time ?? 0);
    const every =
      millis <= 0 ? " in each term" : ` every ${Math.round(millis / (elections.length - 1))} ms`;
    return {
      range: placeOf(first.at).range,
      text: textOf(every, lineText(last.at, first.at)),
      because: [
        ...elections.slice(1, mostLines),
        ...(elections.length > mostLines ? [last] : []),
      ].map(({ at, term, hasLeader }) =>
        related(
          at,
          `${shownText(at.node)} is a candidate in term ${term}${hasLeader ? ", which has a leader" : ""}.`,
        ),
      ),
    };
  });
}
