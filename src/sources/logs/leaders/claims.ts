import { addToGroup, getOrInsert, grouped } from "../../../platform/index.ts";
import type { Millis, Term } from "../../../raft/index.ts";
import {
  leaderNamedIn,
  statementsInStep,
  termOf,
  type NodeStatement,
} from "../runs/node-statement.ts";
import type { FormerLeader } from "../lines/statement.ts";
import { basisRanks, beliefIn } from "./belief.ts";
import type { ClaimDoubt, LeaderClaim, NumberedStatement, OwnEnd } from "./leader-claim.ts";

export interface WeighedClaims {
  /** The leaderships, in the order of their first lines. */
  readonly believed: readonly LeaderClaim[];
  readonly doubts: readonly ClaimDoubt[];
  /** The lines of the claims that are not believed. */
  readonly unused: readonly NodeStatement[];
}

/** Several rules ask for the claims of one cluster. In a long log, each copy would take many megabytes. */
const knownClaims = new WeakMap<readonly NodeStatement[], WeighedClaims>();

/** Finds the leaderships of a cluster, in the order of their first lines. */
export function* claimsIn(
  statements: readonly NodeStatement[],
): Generator<void, readonly LeaderClaim[]> {
  return (yield* weighedClaimsIn(statements)).believed;
}

/** Finds the claims of a cluster. A weak claim is not believed if better lines contradict it. */
export function* weighedClaimsIn(
  statements: readonly NodeStatement[],
): Generator<void, WeighedClaims> {
  const known = knownClaims.get(statements);
  if (known !== undefined) return known;
  const claims = new Claims();
  for (const [place, at] of statements.entries()) {
    claims.take({ at, place });
    if (place % statementsInStep === statementsInStep - 1) yield;
  }
  const beliefs = grouped(claims.all, beliefIn(claims.all));
  const doubted = beliefs.get("doubted") ?? [];
  const found: WeighedClaims = {
    believed: (beliefs.get("believed") ?? []).toSorted((a, b) => a.first.place - b.first.place),
    doubts: [
      ...doubted.map(({ leader: node, term, first: step }): ClaimDoubt => {
        return { kind: "leader", node, term, step };
      }),
      ...claims.doubts.values(),
    ],
    unused: [...doubted, ...(beliefs.get("explained") ?? [])].flatMap(
      (claim) => claims.guessedLines.get(claim) ?? [],
    ),
  };
  knownClaims.set(statements, found);
  return found;
}

interface NodeState {
  /** The election that the node has started and not yet won. */
  election: { term: Term | null; readonly hasStood: boolean; time: Millis | null } | null;
  /** The highest term that the node has printed as its own; null if there is none. */
  term: Term | null;
  /** The node's last leadership. */
  claim: LeaderClaim | null;
  /** The leadership of another node that this node has named last. */
  heard?: LeaderClaim | undefined;
  /** The last vote for the node that has no term. */
  vote?: NumberedStatement;
}

/** Other threads of a candidate may print their lines this long after its win. */
const lateMillis = 100;
/** A winner gets its votes within this time, also from a slow disk or over the tester's unreliable network. */
export const timeToWin = 3_000;

class Claims {
  readonly all: LeaderClaim[] = [];
  /** At most one for each node between two claims. */
  readonly doubts = new Map<string, ClaimDoubt>();
  /** The lines of the claims that may turn out not to be believed. */
  readonly guessedLines = new Map<LeaderClaim, NodeStatement[]>();
  readonly #nodes = new Map<string, NodeState>();
  /** The claims with a known term, by leader and then by term. */
  readonly #byTerm = new Map<string, Map<Term | null, LeaderClaim>>();
  /** The last claim of each leader. */
  readonly #byLeader = new Map<string, LeaderClaim>();

