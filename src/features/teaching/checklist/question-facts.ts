import type { Millis, NodeId, Term } from "../../../raft/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";

/** What the questions about the student's own cluster refer to. The student may answer long after it happened. */
export interface QuestionFacts {
  readonly firstLeader?: Leadership;
  /** The first time that a leader crashed, and another node was the next leader. */
  readonly failover?: {
    readonly crashed: Leadership;
    readonly next: Leadership;
    readonly millis: Millis;
  };
}

interface Leadership {
  readonly name: string;
  readonly term: Term;
}

/** Finds these facts in the runs of one cluster. It takes their events one by one, each with constant work. */
export class QuestionFactsFinder {
  #found: QuestionFacts = {};
  /** The last winner of an election in this run, until it steps down. */
  #leader: { readonly node: NodeId; readonly term: Term; crashedAt?: Millis } | undefined;

  get found(): QuestionFacts {
    return this.#found;
  }

  /** Each run has its own clock, so no duration reaches from one run into the next. */
  beginRun(): void {
    this.#leader = undefined;
  }

  take(event: TraceEvent, nameOf: (node: NodeId) => string): void {
    const before = this.#leader;
    if (event.kind === "roleChanged" && event.role === "leader") {
      const { node, term, time } = event;
      const next = { name: nameOf(node), term };
      this.#leader = { node, term };
      this.#found = { firstLeader: next, ...this.#found };
      if (before?.crashedAt === undefined || before.node === node) return;
      const crashed = { name: nameOf(before.node), term: before.term };
      this.#found = {
        failover: { crashed, next, millis: time - before.crashedAt },
        ...this.#found,
      };
    } else if (before?.node === event.node && before.crashedAt === undefined) {
      if (event.kind === "crashed") before.crashedAt = event.time;
      if (event.kind === "roleChanged") this.#leader = undefined;
    }
  }
}
