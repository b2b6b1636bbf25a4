import type { Millis, NodeId } from "../raft/index.ts";
import type { ClusterHappening, NodeHappening, TraceEvent } from "./event.ts";

/** Gives every event its number and its time, and passes it to the listeners. It does not keep the events. */
export class Recorder {
  readonly #now: () => Millis;
  readonly #listeners = new Set<(event: TraceEvent) => void>();
  #nextSeq: number;

  /**
   * `now` is the cluster's clock. If the trace continues an older one, `first` is the number of the next
   * event.
   */
  constructor(now: () => Millis, first = 0) {
    this.#now = now;
    this.#nextSeq = first;
  }

  /** The number of events so far, which is also the `seq` of the next one. */
  get count(): number {
    return this.#nextSeq;
  }

  subscribe(listener: (event: TraceEvent) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** `clock` is the time on the node's own clock. */
  node(node: NodeId, happening: NodeHappening, clock?: Millis): void {
    const time = this.#now();
    const seq = this.#nextSeq;
    const isRight = clock === undefined || clock === time;
    this.#record(
      isRight ? { seq, time, node, ...happening } : { seq, time, node, clock, ...happening },
    );
  }

  cluster(happening: ClusterHappening): void {
    this.#record({ seq: this.#nextSeq, time: this.#now(), node: null, ...happening });
  }

  #record(event: TraceEvent): void {
    this.#nextSeq++;
    for (const listener of this.#listeners) listener(event);
  }
}
