import { getOrInsert } from "../../../platform/index.ts";
import type { NodeId } from "../../../raft/index.ts";
import { Recent } from "../../../rules/checks/index.ts";
import type { SourcePlace } from "../../../rules/index.ts";
import {
  recogniseVariables,
  variablesAfter,
  type EventOf,
  type MessageId,
  type RecognisedVariables,
  type TraceEvent,
  type Variables,
} from "../../../trace/index.ts";
import { idOf } from "../../translation/index.ts";
import type { ProbedStatement } from "../lines/probed-statement.ts";
import type { RawHandling, RawInsight, RawValue, RawWrite } from "../records/insight-records.ts";

/** A statement has changed a variable of a node. */
export interface NodeWrite extends RawWrite {
  readonly name: string;
  /** The text of the variable before this write; undefined if it had none. */
  readonly before: string | undefined;
  /** The event that shows the change. */
  readonly seq: number;
  /** All variables of the node after that event. */
  readonly variables: Variables;
}

/** What can have handed an entry to the service. */
export interface Applying {
  /** The sends on applyCh that had run by then, on any node. */
  readonly sites: readonly number[];
  /** The handlers that have not run on the node since it has applied the entry before. */
  readonly idleMethods: readonly string[];
}

/** A rule may notice a mistake some time after it was made. At least so many replies and writes are kept. */
const kept = 2000;

/** What is known about one life of a node. */
class FollowedNode {
  variables: Variables = new Map();
  writes: NodeWrite[] = [];
  /** The handlers that have ended, but whose replies were not sent yet, by their method. */
  readonly unanswered = new Map<string, Unanswered>();
  /** For each method, how many requests have arrived and have no reply yet. */
  readonly openRequests = new Map<string, number>();
}

interface Unanswered {
  handlings: RawHandling[];
  /** How many of them still wait for their replies. */
  open: number;
}

/** Follows which statements of the student's Raft run, and what they write. It judges nothing. */
export class LinesThatRan {
  readonly statements: readonly ProbedStatement[];
  readonly #haveRun = new Set<number>();
  readonly #nodes = new Map<NodeId, FollowedNode>();
  /** By the `seq` of the reply. */
  readonly #handlings = new Recent<number, RawHandling>(kept);
  /** The methods whose calls the trace shows. */
  readonly #methods = new Set<string>();
  /** The method of each request that is on its way. */
  readonly #requests = new Map<MessageId, string>();
  /** By the `seq` of the event `applied`. */
  readonly #applyings = new Recent<number, Applying>(kept);
  readonly #sends: readonly number[];
  /** The values of the next event `variablesChanged`. */
  #values: readonly RawValue[] = [];

  constructor(statements: readonly ProbedStatement[]) {
    this.statements = statements;
    this.#sends = statements.flatMap(({ kind }, site) => (kind === "apply" ? [site] : []));
  }

