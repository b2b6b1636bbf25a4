import { getOrInsert } from "../../../platform/index.ts";
import type { Term } from "../../../raft/index.ts";
import {
  leaderNamedIn,
  statementsInStep,
  termOf,
  type NodeStatement,
} from "../runs/node-statement.ts";
import type { FormerLeader } from "../lines/statement.ts";

/** What the lines say about one leadership. It may be printed many times, and by several nodes. */
export interface LeaderClaim {
  readonly leader: string;
  /** Null if no line shows the term. */
  term: Term | null;
  /** False if the term is taken from other lines, such as those of the leader's election. */
  isTermPrinted: boolean;
  /** The best evidence: the leader says that it wins, it acts as leader, or another node names it. */
  basis: "win" | "deeds" | "hearsay";
  /** The first line of the best evidence. */
  first: NumberedStatement;
  /** The last line in which the leader acts as leader. */
  last: NumberedStatement;
  /** True if the leader was a candidate in this term, or got a vote in it. */
  wasElected: boolean;
  /** The leader's own line that shows that it leads no more; null if there is none. */
  end: (NumberedStatement & { readonly how: OwnEnd }) | null;
  /** True if the node acts as leader after that line, without a new election. */
  actsAfterEnd?: boolean;
  /** Why the leader gave up, if its line says so. */
  why?: string;
  /** The node to which the leader began to transfer its leadership. */
  heir?: string;
  /** The first line in which a follower has lost this leader, unless a later line names the leader again. */
  lost?: NumberedStatement | undefined;
  /** The other name by which lines call this leader. */
  alias?: string;
}

/** `movedOn`: the node is in a later term, and no line says when it gave up. */
export type OwnEnd = "steppedDown" | "lostMajority" | "stopped" | "restarted" | "movedOn";

/** A statement, and its place among the statements of its cluster. */
export interface NumberedStatement {
  readonly at: NodeStatement;
  readonly place: number;
}

/** Several rules ask for the claims of one cluster. In a long log, each copy would take many megabytes. */
const knownClaims = new WeakMap<readonly NodeStatement[], readonly LeaderClaim[]>();

/**
 * Finds the leaderships of a cluster, in the order of their first lines. A weak claim is left out if better
 * lines contradict it.
 */
export function* claimsIn(
  statements: readonly NodeStatement[],
): Generator<void, readonly LeaderClaim[]> {
  const known = knownClaims.get(statements);
  if (known !== undefined) return known;
  const claims = new Claims();
  for (const [place, at] of statements.entries()) {
    claims.take({ at, place });
    if (place % statementsInStep === statementsInStep - 1) yield;
  }
  const found = believed(claims.all).toSorted((one, other) => one.first.place - other.first.place);
  knownClaims.set(statements, found);
  return found;
}

interface NodeState {
  /** The election that the node has started and not yet won. */
  election: { term: Term | null; readonly hasStood: boolean } | null;
  /** The highest term that the node has printed as its own; null if there is none. */
  term: Term | null;
  /** The node's last leadership. */
  claim: LeaderClaim | null;
  /** The leadership of another node that this node has named last. */
  heard?: LeaderClaim | undefined;
}

/** Other threads of a candidate may print their lines this long after its win. */
const lateMillis = 100;

