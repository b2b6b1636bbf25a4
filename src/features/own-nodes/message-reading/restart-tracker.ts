import type { Term } from "../../../raft/index.ts";
import type { Call, NodeNumber } from "../../message-checks/index.ts";

interface Restart {
  /** The term that the node had reached before. */
  readonly term: Term;
  /** Whether the node may have come to a later term without its disk. */
  mayHaveLearned: boolean;
}

/** Follows what each node still knows after a restart. Its requests for votes show that. */
export class RestartTracker {
  readonly #terms = new Map<NodeNumber, Term>();
  readonly #down = new Set<NodeNumber>();
  /** The nodes that have not asked for votes since their restart. */
  readonly #restarts = new Map<NodeNumber, Restart>();

  crash(node: NodeNumber): void {
    this.#down.add(node);
  }

  appear(node: NodeNumber): void {
    if (!this.#down.delete(node)) return;
    // A call to a node that is down may be refused before we see it, so we could miss some elections.
    const mayHaveLearned = this.#down.size > 0;
    this.#restarts.set(node, { term: this.#terms.get(node) ?? 0, mayHaveLearned });
  }

  /** Any message is on its way to the node, also one that was not read. */
  onMessage(node: NodeNumber): void {
    const restart = this.#restarts.get(node);
    if (restart !== undefined) restart.mayHaveLearned = true;
  }

  onReply({ to, request, reply }: Call): void {
    if (request.kind !== "PreVote" && reply?.isGranted === true) this.#reach(to, request.term);
  }

  /** Returns what the caller has kept, if this is its first request for votes since a restart, and shows that. */
  send({ from, request }: Call): "nothing" | "term" | undefined {
    if (request.kind !== "PreVote") this.#reach(from, request.term);
    const restart = this.#restarts.get(from);
    if (restart === undefined || !("lastLogIndex" in request)) return undefined;
    this.#restarts.delete(from);
    // A trial election may name the node's own term, and a real one names the next.
    const term = request.kind === "PreVote" ? request.term : request.term - 1;
    const hasEmptyLog = !request.lastLogTerm && (request.lastLogIndex ?? 0) <= 1;
    if (term < restart.term) return hasEmptyLog ? "nothing" : undefined;
    // Some programs begin in term 1, and a trial election may name the term after that.
    const firstTerm = request.kind === "PreVote" ? 2 : 1;
    return term > firstTerm && !restart.mayHaveLearned ? "term" : undefined;
  }

  #reach(node: NodeNumber, term: Term): void {
    this.#terms.set(node, Math.max(term, this.#terms.get(node) ?? 0));
  }
}