  take(step: NumberedStatement): void {
    const { at } = step;
    const { said } = at;
    const node = this.#stateOf(at.node);
    const term = termOf(at);
    if (said.former !== undefined) this.#recall(node, said.former, step);
    if (said.kind === "leads") this.#lead(node, step, "win");
    else if (said.kind === "actsAsLeader") this.#lead(node, step, "leaderWork");
    else {
      // Only a leader can lose its majority. The log may begin after its win.
      if (said.kind === "losesQuorum" && node.claim === null) this.#lead(node, step, "leaderWork");
      if (isLate(at, node.claim)) return;
      if (node.claim !== null) noteEnd(node.claim, step);
      this.#campaign(node, step);
      const leader = leaderNamedIn(at);
      if (leader !== null) {
        node.heard = this.#hear(leader, step);
        if (node.heard !== undefined) node.heard.lost = undefined;
        if (said.kind === "knowsLeader") this.#noteLine(node.heard, at);
      }
    }
    if (said.kind === "actsAsLeader" && said.heir !== undefined && node.claim !== null) {
      node.claim.heir = said.heir;
    }
    if (term !== null) node.term = Math.max(term, node.term ?? 0);
  }

  #noteLine(claim: LeaderClaim | undefined, at: NodeStatement): void {
    if (claim === undefined || claim.basis === "win" || !at.isGuess) return;
    addToGroup(this.guessedLines, claim, at);
  }

  #doubt(kind: ClaimDoubt["kind"], node: string, step: NumberedStatement): void {
    getOrInsert(this.doubts, `${this.all.length} ${node}`, () => ({
      kind,
      node,
      term: null,
      step,
    }));
  }

  #stateOf(name: string): NodeState {
    return getOrInsert(this.#nodes, name, () => ({ election: null, term: null, claim: null }));
  }

  #termsOf(leader: string): Map<Term | null, LeaderClaim> {
    return getOrInsert(this.#byTerm, leader, () => new Map());
  }

  /** Follows the term of an election. Some programs print the start before they increment the term. */
  #campaign(node: NodeState, step: NumberedStatement): void {
    const { at } = step;
    const { said } = at;
    if (said.kind === "stands") node.election = { term: termOf(at), hasStood: true, time: at.time };
    else if (said.kind === "starts") node.election = null;
    // A follower cannot win. If it does, the line of its next election is missing.
    else if (said.kind === "follows" && !at.isGuess) node.election = null;
    else if (said.kind === "counts") raise(node, said.term ?? at.ownTerm, at.time);
    else if (said.kind === "votes") raise(this.#stateOf(said.candidate), termOf(at), at.time);
    if (said.kind === "votes" && termOf(at) === null) this.#stateOf(said.candidate).vote = step;
  }

  #lead(node: NodeState, step: NumberedStatement, basis: "win" | "leaderWork"): void {
    const printed = termOf(step.at);
    const { election } = node;
    // Long after its election, a win is that of a later one, whose lines are missing.
    const age = (step.at.time ?? 0) - (election?.time ?? Infinity);
    const newest = this.all.at(-1);
    const isNewer =
      newest?.term == null
        ? (newest?.first.at.time ?? 0) > (election?.time ?? Infinity)
        : newest.term > (election?.term ?? 0);
    const isAnnounced = newest !== undefined && announces(newest, step);
    const isOvertaken = age > 3 * lateMillis && isNewer && !isAnnounced;
    const isOver = age > timeToWin || isOvertaken;
    if (election !== null && printed === null && basis === "win" && isOver) election.term = null;
    // A leader's term never goes back. Such a line shows the term of an entry or of a message.
    const isOlder = (printed ?? Infinity) < (node.claim?.term ?? 0) && node.claim?.end === null;
    if (isOlder && basis === "leaderWork" && step.at.isGuess) return;
    // Nobody is elected in term 0: such a candidate has printed its term before the increment.
    const term = printed ?? (election?.term === 0 ? null : (election?.term ?? null));
    const wasElected = election !== null && (election.term ?? term) === term;
    const known =
      this.#continued(node, step.at, term, basis) ??
      (isAnnounced ? this.#renamed(newest, step.at.node, term) : null);
    if (basis === "win" || wasElected) node.election = null;
    if (known === null) {
      const hasLedOn = node.claim?.end === null || (term ?? 0) <= (node.term ?? -1);
      const mayBeStale = node.claim !== null && !wasElected && hasLedOn;
      if (node.claim?.end === null) node.claim.end = endAt(step, "movedOn");
      node.claim = this.#add(step.at.node, term, basis, step);
      Object.assign(node.claim, { isTermPrinted: printed !== null, wasElected, mayBeStale });
      if (age > 3 * lateMillis && basis === "win") node.claim.isLateWin = true;
      if (isOvertaken && term === null) node.claim.mayBeOlder = true;
      this.#noteLine(node.claim, step.at);
      return;
    }
    if (printed === null) this.#doubtSameLeadership(known, step, basis);
    // A vote so long after the win is of a later election.
    const sinceWin = node.vote === undefined ? 0 : millisBetween(known.first, node.vote);
    if (printed === null && sinceWin > timeToWin) this.#doubt("leader", known.leader, step);
    if (basisRanks[basis] > basisRanks[known.basis]) {
      if (known.basis === "namedByOthers" && node.claim?.end === null) {
        node.claim.end = endAt(step, "movedOn");
      }
      if (known.basis === "namedByOthers") node.claim = known;
      Object.assign(known, { basis, first: step, wasElected: wasElected || known.wasElected });
    }
    if (printed !== null) this.#setTerm(known, printed, true);
    this.#noteLine(known, step.at);
    // A line that was read as the end is refuted if the leader works on, long after it.
    const pause = (step.at.time ?? 0) - (known.end?.at.time ?? Infinity);
    const isRefuted = printed !== null && known.end?.at.isGuess === true && pause > 10 * lateMillis;
    if (isRefuted && known === node.claim) known.end = null;
    if (known.end === null) known.last = step;
    const isAtOnce = step.at.time !== null && Math.abs(pause) < lateMillis;
    known.actsAfterEnd = known.end !== null && (known.actsAfterEnd === true || !isAtOnce);
  }

  /** A line without a term is taken for the leadership before it. Long after that one, it may be of a new one. */
  #doubtSameLeadership(
    known: LeaderClaim,
    step: NumberedStatement,
    basis: "win" | "leaderWork",
  ): void {
    const isWinAgain = basis === "win" && known.basis === "win";
    const before = isWinAgain ? (known.end ?? known.last) : known.end;
    if (before === null || millisBetween(before, step) < (step.at.isGuess ? 3 : 1) * lateMillis)
      return;
    this.#doubt(isWinAgain ? "secondWin" : "leader", known.leader, step);
  }

  /** The leadership that a line of the leader belongs to; null if the line begins a new one. */
  #continued(
    { claim, election, vote }: NodeState,
    at: NodeStatement,
    term: Term | null,
    basis: "win" | "leaderWork",
  ): LeaderClaim | null {
    const hasStood = election?.hasStood === true;
    const same = term === null ? undefined : this.#termsOf(at.node).get(term);
    // A node that stands for a term again, after it has led in it, belongs to another run.
    if (same !== undefined) return same.end !== null && hasStood && basis === "win" ? null : same;
    if (claim === null || hasStood) return null;
    const isNewest = claim === this.all.at(-1);
    if (term !== null) {
      // The first lines of a leader may show the term that its win did not print.
      const isOpen = claim.end === null && !claim.isTermPrinted;
      const isNext = claim.term === null || (claim.last === claim.first && term === claim.term + 1);
      // A win may be printed in two lines, and only the second has the term.
      const isSoon = (at.time ?? 0) - (claim.first.at.time ?? Infinity) <= 10 * lateMillis;
      return isOpen && isNext && (basis === "leaderWork" || (isNewest && isSoon)) ? claim : null;
    }
    // A node that has led for a while gets no vote and does not win. So it has stood again, in an unread line.
    const isLongAfter = ({ time }: NodeStatement) =>
      (time ?? 0) - (claim.first.at.time ?? Infinity) >= 3 * lateMillis;
    const hasStoodAgain =
      (vote !== undefined && isLongAfter(vote.at)) ||
      (claim.basis === "leaderWork" && isLongAfter(at));
    if (basis === "win") return claim.end === null && isNewest && !hasStoodAgain ? claim : null;
    // A thread may send one more heartbeat after the node has stepped down.
    return claim.end === null || isNewest || claim.basis === "win" ? claim : null;
  }

  /** Gives the leadership that a follower has announced to the node that wins it. */
  #renamed(claim: LeaderClaim, leader: string, term: Term | null): LeaderClaim {
    this.#byLeader.set(leader, Object.assign(claim, { leader, alias: claim.leader }));
    if (term !== null) this.#setTerm(claim, term, false);
    return claim;
  }

  /** Returns the leadership that the line is about; undefined if that is unknown. */
  #hear(leader: string, step: NumberedStatement): LeaderClaim | undefined {
    const { said } = step.at;
    const term = ("term" in said ? said.term : null) ?? step.at.ownTerm;
    const newest = this.all.at(-1);
    if (term === null || term === 0) {
      if (newest?.leader === leader) return newest;
      // Without a term, the line may be about any leadership that the leader has printed itself.
      const own = this.#stateOf(leader).claim;
      if (own?.end != null && millisBetween(own.end, step) >= 10 * lateMillis) {
        this.#doubt("leader", leader, step);
      }
      if (own !== null) return undefined;
      if (newest !== undefined && takesAlias(newest, leader, said.isNickname === true))
        return newest;
      return this.#add(leader, null, "namedByOthers", step);
    }
    const known = this.#termsOf(leader).get(term);
    if (known !== undefined) return known;
    // A follower may hear of a leader that has just stepped down for a later term.
    const isGoing = (newest?.end ?? newest?.lost) === undefined;
    const endedLater = newest?.end != null && (termOf(newest.end.at) ?? 0) > term;
    if (newest?.leader !== leader || newest.term !== null || !(isGoing || endedLater)) {
      const { election, claim } = this.#stateOf(leader);
      const isOfMessage = "term" in said && said.term !== null;
      const mayBeStale = (claim?.term ?? 0) > term || (newest?.leader === leader && !isOfMessage);
      const wasElected = election?.term === term && isOfMessage;
      return Object.assign(this.#add(leader, term, "namedByOthers", step), {
        wasElected,
        mayBeStale,
      });
    }
    this.#setTerm(newest, term, false);
    return newest;
  }

  /** Reads who has led until this line. The log may begin after the win. */
  #recall(node: NodeState, { leader, term, why }: FormerLeader, step: NumberedStatement): void {
    const name = leader ?? step.at.node;
    const known = term === null ? this.#byLeader.get(name) : this.#termsOf(name).get(term);
    if (leader === null) {
      if (known !== undefined && term === null)
        this.#doubtSameLeadership(known, step, "leaderWork");
      const claim = known ?? this.#add(name, term, "leaderWork", step);
      if (node.claim?.end !== null) node.claim = claim;
      if (claim.end === null && why !== undefined) claim.why = why;
      claim.end ??= endAt(step, "steppedDown");
      return;
    }
    const { heard } = node;
    const newest = this.all.at(-1);
    // A node that was cut off may name its old leader after the others have elected a new one.
    const isUpToDate =
      newest === undefined || newest === heard || (newest.end ?? newest.lost) !== undefined;
    const isHeard =
      heard !== undefined && (heard.leader === name || takesAlias(heard, name, false));
    const isAgain =
      term === null && heard !== undefined && known?.basis === "namedByOthers" && isUpToDate;
    let claim = isHeard && term === null ? heard : isAgain ? undefined : known;
    if (claim === undefined && isUpToDate) claim = this.#add(name, term, "namedByOthers", step);
    if (claim !== undefined) claim.lost ??= step;
    node.heard = claim;
  }

  #add(
    leader: string,
    term: Term | null,
    basis: LeaderClaim["basis"],
    first: NumberedStatement,
  ): LeaderClaim {
    const claim: LeaderClaim = {
      leader,
      term,
      isTermPrinted: term !== null,
      basis,
      first,
      last: first,
      wasElected: false,
      mayBeStale: false,
      end: null,
    };
    this.all.push(claim);
    this.#byLeader.set(leader, claim);
    if (term !== null) this.#termsOf(leader).set(term, claim);
    return claim;
  }

  #setTerm(claim: LeaderClaim, term: Term, isPrinted: boolean): void {
    if (claim.term !== term) {
      this.#termsOf(claim.leader).delete(claim.term);
      this.#termsOf(claim.leader).set(term, claim);
    }
    claim.term = term;
    claim.isTermPrinted = isPrinted;
  }
}