class Claims {
  readonly all: LeaderClaim[] = [];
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
    else if (said.kind === "actsAsLeader") this.#lead(node, step, "deeds");
    else {
      // Only a leader can lose its majority. The log may begin after its win.
      if (said.kind === "losesQuorum" && node.claim === null) this.#lead(node, step, "deeds");
      if (isLate(at, node.claim)) return;
      if (node.claim !== null) noteEnd(node.claim, step);
      this.#campaign(node, at);
      const leader = leaderNamedIn(at);
      if (leader !== null) {
        node.heard = this.#hear(leader, step);
        if (node.heard !== undefined) node.heard.lost = undefined;
      }
    }
    if (said.kind === "actsAsLeader" && said.heir !== undefined && node.claim !== null) {
      node.claim.heir = said.heir;
    }
    if (term !== null) node.term = Math.max(term, node.term ?? 0);
  }

  #stateOf(name: string): NodeState {
    return getOrInsert(this.#nodes, name, () => ({ election: null, term: null, claim: null }));
  }

  #termsOf(leader: string): Map<Term | null, LeaderClaim> {
    return getOrInsert(this.#byTerm, leader, () => new Map());
  }

  /** Follows the term of an election. Some programs print the start before they increment the term. */
  #campaign(node: NodeState, at: NodeStatement): void {
    const { said } = at;
    if (said.kind === "stands") node.election = { term: termOf(at), hasStood: true };
    else if (said.kind === "starts") node.election = null;
    else if (said.kind === "counts") raise(node, said.term ?? at.ownTerm);
    else if (said.kind === "votes") raise(this.#stateOf(said.candidate), termOf(at));
  }

  #lead(node: NodeState, step: NumberedStatement, basis: "win" | "deeds"): void {
    const printed = termOf(step.at);
    const { election } = node;
    // A leader's term never goes back. Such a line shows the term of an entry or of a message.
    const isOlder = (printed ?? Infinity) < (node.claim?.term ?? 0) && node.claim?.end === null;
    if (isOlder && basis === "deeds" && step.at.isGuess) return;
    // Nobody is elected in term 0: such a candidate has printed its term before the increment.
    const term = printed ?? (election?.term === 0 ? null : (election?.term ?? null));
    const wasElected = election !== null && (election.term ?? term) === term;
    const known = this.#continued(node, step.at, term, basis);
    if (basis === "win" || wasElected) node.election = null;
    if (known === null) {
      if (node.claim?.end === null) node.claim.end = endAt(step, "movedOn");
      node.claim = this.#add(step.at.node, term, basis, step);
      Object.assign(node.claim, { isTermPrinted: printed !== null, wasElected });
      return;
    }
    if (ranks[basis] > ranks[known.basis]) {
      if (known.basis === "hearsay" && node.claim?.end === null) {
        node.claim.end = endAt(step, "movedOn");
      }
      if (known.basis === "hearsay") node.claim = known;
      Object.assign(known, { basis, first: step, wasElected: wasElected || known.wasElected });
    }
    if (printed !== null) this.#setTerm(known, printed, true);
    // A line that was read as the end is refuted if the leader works on, long after it.
    const pause = (step.at.time ?? 0) - (known.end?.at.time ?? Infinity);
    const isRefuted = printed !== null && known.end?.at.isGuess === true && pause > 10 * lateMillis;
    if (isRefuted && known === node.claim) known.end = null;
    if (known.end === null) known.last = step;
    const isAtOnce = step.at.time !== null && Math.abs(pause) < lateMillis;
    known.actsAfterEnd = known.end !== null && (known.actsAfterEnd === true || !isAtOnce);
  }

  /** The leadership that a line of the leader belongs to; null if the line begins a new one. */
  #continued(
    { claim, election }: NodeState,
    at: NodeStatement,
    term: Term | null,
    basis: "win" | "deeds",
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
      return isOpen && isNext && (basis === "deeds" || (isNewest && isSoon)) ? claim : null;
    }
    if (basis === "win") return claim.end === null && isNewest ? claim : null;
    // A thread may send one more heartbeat after the node has stepped down.
    return claim.end === null || isNewest || claim.basis === "win" ? claim : null;
  }

  /** Returns the leadership that the line is about; undefined if that is unknown. */
  #hear(leader: string, step: NumberedStatement): LeaderClaim | undefined {
    const { said } = step.at;
    const term = ("term" in said ? said.term : null) ?? step.at.ownTerm;
    const newest = this.all.at(-1);
    if (term === null || term === 0) {
      if (newest?.leader === leader) return newest;
      // Without a term, the line may be about any leadership that the leader has printed itself.
      if (this.#stateOf(leader).claim !== null) return undefined;
      if (newest !== undefined && takesAlias(newest, leader, said.isNickname === true))
        return newest;
      return this.#add(leader, null, "hearsay", step);
    }
    const known = this.#termsOf(leader).get(term);
    if (known !== undefined) return known;
    if (
      newest?.leader !== leader ||
      newest.term !== null ||
      (newest.end ?? newest.lost) !== undefined
    ) {
      return this.#add(leader, term, "hearsay", step);
    }
    this.#setTerm(newest, term, false);
    return newest;
  }

  /** Reads who has led until this line. The log may begin after the win. */
  #recall(node: NodeState, { leader, term, why }: FormerLeader, step: NumberedStatement): void {
    const name = leader ?? step.at.node;
    const known = term === null ? this.#byLeader.get(name) : this.#termsOf(name).get(term);
    if (leader === null) {
      const claim = known ?? this.#add(name, term, "deeds", step);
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
      term === null && heard !== undefined && known?.basis === "hearsay" && isUpToDate;
    let claim = isHeard && term === null ? heard : isAgain ? undefined : known;
    if (claim === undefined && isUpToDate) claim = this.#add(name, term, "hearsay", step);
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

/** Names each field, because an object that begins with a spread takes several times the memory. */
function endAt({ at, place }: NumberedStatement, how: OwnEnd): LeaderClaim["end"] {
  return { at, place, how };
}

const ranks = { hearsay: 0, deeds: 1, win: 2 } as const;

/** Notes that a node gets a vote in this term. */
function raise(node: NodeState, term: Term | null): void {
  // A vote may arrive after the win, or after the node has gone on.
  if (term === null || term < (node.term ?? 0) || term <= (node.claim?.term ?? -1)) return;
  if (node.election === null) {
    if (node.claim?.end !== null || node.claim.term !== null)
      node.election = { term, hasStood: false };
  } else node.election.term = Math.max(term, node.election.term ?? 0);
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
  const { said, node } = at;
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
    case "votes":
      if (!isLater) return null;
      return said.candidate === node ? "movedOn" : "steppedDown";
    case "stands":
      return isLater || term === null || led === null ? "movedOn" : null;
    default:
      return isLater ? "movedOn" : null;
  }
}

