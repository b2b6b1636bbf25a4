import { addToGroup, getOrInsert } from "../../../platform/index.ts";
import type { Millis, Term } from "../../../raft/index.ts";
import {
  hasOnlyWarnings,
  leaderNamedIn,
  statementsPerStep,
  termNamedIn,
  termOf,
  type NodeStatement,
} from "../runs/node-statement.ts";
import { createAliasLookup } from "../runs/possible-aliases.ts";
import type { FormerLeader, TakeoverReason } from "../lines/statement.ts";
import type {
  LeaderClaim,
  MissingLeaderHint,
  NumberedStatement,
  SelfReportedEndKind,
} from "./leader-claim.ts";

export interface ClassifiedLeaderClaims {
  /** The leaderships, in the order of their first lines. */
  readonly confirmed: readonly LeaderClaim[];
  /** The lines that show a leader, but fit no leadership. */
  readonly doubts: readonly MissingLeaderHint[];
  /** The guessed lines of the claims that are not confirmed. */
  readonly unused: readonly NodeStatement[];
}

/** Several rules ask for the claims of one cluster. In a long log, each copy would take many megabytes. */
const knownClaims = new WeakMap<readonly NodeStatement[], ClassifiedLeaderClaims>();

/** Finds the leaderships of a cluster, in the order of their first lines. */
export function* findLeaderClaims(
  statements: readonly NodeStatement[],
): Generator<void, readonly LeaderClaim[]> {
  return (yield* classifyLeaderClaims(statements)).confirmed;
}

/** Finds the claims of a cluster. A claim that is too weak for a leadership shows that one may be missing. */
export function* classifyLeaderClaims(
  statements: readonly NodeStatement[],
): Generator<void, ClassifiedLeaderClaims> {
  const known = knownClaims.get(statements);
  if (known !== undefined) return known;
  const claims = new Claims();
  for (const [position, at] of statements.entries()) {
    claims.take({ at, position });
    if (position % statementsPerStep === statementsPerStep - 1) yield;
  }
  const isConfirmed = isConfirmedAmong(claims.all);
  const twice = possibleDuplicateClaims(claims.all, statements);
  const stale = new Set(
    claims.all.filter((claim, at) => mayHaveLedBefore(claim, claims.all[at - 1])),
  );
  const byVerdict = Map.groupBy(
    claims.all,
    (claim) => isConfirmed(claim) && !twice.has(claim) && !stale.has(claim),
  );
  const weak = byVerdict.get(false) ?? [];
  const doubts = weak.map(({ leader: node, term, first: step }): MissingLeaderHint => {
    return { kind: "leader", node, terms: term === null ? null : { from: term, to: term }, step };
  });
  const [first] = statements;
  if (first !== undefined && claims.all.length > 0 && hasOnlyWarnings(statements))
    doubts.push({ kind: "level", terms: null, step: { at: first, position: -1 } });
  const found: ClassifiedLeaderClaims = {
    confirmed: (byVerdict.get(true) ?? []).toSorted((a, b) => a.first.position - b.first.position),
    doubts: [...doubts, ...claims.doubts.values()],
    unused: weak.flatMap((claim) => claims.guessedLines.get(claim) ?? []),
  };
  knownClaims.set(statements, found);
  return found;
}

/** Two lines that one event causes, in different threads, are at most this far apart. */
const sameEvent = 100;
/** A line this long after another one may be of a later election. */
const minTimeoutMillis = 300;
/** All nodes have told of a change of leader within this time. */
const sameChange = 1_000;
/** A winner gets its votes within this time, also from a slow disk or over the tester's unreliable network. */
export const maxElectionMillis = 3_000;

const basisRanks = { namedByOthers: 0, leaderWork: 1, win: 2 } as const;

/**
 * A node often prints its old role with a new term, just before it steps down; and a follower may print its old
 * term with its new leader. So a claim without a win is weighed against the others.
 */
function isConfirmedAmong(claims: readonly LeaderClaim[]): (claim: LeaderClaim) => boolean {
  const wins = claims.filter(({ basis }) => basis === "win");
  const logsWithWins = new Set(wins.map(({ first }) => first.at.log));
  const firstWin = wins[0]?.first;
  const best = new Map<Term | null, number>();
  for (const { term, basis } of claims) {
    if (term !== null) best.set(term, Math.max(basisRanks[basis], best.get(term) ?? 0));
  }
  return ({ basis, term, first, last, wasElected }) => {
    const { isGuess, log } = first.at;
    if (basis === "win" || (basis === "leaderWork" && !isGuess)) return true;
    if (basisRanks[basis] < (best.get(term) ?? 0)) return false;
    if (!isGuess || firstWin === undefined) return true;
    // The log may begin after a win. Later, a program that prints its wins would have printed this one.
    const isBeforeAllWins = log === firstWin.at.log && first.position < firstWin.position;
    const worksLong = millisBetween(first, last) >= minTimeoutMillis;
    const printsNoWins = basis === "leaderWork" && !logsWithWins.has(log);
    return isBeforeAllWins || (term !== null && (wasElected || worksLong || printsNoWins));
  };
}

