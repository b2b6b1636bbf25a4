import type { TraceEvent } from "../../../../trace/index.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";

const maxEvents = 3;

/** What each node did last. */
export class LastActions {
  readonly #facts = new Map<NodeNumber, ClusterFact[]>();
  readonly #replies = new Map<NodeNumber, string>();
  /** The nodes that have applied no entry since they crashed. */
  readonly #restarted = new Set<NodeNumber>();

  take(fact: ClusterFact): void {
    if (fact.kind === "crashed") this.#restarted.add(fact.node);
    if (fact.kind === "applied") this.#restarted.delete(fact.node);
    if (fact.kind === "answered") this.#replies.set(fact.call.to, fact.call.method);
    const node = nodeOf(fact);
    if (node === undefined) return;
    // Only the newest of each kind stays. Otherwise heartbeats would push out all other events.
    const method = methodOf(fact);
    const kept = this.#of(node).filter((old) => old.kind !== fact.kind || methodOf(old) !== method);
    if (kept.push(fact) > maxEvents) kept.shift();
    this.#facts.set(node, kept);
  }

  hasJustRestarted(node: NodeNumber | undefined): boolean {
    return node !== undefined && this.#restarted.has(node);
  }

  /** The handler that the node has finished last. */
  lastHandlerOf(node: NodeNumber | undefined): string | undefined {
    return node === undefined ? undefined : this.#replies.get(node);
  }

  eventsOf(node: NodeNumber | undefined): readonly (TraceEvent | undefined)[] {
    return this.#of(node).map((fact) => {
      if (!("call" in fact)) return undefined;
      return fact.kind === "arrived" ? fact.call.requestEvent : fact.call.replyEvent;
    });
  }

  /** The details of a finding about the node; none if it has done nothing. */
  detailsOf(node: NodeNumber | undefined): readonly string[] {
    const events = this.#of(node).map((fact) => eventText(fact));
    return events.length === 0 ? [] : [`before that, it ${events.join(", then ")}`];
  }

  #of(node: NodeNumber | undefined): readonly ClusterFact[] {
    return node === undefined ? [] : (this.#facts.get(node) ?? []);
  }
}

function methodOf(fact: ClusterFact): string | undefined {
  return "call" in fact ? fact.call.method : undefined;
}

function nodeOf(fact: ClusterFact): NodeNumber | undefined {
  if (fact.kind === "arrived") return fact.call.to;
  if (fact.kind === "returned")
    return fact.call.returned?.isOk === true ? fact.call.from : undefined;
  const isOwn = fact.kind === "appeared" || fact.kind === "applied" || fact.kind === "restored";
  return isOwn ? fact.node : undefined;
}

function eventText(fact: ClusterFact): string {
  if (fact.kind === "applied") return `applied entry ${fact.index}`;
  if (fact.kind === "restored") return `applied a snapshot up to entry ${fact.index}`;
  if (!("call" in fact)) return "started";
  const { from, to, reply } = fact.call;
  if (fact.kind === "arrived") return `got ${callText(fact.call)} from node ${from}`;
  return `got node ${to}'s ${reply?.isGranted === false ? "refusal of" : "reply to"} ${callText(fact.call)}`;
}

function callText({ method, request }: Call): string {
  if (request.kind === "InstallSnapshot" && request.lastIncludedIndex !== undefined)
    return `${method} up to entry ${request.lastIncludedIndex}`;
  const index = request.kind === "AppendEntries" ? request.prevLogIndex : undefined;
  return index === undefined ? method : `${method} with PrevLogIndex ${index}`;
}
