import { addToGroup, countWhile } from "../../../platform/index.ts";
import type { Millis, Term } from "../../../raft/index.ts";
import { lineCountsOf, type LabLog } from "../runs/lab-log.ts";
import {
  isGuessedOrTaught,
  termNamedIn,
  termOf,
  type NodeStatement,
} from "../runs/node-statement.ts";
import type { LeaderClaim, MissingLeaderHint } from "./leader-claim.ts";
import { UnclaimedTermFinder } from "./unclaimed-term-finder.ts";

/** A point in the history where the lines show that a leadership may be missing. */
export interface HistoryGap {
  /** The index of the leadership after the gap; the number of leaderships if the gap is at the end. */
  readonly before: number;
  readonly terms: MissingLeaderHint["terms"];
  /**
   * The positions of two statements in their cluster: the last one about the leadership before the gap, and the first
   * one of the leadership after it. Without such a leadership, it is the first or the last statement.
   */
  readonly positions: readonly [from: number, to: number];
  /** The times of these statements. Each is null if there is no such leadership, or if the line has no time. */
  readonly from: Millis | null;
  readonly to: Millis | null;
  readonly evidence: GapEvidence;
}

/** The line that shows a gap. `line` is counted from 0. */
export interface GapEvidence {
  readonly kind: MissingLeaderHint["kind"];
  readonly node: string;
  readonly file: string;
  readonly line: number;
}

/** A gap, and the position of the first statement that shows it. */
export interface PositionedHistoryGap extends HistoryGap {
  readonly position: number;
}

/**
 * Tests the claims against all other lines. `claims` are in the order in which they are told. Terms decide where
 * the lines have them: no leadership fits between those of the terms 4 and 5, whatever else was printed.
 */
export function findHistoryGaps(
  statements: readonly NodeStatement[],
  claims: readonly LeaderClaim[],
  doubts: readonly MissingLeaderHint[],
  isWholeTest: boolean,
): readonly PositionedHistoryGap[] {
  const finder = new UnclaimedTermFinder(statements, claims);
  const rowAfter = ({ step }: MissingLeaderHint) =>
    countWhile(claims, ({ first }) => first.position <= step.position);
  const startsUpTo = (position: number) => countWhile(finder.starts, (each) => each <= position);
  // A line without an election of its own only repeats the win before it, or announces the next one.
  const unread = unreadWinsIn(statements).filter((hint) => {
    const [earlier, later] = [claims[rowAfter(hint) - 1], claims[rowAfter(hint)]];
    const starts = startsUpTo(hint.step.position);
    const followsStart = starts > startsUpTo(earlier?.first.position ?? -1);
    const precedesStart = later === undefined || startsUpTo(later.first.position) > starts;
    return finder.starts.length === 0 || (followsStart && precedesStart);
  });
  const maySkipTerms = isWholeTest && showsOnlyTaughtWins(statements, claims);
  const ofFinder = [...finder.signs()].filter(({ kind }) => kind !== "terms" || !maySkipTerms);
  const hints = [...doubts, ...ofFinder, ...unread, ...winsOfNobodyIn(statements)];
  const ofLines = Map.groupBy(hints, (hint) => (hint.terms === null ? rowAfter(hint) : null));
  const ofTerms = (ofLines.get(null) ?? []).toSorted((a, b) => firstTermOf(a) - firstTermOf(b));
  const below = (term: Term) => countWhile(ofTerms, (hint) => firstTermOf(hint) < term);
  const byRow = new Map<number, MissingLeaderHint[]>();
  for (const { first, last, after, until } of stretchesWithRoom(claims)) {
    for (const hint of ofTerms.slice(below(after + 1), below(until))) {
      const row = Math.min(Math.max(rowAfter(hint), first), last);
      addToGroup(byRow, row, hint);
      // Missing terms may lie on either side of a leadership without a term.
      if (hint.kind === "terms" && row > first && mayFollowTerms(claims[row - 1], hint))
        addToGroup(byRow, row - 1, hint);
    }
    for (let row = first; row <= last; row++) {
      for (const hint of ofLines.get(row) ?? []) addToGroup(byRow, row, hint);
    }
  }
  return [...byRow]
    .toSorted(([one], [other]) => one - other)
    .map(([before, all]) => {
      // A line that names a leader helps the user more than one that only has a term.
      const best = all.reduce((one, other) => (isOfTerm(one) && !isOfTerm(other) ? other : one));
      const { kind, step, node = step.at.node, line = step.at.line } = best;
      const evidence = { kind, node, file: step.at.log.file, line };
      const position = all.reduce((min, each) => Math.min(min, each.step.position), Infinity);
      const to = all.reduce((max, each) => Math.max(max, each.terms?.to ?? 0), 0);
      const terms = all[0]?.terms ? { from: all[0].terms.from, to } : null;
      return { before, terms, ...gapSpanOf(statements, claims, before), evidence, position };
    });
}

