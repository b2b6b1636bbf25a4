import { membersOfCommand, typedCommand } from "../../cluster/index.ts";
import {
  emptyLog,
  entryAt,
  lastIndex,
  majorityOf,
  RaftNode,
  sameEntry,
  type Entry,
  type Input,
  type Log,
  type LogIndex,
  type Message,
  type Millis,
  type NodeId,
  type RaftState,
  type Term,
} from "../../raft/index.ts";
import {
  inputOf,
  type ActionId,
  type Answer,
  type EventOf,
  type MessageId,
  type TraceEvent,
} from "../../trace/index.ts";
import type { GameClientOperation } from "./scenario.ts";
import type { ScenarioCluster } from "./scenario-cluster.ts";

/** A message of a game. Its `number` counts the messages that were ever sent over its link, from 1. */
export interface MessageEnvelope {
  readonly message: Message;
  readonly number: number;
  readonly fate: "waiting" | "delivered" | "lost";
  /** For a reply: the request, with the state in which the sender of the reply got it. */
  readonly inReplyTo?: NodeInput | undefined;
}

/** What a client has asked of a node. */
export interface GameRequest {
  readonly id: ActionId;
  readonly node: NodeId;
  readonly operation: GameClientOperation;
  /** Null while the client waits. `unanswered`: the node has crashed, so no response will come. */
  readonly answer: Answer | { readonly kind: "unanswered" } | null;
  /** For a read: the newest write to its name that was confirmed before the read began. */
  readonly mustSee: ConfirmedCommand | undefined;
}

/** An input of a node, with the state in which the node got it. */
export interface NodeInput {
  readonly before: RaftState;
  readonly input: Input;
  readonly now: Millis;
}

export interface EntryWithIndex {
  readonly index: LogIndex;
  readonly entry: Entry;
}

/** A command about which its client was told that it is committed. */
export interface ConfirmedCommand extends EntryWithIndex {
  readonly entry: Extract<Entry, { kind: "command" }>;
  /** The current term of the node that told the client. */
  readonly confirmedIn: Term;
}

/** An entry that a node has committed, first in the term `committedIn`. */
export interface CommittedEntry extends EntryWithIndex {
  readonly committedIn: Term;
}

/** A node has deleted an entry from its log. */
export interface EntryDeletion extends EntryWithIndex {
  readonly node: NodeId;
  /** The entry that took its place, if one did. */
  readonly replacement: Entry | undefined;
}

export interface DuplicateApply extends EntryWithIndex {
  readonly node: NodeId;
  readonly firstIndex: LogIndex;
}

/** Remembers from the events of a game what its board shows, and what its winning conditions ask about. */
export class GameHistory {
  readonly #cluster: ScenarioCluster;
  readonly #size: number;
  readonly #envelopes = new Map<MessageId, MessageEnvelope>();
  readonly #copies = new Map<MessageId, Message>();
  readonly #sent = new Map<string, number>();
  readonly #requests = new Map<ActionId, GameRequest>();
  /** The log of each node; for a node that is down, the log on its disk. */
  readonly #logs = new Map<NodeId, Log>();
  /** For each node, the index at which it has applied each command of a client since it started. */
  readonly #applied = new Map<NodeId, Map<string, LogIndex>>();
  /** The requests that nodes have got and not replied to. A reply can wait for a disk, over several moves. */
  #unreplied: NodeInput[] = [];
  readonly confirmed: ConfirmedCommand[] = [];
  readonly committed: CommittedEntry[] = [];
  /** The entries that were in a majority of the logs at some moment. */
  readonly onMajority: EntryWithIndex[] = [];
  /** Who has led, voted and committed, as texts. Checks remember this after the nodes have forgotten it. */
  readonly pastFacts = new Set<string>();
  /** The first case of each kind. */
  confirmedDeleted: EntryDeletion | undefined;
  majorityDeleted: EntryDeletion | undefined;
  appliedTwice: DuplicateApply | undefined;
  /** The events and the inputs since `beginTurn`. */
  events: TraceEvent[] = [];
  inputs: NodeInput[] = [];

