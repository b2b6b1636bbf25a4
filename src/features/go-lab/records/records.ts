import { getOrInsert } from "../../../platform/index.ts";
import type { ServiceFact, SnapshotDigest } from "../../message-checks/index.ts";
import type { StackFrame } from "../output/goroutines.ts";
import { decodeInsight, type RawInsight } from "./insight-records.ts";
import { decodeRequestStep, type RawRequestStep } from "./request-records.ts";

/** A record that the Go side wrote. The records are in the order in which things happened. */
export type RawRecord = {
  /** The id of the process that wrote the record. */
  readonly process: number;
  /** Microseconds since 1970. */
  readonly micros: number;
} & RawHappening;

export type RawHappening =
  /** The tester has made a network for the test with this name. */
  | { readonly kind: "network"; readonly test: string }
  | { readonly kind: "testEnded"; readonly test: string; readonly hasFailed: boolean }
  /** The tester has called this method of the network. */
  | { readonly kind: "control"; readonly method: string; readonly values: readonly string[] }
  /** The tester makes a node. The node sends its calls through these ends. */
  | { readonly kind: "node"; readonly node: number; readonly ends: readonly string[] }
  /** A service makes its node. `isEmpty` is true if nothing is saved on the node's disk. */
  | {
      readonly kind: "member";
      readonly life: number;
      readonly node: number;
      readonly isEmpty: boolean;
      readonly ends: readonly string[];
    }
  | {
      readonly kind: "call";
      readonly id: number;
      readonly end: string;
      readonly method: string;
      readonly data: GobBlob;
    }
  /** The handler of the call begins. */
  | { readonly kind: "arrived"; readonly id: number }
  | {
      readonly kind: "answered";
      readonly id: number;
      readonly isOk: boolean;
      readonly data: GobBlob;
    }
  /** The caller gets the reply, or learns that no reply will come. */
  | { readonly kind: "returned"; readonly id: number; readonly isOk: boolean }
  | { readonly kind: "service"; readonly happened: ServiceFact }
  | { readonly kind: "saved"; readonly node: number; readonly data: GobBlob }
  | ({ readonly kind: "applied"; readonly node: number } & RawApplied)
  /** The memory of a node that has just been made, or of the service on top of it. */
  | {
      readonly kind: "made";
      readonly node: number;
      readonly address: number;
      readonly size: number;
      /** Only in a lab on top of Raft: the life of the node, and whether it is in another group. */
      readonly member?: { readonly life: number; readonly isForeign: boolean };
    }
  /** The stacks of all goroutines, as Go prints them; empty if no goroutine waits any longer. */
  | {
      readonly kind: "stacks";
      readonly text: string;
      readonly locks?: readonly RawLock[];
      /** True if a call of `Fatal` has taken the stacks, and not the watchdog. */
      readonly isFatal?: boolean;
    }
  | RawInsight
  | RawRequestStep
  /** The file has reached its size limit. No more records follow. */
  | { readonly kind: "full"; readonly why?: string };

/** The lock of a node, while it is held. */
export interface RawLock {
  /** That of the node. */
  readonly address: number;
  /** In milliseconds. */
  readonly heldFor: number;
  /** The line that has taken it last, and the calls that have led there. */
  readonly callers: readonly StackFrame[];
}

export interface RawApplied {
  /** Null if the node did not apply a command. */
  readonly command: string | null;
  /** True in a lab on top of Raft, where `command` has only the plain fields of the command. */
  readonly isSummary?: boolean;
  /** As in the fact. Only `ServiceReader` sets it. */
  readonly showsSnapshots?: boolean;
  readonly index: number;
  readonly snapshot: {
    readonly index: number;
    readonly term: number;
    readonly snapshot?: SnapshotDigest;
  } | null;
}

/**
 * Data in Go's encoding. It belongs to a stream: a series of similar data, such as all states that one
 * node saves. `runs` says which pieces are the same as in the blob before it.
 */
export interface GobBlob {
  readonly stream: string;
  /** How many blobs of the stream came before this one. */
  readonly number: number;
  readonly bytes: Buffer;
  /**
   * The offset at which each piece ends. Pieces alternate: the first is the same as before (and may be
   * empty), the second differs, the third is the same, and so on.
   */
  readonly runs: readonly number[];
}

const headLength = 17;

