import type { Millis, Term } from "../../../raft/index.ts";
import { type Findings, type ProblemKind, shownText } from "../../text/index.ts";
import { claimsIn } from "../leaders/claims.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import type { LabLog } from "../runs/document.ts";
import { leaderNamedIn, type NodeStatement } from "../runs/node-statement.ts";
import { followInSteps } from "../runs/nodes.ts";
import type { PlacedStatement } from "../lines/statement.ts";
import { judgeLonelyCandidates, longestPause } from "./lonely-candidates.ts";
import { lineReference, placeOfLine, related } from "./places.ts";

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
  hasLeader: boolean;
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
      range: placeOfLine(statement).range,
      text: `${statement.node} no longer leads, because it does not hear from a majority. Look for a cut network or stopped nodes at this time.`,
    }));
  }
  yield;
  if (cluster.test !== null && cluster.test.hasPassed !== false) return;
  const elections = yield* electionsOf(cluster);
  for (const series of seriesIn(elections, isSoonAfterLeader)) tellStorm(series, found);
  const telling = logsThatShowWins(cluster);
  if (telling.size === 0 || cluster.mayBeSeveralRuns) return;
  yield;
  const areWithoutLeader = (before: Election, next: Election) =>
    !before.hasLeader && !next.hasLeader && (next.time ?? 0) - (before.time ?? 0) <= longestPause;
  const told = new Set<string>();
  for (const series of seriesIn(elections, areWithoutLeader)) {
    const candidates = new Set(series.map(({ at }) => at.node));
    if (!series.every(({ at }) => telling.has(at.log))) continue;
    if (candidates.size === 1 && cluster.test === null) continue;
    for (const candidate of candidates) told.add(candidate);
    tellWithoutLeader(series, found);
  }
  if (cluster.test === null) judgeLonelyCandidates(cluster, { told, telling }, found);
}

function isSoonAfterLeader(before: Election, next: Election): boolean {
  if (!before.hasLeader || before.time === null || next.time === null) return false;
  return next.time - before.time < soonMillis;
}

function* electionsOf(cluster: LoggedCluster): Generator<void, readonly Election[]> {
  const claims = yield* claimsIn(cluster.statements);
  const led = new Set(claims.map(({ term }) => term));
  const winners = new Set(claims.map(({ first }) => first.at));
  const elections = new Map<Term, Election>();
  /** The term in which each node was a candidate last. */
  const tries = new Map<string, Term>();
  yield* followInSteps(cluster, (at, term) => {
    const { time, said, node } = at;
    if (said.kind === "stands") {
      tries.set(node, term);
      if (!elections.has(term)) elections.set(term, { term, at, time, hasLeader: false });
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
  const shows = ({ statement: { isOfStudent, said } }: PlacedStatement) => {
    return !isOfStudent || said.kind === "leads";
  };
  return new Set(logs.filter((log) => log.statements.some(shows)));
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
      continue;
    }
    if (series !== undefined && series.length < fewestInSeries) all.pop();
    all.push([election]);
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
    const none = elections.some(({ at }) => at.isGuess)
      ? `no line that was understood shows that one of these ${elections.length}`
      : `none of these ${elections.length}`;
    return `An election${every} from here to ${last}, and ${none} has a leader. If a majority of the nodes is up and connected, their election timeouts are too much alike, or votes are not counted.`;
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
      range: placeOfLine(first.at).range,
      text: textOf(every, lineReference(last.at, first.at)),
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
