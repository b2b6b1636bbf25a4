import type { Millis, Term } from "../../../raft/index.ts";
import { resultOf } from "../../../cluster/index.ts";
import { classifyLeaderClaims, millisBetween } from "./claims.ts";
import type { LeaderClaim, NumberedStatement, SelfReportedEndKind } from "./leader-claim.ts";
import { findHistoryGaps, type HistoryGap, type PositionedHistoryGap } from "./gaps.ts";
import { reorderToleranceMillis } from "../lines/timestamps.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import { lineCountsOf, type LabLog } from "../runs/lab-log.ts";
import {
  isGuessedOrTaught,
  leaderNamedIn,
  showsNoLeader,
  termNamedIn,
  termOf,
  type NodeStatement,
} from "../runs/node-statement.ts";
import { statementAtLine } from "../runs/lab-log.ts";
import { programCrashesIn } from "../runs/program-crashes.ts";

/** The time in which one node led. */
export interface Leadership {
  /** The file and the line that show best that the node leads. */
  readonly file: string;
  readonly line: number;
  readonly leader: string;
  /** Null if no line shows the term. */
  readonly term: Term | null;
  /** False if the term is taken from other lines, such as those of the leader's election. */
  readonly isTermPrinted: boolean;
  /** How the leader is known. Only the line of a win shows when the leadership began. */
  readonly basis: LeaderClaim["basis"];
  /** The node that printed the line. */
  readonly witness: string;
  /** True if the meaning of the line is guessed from a student's wording. */
  readonly isGuess: boolean;
  /** The time of the line; null if it has none. */
  readonly from: Millis | null;
  readonly end: LeadershipEnd;
  /** Why the leader gave up, such as `node 2 had a newer term`. Not set if no line says it. */
  readonly why?: string;
}

/** Each time is null if the line that shows it has none. */
export type LeadershipEnd =
  /** The leader's own line shows the end. For `restarted`, `time` is that of the new start. */
  | { readonly kind: SelfReportedEndKind; readonly time: Millis | null }
  /** A leader of a higher term came first. */
  | {
      readonly kind: "replaced";
      readonly time: Millis | null;
      readonly afterwards: ReplacedLeaderOutcome | null;
    }
  /** The next leader is the same node. */
  | { readonly kind: "reelected"; readonly time: Millis | null }
  /** A gap in the history may hide the end. The leadership was over at `time`, or long before. */
  | { readonly kind: "hidden"; readonly time: Millis | null }
  /** A line may show the end, but its meaning is too unsure. */
  | { readonly kind: "unclear" }
  /** No line that was understood shows the end, but a student's log has other lines about Raft. */
  | { readonly kind: "unread" }
  /** No line shows the end, but the cluster went on. */
  | { readonly kind: "unknown" }
  /** Only the followers name this leader, and one of them has lost it. */
  | { readonly kind: "lost"; readonly time: Millis | null }
  | { readonly kind: "leadsOn" };

/** What a leader did after it was replaced. */
export interface ReplacedLeaderOutcome {
  readonly kind: Exclude<SelfReportedEndKind, "movedOn"> | "ledOn";
  readonly time: Millis | null;
}

export interface LeaderSuccession {
  readonly leaderships: readonly Leadership[];
  /** For each leadership, the lines that show it. */
  readonly claims: readonly LeaderClaim[];
  /** Where leaderships may be missing, in order. There is at most one gap between two leaderships. */
  readonly gaps: readonly HistoryGap[];
}

type Lines = Pick<LoggedCluster, "statements"> & Partial<Pick<LoggedCluster, "test">>;

/** The rules, the summary and the rows all ask for it. */
const knownSuccessions = new WeakMap<Lines, LeaderSuccession>();

/** Who led when, in the order of the terms. Lines with a time also show where the terms begin again. */
export function successionOf(cluster: Lines): LeaderSuccession {
  return resultOf(successionInSteps(cluster));
}

export function* successionInSteps(cluster: Lines): Generator<void, LeaderSuccession> {
  const known = knownSuccessions.get(cluster) ?? (yield* findSuccession(cluster));
  knownSuccessions.set(cluster, known);
  return known;
}

