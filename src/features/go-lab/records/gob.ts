import { getOrInsert } from "../../../platform/index.ts";
import { isFields, type FieldValue } from "../../message-checks/index.ts";
import type { GobBlob } from "./records.ts";

type GobType =
  | {
      readonly kind: "struct";
      readonly fields: readonly (readonly [name: string, type: number])[];
      /** The prototype of all values of this type. It shows that they have the same fields. */
      readonly shape: object;
    }
  | { readonly kind: "list"; readonly element: number }
  | { readonly kind: "map"; readonly key: number; readonly element: number }
  /** A `time.Time`. As bytes, it would count as a field that may hide entries. */
  | { readonly kind: "time" }
  /** A type with an encoding of its own. We cannot read its bytes. */
  | { readonly kind: "opaque" };

const basic = { bool: 1, int: 2, uint: 3, float: 4, bytes: 5, string: 6, complex: 7, interface: 8 };
const lastBasic = 8;
const wireType = 16;

/** Values may lie this deep inside each other, as the elements of a linked list do. */
export const maxGobDepth = 1000;

/**
 * Before the first value of a type, Go writes a description of the type. The descriptions have types
 * themselves, and Go fixes the numbers of these.
 */
const wireTypes: ReadonlyMap<number, GobType> = new Map([
  [
    wireType,
    structOf({ array: 17, slice: 19, struct: 20, map: 23, gob: 24, binary: 24, text: 24 }),
  ],
  [17, structOf({ common: 18, element: basic.int, length: basic.int })],
  [18, structOf({ name: basic.string, id: basic.int })],
  [19, structOf({ common: 18, element: basic.int })],
  [20, structOf({ common: 18, fields: 22 })],
  [21, structOf({ name: basic.string, id: basic.int })],
  [22, { kind: "list", element: 21 }],
  [23, structOf({ common: 18, key: basic.int, element: basic.int })],
  [24, structOf({ common: 18 })],
]);

function structOf(fields: Readonly<Record<string, number>>): GobType {
  return { kind: "struct", fields: Object.entries(fields), shape: {} };
}

/** A list in the last blob of a stream. */
interface KnownList {
  /** The offset at which each element begins, and then the end of the last one. */
  readonly bounds: readonly number[];
  readonly values: readonly FieldValue[];
  /** Where the elements begin that describe a type. We read these again, since later ones need the type. */
  readonly describing: readonly number[];
}

const noList: KnownList = { bounds: [], values: [], describing: [] };

/** The lists of a blob, by the offset of their first element. */
type Known = Map<number, KnownList>;

/**
 * The last types that had a number, with the bytes that describe them. Each blob describes its types again,
 * mostly with the same bytes. Two processes may give one number to different types.
 */
type Definitions = Map<number, readonly { readonly bytes: Buffer; readonly type: GobType }[]>;

const maxDefinitions = 16;

interface Decoded {
  readonly number: number;
  readonly lists: Known;
}

/**
 * Decodes what Go's `encoding/gob` wrote. It needs no Go types, because the data itself contains the
 * names of the structs and their fields. Go leaves out fields with zero values; the decoder adds them.
 *
 * Nodes send and save the same log again and again, with a few more entries at its end. So the decoder
 * does not read an element again if it has not changed or moved. It returns the same object as before.
 */
export class GobDecoder {
  readonly #decoded = new Map<string, Decoded>();
  readonly #definitions: Definitions = new Map();