/** Reads what `recorder/recorder.go` writes. The file may come in pieces of any length. */
export class RecordDecoder {
  #rest: Buffer = Buffer.alloc(0);
  /** The last blob of each stream, by process. */
  readonly #before = new Map<number, Map<string, GobBlob>>();
  /** The stacks of the watchdog's last look, by process. */
  readonly #stacks = new Map<number, readonly string[]>();

  *take(piece: Buffer): Generator<RawRecord, void> {
    const bytes = this.#rest.length === 0 ? piece : Buffer.concat([this.#rest, piece]);
    let at = 0;
    while (at + headLength <= bytes.length) {
      const length = bytes.readUInt32LE(at);
      if (length < headLength) throw new Error("the recording is damaged");
      if (at + length > bytes.length) break;
      const record = this.#decoded(new Fields(bytes, at, at + length));
      at += length;
      if (record !== undefined) yield record;
    }
    // Copy the rest, so that the memory of the large piece can be freed.
    this.#rest = Buffer.from(bytes.subarray(at));
  }

  #decoded(fields: Fields): RawRecord | undefined {
    const { process, micros } = fields;
    // Most records are about calls. They are written out here, because a spread takes much longer.
    switch (fields.kind) {
      case "C": {
        const id = fields.int();
        const end = fields.text();
        const method = fields.text();
        return { process, micros, kind: "call", id, end, method, data: this.#blob(fields) };
      }
      case "A":
        return { process, micros, kind: "arrived", id: fields.int() };
      case "R": {
        const id = fields.int();
        const isOk = fields.bool();
        const bytes = fields.bytes(fields.int());
        const data = { stream: "", number: 0, bytes, runs: [0, bytes.length] };
        return { process, micros, kind: "answered", id, isOk, data };
      }
      case "F":
        return { process, micros, kind: "returned", id: fields.int(), isOk: fields.bool() };
      default: {
        const happening = this.#happening(fields);
        return happening && { process, micros, ...happening };
      }
    }
  }

  #happening(fields: Fields): RawHappening | undefined {
    switch (fields.kind) {
      case "W":
        this.#before.delete(fields.process);
        return { kind: "network", test: fields.text() };
      case "E":
        return { kind: "testEnded", test: fields.text(), hasFailed: fields.bool() };
      case "X":
        return { kind: "control", method: fields.text(), values: [fields.text(), fields.text()] };
      case "N": {
        const node = fields.int();
        return {
          kind: "node",
          node,
          ends: Array.from({ length: fields.int() }, () => fields.text()),
        };
      }
      case "m": {
        const [life, node, isEmpty] = [fields.int(), fields.int(), fields.bool()];
        const ends = Array.from({ length: fields.int() }, () => fields.text());
        return { kind: "member", life, node, isEmpty, ends };
      }
      case "v": {
        const happened = serviceHappened(fields);
        return happened && { kind: "service", happened };
      }
      case "S":
        return { kind: "saved", node: fields.int(), data: this.#blob(fields) };
      case "P": {
        const [node, isCommand, index] = [fields.int(), fields.bool(), fields.int()];
        const command = isCommand ? fields.text() : (fields.text(), null);
        const isSnapshot = fields.bool();
        const snapshot = {
          index: fields.int(),
          term: fields.int(),
          ...(isSnapshot && fields.hasMore && { snapshot: digestIn(fields) }),
        };
        // Go prints a struct in another way than we show the entry that has it.
        const form =
          !isSnapshot && fields.hasMore && fields.bool() && ({ isSummary: true } as const);
        return {
          kind: "applied",
          node,
          command,
          index,
          snapshot: isSnapshot ? snapshot : null,
          ...form,
        };
      }
      case "M":
        return { kind: "made", node: fields.int(), address: fields.int(), size: fields.int() };
      case "G":
        return { kind: "stacks", text: this.#stacksIn(fields), ...locksIn(fields) };
      case "H":
        return { kind: "stacks", text: fields.text(), ...locksIn(fields), isFatal: true };
      case "q":
        return decodeRequestStep(fields);
      case "L":
        return { kind: "full" };
      default:
        return decodeInsight(fields);
    }
  }

  /** Puts back each stack that the watchdog has replaced by its position in the previous dump. */
  #stacksIn(fields: Fields): string {
    const before = this.#stacks.get(fields.process) ?? [];
    const stacks = fields
      .text()
      .split("\n\n")
      .map((stack) => {
        const whole = stack.startsWith("=") ? before[Number(stack.slice(1))] : stack;
        if (whole === undefined) throw new Error("the recording is damaged");
        return whole;
      });
    this.#stacks.set(fields.process, stacks);
    return stacks.join("\n\n");
  }

