import { unreachable, type Millis } from "../../raft/index.ts";
import type { Request } from "../../rules/observed/index.ts";
import { missingFields, replyOf, requestOf, type GoCall } from "./calls.ts";
import { Entries } from "./entries.ts";
import type { GoFact, GoHappened, GoState } from "./facts.ts";
import { isFields } from "./figure-names.ts";
import { GobDecoder, type GobValue } from "./gob.ts";
import type { Blob, RawRecord } from "./records.ts";
import { numberIn, Wiring } from "./wiring.ts";

interface OpenCall {
  readonly call: GoCall;
  /** The life of each node when the call was sent. A node begins a new life each time it starts. */
  readonly lives: { readonly from: number; readonly to: number };
}

/** Turns records into facts. It finds out which node calls which, and gives the calls the paper's names. */
export class Interpreter {
  readonly #gob = new GobDecoder();
  readonly #missing = new Set<string>();
  /** For each method that matches no message of the paper: how often it was called. */
  readonly #others = new Map<string, number>();
  #entries = new Entries();
  #wiring = new Wiring();
  #calls = new Map<number, OpenCall>();
  /** The number of each node's life. It is negative while the node is down. */
  #lives = new Map<number, number>();
  /**
   * True once a `node` record has come. Then these records say when a node starts, and calls of
   * AddServer do not.
   */
  #knowsNodes = false;
  #tester: number | undefined;
  #start: number | undefined;
  #time: Millis = 0;
  /** What we add to the student's indexes: 1 if the student's first entry has index 0. */
  #shift = 0;
  #messages = 0;

  /** How many requests nodes have sent to each other. */
  get messages(): number {
    return this.#messages;
  }

  get entries(): Entries {
    return this.#entries;
  }

  /** What we could not understand in the records, as sentences for the user. */
  get missing(): readonly string[] {
    const others = [...this.#others].map(([method, count]) => {
      const calls = count === 1 ? "1 call" : `${count} calls`;
      return `The trace leaves out ${calls} of ${method}: the paper has no such message.`;
    });
    return [...this.#missing, ...others];
  }

  take(record: RawRecord): readonly GoFact[] {
    this.#start ??= record.micros;
    // Time must not go back, but several processes write records, and the wall clock may be set back.
    this.#time = Math.max(this.#time, (record.micros - this.#start) / 1000);
    return this.#happened(record).map((happened) => ({ time: this.#time, ...happened }));
  }

  #happened(record: RawRecord): readonly GoHappened[] {
    switch (record.kind) {
      case "network":
        // Since 2026 each server is a process of its own and makes a network, too. Only the tester's
        // network connects the nodes, so we ignore the others.
        this.#tester ??= record.process;
        return record.process === this.#tester ? this.#begin(record.test) : [];
      case "testEnded":
        return [
          {
            kind: "testEnded",
            name: record.test,
            hasFailed: record.hasFailed,
            text: "",
            complaints: [],
          },
        ];
      case "control":
        if (record.process !== this.#tester) return [];
        return this.#control(record.method, record.values);
      case "node":
        this.#knowsNodes = true;
        this.#wiring.own(record.node, record.ends);
        return this.#appear(record.node, record.ends.length);
      case "call":
        return record.process === this.#tester ? this.#call(record) : [];
      case "arrived":
      case "answered":
      case "returned":
        return record.process === this.#tester ? this.#follow(record) : [];
      case "service":
        return this.#lifeOf(record.happened.node) > 0 ? [record.happened] : [];
      case "saved":
        if (this.#lifeOf(record.node) <= 0) return [];
        return [{ kind: "saved", node: record.node, state: this.#state(record.data) }];
      case "applied": {
        const { node, index, command, snapshot } = record;
        if (this.#lifeOf(node) <= 0) return [];
        if (command !== null) return [{ kind: "applied", node, index, command }];
        return snapshot === null ? [] : [{ kind: "restored", node, ...snapshot }];
      }
      case "full":
        this.#missing.add(
          "The recording reached its size limit. It does not show what happened after that.",
        );
        return [];
      default:
        return unreachable(record);
    }
  }

  #begin(name: string): readonly GoHappened[] {
    this.#gob.forget();
    this.#entries = new Entries();
    this.#wiring = new Wiring();
    this.#calls = new Map();
    this.#lives = new Map();
    return [{ kind: "testBegan", name }];
  }

  #control(method: string, [first = "", second = ""]: readonly string[]): readonly GoHappened[] {
    switch (method) {
      case "Connect":
        this.#wiring.connect(first, second);
        return [];
      case "Enable": {
        const isWhole = second === "true";
        const link = this.#wiring.enable(first, isWhole);
        return link === undefined ? [] : [{ kind: "linkChanged", ...link, isWhole }];
      }
      case "AddServer": {
        const node = numberIn(first);
        if (node === undefined) return [];
        this.#wiring.add(node);
        if (this.#knowsNodes) return [];
        return this.#appear(node, this.#wiring.ownFresh(node));
      }
      case "DeleteServer": {
        const node = numberIn(first);
        if (node === undefined) return [];
        this.#wiring.remove(node);
        return this.#crash(node);
      }
      default:
        return [];
    }
  }

  #appear(node: number, members: number): readonly GoHappened[] {
    const crashed = this.#crash(node);
    this.#lives.set(node, 1 - this.#lifeOf(node));
    return [...crashed, { kind: "appeared", node, members }];
  }

  #crash(node: number): readonly GoHappened[] {
    const life = this.#lifeOf(node);
    if (life <= 0) return [];
    this.#lives.set(node, -life);
    return [{ kind: "crashed", node }];
  }

