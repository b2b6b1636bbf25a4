import { getOrInsert } from "../../../platform/index.ts";
import type { Millis, Term } from "../../../raft/index.ts";
import { listed, shownText } from "../../text/index.ts";
import { lengthText, logTimeText, periodText } from "../lines/shown-time.ts";
import { moment } from "../lines/times.ts";
import { refused } from "../programs/refusals.ts";
import {
  leaderNamedIn,
  statementsInStep,
  termOf,
  type NodeStatement,
} from "../runs/node-statement.ts";
import { lastFirstTerm } from "../runs/terms-across.ts";
import { Spans } from "./spans.ts";

/** A time in which some nodes knew no leader. A node whose log is missing may have had one. */
export interface LeaderlessSpell {
  readonly nodes: readonly string[];
  /** The first line that shows it, and the line of the next leader or else the last line that shows it. */
  readonly first: NodeStatement;
  readonly last: NodeStatement;
  readonly from: Millis;
  readonly millis: Millis;
  /** `leader`: a line names one. `log`: the lines end. `unknown`: they go on, but show neither. */
  readonly endsWith: "leader" | "log" | "unknown";
  /** True if no earlier line names a leader. */
  readonly isFirst: boolean;
}

export interface Leaderless {
  /** The spells in which no line of any node shows a leader: those of a second or more, and one at the end. */
  readonly ofCluster: readonly LeaderlessSpell[];
  /** The long spells of single nodes outside of the long spells of the cluster. */
  readonly ofNodes: readonly LeaderlessSpell[];
}

/** A spell of this length gets a row among the leaderships. */
export const notableSpell: Millis = 10_000;
/** A spell of this length gets a warning. */
export const longSpell: Millis = 60_000;

const known = new WeakMap<readonly NodeStatement[], Leaderless>();

/**
 * Finds the times without a leader. A spell lasts only while lines go on showing it, because many programs
 * print nothing when a follower finds a leader.
 */
export function* leaderlessIn(statements: readonly NodeStatement[]): Generator<void, Leaderless> {
  const before = known.get(statements);
  if (before !== undefined) return before;
  const cluster = new Watch("cluster");
  const nodes = new Map<string, Watch>();
  const newWatch = () => new Watch("node");
  let place = 0;
  for (const at of statements) {
    if (++place % statementsInStep === 0) yield;
    if (at.time === null) continue;
    cluster.take(at, at.time);
    // That a student's node prints no line about a leader does not show that it has none.
    if (!at.isGuess) getOrInsert(nodes, at.node, newWatch).take(at, at.time);
  }
  const ofCluster = cluster.finish();
  const long = periodSpans(ofCluster.filter(({ millis }) => millis >= longSpell));
  const ofNodes = [...nodes.values()]
    .flatMap((watch) => watch.finish())
    .filter((spell) => spell.millis >= longSpell && !long.overlap(spell));
  const found = { ofCluster, ofNodes };
  known.set(statements, found);
  return found;
}

/** `m2 knows no leader for 135 s, from 12:30:48 to 12:33:03`. */
export function spellText(
  {
    nodes,
    from,
    millis,
    endsWith,
  }: Pick<LeaderlessSpell, "nodes" | "from" | "millis" | "endsWith">,
  offset: number,
  length = `${endsWith === "leader" ? "" : "at least "}${lengthText(millis)}`,
): string {
  const period =
    endsWith === "log"
      ? `from ${logTimeText(from, offset)} to the end of the log`
      : periodText(from, from + millis, offset);
  // The nodes may have noticed it at different times.
  const who =
    nodes.length === 1 ? `${nodeNamesText(nodes)} knows no` : "no node in these logs finds a";
  return `${who} leader for ${length}, ${period}`;
}

export function nodeNamesText(nodes: readonly string[]): string {
  return listed(
    nodes.map((node) => shownText(node)),
    5,
  );
}

export type Period = Pick<LeaderlessSpell, "from" | "millis">;

export function periodSpans(periods: readonly Period[]) {
  return new Spans(periods.map(({ from, millis }) => ({ from, millis, to: from + millis })));
}

/** How long a spell goes on without another line that shows it. */
const patience = {
  /** A node of a known program that looks for a leader says so again and again. */
  searching: 60_000,
  /** A follower that finds no leader starts an election after this time at the latest. */
  following: 15_000,
  guessed: 5_000,
} as const;

/** Other threads may print their lines about an election this long after the win. */
const lateLines: Millis = 200;

interface OpenSpell {
  readonly nodes: string[];
  readonly first: NodeStatement;
  last: NodeStatement;
  deadline: Millis;
}

/** Follows the lines of a cluster, or of one node. */
class Watch {
  readonly #isOfCluster: boolean;
  readonly #spells: LeaderlessSpell[] = [];
  #open: OpenSpell | null = null;
  /** The last leader, until a line of its own shows that it leads no more. */
  #sitting: { readonly name: string; readonly term: Term | null; readonly at: Millis } | null =
    null;
  #hadLeader = false;

  constructor(scope: "cluster" | "node") {
    this.#isOfCluster = scope === "cluster";
  }