/** A paused leader gives up long after its successor has won. If no other line shows it, its position is unknown. */
function mayHaveLedBefore(
  { term, first, end }: LeaderClaim,
  newest: LeaderClaim | undefined,
): boolean {
  if (newest === undefined || term !== null || first.position !== end?.position) return false;
  return newest.basis !== "namedByOthers" && (newest.end?.position ?? Infinity) > first.position;
}

/** One node may lead under its address and under the name of its file. Returns the claims of one of the names. */
function possibleDuplicateClaims(
  claims: readonly LeaderClaim[],
  statements: readonly NodeStatement[],
): ReadonlySet<LeaderClaim> {
  const heard = claims.filter(({ basis }) => basis === "namedByOthers");
  if (heard.length === 0) return new Set();
  // A single file of warnings may be merged from all nodes, so nothing shows who gives up in it.
  const writer = statements[0]?.node;
  const mayBeMerged =
    hasOnlyWarnings(statements) && statements.every(({ node }) => node === writer);
  if (mayBeMerged) return new Set(claims.filter(({ leader }) => leader === writer));
  const aliasesOf = createAliasLookup(statements);
  const leaders = new Set(claims.map(({ leader }) => leader));
  return new Set(heard.filter(({ leader }) => aliasesOf(leader).some((node) => leaders.has(node))));
}

interface NodeState {
  /** The election that the node has started, or in which it got a vote, and that it has not yet won. */
  election?: { term: Term | null; hasStood: boolean; step: NumberedStatement } | undefined;
  /** The last leadership that the node's own lines show. */
  claim: LeaderClaim | null;
  /** Its last leadership in each term, by the lines of any node. The key null has the last one of all. */
  readonly byTerm: Map<Term | null, LeaderClaim>;
  /** The last vote for the node that has no term. */
  vote?: NumberedStatement;
  previous?: NumberedStatement;
  takeover?: { readonly why: TakeoverReason; readonly step: NumberedStatement };
}

type OwnBasis = "win" | "leaderWork";

class Claims {
  readonly all: LeaderClaim[] = [];
  /** At most one for each node between two claims. */
  readonly doubts = new Map<string, MissingLeaderHint>();
  /** The lines of the claims that may turn out not to be confirmed. */
  readonly guessedLines = new Map<LeaderClaim, NodeStatement[]>();
  readonly #nodes = new Map<string, NodeState>();

  take(step: NumberedStatement): void {
    const { at } = step;
    const { said } = at;
    const node = this.#stateOf(at.node);
    if (said.former !== undefined) this.#takeFormer(node, said.former, step);
    // Only a leader can lose its majority. The log may begin after its win.
    if (said.kind === "losesQuorum" && node.claim === null) {
      node.claim = node.byTerm.get(null) ?? null;
      if (node.claim === null) this.#lead(node, step, "leaderWork");
    }
    if (said.kind === "takesOver") node.takeover = { why: said.why, step };
    let claim: LeaderClaim | undefined;
    if (said.kind === "leads") claim = this.#lead(node, step, "win");
    else if (said.kind === "actsAsLeader") {
      claim = this.#lead(node, step, "leaderWork");
      if (claim !== undefined && said.handsOverTo !== undefined)
        claim.handsOverTo = said.handsOverTo;
    } else if (!isLateRequest(step, node.claim)) {
      if (node.claim !== null) noteEnd(node.claim, step, node.previous);
      this.#followElection(node, step);
      const leader = leaderNamedIn(at);
      if (leader !== null) claim = this.#takeNamedLeader(leader, step);
      if (claim !== undefined) claim.lost = undefined;
    }
    node.previous = step;
    if (claim !== undefined && claim.basis !== "win" && at.isGuess) {
      addToGroup(this.guessedLines, claim, at);
    }
  }