/**
 * True if a line may mean this leader by another name, as Consul has a host name and an address for each node.
 * Two addresses can be compared, and so can two nicknames.
 */
function takesAlias(claim: LeaderClaim, name: string, isNickname: boolean): boolean {
  if (claim.alias === name) return true;
  const areOfOneKind =
    (claim.first.at.said.isNickname === true) === isNickname ||
    (name.includes(":") && claim.leader.includes(":"));
  const isOpen = claim.end === null && claim.lost === undefined && claim.alias === undefined;
  if (isOpen && !areOfOneKind) claim.alias = name;
  return claim.alias === name;
}

/** A follower may name the winner in the moment of the win, also by its host while the winner has only its address. */
function announces(
  { basis, leader, term, first, lost, alias }: LeaderClaim,
  win: NumberedStatement,
): boolean {
  const { node, said, time } = win.at;
  const isByHost =
    basis === "namedByOthers" && first.at.said.isNickname === true && !leader.includes(":");
  const isByAddress = said.kind === "leads" && node.includes(":") && (alias ?? node) === node;
  const isSameMoment = time !== null && Math.abs(millisBetween(first, win)) < 10 * lateMillis;
  const isByName =
    basis === "namedByOthers" && said.kind === "leads" && leader === node && term === null;
  return (isByName || (isByHost && isByAddress)) && isSameMoment && lost === undefined;
}

