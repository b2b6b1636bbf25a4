import type { Entry, LogIndex, Term } from "../../../raft/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { RuleFoundIn } from "../../book.ts";
import type { Certainty, Clue } from "../../finding.ts";
import type { Call, ClusterFact, NodeNumber, PlacedLog, Request, PersistedState } from "./facts.ts";
import { LogAudit } from "./log-audit.ts";
import { RebuiltLogs } from "./rebuilt-logs.ts";
import { RecentPast } from "./recent-past.ts";
import { Services } from "./services.ts";

/** Detects a rule of Raft in the calls and saved states of a cluster that we watch from outside. */
export interface ObservedDetector {
  /** The rule of the book that it detects. */
  readonly id: RuleFoundIn<"observed">;
  /**
   * Watches one test. The function that it returns gets each fact, after `cluster` has noted that fact. `at` is
   * the trace event that shows the fact.
   */
  watch(
    cluster: ObservedCluster,
  ): (fact: ClusterFact, found: ReportFinding, at: TraceEvent) => void;
}

export type ReportFinding = (finding: ObservedFinding) => void;

export interface ObservedFinding {
  /** What the finding is about, such as a node and a term. A rule reports each of these only once. */
  readonly about: string;
  readonly text: string;
  /** The call that broke the rule; null if no call did. */
  readonly call: Call | null;
  /** The event that shows the finding, if it came before the fact that revealed it. */
  readonly at?: TraceEvent | undefined;
  readonly because?: readonly (TraceEvent | undefined)[];
  /** `proved` by default. */
  readonly certainty?: Certainty;
  /** The node that made the mistake. */
  readonly node?: NodeNumber;
  readonly clues?: readonly Clue[];
}

/** A call with a request of this kind. */
export type CallOf<K extends Request["kind"]> = Call & {
  readonly request: Extract<Request, { readonly kind: K }>;
};

/** The call in the fact; undefined if the fact or the request is of another kind. */
export function callIn<K extends Request["kind"]>(
  fact: ClusterFact,
  happened: "called" | "arrived" | "answered" | "returned",
  kind: K,
): CallOf<K> | undefined {
  if (fact.kind !== happened || !("call" in fact)) return undefined;
  return isOf(fact.call, kind) ? fact.call : undefined;
}

function isOf<K extends Request["kind"]>(call: Call, kind: K): call is CallOf<K> {
  return call.request.kind === kind;
}

/** A call of AppendEntries whose place in the log is known. */
export type PlacedAppend = CallOf<"AppendEntries"> & {
  readonly request: { readonly prevLogIndex: LogIndex };
};

/** Like `callIn` for AppendEntries, but also undefined if the request's place in the log is not known. */
export function placedAppendIn(
  fact: ClusterFact,
  happened: "called" | "arrived" | "answered" | "returned",
): PlacedAppend | undefined {
  const call = callIn(fact, happened, "AppendEntries");
  return call !== undefined && isPlaced(call) ? call : undefined;
}

/** The requests of this kind to which the reply of the call says yes, or may say yes. */
export function grantedBy<K extends Request["kind"]>(call: Call, kind: K): readonly CallOf<K>[] {
  const calls = call.reply?.mayGrant ?? (call.reply?.isGranted === true ? [call] : []);
  return calls.filter((each) => isOf(each, kind));
}

/** The requests whose entries the node may have accepted, if the fact is its reply. */
export function acceptedIn(fact: ClusterFact): readonly PlacedAppend[] {
  return fact.kind === "answered" ? grantedBy(fact.call, "AppendEntries").filter(isPlaced) : [];
}

function isPlaced(call: CallOf<"AppendEntries">): call is PlacedAppend {
  return call.request.prevLogIndex !== undefined;
}

/** The log of a node, as far as it is known. */
export type LogOf = (node: NodeNumber) => KnownLog | undefined;

interface KnownLog {
  readonly lastIndex: LogIndex;
  entryAt(index: LogIndex): Entry | undefined;
}