  #doubt(kind: MissingLeaderHint["kind"], node: string, step: NumberedStatement): void {
    const key = `${this.all.length} ${node}`;
    if (!this.doubts.has(key)) this.doubts.set(key, { kind, node, terms: null, step });
  }

  #stateOf(name: string): NodeState {
    return getOrInsert(this.#nodes, name, () => ({ claim: null, byTerm: new Map() }));
  }

  /** Follows the term of an election. Some programs print the start before they increment the term. */
  #followElection(node: NodeState, step: NumberedStatement): void {
    const { said, isGuess } = step.at;
    const term = termNamedIn(step.at);
    if (said.kind === "stands") node.election = { term, hasStood: true, step };
    // A follower cannot win. If it does, the line of its next election is missing.
    if (said.kind === "starts" || (said.kind === "follows" && !isGuess)) node.election = undefined;
    if (said.kind !== "votes" && said.kind !== "counts") return;
    const candidate = said.kind === "votes" ? this.#stateOf(said.candidate) : node;
    const { election, claim } = candidate;
    if (term === null && said.kind === "votes") candidate.vote = step;
    const leadsInUnknownTerm = election === undefined && claim?.end === null && claim.term === null;
    // A vote may arrive after the win.
    if (term === null || term <= (claim?.term ?? -1) || leadsInUnknownTerm) return;
    const hasStood = election?.hasStood === true;
    candidate.election = { term: Math.max(term, election?.term ?? 0), hasStood, step };
  }

  /** Takes a line in which the node wins or acts as leader, and returns its leadership. */
  #lead(node: NodeState, step: NumberedStatement, basis: OwnBasis): LeaderClaim | undefined {
    const { election, takeover, claim: before } = node;
    const printed = termOf(step.at);
    // A leader's term never goes back. Such a line shows the term of an entry or of a message.
    const isOlder = before?.end === null && (printed ?? Infinity) < (before.term ?? 0);
    if (isOlder && basis === "leaderWork" && step.at.isGuess) return undefined;
    const age = election && basis === "win" ? millisBetween(election.step, step) : 0;
    // Nobody is elected in term 0. Long after its election, a win is that of a later one, whose lines are missing.
    const term = printed ?? (age > maxElectionMillis ? null : election?.term || null);
    const wasElected = election !== undefined && (election.term ?? term) === term;
    const newest = this.all.at(-1);
    const known =
      this.#continued(node, step, term, basis) ??
      announcedBy(newest, step) ??
      (basis === "leaderWork" && election === undefined ? justNamed(newest, step) : null);
    const claim = known ?? this.#add(step.at.node, term, basis, step);
    if (known === null) {
      claim.isLateWin = age > minTimeoutMillis;
      const isOvertaken = (newest?.first.position ?? 0) > (election?.step.position ?? Infinity);
      claim.mayBeOlder = claim.isLateWin && isOvertaken && term === null;
    } else if (printed === null) this.#doubtIfLongAfter(known, step, basis);
    if (known === null || claim.basis === "namedByOthers") {
      if (before?.end === null) before.end = endAt(step, "movedOn");
      node.claim = Object.assign(claim, { leader: step.at.node, isTermPrinted: false });
      node.byTerm.set(null, claim);
      if (term !== null) this.#setTerm(claim, term);
    }
    if (printed !== null) this.#setTerm(Object.assign(claim, { isTermPrinted: true }), printed);
    if (basisRanks[basis] > basisRanks[claim.basis]) Object.assign(claim, { basis, first: step });
    if (basis === "win" || wasElected) node.election = undefined;
    if (takeover && millisBetween(takeover.step, step) < maxElectionMillis)
      claim.takeover = takeover.why;
    claim.wasElected ||= wasElected;
    if (claim.end === null) claim.last = step;
    else claim.actsAfterEnd = true;
    return claim;
  }

  /** The leadership that a line of the leader belongs to; null if the line begins a new one. */
  #continued(
    { claim, election, vote, byTerm }: NodeState,
    step: NumberedStatement,
    term: Term | null,
    basis: OwnBasis,
  ): LeaderClaim | null {
    const hasStood = election?.hasStood === true;
    const same = term === null ? undefined : byTerm.get(term);
    // A node that stands for a term again, after it has led in it, belongs to another run.
    if (same !== undefined) return same.end !== null && hasStood ? null : same;
    if (claim === null || hasStood) return null;
    const isLongAfter = (later = claim.first) =>
      millisBetween(claim.first, later) >= minTimeoutMillis;
    if (term !== null) {
      // A later line may show the term that the win did not print, or that the candidate had not yet raised.
      const lacksThisTerm = !claim.isTermPrinted && term <= (claim.term ?? term) + 1;
      const isNewWin = basis === "win" && isLongAfter(step);
      return claim.end === null && lacksThisTerm && !isNewWin ? claim : null;
    }
    // A thread may send one more heartbeat after the node has stepped down.
    if (basis === "leaderWork") return claim;
    // A node that has led for a while gets no vote and does not win. So it has stood again, in an unread line.
    const hasStoodAgain = isLongAfter(vote) || (claim.basis === "leaderWork" && isLongAfter(step));
    return claim.end === null && claim === this.all.at(-1) && !hasStoodAgain ? claim : null;
  }

  /** A line without a term is taken for the leadership before it. Long after that one, it may be of a new one. */
  #doubtIfLongAfter(known: LeaderClaim, step: NumberedStatement, basis: OwnBasis): void {
    const { leader, first, last, end } = known;
    const winsAgain = basis === "win" && known.basis === "win";
    const since = winsAgain ? (end ?? last) : end;
    // The library may print whole seconds, and its program fractions.
    const leftOut = (since?.at.time ?? 1) % 1000 === 0 ? (step.at.time ?? 0) % 1000 : 0;
    if (since !== null && millisBetween(since, step) - leftOut >= minTimeoutMillis) {
      this.#doubt(winsAgain ? "secondWin" : "leader", leader, step);
    }
    const { vote = first } = this.#stateOf(leader);
    if (millisBetween(first, vote) > maxElectionMillis) this.#doubt("leader", leader, step);
  }

  /** Takes a line in which a node names its leader. Returns that leadership; undefined if it is unknown. */
  #takeNamedLeader(leader: string, step: NumberedStatement): LeaderClaim | undefined {
    const term = termNamedIn(step.at) || null;
    const newest = this.all.at(-1);
    const { election, claim: own, byTerm } = this.#stateOf(leader);
    if (term !== null) {
      if (byTerm.has(term)) return byTerm.get(term);
      if (newest?.leader === leader && newest.term === null) return this.#setTerm(newest, term);
      const wasElected = election?.term === term;
      return Object.assign(this.#add(leader, term, "namedByOthers", step), { wasElected });
    }
    if (newest?.leader === leader) {
      // The line had the leader's nickname, so any other nickname is another node.
      if (step.at.said.isNickname !== undefined) newest.alias ??= leader;
      return newest;
    }
    if (own !== null) {
      // Without a term, the line may be about any leadership that the leader has printed itself.
      if (millisBetween(own.end ?? step, step) >= sameChange) this.#doubt("leader", leader, step);
      return undefined;
    }
    // A host that is announced long after a win is the winner of another election.
    const isLate =
      newest !== undefined && newest.alias !== leader && millisBetween(newest.first, step) > 60_000;
    const isByAlias = !isLate && takesAlias(newest, leader, step.at.said.isNickname === true);
    return isByAlias ? newest : this.#add(leader, null, "namedByOthers", step);
  }

  /** Takes a line that says who has led until now. The log may begin after the win. */
  #takeFormer(node: NodeState, { leader, term, why }: FormerLeader, step: NumberedStatement): void {
    const known = this.#stateOf(leader ?? step.at.node).byTerm.get(term);
    if (leader === null) {
      if (known !== undefined && term === null) this.#doubtIfLongAfter(known, step, "leaderWork");
      node.claim = known ?? this.#add(step.at.node, term, "leaderWork", step);
      // The winner of the newer term may have won before the log begins.
      if (known === undefined && term === null && why !== undefined)
        this.#doubt("outcome", step.at.node, step);
      if (node.claim.end === null && why !== undefined) node.claim.why = why;
      node.claim.end ??= endAt(step, "steppedDown");
      return;
    }
    const newest = this.all.at(-1);
    // A node that was cut off may name its old leader after the others have elected a new one.
    const isNewestOver = newest === undefined || (newest.end ?? newest.lost) !== undefined;
    const hasLostOther = newest !== known && newest?.lost?.at.node === step.at.node;
    const hasLedAgain = term === null && known?.basis === "namedByOthers" && hasLostOther;
    let claim = hasLedAgain ? undefined : known;
    if (claim === undefined && term === null && takesAlias(newest, leader, false)) claim = newest;
    if (isNewestOver) claim ??= this.#add(leader, term, "namedByOthers", step);
    if (claim !== undefined) claim.lost ??= step;
  }

  #add(
    leader: string,
    term: Term | null,
    basis: LeaderClaim["basis"],
    first: NumberedStatement,
  ): LeaderClaim {
    const known = { leader, term, isTermPrinted: term !== null, basis, first, last: first };
    const claim: LeaderClaim = { wasElected: false, end: null, ...known };
    this.all.push(claim);
    this.#stateOf(leader).byTerm.set(null, claim).set(term, claim);
    return claim;
  }

  #setTerm(claim: LeaderClaim, term: Term): LeaderClaim {
    const { byTerm } = this.#stateOf(claim.leader);
    if (claim.term !== null) byTerm.delete(claim.term);
    byTerm.set(term, claim);
    return Object.assign(claim, { term });
  }
}