/** 0 if one of the lines has no time. */
function millisBetween({ at: one }: NumberedStatement, { at: other }: NumberedStatement): number {
  return one.time === null || other.time === null ? 0 : other.time - one.time;
}

/** Names each field, because an object that begins with a spread takes several times the memory. */
function endAt({ at, place }: NumberedStatement, how: OwnEnd): LeaderClaim["end"] {
  return { at, place, how };
}

/** Notes that a node gets a vote in this term. */
function raise(node: NodeState, term: Term | null, time: Millis | null): void {
  // A vote may arrive after the win, or after the node has gone on.
  if (term === null || term < (node.term ?? 0) || term <= (node.claim?.term ?? -1)) return;
  if (node.election === null) {
    if (node.claim?.end !== null || node.claim.term !== null)
      node.election = { term, hasStood: false, time };
  } else Object.assign(node.election, { term: Math.max(term, node.election.term ?? 0), time });
}

/** True for a request for votes that is printed after the win. It starts no new election. */
function isLate(at: NodeStatement, claim: LeaderClaim | null): boolean {
  if (at.said.kind !== "stands" || !at.isGuess || claim?.end !== null) return false;
  const [term, won] = [termOf(at), claim.first.at.time];
  if (at.time !== null && won !== null && at.time - won >= lateMillis) return false;
  return term === null ? at.time !== null : term === claim.term;
}