  /**
   * All values in the blob; undefined if the blob is damaged, Go did not encode it, or a value lies deeper than
   * `maxGobDepth`. A struct becomes an object with the same field names.
   */
  values(blob: GobBlob): readonly FieldValue[] | undefined {
    const before = this.#decoded.get(blob.stream);
    const isNext = before !== undefined && before.number + 1 === blob.number;
    const reader = new Reader(blob, isNext ? before.lists : undefined, this.#definitions);
    try {
      const values = reader.values();
      const { stream, number } = blob;
      if (stream !== "") this.#decoded.set(stream, { number, lists: reader.lists });
      return values;
    } catch (error) {
      if (error instanceof RangeError) return undefined;
      throw error;
    }
  }

  /** Forgets the elements read so far. A new test does not send them again. */
  forget(): void {
    this.#decoded.clear();
  }
}

class Reader {
  readonly lists: Known = new Map();
  readonly #bytes: Buffer;
  /** How many values of an interface type, such as the command of an entry, we are inside. */
  #interfaces = 0;
  readonly #runs: readonly number[];
  readonly #known: Known | undefined;
  readonly #definitions: Definitions;
  readonly #types = new Map<number, GobType>();
  #at = 0;
  /** The piece of `#runs` that we are reading. Pieces with an even number have not changed. */
  #run = 0;
  /** How many lists we are inside. We do not keep the elements of a list inside another list. */
  #depth = 0;
  /** How many structs, lists and maps we are inside. */
  #nesting = 0;
  /** The value that stands for a struct that Go has left out, by its type. */
  readonly #zeros = new Map<number, FieldValue>();

  constructor({ bytes, runs }: GobBlob, known: Known | undefined, definitions: Definitions) {
    this.#definitions = definitions;
    this.#bytes = bytes;
    this.#runs = runs;
    this.#known = known;
  }