/**
 * True if a line may mean this leader by another name, as Consul has a host name and an address for each node.
 * Two addresses can be compared, and so can two nicknames.
 */
function takesAlias(claim: LeaderClaim | undefined, name: string, isNickname: boolean): boolean {
  if (claim === undefined) return false;
  const areOfOneKind =
    (claim.first.at.said.isNickname === true) === isNickname ||
    (name.includes(":") && claim.leader.includes(":"));
  if (claim.end === null && claim.lost === undefined && !areOfOneKind) claim.alias ??= name;
  return claim.alias === name;
}

/** A follower may name the winner in the moment of the win, also by its host while the winner has only its address. */
function announcedBy(claim: LeaderClaim | undefined, win: NumberedStatement): LeaderClaim | null {
  const { node, said } = win.at;
  if (claim?.basis !== "namedByOthers" || claim.term !== null || said.kind !== "leads") return null;
  const isSameChange = Math.abs(millisBetween(claim.first, win)) < sameChange;
  const isByHost = isSameChange && node.includes(":") && takesAlias(claim, node, false);
  if (isByHost) claim.alias = claim.leader;
  return isByHost || (isSameChange && claim.leader === node) ? claim : null;
}

/** NaN if one of the lines has no time. Then they are neither near nor far apart. */
export function millisBetween(one: NumberedStatement, other: NumberedStatement): Millis {
  return (other.at.time ?? NaN) - (one.at.time ?? NaN);
}