  #blob(fields: Fields): GobBlob {
    const stream = fields.text();
    const bytes = Buffer.allocUnsafe(fields.int());
    const streams = getOrInsert(this.#before, fields.process, () => new Map());
    const before = streams.get(stream);
    const number = before === undefined ? 0 : before.number + 1;
    const runs: number[] = [];
    for (let at = 0; at < bytes.length;) {
      const same = fields.int();
      before?.bytes.copy(bytes, at, at, at + same);
      at += same;
      runs.push(at);
      const length = fields.int();
      fields.bytes(length).copy(bytes, at);
      at += length;
      runs.push(at);
      if (same + length === 0) throw new Error("the recording is damaged");
    }
    const blob = { stream: before?.stream ?? `${fields.process} ${stream}`, number, bytes, runs };
    streams.set(stream, blob);
    return blob;
  }
}

/** Reads the fields of one record, one after the other. */
class Fields {
  readonly kind: string;
  readonly process: number;
  readonly micros: number;
  readonly #bytes: Buffer;
  readonly #end: number;
  #at: number;

  /** The record lies in `bytes` from `begin` to `end`. */
  constructor(bytes: Buffer, begin: number, end: number) {
    this.kind = String.fromCharCode(bytes.readUInt8(begin + 4));
    this.process = bytes.readUInt32LE(begin + 5);
    this.micros = bytes.readUInt32LE(begin + 9) + bytes.readUInt32LE(begin + 13) * 2 ** 32;
    this.#bytes = bytes;
    this.#at = begin + headLength;
    this.#end = end;
  }

  get hasMore(): boolean {
    return this.#at < this.#end;
  }

  /** Go's varint: each byte holds seven bits, and the lowest bit of the number is its sign. */
  int(): number {
    let value = 0;
    for (let scale = 1; ; scale *= 0x80) {
      const byte = this.#bytes[this.#pass(1)] ?? 0;
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) break;
    }
    return value % 2 === 1 ? -(value + 1) / 2 : value / 2;
  }

  bool(): boolean {
    return this.int() === 1;
  }

  bytes(length: number): Buffer {
    return this.#bytes.subarray(this.#pass(length), this.#at);
  }

  text(): string {
    return this.#bytes.toString("utf8", this.#pass(this.int()), this.#at);
  }

  /** Moves on by this many bytes, and returns where they begin. */
  #pass(length: number): number {
    const from = this.#at;
    this.#at += length;
    if (length < 0 || this.#at > this.#end) throw new Error("the recording is damaged");
    return from;
  }
}

/** The fields of a record, to be read one after the other. */
interface RecordFields {
  int(): number;
  bool(): boolean;
  text(): string;
}

/** Reads a record that `recorder/services.go` has written. */
function serviceHappened(fields: RecordFields): ServiceFact | undefined {
  const node = fields.int();
  switch (fields.text()) {
    case "start": {
      const [command, index, term] = [fields.text(), fields.int(), fields.int()];
      return { kind: "started", node, command, index, term, isLeader: fields.bool() };
    }
    case "take":
      return { kind: "snapshotTaken", node, index: fields.int(), snapshot: digestIn(fields) };
    case "decline":
      return { kind: "snapshotDeclined", node, index: fields.int() };
    case "save":
      return { kind: "snapshotSaved", node, snapshot: digestIn(fields) };
    default:
      return undefined;
  }
}

/** Reads what `recorder/failures.go` adds to the stacks. */
function locksIn(fields: Fields): { readonly locks?: readonly RawLock[] } {
  const locks: RawLock[] = [];
  while (fields.hasMore) {
    const [address, heldFor] = [fields.int(), fields.int()];
    const callers = Array.from({ length: 3 }, () => {
      return { name: fields.text(), file: fields.text(), line: fields.int(), receiver: undefined };
    });
    locks.push({ address, heldFor, callers });
  }
  return locks.length === 0 ? {} : { locks };
}

function digestIn(fields: RecordFields): SnapshotDigest {
  return { size: fields.int(), hash: fields.int() };
}