  constructor(cluster: ScenarioCluster, size: number) {
    this.#cluster = cluster;
    this.#size = size;
  }

  /** All messages that were ever sent, oldest first. */
  get envelopes(): readonly MessageEnvelope[] {
    return [...this.#envelopes.values()];
  }

  /** Oldest first. */
  get requests(): readonly GameRequest[] {
    return [...this.#requests.values()];
  }

  beginTurn(): void {
    this.events = [];
    this.inputs = [];
  }

  take(event: TraceEvent): void {
    this.events.push(event);
    this.#noteInput(event);
    switch (event.kind) {
      case "sent":
        return this.#noteSent(event);
      case "duplicated": {
        const message = this.#envelopes.get(event.id)?.message;
        if (message !== undefined) this.#copies.set(event.copy, message);
        return;
      }
      case "received":
        return this.#settle(event.id, "delivered");
      case "dropped":
        return this.#settle(event.id, "lost");
      case "requested":
        return this.#noteCommands(event);
      case "readRequested":
        return this.#noteReads(event);
      case "answered":
        return this.#noteResponse(event, event.answer);
      case "unanswered":
        return this.#noteResponse(event, { kind: "unanswered" });
      case "started":
        this.#applied.set(event.node, new Map());
        return this.#noteLog(event.node, event.saved.log, 1);
      case "crashed":
      case "failed":
        this.#unreplied = this.#unreplied.filter(({ before }) => before.id !== event.node);
        this.#logs.set(event.node, this.#cluster.diskOf(event.node)?.saved.log ?? emptyLog);
        return;
      case "truncated":
        return this.#noteDeletions(event);
      case "appended":
        return this.#noteLog(event.node, this.#logOf(event.node), event.first);
      case "applied":
        return this.#noteApplied(event);
      case "roleChanged":
        if (event.role === "leader") this.pastFacts.add(`${event.node} led ${event.term}`);
        return;
      case "voted":
        this.pastFacts.add(`${event.node} chose ${event.candidate} in ${event.term}`);
        return;
      case "committed":
        this.pastFacts.add(
          `${event.index} of ${entryAt(this.#logOf(event.node), event.index)?.term}`,
        );
        return this.#noteCommitted(event);
      default:
        return;
    }
  }

  /** A driver records an input before the node gets it, so the node still has its old state. */
  #noteInput(event: TraceEvent): void {
    if (event.node === null) return;
    const input = inputOf(event, (id) => this.#envelopes.get(id)?.message ?? this.#copies.get(id));
    const before = input && this.#cluster.stateOf(event.node);
    if (!input || !before) return;
    const taken = { before, input, now: event.time };
    this.inputs.push(taken);
    if (input.kind === "receive" && !isReply(input.message)) this.#unreplied.push(taken);
  }

  #noteSent({ id, message }: EventOf<"sent">): void {
    const link = `${message.from} ${message.to}`;
    const number = (this.#sent.get(link) ?? 0) + 1;
    this.#sent.set(link, number);
    const inReplyTo = isReply(message)
      ? this.#unreplied.find((taken) => causes(taken, message))
      : undefined;
    this.#unreplied = this.#unreplied.filter((taken) => taken !== inReplyTo);
    this.#envelopes.set(id, { message, number, fate: "waiting", inReplyTo });
  }

  #noteCommitted({ node, index: last }: EventOf<"committed">): void {
    const committedIn = this.#cluster.stateOf(node)?.currentTerm ?? 0;
    for (let index = 1; index <= last; index++) {
      const entry = entryAt(this.#logOf(node), index);
      if (entry === undefined || isAmong({ index, entry }, this.committed)) continue;
      this.committed.push({ index, entry, committedIn });
    }
  }

  #settle(id: MessageId, fate: MessageEnvelope["fate"]): void {
    const envelope = this.#envelopes.get(id);
    if (envelope !== undefined) this.#envelopes.set(id, { ...envelope, fate });
  }

  #noteCommands({ node, requests }: EventOf<"requested">): void {
    for (const { id, command, session } of requests) {
      const by =
        session === undefined ? null : { name: session.client, sequence: session.sequence };
      const operation = { kind: "submit", typed: typedCommand(command, 40), command, by } as const;
      this.#requests.set(id, { id, node, operation, answer: null, mustSee: undefined });
    }
  }