/** Names each field, because an object that begins with a spread takes several times the memory. */
function endAt({ at, position }: NumberedStatement, how: SelfReportedEndKind): LeaderClaim["end"] {
  return { at, position, how };
}

/** True for a request for votes that another thread prints after the win. It starts no new election. */
function isLateRequest(step: NumberedStatement, claim: LeaderClaim | null): boolean {
  const { at } = step;
  if (at.said.kind !== "stands" || !at.isGuess || claim?.end !== null) return false;
  return termOf(at) === null && millisBetween(claim.first, step) < sameEvent;
}

function noteEnd(claim: LeaderClaim, step: NumberedStatement, previous?: NumberedStatement): void {
  const { end, term } = claim;
  const how = endIn(step.at, term);
  // While etcd starts, it says that it becomes a follower in its old term. It has not stepped down.
  const wasStarting =
    how === "restarted" &&
    end?.how === "steppedDown" &&
    termOf(end.at) !== null &&
    millisBetween(end, step) < sameEvent;
  // In hashicorp/raft, a thread of an earlier leadership may meet a newer term, while the node leads on.
  const hasLedOn =
    how === "lostMajority" && end?.at.said.former?.why !== undefined && end.at === previous?.at;
  if (hasLedOn) delete claim.why;
  if (how !== null && (end === null || wasStarting || hasLedOn)) claim.end = endAt(step, how);
}

/** How a line of a leader ends its leadership of the term `led`; null if it does not. */
function endIn(at: NodeStatement, led: Term | null): SelfReportedEndKind | null {
  const { said } = at;
  if (said.kind === "starts") return "restarted";
  if (said.kind === "stops") return "stopped";
  if (said.kind === "losesQuorum") return "lostMajority";
  const term = termOf(at);
  if (said.kind === "follows") return (term ?? Infinity) < (led ?? 0) ? null : "steppedDown";
  if (term !== null && led !== null) return term > led ? "movedOn" : null;
  const votesForOther = said.kind === "votes" && term === null && said.candidate !== at.node;
  return said.kind === "stands" || votesForOther ? "movedOn" : null;
}

/** The newest claim, if other nodes have just named the writer of this line as their leader, without a term. */
function justNamed(newest: LeaderClaim | undefined, step: NumberedStatement): LeaderClaim | null {
  if (newest?.basis !== "namedByOthers" || newest.leader !== step.at.node) return null;
  return newest.term === null && millisBetween(newest.first, step) < sameChange ? newest : null;
}