function* findSuccession({ statements, test }: Lines): Generator<void, LeaderSuccession> {
  const { confirmed: found, doubts } = yield* classifyLeaderClaims(statements);
  yield;
  const course = courseOf(statements);
  yield;
  const claims = found.every(({ first }) => first.at.time !== null)
    ? stretchesOf(found, course).flatMap((stretch) => byTerm(stretch, () => null))
    : byTerm(found, ({ first }) => first.at.log);
  yield;
  const successors = successorsOf(claims, course);
  yield;
  const lastTerm = claims.at(-1)?.term ?? null;
  const isWholeTest = test?.hasPassed != null && test.log.inputDoubts === undefined;
  const gaps = findHistoryGaps(statements, claims, doubts, isWholeTest);
  yield;
  const gapsBefore = new Map(gaps.map((gap) => [claims[gap.before] ?? null, gap]));
  let nextGap = 0;
  const leaderships = claims.map((claim, row) => {
    const { leader, isTermPrinted, basis, first } = claim;
    const { log, line, node: witness, isGuess, time: from } = first.at;
    const isLast = row === claims.length - 1 || (claim.term !== null && claim.term === lastTerm);
    const successor = successors[row] ?? null;
    while ((gaps[nextGap]?.before ?? Infinity) <= row) nextGap++;
    const loggedEnd = endOf(claim, successor, isLast, course);
    // After a gap, the node's lines may be those of a later leadership.
    const isBeyondGap = (claim.end ?? claim.last).position >= (gaps[nextGap]?.position ?? Infinity);
    const sure =
      loggedEnd.kind === "replaced" && isBeyondGap ? { ...loggedEnd, afterwards: null } : loggedEnd;
    const gap = gapsBefore.get(claims[row + 1] ?? null) ?? gapsBefore.get(successor);
    const end = gap === undefined ? sure : endBeforeGap(claim, sure, gap, course);
    // If the next term is missing, a late win may be of that term.
    const isOfNext = gap?.evidence.kind === "terms" && gap.terms?.from === (claim.term ?? NaN) + 1;
    const term = isOfNext && claim.isLateWin === true && !isTermPrinted ? null : claim.term;
    const { file } = log;
    const why = describeLeadershipTransfer(claim, successor ?? undefined) ?? claim.why;
    const leadership = {
      file,
      line,
      leader,
      term,
      isTermPrinted,
      basis,
      witness,
      isGuess,
      from,
      end,
    };
    return why === undefined ? leadership : { ...leadership, why };
  });
  return { leaderships, claims, gaps };
}

/** How the leadership has passed to the next leader on purpose; undefined if no line shows that. */
export function describeLeadershipTransfer(
  claim: LeaderClaim,
  next: LeaderClaim | undefined,
): string | undefined {
  if (next === undefined) return undefined;
  const { end, handsOverTo } = claim;
  const givesWay =
    end?.how === "steppedDown" && Math.abs(millisBetween(end, next.first)) < reorderToleranceMillis;
  const takeover = givesWay && next.leader !== claim.leader ? next.takeover : undefined;
  if (takeover === "priority") return `${next.leader} took over, because it has a higher priority`;
  const isHandedOver = takeover === "request" || handsOverTo === next.leader;
  return isHandedOver ? `it handed over to ${next.leader}` : undefined;
}

/** What remains sure of an end, if other leaders may have come before the next known one. */
function endBeforeGap(
  claim: LeaderClaim,
  end: LeadershipEnd,
  gap: PositionedHistoryGap,
  { isOneNode }: Course,
): LeadershipEnd {
  if (end.kind === "leadsOn") return { kind: "hidden", time: null };
  if (!("time" in end) || end.kind === "lost" || end.kind === "restarted") return end;
  const own = end.kind === "replaced" || end.kind === "reelected" ? null : claim.end;
  if (own === null) return { kind: "hidden", time: end.time };
  const isNextTerm = (termOf(own.at) ?? Infinity) <= (claim.term ?? 0) + 1;
  // In the log of one node, the gap is what the other nodes did. It hides none of this node's lines.
  const isOnlyNode = isOneNode && !own.at.isGuess;
  const isSure = isNextTerm || isOnlyNode || own.position < gap.position;
  return isSure ? end : { kind: "hidden", time: end.time };
}

/** What all lines of a cluster say together. */
interface Course {
  /** False if the lines of several logs could not be put in order. */
  readonly isOrdered: boolean;
  readonly isOneNode: boolean;
  /** The highest term of an election, and the position of the last election. */
  readonly stood: { readonly term: Term; readonly position: number };
  /** The highest term that a node has reached. */
  readonly highest: Term;
  /** The last line of each node in which it stops or becomes a follower. */
  readonly retreats: ReadonlyMap<string, NumberedStatement>;
  /** The last line in which a node has no leader; null if a later line names a leader. */
  readonly leaderless: NodeStatement | null;
  readonly logs: readonly LabLog[];
  /** Two times that are closer than this may be of the same moment. */
  readonly blur: Millis;
}