  take(at: NodeStatement, time: Millis): void {
    if (this.#open !== null && time > this.#open.deadline) this.#close("unknown");
    const { said, node } = at;
    const leader = leaderNamedIn(at);
    if (leader !== null || showsSomeLeader(at)) return this.#takeLeader(at, time, leader);
    const isSitting = this.#sitting?.name === node;
    // A node knows nothing of the time in which it was down. One that has just lost a leader had one.
    const hasLostLeader = said.kind === "names" && said.former !== undefined;
    if (this.#open?.nodes.includes(node) === true) {
      const isOnlyWitness = said.kind === "starts" && this.#open.nodes.length === 1;
      if (hasLostLeader || isOnlyWitness) this.#close("unknown");
    }
    if (said.kind === "starts" && isSitting) this.#sitting = null;
    const isRetreat = said.kind === "follows" || said.kind === "stops";
    if (!seeksLeader(at) && !(isRetreat && isSitting)) {
      if (isRetreat && this.#open?.nodes.includes(node) === true) {
        this.#open.deadline = Math.min(this.#open.deadline, time + patience.following);
      }
      return;
    }
    if (this.#sitting !== null && isAboutOldElection(at, this.#sitting.term, this.#sitting.at))
      return;
    if (isSitting) {
      // The leader has led until now, whatever the others knew. But etcd repeats its old term when it starts.
      const mayBeStart = said.kind === "follows" && termOf(at) === this.#sitting?.term;
      if (!mayBeStart) this.#open = null;
      this.#sitting = null;
    }
    const deadline = time + patienceAfter(at);
    this.#open ??= { nodes: [], first: at, last: at, deadline };
    if (!this.#open.nodes.includes(node)) this.#open.nodes.push(node);
    this.#open.last = at;
    this.#open.deadline = deadline;
  }

  finish(): readonly LeaderlessSpell[] {
    this.#close("log");
    return this.#spells;
  }

  /** `leader` is null if the line shows that there is a leader, but not which one. */
  #takeLeader(at: NodeStatement, time: Millis, leader: string | null): void {
    const sitting = this.#sitting;
    const term = termIn(at);
    const isSameTerm = term === null ? at.said.kind === "actsAsLeader" : term === sitting?.term;
    const hasLedOn =
      sitting !== null && (leader === null || (leader === sitting.name && isSameTerm));
    if (hasLedOn && this.#isOfCluster) this.#open = null;
    if (this.#open !== null) this.#open.last = at;
    this.#close("leader");
    this.#hadLeader = true;
    const isOlder = (term ?? Infinity) < (sitting?.term ?? 0);
    // A line with a nickname would hide which node's lines are those of the leader.
    const isOtherName = at.said.isNickname === true && time - (sitting?.at ?? -Infinity) < 1_000;
    if (leader === null || hasLedOn || isOlder || isOtherName) return;
    this.#sitting = { name: leader, term, at: time };
  }

  #close(endsWith: LeaderlessSpell["endsWith"]): void {
    if (this.#open === null) return;
    const { nodes, first, last } = this.#open;
    this.#open = null;
    const from = first.time ?? 0;
    const millis = Math.max(0, (last.time ?? 0) - from);
    const isFirst = !this.#hadLeader;
    // Every cluster begins without a leader.
    const isOpening = isFirst && endsWith === "leader" && (termIn(first) ?? 0) <= lastFirstTerm;
    if (endsWith !== "log" && millis < (isOpening ? notableSpell : moment)) return;
    this.#spells.push({ nodes, first, last, from, millis, endsWith, isFirst });
  }
}

/** True for a line about the election of the leader that has won this term at this time, or about an earlier term. */
export function isAboutOldElection(
  at: NodeStatement,
  led: Term | null,
  won: Millis | null,
): boolean {
  const term = termIn(at);
  const isOfElection = at.said.kind === "stands" || at.said.kind === "votes";
  const isSoon = (at.time ?? 0) - (won ?? -Infinity) < lateLines;
  if (term === null || led === null) return isOfElection && isSoon;
  // A student's follower may print its new role before it increments its term.
  const isNewTry = at.isGuess && at.said.kind === "stands" && !isSoon;
  return term < led || (term === led && isOfElection && !isNewTry);
}

export function patienceAfter({ said: { kind }, isGuess }: NodeStatement): Millis {
  const isFollowing = kind === "follows" || kind === "stops" || kind === "votes";
  return patience[isGuess ? "guessed" : isFollowing ? "following" : "searching"];
}

/** True for a line that a node prints only if it has no leader. */
export function seeksLeader(at: NodeStatement): boolean {
  const { kind, former } = at.said;
  return kind === "names"
    ? former !== undefined
    : searching.has(kind) && leaderNamedIn(at) === null;
}

const searching: ReadonlySet<NodeStatement["said"]["kind"]> = new Set([
  "stands",
  "asks",
  "votes",
  "losesQuorum",
  "knowsLeader",
]);

/** Few students print that a node has found a leader. But only such a node gets new entries. */
export function showsSomeLeader({ said, isGuess }: NodeStatement): boolean {
  if (said.kind === "refuses") return said.why === refused.hasLeader;
  return isGuess && (said.kind === "appends" || said.kind === "commits" || said.kind === "applies");
}

export function termIn(at: NodeStatement): Term | null {
  return (at.said.kind === "knowsLeader" ? at.said.term : null) ?? termOf(at);
}