  #noteReads({ node, reads }: EventOf<"readRequested">): void {
    for (const { id, name } of reads) {
      if (name === null) continue;
      const mustSee = this.confirmed
        .filter(({ entry }) => membersOfCommand(entry.command).has(name))
        .toSorted((one, other) => one.index - other.index)
        .at(-1);
      this.#requests.set(id, {
        id,
        node,
        operation: { kind: "read", name },
        answer: null,
        mustSee,
      });
    }
  }

  #noteResponse(
    { node, action }: EventOf<"answered" | "unanswered">,
    answer: NonNullable<GameRequest["answer"]>,
  ): void {
    const request = this.#requests.get(action);
    if (request === undefined) return;
    this.#requests.set(action, { ...request, answer });
    if (answer.kind !== "committed" || request.operation.kind !== "submit") return;
    const { index, term } = answer;
    const entry = { kind: "command", term, command: request.operation.command } as const;
    this.confirmed.push({
      index,
      entry,
      confirmedIn: this.#cluster.stateOf(node)?.currentTerm ?? term,
    });
  }

  #noteLog(node: NodeId, log: Log, first: LogIndex): void {
    this.#logs.set(node, log);
    for (let index = first; index <= lastIndex(log); index++) {
      const entry = entryAt(log, index);
      if (entry === undefined || isAmong({ index, entry }, this.onMajority)) continue;
      const holders = [...this.#logs.values()].filter((each) => logHolds(each, { index, entry }));
      if (holders.length >= majorityOf(this.#size)) this.onMajority.push({ index, entry });
    }
  }

  #noteDeletions({ node, from }: EventOf<"truncated">): void {
    const [before, after] = [this.#logs.get(node) ?? emptyLog, this.#logOf(node)];
    this.#logs.set(node, after);
    for (let index = from; index <= lastIndex(before); index++) {
      const entry = entryAt(before, index);
      if (entry === undefined || logHolds(after, { index, entry })) continue;
      const deletion = { node, index, entry, replacement: entryAt(after, index) };
      if (isAmong(deletion, this.confirmed)) this.confirmedDeleted ??= deletion;
      if (isAmong(deletion, this.onMajority)) this.majorityDeleted ??= deletion;
    }
  }

  #noteApplied({ node, first, entries }: EventOf<"applied">): void {
    const applied = this.#applied.get(node);
    for (const [offset, entry] of entries.entries()) {
      if (entry.kind !== "command" || entry.session === undefined) continue;
      const name = `${entry.session.client} ${entry.session.sequence}`;
      const [firstIndex, index] = [applied?.get(name), first + offset];
      if (firstIndex === undefined) applied?.set(name, index);
      else this.appliedTwice ??= { node, index, entry, firstIndex };
    }
  }

  #logOf(node: NodeId): Log {
    return this.#cluster.stateOf(node)?.log ?? emptyLog;
  }
}

function isReply({ kind }: Message): boolean {
  return kind.endsWith("Reply");
}

/** Whether the node sends this reply when it takes the input. */
function causes({ before, input, now }: NodeInput, reply: Message): boolean {
  if (before.id !== reply.from) return false;
  const text = JSON.stringify(reply);
  return RaftNode.at(before)
    .step(input, now)
    .some((effect) => effect.kind === "send" && JSON.stringify(effect.message) === text);
}

export function logHolds(log: Log, { index, entry }: EntryWithIndex): boolean {
  const own = entryAt(log, index);
  return own !== undefined && sameEntry(own, entry);
}

function isAmong({ index, entry }: EntryWithIndex, others: readonly EntryWithIndex[]): boolean {
  return others.some((other) => other.index === index && sameEntry(other.entry, entry));
}