  /** Gets each record of insight just before its event, if it has one. */
  takeRecord(record: RawInsight): void {
    if (record.kind === "position") for (const site of record.firstRuns) this.#haveRun.add(site);
    if (record.kind === "changed") this.#values = record.values;
    if (record.kind === "handled") this.#takeHandling(record);
    if (record.kind === "limit" && record.of === "handlings") {
      for (const { unanswered } of this.#nodes.values()) unanswered.clear();
    }
  }

  take(event: TraceEvent): void {
    if (event.kind === "appeared") this.#nodes.set(event.node, new FollowedNode());
    if (event.kind === "variablesChanged") this.#takeChanges(event);
    if (event.kind === "sent" && event.message.kind.endsWith("Reply")) this.#takeReply(event);
    if (this.#sends.length > 0) this.#followRequests(event);
    if (event.kind === "applied") this.#takeApplied(event);
  }

  applyingOf(applied: TraceEvent): Applying | undefined {
    return this.#applyings.get(applied.seq);
  }

  /** What the handler did that has sent this reply; undefined if it is not known. */
  handlingOf(reply: TraceEvent): RawHandling | undefined {
    return this.#handlings.get(reply.seq);
  }

  /** The newest writes in the node's life of now, oldest first. */
  writesOf(node: NodeId): readonly NodeWrite[] {
    return this.#nodes.get(node)?.writes ?? [];
  }

  variablesOf(node: NodeId): Variables {
    return this.#nodes.get(node)?.variables ?? new Map();
  }

  /** Whether a line has statements, and none of them has run so far, on any node. */
  isSkipped({ file, line }: Pick<SourcePlace, "file" | "line">): boolean {
    const own = this.statements.flatMap((each, site) => {
      return each.file === file && each.line <= line && line <= each.lastLine ? [site] : [];
    });
    const areProbesAwake = this.#haveRun.size > 0;
    return areProbesAwake && own.length > 0 && !own.some((site) => this.#haveRun.has(site));
  }

  #followRequests(event: TraceEvent): void {
    if (event.kind === "sent" && event.original !== undefined) {
      const { node, id, message, original } = event;
      this.#methods.add(original.method);
      if (message.kind.endsWith("Reply")) this.#countRequest(node, original.method, -1);
      else this.#requests.set(id, original.method);
    }
    if (event.kind !== "received" && event.kind !== "dropped") return;
    const method = this.#requests.get(event.id);
    this.#requests.delete(event.id);
    if (event.kind === "received" && method !== undefined)
      this.#countRequest(event.node, method, 1);
  }

  #countRequest(node: NodeId, method: string, change: 1 | -1): void {
    const open = this.#nodes.get(node)?.openRequests;
    open?.set(method, Math.max((open.get(method) ?? 0) + change, 0));
  }

  /** The tester may note an entry after its handler has replied. So a method is forgotten only here. */
  #takeApplied({ node, seq }: EventOf<"applied">): void {
    const open = this.#nodes.get(node)?.openRequests;
    if (open === undefined) return;
    const sites = this.#sends.filter((site) => this.#haveRun.has(site));
    const idleMethods = [...this.#methods].filter((method) => !open.has(method));
    this.#applyings.set(seq, { sites, idleMethods });
    for (const [method, count] of open) if (count === 0) open.delete(method);
  }

  #takeHandling(handling: RawHandling): void {
    const method = this.statements[handling.lastSite]?.function;
    const node = this.#nodes.get(idOf(handling.node));
    if (method === undefined || node === undefined) return;
    const waiting = getOrInsert(node.unanswered, method, () => ({ handlings: [], open: 0 }));
    // The replies of some methods make no event.
    waiting.handlings = [...waiting.handlings.slice(-8), handling];
    waiting.open++;
  }

  /** Since 2026 another goroutine sends the reply. It then has no step, and two replies may change places. */
  #takeReply({ node, original, step, seq }: EventOf<"sent">): void {
    const waiting = this.#nodes.get(node)?.unanswered.get(original?.method ?? "");
    if (waiting === undefined) return;
    const [handling, other] = waiting.handlings.filter((each) => each.step === (step ?? each.step));
    if (--waiting.open <= 0) Object.assign(waiting, { handlings: [], open: 0 });
    if (handling === undefined || other !== undefined) return;
    this.#handlings.set(seq, handling);
  }

  #takeChanges({ node: id, changes, seq }: EventOf<"variablesChanged">): void {
    const [node, values] = [this.#nodes.get(id), this.#values];
    this.#values = [];
    if (node === undefined) return;
    const earlier = node.variables;
    const variables = (node.variables = variablesAfter(earlier, changes));
    for (const { name, writes = [] } of values) {
      for (const [at, write] of writes.entries()) {
        const before = writes[at - 1]?.text ?? earlier.get(name);
        // Only the event has the name of the student's constant.
        const text = at === writes.length - 1 ? (variables.get(name) ?? write.text) : write.text;
        node.writes.push({ ...write, text, name, before, seq, variables });
      }
    }
    if (node.writes.length > 2 * kept) node.writes = node.writes.slice(-kept);
  }
}

/** Whether a write has changed this variable of the paper. */
export function isWriteOf(meaning: keyof RecognisedVariables, write: NodeWrite): boolean {
  return recogniseVariables(write.variables)[meaning]?.name === write.name;
}
