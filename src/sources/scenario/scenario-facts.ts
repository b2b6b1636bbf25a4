import type { ClientActionOutcome } from "../../cluster/index.ts";
import { slice, type Entry, type LogIndex, type NodeId, type RaftState } from "../../raft/index.ts";
import type { ActionId, Answer, TraceEvent } from "../../trace/index.ts";

/** Remembers everything from the trace that the expectations of a scenario need. */
export class ScenarioFacts {
  readonly #stateOf: (id: NodeId) => RaftState | undefined;
  readonly #applied = new Map<NodeId, string[]>();
  readonly #commandAt = new Map<LogIndex, string>();
  readonly #appliedSets = new Map<NodeId, Set<string>>();
  readonly #commitIndexes = new Map<NodeId, LogIndex>();
  readonly #committed = new Set<string>();
  readonly #fates = new Map<ActionId, ClientActionOutcome>();
  readonly #commands = new Map<ActionId, string>();
  readonly #acknowledged = new Set<string>();
  /** Nodes that stopped themselves, and why. */
  readonly failed: { readonly node: NodeId; readonly why: string }[] = [];
  highestCommit: LogIndex = 0;
  requests = 0;
  bytes = 0;

  constructor(stateOf: (id: NodeId) => RaftState | undefined) {
    this.#stateOf = stateOf;
  }

  /** The commands that the node's state machine has applied, in order. Empty while the node is down. */
  appliedAt(id: NodeId): readonly string[] {
    return this.#applied.get(id) ?? [];
  }

  hasApplied(id: NodeId, command: string): boolean {
    return this.#appliedSets.get(id)?.has(command) ?? false;
  }

  /** The node's commitIndex; 0 while the node is down. */
  commitIndexOf(id: NodeId): LogIndex {
    return this.#commitIndexes.get(id) ?? 0;
  }

  /** True if any node has ever known this command to be committed. */
  wasCommitted(command: string): boolean {
    return this.#committed.has(command);
  }

  fateOf(action: ActionId): ClientActionOutcome | undefined {
    return this.#fates.get(action);
  }

  /** The commands that were reported to their clients as committed. */
  get acknowledged(): ReadonlySet<string> {
    return this.#acknowledged;
  }

  /** Remembers which command the action submits, so that its response can be matched with it. */
  submitted(action: ActionId, command: string): void {
    this.#commands.set(action, command);
  }

  countAnew(): void {
    this.requests = 0;
    this.bytes = 0;
  }

  take(event: TraceEvent): void {
    switch (event.kind) {
      case "started":
        this.#forget(event.node);
        return this.#restore(event.node, event.saved.snapshot?.index ?? 0);
      case "restored":
        return this.#restore(event.node, event.index);
      case "crashed":
        return this.#forget(event.node);
      case "failed": {
        const { failure } = event;
        const why = failure.kind === "invariant" ? failure.claim : failure.kind;
        this.failed.push({ node: event.node, why });
        return this.#forget(event.node);
      }
      case "committed":
        return this.#commit(event.node, event.index);
      case "applied":
        return this.#apply(event.node, event.first, event.entries);
      case "sent":
        return this.#count(event.message);
      case "answered":
        return this.#noteResponse(event.action, event.answer);
      case "unanswered":
        this.#fates.set(event.action, { kind: "unanswered" });
        return;
      case "refused":
        this.#fates.set(event.action, { kind: "refused", reason: event.reason });
        return;
      default:
        return;
    }
  }

  #forget(node: NodeId): void {
    this.#applied.set(node, []);
    this.#appliedSets.set(node, new Set());
    this.#commitIndexes.set(node, 0);
  }

  #commit(node: NodeId, index: LogIndex): void {
    const log = this.#stateOf(node)?.log;
    const before = this.commitIndexOf(node);
    for (const entry of log === undefined ? [] : slice(log, before + 1, index)) {
      if (entry.kind === "command") this.#committed.add(entry.command);
    }
    this.#commitIndexes.set(node, index);
    this.highestCommit = Math.max(this.highestCommit, index);
  }

  #apply(node: NodeId, first: LogIndex, entries: readonly Entry[]): void {
    for (const [offset, entry] of entries.entries()) {
      if (entry.kind !== "command") continue;
      this.#commandAt.set(first + offset, entry.command);
      this.#appliedTo(node, entry.command);
    }
  }

  /**
   * A snapshot has the effect of all commands up to its index (§7). We know these commands from the nodes
   * that applied them.
   */
  #restore(node: NodeId, index: LogIndex): void {
    this.#applied.set(node, []);
    for (let at = 1; at <= index; at++) {
      const command = this.#commandAt.get(at);
      if (command !== undefined) this.#appliedTo(node, command);
    }
  }

  #appliedTo(node: NodeId, command: string): void {
    this.#applied.get(node)?.push(command);
    this.#appliedSets.get(node)?.add(command);
  }

  #noteResponse(action: ActionId, answer: Answer): void {
    this.#fates.set(action, answer);
    const command = this.#commands.get(action);
    if (answer.kind === "committed" && command !== undefined) this.#acknowledged.add(command);
  }

  /** A request and its reply are one call, so we count only the requests. */
  #count(message: Extract<TraceEvent, { kind: "sent" }>["message"]): void {
    if (message.kind.endsWith("Reply")) return;
    this.requests++;
    if (message.kind !== "AppendEntries") return;
    for (const entry of message.entries) {
      if (entry.kind === "command") this.bytes += entry.command.length;
    }
  }
}
