import type { Entry, LogIndex, Term } from "../../../../raft/index.ts";
import { callInFact, callWithUnreadEntriesIn } from "./calls.ts";
import type { Call, ClusterFact, NodeNumber, PersistedState } from "./facts.ts";
import { MaxByKey } from "./max-by-key.ts";
import { LogAudit } from "./log-audit.ts";
import { NodeVariables } from "./node-variables.ts";
import { RebuiltLogs } from "./rebuilt-logs.ts";
import { RecentCalls } from "./recent-calls.ts";
import { ServiceTracker } from "./service-tracker.ts";

/** A time in which some handler of a node is always running. In a flood, thousands wait for the lock at once. */
interface BusyInterval {
  /** Every state that the node has had on its disk. */
  readonly states: PersistedState[];
  begun: number;
  ended: number;
}

/** What the rules need to know about the cluster. */
export class ObservedCluster {
  /** What the messages show of each node's log, even if the nodes save nothing. */
  readonly logs = new RebuiltLogs();
  readonly past = new RecentCalls();
  readonly services = new ServiceTracker();
  readonly variables = new NodeVariables();
  /** Whether the nodes contradict these logs. */
  readonly audit = new LogAudit(this.logs);
  /** How many nodes the cluster has. */
  members = 0;
  /** Whether any node has saved its state. Students add this only in a later part of the lab. */
  hasSaved = false;
  readonly #logOf: NodeLogLookup;
  #hasUnreadEntries = false;
  readonly #saved = new Map<NodeNumber, PersistedState>();
  readonly #terms = new MaxByKey<NodeNumber>();
  /** For each node: the last term and leader from which it has got entries or a heartbeat. */
  readonly #leaders = new Map<NodeNumber, { readonly term: Term; readonly leader: NodeNumber }>();
  /** The first election is in term 0 if a program begins with the term -1. */
  #hasTermZero = false;
  /** The calls whose handlers are running. `first` is where their states begin in `#busy`. */
  readonly #open = new Map<Call, { readonly first: number; readonly term: Term }>();
  readonly #busy = new Map<NodeNumber, BusyInterval>();

  constructor(logOf: NodeLogLookup) {
    this.#logOf = logOf;
  }

  /** Undefined if the log is not known. Once entries have travelled unread, only a saved state shows it. */
  logOf(node: NodeNumber): KnownLog | undefined {
    const isUnknown = this.#hasUnreadEntries && this.savedBy(node)?.placed === undefined;
    return isUnknown ? undefined : this.#logOf(node);
  }

  /** The newest term that the node has named in a request or a reply. */
  termOf(node: NodeNumber): Term {
    return this.#terms.of(node);
  }

  /** Whether the request has Go's zero in place of its sender's term. */
  lacksTerm({ from, request }: Call): boolean {
    return request.term === 0 && !this.#hasTermZero && this.termOf(from) > 0;
  }

  /** Whether the receiver has already heard from the caller as the leader of the request's term. */
  knowsAsLeader({ from, to, request }: Call): boolean {
    const known = this.#leaders.get(to);
    return known?.leader === from && known.term === request.term;
  }

  /** The newest term that the receiver had named before the call arrived there. */
  termBefore(call: Call): Term {
    return this.#open.get(call)?.term ?? 0;
  }

  /** All states that the receiver has had on its disk since the handler began. */
  statesDuring(call: Call): readonly PersistedState[] {
    const open = this.#open.get(call);
    return (open && this.#busy.get(call.to)?.states.slice(open.first)) ?? [];
  }

  /** Whether no other handler ran on the receiver at the same time. */
  isAlone(call: Call): boolean {
    return this.#open.has(call) && this.#busy.get(call.to)?.begun === 1;
  }

  savedBy(node: NodeNumber): PersistedState | undefined {
    return this.#saved.get(node);
  }

  note(fact: ClusterFact): void {
    this.#hasUnreadEntries ||= callWithUnreadEntriesIn(fact) !== undefined;
    this.past.note(fact);
    this.audit.take(fact);
    switch (fact.kind) {
      case "appeared":
        this.members = Math.max(this.members, fact.members);
        return;
      case "saved":
        this.hasSaved = true;
        this.#saved.set(fact.node, fact.state);
        this.#busy.get(fact.node)?.states.push(fact.state);
        return;
      case "arrived": {
        const { call } = fact;
        const saved = this.#saved.get(call.to);
        const states = saved === undefined ? [] : [saved];
        const busy = this.#busy.get(call.to) ?? { states, begun: 0, ended: 0 };
        this.#busy.set(call.to, busy);
        busy.begun++;
        const first = Math.max(busy.states.length - 1, 0);
        this.#open.set(call, { first, term: this.termOf(call.to) });
        return;
      }
      default:
    }
  }

  /** Called after every rule has seen the fact. */
  settle(fact: ClusterFact): void {
    this.logs.take(fact);
    this.services.settle(fact);
    this.variables.settle(fact);
    this.#hasTermZero ||= callInFact(fact, "called", "RequestVote")?.request.term === 0;
    const led = callInFact(fact, "arrived", "AppendEntries");
    if (led !== undefined && led.request.term >= (this.#leaders.get(led.to)?.term ?? 0)) {
      this.#leaders.set(led.to, { term: led.request.term, leader: led.from });
    }
    if (fact.kind === "called" && fact.call.request.kind !== "PreVote") {
      this.#terms.raise(fact.call.from, fact.call.request.term);
    }
    if (fact.kind === "answered" && fact.call.request.kind !== "PreVote") {
      this.#terms.raise(fact.call.to, fact.call.reply?.term ?? 0);
    }
    if (fact.kind !== "answered" && fact.kind !== "returned") return;
    const busy = this.#busy.get(fact.call.to);
    if (!this.#open.delete(fact.call) || busy === undefined) return;
    if (++busy.ended === busy.begun) this.#busy.delete(fact.call.to);
  }
}

/** The log of a node, as far as it is known. */
export type NodeLogLookup = (node: NodeNumber) => KnownLog | undefined;

interface KnownLog {
  readonly lastIndex: LogIndex;
  entryAt(index: LogIndex): Entry | undefined;
}