/** What the rules need to know about the cluster. */
export class ObservedCluster {
  readonly logOf: LogOf;
  /** What the messages show of each node's log, even if the nodes save nothing. */
  readonly logs = new RebuiltLogs();
  readonly past = new RecentPast();
  readonly services = new Services();
  /** Whether the nodes contradict these logs. */
  readonly audit = new LogAudit(this.logs);
  /** How many nodes the cluster has. */
  members = 0;
  /** Whether any node has saved its state. Students add this only in a later part of the lab. */
  hasSaved = false;
  readonly #saved = new Map<NodeNumber, PersistedState>();
  readonly #terms = new Map<NodeNumber, Term>();
  /** For each node: the last term and leader from which it has got entries or a heartbeat. */
  readonly #leaders = new Map<NodeNumber, { readonly term: Term; readonly leader: NodeNumber }>();
  /** The first election is in term 0 if a program begins with the term -1. */
  #hasTermZero = false;
  /**
   * The calls whose handlers are running. `states` has every state that the receiver has had on its disk
   * since the handler began.
   */
  readonly #open = new Map<
    Call,
    { readonly states: PersistedState[]; readonly term: Term; isAlone: boolean }
  >();

  constructor(logOf: LogOf) {
    this.logOf = logOf;
  }

  /** The newest term that the node has named in a request or a reply. */
  termOf(node: NodeNumber): Term {
    return this.#terms.get(node) ?? 0;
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
    return this.#open.get(call)?.states ?? [];
  }

  /** Whether no other handler ran on the receiver at the same time. */
  isAlone(call: Call): boolean {
    return this.#open.get(call)?.isAlone ?? false;
  }

  savedBy(node: NodeNumber): PersistedState | undefined {
    return this.#saved.get(node);
  }

  note(fact: ClusterFact): void {
    this.past.note(fact);
    this.audit.take(fact);
    switch (fact.kind) {
      case "appeared":
        this.members = Math.max(this.members, fact.members);
        return;
      case "saved":
        this.hasSaved = true;
        this.#saved.set(fact.node, fact.state);
        for (const [call, { states }] of this.#open) {
          if (call.to === fact.node) states.push(fact.state);
        }
        return;
      case "arrived": {
        const { call } = fact;
        const others = [...this.#open].filter(([other]) => other.to === call.to);
        for (const [, other] of others) other.isAlone = false;
        const saved = this.#saved.get(call.to);
        const states = saved === undefined ? [] : [saved];
        this.#open.set(call, { states, term: this.termOf(call.to), isAlone: others.length === 0 });
        return;
      }
      default:
    }
  }

  /** Called after every rule has seen the fact. */
  settle(fact: ClusterFact): void {
    this.logs.take(fact);
    this.services.settle(fact);
    this.#hasTermZero ||= callIn(fact, "called", "RequestVote")?.request.term === 0;
    const led = callIn(fact, "arrived", "AppendEntries");
    if (led !== undefined && led.request.term >= (this.#leaders.get(led.to)?.term ?? 0)) {
      this.#leaders.set(led.to, { term: led.request.term, leader: led.from });
    }
    if (fact.kind === "called" && fact.call.request.kind !== "PreVote") {
      this.#tell(fact.call.from, fact.call.request.term);
    }
    if (fact.kind === "answered" && fact.call.request.kind !== "PreVote") {
      this.#tell(fact.call.to, fact.call.reply?.term ?? 0);
    }
    if (fact.kind === "answered" || fact.kind === "returned") this.#open.delete(fact.call);
  }

  #tell(node: NodeNumber, term: Term): void {
    if (term > this.termOf(node)) this.#terms.set(node, term);
  }
}

export function lastIndexOf({ start, entries }: PlacedLog): LogIndex {
  return start + entries.length;
}

export function lastTermOf({ startTerm, entries }: PlacedLog): Term {
  return entries.at(-1)?.term ?? startTerm;
}

/** The term of an entry; undefined if the log does not hold it. */
export function savedTermAt({ start, entries }: PlacedLog, index: LogIndex): Term | undefined {
  return entries[index - start - 1]?.term;
}

export function countedText(count: number, what: string): string {
  return `${count} ${what}${count === 1 ? "" : "s"}`;
}
