import type { NodeId, Term } from "../../raft/index.ts";
import { leaderIn, type TraceEvent } from "../../trace/index.ts";
import { lacksMajority } from "./event-annotations.ts";
import type { History } from "./history.ts";

/** The first moment that shows something, in one of a cluster's histories. */
export interface HistoryMoment {
  readonly history: History;
  readonly seq: number;
}

/** So many nodes were down that the others were no majority, and one of these failed to be elected. */
export interface Outage {
  readonly node: NodeId;
  /** How often the node asked for votes or pre-votes before any node restarted. */
  readonly attempts: number;
  readonly lastAttempt: HistoryMoment;
  /** The first leader that is known after it; null if there is none. */
  readonly recovery: (HistoryMoment & { readonly leader: NodeId; readonly term: Term }) | null;
}

/** The first outage in the histories of one cluster, oldest first. */
export function findFirstOutage(histories: readonly History[]): Outage | undefined {
  const finder = new OutageFinder();
  for (const history of histories) {
    const { start, count } = history;
    finder.begin(history);
    for (const event of history.events(start.seq, count)) finder.take(history, event);
  }
  return finder.found;
}

export class OutageFinder {
  #found: Outage | undefined;
  /** The attempts of each node since the latest start or election. */
  readonly #attempts = new Map<NodeId, Set<number>>();
  /** True once a node has started after the outage. Later attempts do not belong to it. */
  #isOver = false;
  /** The elections that began without a majority, by candidate. A restart may still let the candidate win. */
  readonly #candidacies = new Map<NodeId, HistoryMoment & { readonly term: Term }>();

  get found(): Outage | undefined {
    return this.#found;
  }

  /** The election of a history's first leader may not have been kept. */
  begin(history: History, seq = history.start.seq): void {
    this.#noteLeader({ history, seq });
  }

  /** Takes the events in order. The history must have them already. */
  take(history: History, event: TraceEvent): void {
    if (event.node === null || this.#found?.recovery != null) return;
    const seq = event.seq + 1;
    if (event.kind === "roleChanged" && event.role === "leader")
      this.#candidacies.delete(event.node);
    else if (event.kind === "roleChanged" || event.kind === "crashed")
      this.#noteFailure(event.node);
    if (event.kind === "started" || event.kind === "appeared") {
      this.#attempts.clear();
      this.#isOver = this.#found !== undefined;
    } else if (event.kind === "roleChanged" && event.role === "leader") {
      this.#noteLeader({ history, seq });
    } else if (!this.#isOver) {
      const attempt = attemptOf(event);
      if (attempt !== undefined) this.#noteAttempt(event.node, attempt, { history, seq });
    }
  }

  #noteLeader(at: HistoryMoment): void {
    const leader = leaderIn(at.history.moment(at.seq).view);
    if (leader === undefined) return;
    for (const [node, { term }] of this.#candidacies) {
      if (node !== leader.id && term <= leader.currentTerm) this.#noteFailure(node);
    }
    this.#candidacies.clear();
    this.#attempts.clear();
    if (this.#found?.recovery !== null) return;
    const recovery = { ...at, leader: leader.id, term: leader.currentTerm };
    this.#found = { ...this.#found, recovery };
  }

  /** The node has lost its election, if it is in one that began without a majority. */
  #noteFailure(node: NodeId): void {
    const candidacy = this.#candidacies.get(node);
    if (candidacy === undefined || this.#found !== undefined) return;
    const { history, seq } = candidacy;
    this.#found = { node, attempts: 1, lastAttempt: { history, seq }, recovery: null };
    this.#isOver = !this.#attempts.has(node);
  }

  #noteAttempt(node: NodeId, attempt: number, at: HistoryMoment): void {
    if (node !== (this.#found?.node ?? node)) return;
    const { view } = at.history.moment(at.seq);
    const asking = view.nodes.get(node);
    if (asking === undefined || !lacksMajority(asking, view) || leaderIn(view) !== undefined)
      return;
    const attempts = (this.#attempts.get(node) ?? new Set<number>()).add(attempt);
    this.#attempts.set(node, attempts);
    if (asking.role === "candidate" && !this.#candidacies.has(node))
      this.#candidacies.set(node, { ...at, term: asking.currentTerm });
    // A second attempt shows that the first one has failed.
    if (attempts.size < 2) return;
    this.#found = { node, attempts: attempts.size, lastAttempt: at, recovery: null };
  }
}

/** A number that the events of one attempt share: its term, or its time, because a pre-vote changes no term. */
function attemptOf(event: TraceEvent): number | undefined {
  if (event.kind === "roleChanged" && event.role === "candidate") return event.term;
  if (event.kind === "voted" && event.candidate === event.node) return event.term;
  return event.kind === "sent" && event.message.kind === "PreVote" ? event.time : undefined;
}