  values(): readonly FieldValue[] {
    const values: FieldValue[] = [];
    while (this.#at < this.#bytes.length) {
      // The length of the message.
      this.#uint();
      const type = this.#small();
      if (type >= 0) values.push(this.#top(type));
      else this.#define(-type);
    }
    return values;
  }

  #define(id: number): void {
    const [begin, earlier] = [this.#at, this.#definitions.get(id) ?? []];
    let known = earlier.find(({ bytes }) => this.#goesOnWith(bytes));
    if (known === undefined) {
      const type = this.#described();
      known = { type, bytes: Buffer.from(this.#bytes.subarray(begin, this.#at)) };
      this.#definitions.set(id, [known, ...earlier].slice(0, maxDefinitions));
    }
    this.#at = begin + known.bytes.length;
    this.#types.set(id, known.type);
  }

  #goesOnWith(bytes: Buffer): boolean {
    const end = Math.min(this.#at + bytes.length, this.#bytes.length);
    return bytes.compare(this.#bytes, this.#at, end) === 0;
  }

  #described(): GobType {
    const wire = this.#value(wireType);
    if (!isFields(wire)) throw new RangeError("no type");
    const { array, slice, struct, map, gob } = wire;
    const own = isFilled(gob) ? gob["common"] : undefined;
    if (isFields(own) && own["name"] === "Time") return { kind: "time" };
    const list = isFilled(array) ? array : slice;
    if (isFilled(struct)) {
      const fields = Array.isArray(struct["fields"]) ? struct["fields"] : [];
      const named = fields.filter(isFields).map((field) => {
        const { name, id: type } = field;
        return [typeof name === "string" ? name : "", Number(type)] as const;
      });
      return { kind: "struct", fields: named, shape: {} };
    }
    if (isFilled(map))
      return { kind: "map", key: Number(map["key"]), element: Number(map["element"]) };
    return isFilled(list) ? { kind: "list", element: Number(list["element"]) } : { kind: "opaque" };
  }

  /** Go writes a zero before a value that is not a struct. */
  #top(id: number): FieldValue {
    if (this.#types.get(id)?.kind !== "struct") this.#uint();
    return this.#value(id);
  }

  #value(id: number): FieldValue {
    switch (id) {
      case basic.bool:
        return this.#uint() !== 0;
      case basic.int:
        return this.#int();
      case basic.uint:
        return this.#uint();
      case basic.float:
        return this.#float();
      case basic.bytes:
        return `${this.#skip()} bytes`;
      case basic.string: {
        const length = this.#skip();
        return this.#bytes.toString("utf8", this.#at - length, this.#at);
      }
      case basic.complex:
        return [this.#float(), this.#float()];
      case basic.interface:
        return this.#interface();
      default: {
        if (++this.#nesting > maxGobDepth) throw new RangeError("too deep");
        const value = this.#composed(this.#typeOf(id));
        this.#nesting--;
        return value;
      }
    }
  }

  #typeOf(id: number): GobType | undefined {
    return this.#types.get(id) ?? wireTypes.get(id);
  }

  #composed(type: GobType | undefined): FieldValue {
    switch (type?.kind) {
      case "struct": {
        const value: Record<string, FieldValue> = Object.create(type.shape);
        for (const [name, field] of type.fields) value[name] = this.#zero(field);
        let field = -1;
        for (let step = this.#uint(); step !== 0; step = this.#uint()) {
          field += step;
          const found = type.fields[field];
          if (found === undefined) throw new RangeError("no field");
          value[found[0]] = this.#value(found[1]);
        }
        return value;
      }
      case "list":
        return this.#list(type.element);
      case "map": {
        const value: Record<string, FieldValue> = {};
        for (let left = this.#uint(); left > 0; left--) {
          const key = this.#value(type.key);
          value[typeof key === "string" ? key : JSON.stringify(key)] = this.#value(type.element);
        }
        // Go writes a map in any order, and many services go on changing a map that is in a command.
        // With its contents, one entry would look different from message to message.
        return this.#interfaces > 0 ? "a map" : value;
      }
      case "time":
        this.#skip();
        return "a time";
      case "opaque":
        return `${this.#skip()} bytes`;
      default:
        throw new RangeError("no type");
    }
  }

  #list(element: number): FieldValue {
    const length = this.#uint();
    // Each element takes at least one byte.
    if (length > this.#bytes.length - this.#at) throw new RangeError("too long");
    const isKept = element > lastBasic && this.#depth === 0;
    this.#depth++;
    const values = isKept
      ? this.#keptList(element, length)
      : Array.from({ length }, () => this.#value(element));
    this.#depth--;
    return values;
  }

  /** Begins with a copy of the list that began here in the last blob, and reads only what has changed. */
  #keptList(element: number, length: number): readonly FieldValue[] {
    const first = this.#at;
    const known = this.#known?.get(first) ?? noList;
    if (length === known.values.length && this.#skipUnchanged(known, 0, length) === length) {
      this.lists.set(first, known);
      return known.values;
    }
    this.#at = first;
    const [bounds, values] = [known.bounds.slice(0, length), known.values.slice(0, length)];
    const describing: number[] = [];
    for (let index = 0; index < length;) {
      const [begin, types] = [this.#at, this.#types.size];
      const changed = this.#skipUnchanged(known, index, length);
      bounds[index] = begin;
      if (changed === index) values[index++] = this.#value(element);
      else index = changed;
      if (this.#types.size !== types) describing.push(begin);
    }
    bounds[length] = this.#at;
    this.lists.set(first, { bounds, values, describing });
    return values;
  }

  /** Skips the elements from `index` on that have not changed or moved. Returns the index of the next one. */
  #skipUnchanged({ bounds, describing }: KnownList, index: number, length: number): number {
    const begin = this.#at;
    if (bounds[index] !== begin) return index;
    while ((this.#runs[this.#run] ?? Number.POSITIVE_INFINITY) <= begin) this.#run++;
    if (this.#run % 2 === 1) return index;
    const stop = describing.find((each) => each >= begin) ?? this.#bytes.length;
    const end = Math.min(this.#runs[this.#run] ?? 0, stop);
    const last = Math.min(length, bounds.length - 1);
    let next = index;
    while (next < last && (bounds[next + 1] ?? 0) <= end) next++;
    this.#at = bounds[next] ?? begin;
    return next;
  }

  #interface(): FieldValue {
    if (this.#skip() === 0) return null;
    let id = this.#small();
    for (; id < 0; id = this.#small()) {
      this.#define(-id);
      this.#uint();
    }
    this.#uint();
    this.#interfaces++;
    const value = this.#top(id);
    this.#interfaces--;
    return value;
  }

  #zero(id: number): FieldValue {
    switch (id) {
      case basic.bool:
        return false;
      case basic.int:
      case basic.uint:
      case basic.float:
        return 0;
      case basic.string:
        return "";
      case basic.bytes:
        return "0 bytes";
      default: {
        const type = this.#typeOf(id);
        if (type?.kind === "list") return [];
        if (type?.kind !== "struct") return null;
        return getOrInsert(this.#zeros, id, () => {
          // A struct can have itself in it only through a pointer, and Go leaves that out if it is nil.
          if (this.#hasItself(id)) return null;
          return Object.fromEntries(type.fields.map(([name, field]) => [name, this.#zero(field)]));
        });
      }
    }
  }

  /** Whether a field of the struct, or of a struct in it, has the same type again. */
  #hasItself(id: number): boolean {
    const fieldsOf = (struct: number): readonly number[] => {
      const type = this.#typeOf(struct);
      return type?.kind === "struct" ? type.fields.map(([, field]) => field) : [];
    };
    const inner = new Set(fieldsOf(id));
    for (const each of inner) for (const field of fieldsOf(each)) inner.add(field);
    return inner.has(id);
  }

  #byte(): number {
    const byte = this.#bytes[this.#at++];
    if (byte === undefined) throw new RangeError("ends early");
    return byte;
  }

  /**
   * A number below 128 is one byte. Otherwise the first byte is 256 minus the number of bytes that follow.
   */
  #uint(): number {
    const first = this.#byte();
    if (first < 128) return first;
    let value = 0;
    for (let left = 256 - first; left > 0; left--) value = value * 256 + this.#byte();
    return value;
  }

  /** The lowest bit is the sign. An integer too large for a JavaScript number is returned as text. */
  #int(): number | string {
    const first = this.#bytes[this.#at] ?? 0;
    if (first >= 128 && 256 - first > 6) return this.#largeInt();
    const value = this.#uint();
    return value % 2 === 1 ? -(value - 1) / 2 - 1 : value / 2;
  }

  #largeInt(): string {
    const length = 256 - this.#byte();
    if (length > 8) throw new RangeError("too large");
    // The number has seven or eight bytes. If it has seven, we also read its length, and cut that off.
    const value = BigInt.asUintN(8 * length, this.#bytes.readBigUInt64BE(this.#at + length - 8));
    this.#at += length;
    return String((value & 1n) === 1n ? ~(value >> 1n) : value >> 1n);
  }

  /** Reads the number of a type, or a length. */
  #small(): number {
    const value = this.#int();
    if (typeof value === "string") throw new RangeError("too large");
    return value;
  }

  #float(): number {
    const room = Buffer.alloc(8);
    const first = this.#byte();
    const length = first < 128 ? 1 : 256 - first;
    // The bytes are in reverse order, and Go may leave out the lowest ones.
    if (first < 128) room[7] = first;
    else this.#bytes.copy(room, 8 - length, this.#at, this.#at + length);
    if (first >= 128) this.#at += length;
    return room.readDoubleLE(0);
  }

  /** Skips a length and as many bytes. Returns the length. */
  #skip(): number {
    const length = this.#uint();
    this.#at += length;
    if (this.#at > this.#bytes.length) throw new RangeError("ends early");
    return length;
  }
}

/**
 * The description of a type has a field for each kind of type, such as `struct`. Go fills in only
 * one of them.
 */
function isFilled(value: FieldValue | undefined): value is { readonly [name: string]: FieldValue } {
  return isFields(value) && isFields(value["common"]) && value["common"]["id"] !== 0;
}
