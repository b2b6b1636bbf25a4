import { addToGroup, countWhile, grouped } from "../../../platform/index.ts";
import type { Millis, Term } from "../../../raft/index.ts";
import { leaderNamedIn, termOf, type NodeStatement } from "../runs/node-statement.ts";
import type { ClaimDoubt, LeaderClaim, NumberedStatement } from "./leader-claim.ts";
import { TermSurvey } from "./term-lines.ts";
import { unreadWinsIn } from "./unread-wins.ts";

/** A place in the history where the lines show that a leadership may be missing. */
export interface HistoryGap {
  /** The index of the leadership after the gap; the number of leaderships if the gap is at the end. */
  readonly before: number;
  /** The first and the last term that may have had a leader; null if the lines do not show them. */
  readonly terms: { readonly from: Term; readonly to: Term } | null;
  /**
   * The places of two statements in their cluster: the last one about the leadership before the gap, and the first
   * one of the leadership after it. Without such a leadership, it is the first or the last statement.
   */
  readonly places: readonly [from: number, to: number];
  /** The times of these statements. Each is null if there is no such leadership, or if the line has no time. */
  readonly from: Millis | null;
  readonly to: Millis | null;
  readonly evidence: GapEvidence;
}

/** The line that shows a gap. `line` is counted from 0. */
export interface GapEvidence {
  /**
   * - `terms`: the line has a later term, and no line shows the elections before it.
   * - `outcome`: the line is of an election that may have been won, and no line shows by whom.
   * - `leader`: the line shows `node` as leader, but no line confirms it.
   * - `secondWin`: `node` wins again, and no line shows that it lost in between.
   * - `unread`: the line seems to tell of a win, but was not understood.
   */
  readonly kind: "terms" | "outcome" | "leader" | "secondWin" | "unread";
  readonly node: string;
  readonly file: string;
  readonly line: number;
}

/** A gap, and the place of the first statement that shows it. */
export interface PlacedGap extends HistoryGap {
  readonly place: number;
}

/** One reason to think that a leadership is missing. */
interface Sign {
  readonly kind: GapEvidence["kind"];
  readonly node: string;
  readonly terms: HistoryGap["terms"];
  readonly step: NumberedStatement;
  /** Set if the line is not that of the statement, but follows it. */
  readonly line?: number;
}

/** The rows between two that have a term. `first` and `last` are the places for a gap, as in `before`. */
interface Stretch {
  readonly first: number;
  readonly last: number;
  readonly after: Term;
  readonly until: Term;
}

/**
 * Tests the claims against all other lines. `claims` are in the order in which they are told. Terms decide where
 * the lines have them: no leadership fits between those of the terms 4 and 5, whatever else was printed.
 */