function noteEnd(claim: LeaderClaim, step: NumberedStatement): void {
  const { at } = step;
  if (claim.end === null) {
    const how = endIn(at, claim.term);
    if (how !== null) claim.end = endAt(step, how);
    return;
  }
  // While etcd starts, it says that it becomes a follower in its old term. It has not stepped down.
  const before = claim.end.at;
  const isSoon = (at.time ?? Infinity) - (before.time ?? 0) < lateMillis;
  const isOfStart = at.said.kind === "starts" && !at.isGuess && isSoon && termOf(before) !== null;
  if (isOfStart && claim.end.how === "steppedDown") claim.end = endAt(step, "restarted");
}

/** How a line of a leader ends its leadership of the term `led`; null if it does not. */
function endIn(at: NodeStatement, led: Term | null): OwnEnd | null {
  const { said } = at;
  const term = termOf(at);
  const isLater = term !== null && led !== null && term > led;
  const isOlder = term !== null && led !== null && term < led;
  switch (said.kind) {
    case "starts":
      return "restarted";
    case "stops":
      return "stopped";
    case "losesQuorum":
      return "lostMajority";
    case "follows":
      if (term === 0 && !at.isGuess) return "restarted";
      return isOlder ? null : "steppedDown";
    case "stands":
      return isLater || term === null || led === null ? "movedOn" : null;
    case "votes":
      return isLater || (term === null && said.candidate !== at.node) ? "movedOn" : null;
    default:
      return isLater ? "movedOn" : null;
  }
}