  #lifeOf(node: number): number {
    return this.#lives.get(node) ?? 0;
  }

  #call(record: Extract<RawRecord, { readonly kind: "call" }>): readonly GoHappened[] {
    const route = this.#wiring.route(record.end);
    if (route === undefined || route.from === route.to) return [];
    // A crashed node may still run for a moment, but no other node receives its calls.
    if (this.#lifeOf(route.from) < 0) return [];
    const [values] = this.#gob.values(record.data) ?? [];
    const method = record.method.slice(record.method.lastIndexOf(".") + 1);
    const entriesIn = (list: GobValue | undefined) => this.#entries.list(list, record.data.stream);
    const request = isFields(values) ? requestOf(method, values, entriesIn) : undefined;
    this.#messages++;
    if (request === undefined || !isFields(values)) {
      this.#others.set(method, (this.#others.get(method) ?? 0) + 1);
      return [];
    }
    for (const name of missingFields(request)) {
      this.#missing.add(`The request of ${method} has no field whose name looks like ${name}.`);
    }
    const shifted = this.#shifted(request);
    this.#place(shifted);
    const sent = this.#time;
    const call: GoCall = { ...route, method, sent, values, request: shifted };
    const lives = { from: this.#lifeOf(call.from), to: this.#lifeOf(call.to) };
    this.#calls.set(record.id, { call, lives });
    return [{ kind: "called", call }];
  }

  #follow(
    record: Extract<RawRecord, { readonly kind: "arrived" | "answered" | "returned" }>,
  ): readonly GoHappened[] {
    const open = this.#calls.get(record.id);
    if (open === undefined) return [];
    const { call, lives } = open;
    // A handler may still run after its node has crashed. Its answer no longer counts.
    const isGone = this.#lifeOf(call.to) !== lives.to;
    switch (record.kind) {
      case "arrived":
        if (isGone) return [];
        call.arrived = this.#time;
        break;
      case "answered": {
        if (isGone) return [];
        call.answered = this.#time;
        const [values] = this.#gob.values(record.data) ?? [];
        if (record.isOk && isFields(values)) {
          call.reply = { values, ...replyOf(call.request, values) };
        }
        break;
      }
      case "returned": {
        const isHeard = record.isOk && this.#lifeOf(call.from) === lives.from;
        call.returned = { time: this.#time, isOk: isHeard };
        this.#calls.delete(record.id);
      }
    }
    return [{ kind: record.kind, call }];
  }

  /**
   * Changes the student's indexes to those of the paper and the tester, which count entries from 1. Some
   * students count from 0, and use -1 for the index before the first entry.
   */
  #shifted(request: Request): Request {
    const before = request.kind === "AppendEntries" ? request.prevLogIndex : undefined;
    const last = "lastLogIndex" in request ? request.lastLogIndex : undefined;
    if (before === -1 || last === -1) this.#shift = 1;
    if (this.#shift === 0) return request;
    switch (request.kind) {
      case "RequestVote":
      case "PreVote":
        return { ...request, lastLogIndex: last === undefined ? undefined : last + 1 };
      case "AppendEntries": {
        const { prevLogIndex, leaderCommit } = request;
        const commit = leaderCommit === undefined ? undefined : leaderCommit + 1;
        return { ...request, prevLogIndex: (prevLogIndex ?? 0) + 1, leaderCommit: commit };
      }
      case "InstallSnapshot":
        return { ...request, lastIncludedIndex: (request.lastIncludedIndex ?? 0) + 1 };
      default:
        return unreachable(request);
    }
  }

  #place(request: Request): void {
    if (request.kind !== "AppendEntries" || request.prevLogIndex === undefined) return;
    for (const [at, entry] of request.entries.entries()) {
      this.#entries.place(entry, request.prevLogIndex + 1 + at);
    }
  }

  #state(data: Blob): GoState {
    const values = (this.#gob.values(data) ?? []).flatMap((value) => partsOf(value, 2));
    const numbers = values.filter((value) => typeof value === "number");
    const lists = values.flatMap((value) => {
      const list = this.#entries.list(value, data.stream);
      return list === undefined ? [] : [list];
    });
    return { numbers, log: lists.find((list) => list.length > 0) ?? lists[0] };
  }
}

/**
 * The values in a saved struct. Some students save everything as one struct, and some have a struct for
 * the log.
 */
function partsOf(value: GobValue, depth: number): readonly GobValue[] {
  if (!isFields(value) || depth === 0) return [value];
  return Object.values(value).flatMap((each) => partsOf(each, depth - 1));
}