export function gapsIn(
  statements: readonly NodeStatement[],
  claims: readonly LeaderClaim[],
  doubts: readonly ClaimDoubt[],
): readonly PlacedGap[] {
  const survey = new TermSurvey(statements, claims);

  const slotOf = ({ place }: NumberedStatement) =>
    countWhile(claims, (c) => c.first.place <= place);
  const startsUpTo = (place: number) => countWhile(survey.starts, (each) => each <= place);
  const unread = unreadWinsIn(statements).filter(({ step, isBesideLeader }) => {
    if (survey.starts.length === 0) return !isBesideLeader;
    // A line without an election of its own only repeats the win before it, or announces the next one.
    const [earlier, later] = [claims[slotOf(step) - 1], claims[slotOf(step)]];
    const here = startsUpTo(step.place);
    const isAfterStart = here > startsUpTo(earlier?.first.place ?? -1);
    return isAfterStart && (later === undefined || startsUpTo(later.first.place) > here);
  });
  const open = survey.open().filter(({ kind, from, to, step }) => {
    // If no start of a student's program is read, an election without a winner leaves no line.
    const isUnprinted = step.at.isGuess && survey.starts.length === 0 && survey.showsAllWins;
    if (kind === "terms" && isUnprinted) return false;
    // Elections that are printed without their terms explain as many terms.
    const earlier = claims[slotOf(step) - 1];
    const isOfEarlier = earlier?.first.at === step.at || (earlier?.term ?? 0) > to;
    const since = isOfEarlier ? claims[slotOf(step) - 2] : earlier;
    const upTo = (place: number) => countWhile(survey.termlessStarts, (each) => each <= place);
    return kind !== "terms" || upTo(step.place) - upTo(since?.first.place ?? -1) <= to - from;
  });
  const led = new Set(claims.map(({ term }) => term));
  const ofTerms: Sign[] = [
    ...doubts.flatMap(({ term, ...doubt }) => {
      return term === null || led.has(term) ? [] : { ...doubt, terms: { from: term, to: term } };
    }),
    ...open.map(({ kind, from, to, step }) => ({
      kind,
      node: step.at.node,
      terms: { from, to },
      step,
    })),
  ].toSorted((one, other) => one.terms.from - other.terms.from);
  const ofLines = grouped<number, Sign>(
    [
      ...doubts.flatMap(({ term, ...doubt }) => (term === null ? { ...doubt, terms: null } : [])),
      ...survey.holes.map((step): Sign => ({
        kind: "terms",
        node: step.at.node,
        terms: null,
        step,
      })),
      ...unread.map(({ step, line }): Sign => ({
        kind: "unread",
        node: "",
        terms: null,
        step,
        line,
      })),
    ],
    ({ step }) => slotOf(step),
  );
  const signs = new Map<number, Sign[]>();
  // If elections are printed with their terms, no leader has a term above them.
  const limit = survey.highestStart > 0 ? survey.highest + 1 : Infinity;
  for (const { first, last, after, until } of stretchesOf(claims, limit)) {
    const termless = last - first;
    if (until - after - 1 <= termless && until > after) continue;
    const below = (term: Term) => countWhile(ofTerms, ({ terms }) => (terms?.from ?? 0) < term);
    const inside = ofTerms.slice(below(after + 1), below(until));
    const size = inside.reduce(
      (sum, { terms }) => sum + (terms?.to ?? 0) - (terms?.from ?? 0) + 1,
      0,
    );
    // Each leadership without a term has had one of these terms.
    for (const sign of size > termless ? inside : []) {
      const slot = Math.min(Math.max(slotOf(sign.step), first), last);
      addToGroup(signs, slot, sign);
      // Missing terms may lie on either side of a leadership without a term.
      if (sign.kind === "terms" && slot > first) addToGroup(signs, slot - 1, sign);
    }
    for (let slot = first; slot <= last; slot++) {
      for (const sign of ofLines.get(slot) ?? []) addToGroup(signs, slot, sign);
    }
  }
  return [...signs]
    .toSorted(([one], [other]) => one - other)
    .flatMap(([before, all]) => {
      const place = all.reduce((least, { step }) => Math.min(least, step.place), Infinity);
      const span = gapSpanOf(statements, claims, before);
      const evidence = evidenceIn(all);
      return evidence === null ? [] : { before, terms: termsOf(all), ...span, evidence, place };
    });
}

/** Where a gap lies that comes before the claim with the index `before`. */
function gapSpanOf(
  statements: readonly NodeStatement[],
  claims: readonly LeaderClaim[],
  before: number,
): Pick<HistoryGap, "places" | "from" | "to"> {
  const [earlier, later] = [claims[before - 1], claims[before]?.first];
  const [last, to] = [later?.place ?? statements.length - 1, later?.at.time ?? null];
  if (earlier === undefined) return { places: [0, last], from: null, to };
  const { first, end, leader, term } = earlier;
  // A line without a term, or an end in a much later term, may be of a later leadership of the same node.
  const isOwnEnd = end !== null && end.how !== "movedOn" && end.how !== "restarted";
  const isSure = isOwnEnd && (termOf(end.at) ?? Infinity) <= (term ?? 0) + 1;
  const showsEarlier = (at: NodeStatement) => {
    const shown = at.said.kind === "knowsLeader" ? at.said.term : termOf(at);
    return (
      (isSure && at === end.at) || (term !== null && shown === term && leaderNamedIn(at) === leader)
    );
  };
  const begin = Math.min(first.place, last);
  const place = begin + Math.max(0, statements.slice(begin, last + 1).findLastIndex(showsEarlier));
  return { places: [place, last], from: statements[place]?.time ?? null, to };
}

function* stretchesOf(claims: readonly LeaderClaim[], limit: Term): Generator<Stretch> {
  let [first, after] = [0, 0];
  for (const [last, { term }] of claims.entries()) {
    if (term === null) continue;
    // Two leaders of one term have nothing between them.
    if (term !== after) yield { first, last, after, until: term };
    [first, after] = [last + 1, term];
  }
  // A leader without a term may be of a term that no line shows.
  yield { first, last: claims.length, after, until: first < claims.length ? Infinity : limit };
}

/** A line that names a leader helps the user more than one that only has a term. */
function evidenceIn(signs: readonly Sign[]): GapEvidence | null {
  const sign = signs.find(({ kind }) => kind !== "terms" && kind !== "outcome") ?? signs[0];
  if (sign === undefined) return null;
  const { kind, node, step, line = step.at.line } = sign;
  return { kind, node, file: step.at.log.file, line };
}

function termsOf(signs: readonly Sign[]): HistoryGap["terms"] {
  return signs.reduce<HistoryGap["terms"]>((all, { terms }) => {
    if (all === null || terms === null) return all ?? terms;
    return { from: Math.min(all.from, terms.from), to: Math.max(all.to, terms.to) };
  }, null);
}