/** A line that tells of a leader's loss in some term shows that the leader had no later one. */
function mayFollowTerms(claim: LeaderClaim | undefined, hint: MissingLeaderHint): boolean {
  const lostIn = claim?.lost === undefined ? null : termNamedIn(claim.lost.at);
  return (lostIn ?? Infinity) >= firstTermOf(hint);
}

/** True if one line shows both gaps, because its terms may be missing on either side of a leadership. */
export function isSameGap({ evidence }: HistoryGap, other: HistoryGap | undefined): boolean {
  const { kind, file, line } = other?.evidence ?? {};
  return (
    kind === "terms" && evidence.kind === kind && evidence.file === file && evidence.line === line
  );
}

export function countGaps(gaps: readonly HistoryGap[]): number {
  return gaps.filter((gap, at) => !isSameGap(gap, gaps[at - 1])).length;
}

/**
 * True if the wins are taught, and no line has the term of an election. All nodes of a test print into its output,
 * so each win is there. A term without a line then only shows an election that nobody has won.
 */
function showsOnlyTaughtWins(
  statements: readonly NodeStatement[],
  claims: readonly LeaderClaim[],
): boolean {
  const isTaughtWin = ({ basis, first: { at } }: LeaderClaim) =>
    basis === "win" && !at.isGuess && isGuessedOrTaught(at);
  return (
    claims.length > 0 &&
    claims.every(isTaughtWin) &&
    statements.every((at) => at.said.kind !== "stands" || termOf(at) === null)
  );
}

/** Where a gap lies that comes before the claim with the index `before`. */
function gapSpanOf(
  statements: readonly NodeStatement[],
  claims: readonly LeaderClaim[],
  before: number,
): Pick<HistoryGap, "positions" | "from" | "to"> {
  const [earlier, later] = [claims[before - 1], claims[before]?.first];
  const [lastPosition, to] = [later?.position ?? statements.length - 1, later?.at.time ?? null];
  if (earlier === undefined) return { positions: [0, lastPosition], from: null, to };
  const { first, last, end, term } = earlier;
  // A line without a term, or an end in a much later term, may be of a later leadership of the same node.
  const hasGivenUp = end !== null && end.how !== "movedOn" && end.how !== "restarted";
  const isSureEnd = hasGivenUp && (termOf(end.at) ?? Infinity) <= (term ?? 0) + 1;
  const shown = isSureEnd ? end : termOf(last.at) === null ? first : last;
  const position = Math.min(shown.position, lastPosition);
  return { positions: [position, lastPosition], from: statements[position]?.time ?? null, to };
}

/**
 * Finds the pairs of rows between whose terms, `after` and `until`, another leadership fits. The rows between
 * them have no term. A gap may come before each row from `first` to `last`.
 */
function* stretchesWithRoom(claims: readonly LeaderClaim[]) {
  let [first, after] = [0, 0];
  for (const [last, { term: until }] of claims.entries()) {
    if (until === null) continue;
    const hasFreeTerm = until - after - 1 > last - first;
    if (hasFreeTerm || until < after) yield { first, last, after, until };
    [first, after] = [last + 1, until];
  }
  yield { first, last: claims.length, after, until: Infinity };
}

/** Finds the lines that seem to tell of a win, but were not understood. Each has the statement before it. */
function unreadWinsIn(statements: readonly NodeStatement[]): readonly MissingLeaderHint[] {
  const found: MissingLeaderHint[] = [];
  for (const [position, at] of statements.entries()) {
    const { wins } = lineCountsOf(at.log).unread;
    const own = at.log.statements;
    // In an export, the numbers of the lines may fall.
    const sign = Math.sign((own.at(-1)?.line ?? 0) - (own[0]?.line ?? 0)) || 1;
    const line = wins[countWhile(wins, (each) => sign * each < sign * at.line)];
    if (line === undefined) continue;
    const next = own[countWhile(own, (each) => sign * each.line <= sign * at.line)];
    if (next !== undefined && sign * line >= sign * next.line) continue;
    found.push({ kind: "unread", terms: null, step: { at, position }, node: "", line });
  }
  return found;
}

/** Each hint has the position of the last statement before its win. */
function winsOfNobodyIn(statements: readonly NodeStatement[]): readonly MissingLeaderHint[] {
  const ofLogs = new Map<LabLog, NodeStatement>();
  for (const at of statements) if (at.log.winsOfNobody !== undefined) ofLogs.set(at.log, at);
  return [...ofLogs].flatMap(([{ winsOfNobody = [] }, at]) =>
    winsOfNobody.map(({ line, statement: win }): MissingLeaderHint => {
      const position = countWhile(statements, ({ time }) => (time ?? 0) < (win.time ?? 0)) - 1;
      return { kind: "nobody", terms: null, step: { at, position }, node: "", line };
    }),
  );
}

const firstTermOf = ({ terms }: MissingLeaderHint) => terms?.from ?? 0;
const isOfTerm = ({ kind }: MissingLeaderHint) => kind === "terms" || kind === "outcome";