/**
 * Leaves out the weak claims that do not fit. A node often prints its old role with a new term, just before it
 * steps down; and a follower may print its old term with its new leader.
 */
function believed(claims: readonly LeaderClaim[]): readonly LeaderClaim[] {
  const wins = claims.filter(({ basis }) => basis === "win");
  const logsWithWins = new Set(wins.map(({ first }) => first.at.log));
  const winners = new Set(wins.map(({ leader }) => leader));
  const firstWin = wins[0]?.first;
  const best = new Map<Term | null, number>();
  for (const claim of claims) {
    best.set(claim.term, Math.max(strengthOf(claim), best.get(claim.term) ?? 0));
  }
  return claims.filter((claim) => {
    const { basis, term, first, last, leader, wasElected } = claim;
    if (basis === "win") return true;
    if (basis === "deeds" && !first.at.isGuess) return true;
    if (term !== null && strengthOf(claim) < (best.get(term) ?? 0)) return false;
    if (!first.at.isGuess) return true;
    if (term === null && winners.has(leader)) return false;
    // The log may begin after a win. Later, a program that prints its wins would have printed this one.
    if (firstWin === undefined) return true;
    const isComparable = first.at.log === firstWin.at.log || first.at.time !== null;
    if (first.place < firstWin.place && (term !== null || isComparable)) return true;
    if (term === null) return false;
    if (basis === "hearsay") return !winners.has(leader);
    const isConfirmed = wasElected && claim.isTermPrinted && last !== first;
    return isConfirmed || !logsWithWins.has(first.at.log);
  });
}

function strengthOf({ basis, wasElected }: LeaderClaim): number {
  return 2 * ranks[basis] + (basis === "deeds" && wasElected ? 1 : 0);
}
