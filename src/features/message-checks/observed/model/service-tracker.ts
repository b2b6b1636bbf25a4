import { getOrInsert } from "../../../../platform/index.ts";
import type { LogIndex, Millis } from "../../../../raft/index.ts";
import type { ClusterFact, NodeNumber, SnapshotDigest } from "./facts.ts";
import { createBoundedMap } from "./create-bounded-map.ts";

/** What the service above a node has got from it and given to it, since the node started. */
export interface ServiceState {
  /** The last index that the node has applied. After a restart, it is that of the saved snapshot. */
  lastApplied: LogIndex;
  /** The last index of the newest snapshot that the node was given or has applied; 0 if there is none. */
  snapshotIndex: LogIndex;
  /** When `Start` last said that the node does not lead. */
  refused?: Millis;
}

export type StartCallFact = Extract<ClusterFact, { readonly kind: "started" }>;

/** The services of all nodes. It takes a fact after the rules have seen it. */
export class ServiceTracker {
  /** The calls of `Start` that have accepted the last command, oldest first. */
  lastStarts: readonly StartCallFact[] = [];
  /** The nodes that have applied that command. */
  #done = new Set<NodeNumber>();
  readonly #services = new Map<NodeNumber, ServiceState>();
  /** The service of each node before it got its last snapshot, which it may still decline. */
  readonly #before = new Map<NodeNumber, ServiceState>();
  readonly #saved = new Map<NodeNumber, SnapshotDigest>();
  /** The indexes for which a service has made each snapshot, by its hash. */
  readonly #indexes = createBoundedMap<number, LogIndex[]>();

  of(node: NodeNumber): Readonly<ServiceState> {
    return this.#of(node);
  }

  hasAppliedLastCommand(node: NodeNumber): boolean {
    return this.#done.has(node);
  }

  /** The indexes for which a service has made this snapshot. Mostly it is one index. */
  indexesOf(snapshot: SnapshotDigest | undefined): readonly LogIndex[] {
    return snapshot === undefined || snapshot.size === 0
      ? []
      : (this.#indexes.get(snapshot.hash) ?? []);
  }

  /** The last index of the snapshot on the node's disk; 0 if it has none, or one that we do not know. */
  savedIndexOf(node: NodeNumber): LogIndex {
    return this.indexesOf(this.#saved.get(node)).at(-1) ?? 0;
  }

  settle(fact: ClusterFact): void {
    switch (fact.kind) {
      case "appeared": {
        const index = this.savedIndexOf(fact.node);
        this.#services.set(fact.node, { lastApplied: index, snapshotIndex: index });
        return;
      }
      case "started":
        if (fact.isLeader) this.#start(fact);
        else this.#of(fact.node).refused = fact.time;
        return;
      case "applied":
        this.#of(fact.node).lastApplied = fact.index;
        if (fact.command === this.lastStarts[0]?.command) this.#done.add(fact.node);
        return;
      case "restored":
        this.#before.set(fact.node, this.#of(fact.node));
        this.#services.set(fact.node, { lastApplied: fact.index, snapshotIndex: fact.index });
        if (this.lastStarts.some(({ index }) => index <= fact.index)) this.#done.add(fact.node);
        return;
      case "snapshotDeclined":
        this.#services.set(fact.node, this.#before.get(fact.node) ?? this.#of(fact.node));
        return;
      case "snapshotTaken": {
        const service = this.#of(fact.node);
        service.snapshotIndex = Math.max(service.snapshotIndex, fact.index);
        const others = this.indexesOf(fact.snapshot).filter((index) => index !== fact.index);
        this.#indexes.set(fact.snapshot.hash, [...others, fact.index]);
        return;
      }
      case "snapshotSaved":
        this.#saved.set(fact.node, fact.snapshot);
        return;
      default:
    }
  }

  #start(start: StartCallFact): void {
    if (start.command === this.lastStarts[0]?.command) {
      this.lastStarts = [...this.lastStarts.slice(0, maxRetries), start];
    } else [this.lastStarts, this.#done] = [[start], new Set()];
  }

  #of(node: NodeNumber): ServiceState {
    return getOrInsert(this.#services, node, () => ({ lastApplied: 0, snapshotIndex: 0 }));
  }
}

/** The tester submits a command again every two seconds, for ten seconds. */
const maxRetries = 8;