function courseOf(statements: readonly NodeStatement[]): Course {
  const stood = { term: 0, position: -1 };
  const retreats = new Map<string, NumberedStatement>();
  const logs = new Set<LabLog>();
  let leaderless: NodeStatement | null = null;
  let highest = 0;
  let [isOneNode, isTimed, isOneLog, hasFractions] = [true, true, true, false];
  for (const [position, at] of statements.entries()) {
    if (at.node !== statements[0]?.node) isOneNode = false;
    if (at.time === null) isTimed = false;
    else if (at.time % 1000 !== 0) hasFractions = true;
    if (at.log !== statements[0]?.log) isOneLog = false;
    logs.add(at.log);
    const { kind } = at.said;
    // A node that only asks for votes may print the term that it would have.
    if (kind !== "asks") highest = Math.max(highest, termOf(at) ?? 0);
    if (kind === "stops" || kind === "follows") retreats.set(at.node, { at, position });
    if (leaderNamedIn(at) !== null) leaderless = null;
    else if (showsNoLeader(at)) leaderless = at;
    if (kind !== "stands") continue;
    stood.term = Math.max(stood.term, termOf(at) ?? 0);
    stood.position = position;
  }
  const blur = hasFractions ? 250 : 2_000;
  const isOrdered = isTimed || isOneLog;
  return { isOrdered, isOneNode, stood, highest, retreats, leaderless, logs: [...logs], blur };
}

/** The clocks of two machines may differ by so much, and no line shows it. */
const maxSkewMillis: Millis = 60_000;

/** Splits claims that are in the order of time where the term goes back, and no clock can explain it. */
function stretchesOf(
  claims: readonly LeaderClaim[],
  { blur }: Course,
): readonly (readonly LeaderClaim[])[] {
  const stretches: LeaderClaim[][] = [[]];
  const terms = new Set<Term>();
  const lastTerms = new Map<string, Term>();
  let highest: LeaderClaim | undefined;
  for (const claim of claims) {
    const { term, leader, first } = claim;
    if (term !== null && highest !== undefined && term < (highest.term ?? 0)) {
      const pause = (first.at.time ?? 0) - (highest.first.at.time ?? 0);
      // Late votes can make a leader of an old term.
      const isNear =
        claim.isLateWin === true ||
        pause < (first.at.log === highest.first.at.log ? blur : maxSkewMillis);
      if (!isNear || terms.has(term) || term < (lastTerms.get(leader) ?? 0)) {
        stretches.push([]);
        terms.clear();
        lastTerms.clear();
        highest = undefined;
      }
    }
    stretches.at(-1)?.push(claim);
    if (term === null) continue;
    terms.add(term);
    lastTerms.set(leader, term);
    if (term >= (highest?.term ?? 0)) highest = claim;
  }
  return stretches;
}

/** A claim without a term stays behind the claim that comes before it in its group. */
function byTerm(
  claims: readonly LeaderClaim[],
  groupOf: (claim: LeaderClaim) => unknown,
): readonly LeaderClaim[] {
  const terms = new Map<unknown, Term>();
  return claims
    .map((claim) => {
      const group = groupOf(claim);
      const term = claim.term ?? terms.get(group) ?? 0;
      terms.set(group, term);
      return { claim, term };
    })
    .toSorted((one, other) => one.term - other.term)
    .map(({ claim }) => claim);
}

/** For each claim, the next one with a higher term. Without a term, only the order of lines can tell. */
function successorsOf(
  claims: readonly LeaderClaim[],
  { isOrdered }: Course,
): readonly (LeaderClaim | null)[] {
  const later: LeaderClaim[] = [];
  return claims
    .toReversed()
    .map((claim) => {
      const { term } = claim;
      if (term === null && !isOrdered) return null;
      while ((later.at(-1)?.term ?? Infinity) <= (term ?? -1)) later.pop();
      const successor = later.at(-1) ?? null;
      later.push(claim);
      return successor;
    })
    .toReversed();
}

/** A guessed line counts as the end only if it says so itself, and if the node leads no more after it. */
export function confirmedLeadershipEnd({ end, actsAfterEnd }: LeaderClaim): LeaderClaim["end"] {
  if (end?.how === "steppedDown" && end.at.log.hidesStarts === true) return null;
  // The user may have described a line that a leader prints, too.
  if (end?.how === "steppedDown" && actsAfterEnd === true && isGuessedOrTaught(end.at)) return null;
  if (end?.at.isGuess !== true) return end;
  return end.how === "movedOn" || actsAfterEnd === true ? null : end;
}

function endOf(
  claim: LeaderClaim,
  successor: LeaderClaim | null,
  isLast: boolean,
  course: Course,
): LeadershipEnd {
  const { term, lost, first, basis } = claim;
  const end = confirmedLeadershipEnd(claim);
  if (basis === "namedByOthers" && end === null && lost !== undefined) {
    // If the only line about the leader is that of its loss, it must not seem to have led from then on.
    if (successor === null || lost.position === first.position)
      return { kind: "lost", time: lost.at.time };
  }
  if (successor === null) {
    if (end !== null) return { kind: end.how, time: end.at.time };
    if (claim.end !== null) return { kind: "unclear" };
    const { stood, isOrdered } = course;
    const wentOn =
      term === null ? isOrdered && stood.position > claim.last.position : stood.term > term;
    return isLast && !wentOn ? openEndOf(claim, course) : { kind: "unknown" };
  }
  const next = claim.mayBeOlder || successor.mayBeOlder ? null : successor.first.at.time;
  // By a wrong clock, the successor may seem to come first.
  const time = next !== null && next < (first.at.time ?? 0) ? null : next;
  // A clock of whole seconds does not show what came first within a second.
  const isSameSecond =
    time !== null &&
    end?.how !== "restarted" &&
    Math.floor((end?.at.time ?? NaN) / 1000) * 1000 === time;
  if (
    end !== null &&
    (!course.isOrdered || end.position <= successor.first.position || isSameSecond)
  ) {
    // The later term of a node that moved on may be that of its successor.
    const isSame = (termOf(end.at) ?? -1) >= (successor.term ?? Infinity);
    if (end.how !== "movedOn" || (!isSame && end.at.time !== null)) {
      return { kind: end.how, time: end.at.time };
    }
  }
  if (successor.leader === claim.leader) {
    const isNew = successor.basis === "win" || (term !== null && successor.term !== null);
    return isNew ? { kind: "reelected", time } : { kind: "unclear" };
  }
  const afterwards = time === next ? afterReplacementOf(claim, successor, course) : null;
  return { kind: "replaced", time, afterwards };
}

/** The last leader leads on only if no later line speaks against it, or could do so without being understood. */
function openEndOf(
  { leader, term, basis, first, last }: LeaderClaim,
  course: Course,
): LeadershipEnd {
  if (term !== null && course.highest > term) return { kind: "unclear" };
  const crashes = [...programCrashesIn(last.at.log).values()];
  const own = statementAtLine(last.at.log, last.at.line)?.statement.source;
  const mayHaveCrashed =
    basis !== "namedByOthers" &&
    crashes.some(({ line, source }) => line > last.at.line && (source === "" || source === own));
  if (mayHaveCrashed) return { kind: "unclear" };
  const isCurrent = (at: NodeStatement) => (termNamedIn(at) ?? Infinity) >= (term ?? 0);
  // Of a leader that has printed its leadership itself, such a line is already the end.
  const retreat = basis === "namedByOthers" ? course.retreats.get(leader) : undefined;
  const hasRetreated =
    retreat !== undefined && retreat.position > last.position && isCurrent(retreat.at);
  const isMissed = course.leaderless !== null && isCurrent(course.leaderless);
  if (course.isOrdered && (hasRetreated || isMissed)) return { kind: "unclear" };
  const isOfStudent = first.at.isGuess || first.at.log.forms.length > 0;
  const isUnread = isOfStudent && course.logs.some((log) => lineCountsOf(log).missed > 0);
  return { kind: isUnread ? "unread" : "leadsOn" };
}

function afterReplacementOf(
  claim: LeaderClaim,
  { first }: LeaderClaim,
  course: Course,
): ReplacedLeaderOutcome | null {
  if (!course.isOrdered || claim.basis === "namedByOthers") return null;
  const { last } = claim;
  const end = confirmedLeadershipEnd(claim);
  const isLater = ({ time }: NodeStatement) => {
    return time !== null && first.at.time !== null && time - first.at.time >= course.blur;
  };
  if (end?.how === "restarted") return { kind: "restarted", time: end.at.time };
  if (end !== null && end.how !== "movedOn" && isLater(end.at)) {
    return { kind: end.how, time: end.at.time };
  }
  // A guessed line without a term may belong to a later leadership.
  if (isLater(last.at) && (!last.at.isGuess || termOf(last.at) !== null)) {
    return { kind: "ledOn", time: last.at.time };
  }
  return null;
}
