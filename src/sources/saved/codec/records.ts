import * as v from "valibot";
import { countSchema } from "../../../trace/index.ts";

/**
 * A text or a list with more characters than this is written in parts of this size. So no line takes much
 * longer than a millisecond to read or write.
 */
export const partLength = 64 * 1024;

/**
 * A record with up to this many characters takes one line. This is enough for an InstallSnapshot with a
 * chunk of the default size.
 */
const maxSingleLineSize = 2 * partLength;

/**
 * The greatest length of a text that is put together from parts. JavaScript strings cannot be much
 * longer.
 */
const textLimit = 256 * 1024 * 1024;

/** A writer remembers this many long texts, so that it does not write them again. */
const maxCachedTexts = 4;

/** The location in a record where a part belongs. */
type Path = readonly (string | number)[];
type PartLocation = readonly [Path, number];

/**
 * Writes records as lines of JSON. A record takes one line, unless it is long. Then its long texts and
 * lists come first, in parts, and the record names the locations where they belong:
 *
 *     {"part":0,"first":"65,536 characters"}
 *     {"part":0,"next":"the others"}
 *     {"whole":{"kind":"snapshotTaken","data":"",…},"parts":[[["data"],0]]}
 *
 * All nodes hold much the same snapshot. So a long text is written once and then named again.
 */
export class RecordWriter {
  readonly #texts = new Map<string, number>();
  #parts = 0;

  /** The lines of a record, without their newlines. */
  *lines(record: object): Generator<string, void> {
    if (!exceedsSize(record, maxSingleLineSize)) {
      yield JSON.stringify(record);
      return;
    }
    const parts: PartLocation[] = [];
    const stripped = yield* this.#extractParts(record, [], parts);
    yield JSON.stringify({ whole: stripped, parts });
  }

  /** Writes the long texts and lists of the value first, and then returns the value without them. */
  *#extractParts(value: unknown, path: Path, parts: PartLocation[]): Generator<string, unknown> {
    if (typeof value === "string" && value.length > partLength) {
      parts.push([path, yield* this.#writeText(value)]);
      return "";
    }
    if (!exceedsSize(value, partLength) || typeof value !== "object" || value === null)
      return value;
    if (Array.isArray(value)) {
      parts.push([path, yield* this.#writeList(value)]);
      return [];
    }
    const stripped: [string, unknown][] = [];
    for (const [key, member] of Object.entries(value)) {
      stripped.push([key, yield* this.#extractParts(member, [...path, key], parts)]);
    }
    return Object.fromEntries(stripped);
  }

  *#writeText(text: string): Generator<string, number> {
    const known = this.#texts.get(text);
    if (known !== undefined) return known;
    const part = this.#parts++;
    for (let at = 0; at < text.length; at += partLength) {
      const piece = text.slice(at, at + partLength);
      yield JSON.stringify(at === 0 ? { part, first: piece } : { part, next: piece });
    }
    this.#texts.set(text, part);
    for (const oldest of this.#texts.keys()) {
      if (this.#texts.size <= maxCachedTexts) break;
      this.#texts.delete(oldest);
    }
    return part;
  }

  *#writeList(list: readonly unknown[]): Generator<string, number> {
    const part = this.#parts++;
    let isFirst = true;
    for (let at = 0; at < list.length;) {
      const items: unknown[] = [];
      const parts: PartLocation[] = [];
      let size = 0;
      for (; at < list.length && size < partLength; at++) {
        const item = yield* this.#extractParts(list[at], [items.length], parts);
        size += estimateSize(item, partLength);
        items.push(item);
      }
      yield JSON.stringify({
        part,
        [isFirst ? "first" : "next"]: items,
        ...(parts.length > 0 && { parts }),
      });
      isFirst = false;
    }
    return part;
  }
}

/** What one line has: a whole record, a part of a later record, or an error. */
export type LineContent =
  | { readonly kind: "record"; readonly record: unknown }
  | { readonly kind: "part" }
  | { readonly kind: "bad"; readonly reason: string };

/** Reads the lines that a RecordWriter wrote, and puts each record together from its parts. */
export class RecordReader {
  readonly #parts = new Map<number, string | unknown[]>();

  /** Takes the next line, after it was read as JSON. */
  take(line: unknown): LineContent {
    if (typeof line !== "object" || line === null) return { kind: "record", record: line };
    if ("part" in line) return this.#readPart(line);
    if (!("parts" in line)) return { kind: "record", record: line };
    const read = v.safeParse(wholeSchema, line);
    if (!read.success) return invalidPart;
    const { whole: record, parts } = read.output;
    return this.#insertParts(record, parts) ? { kind: "record", record } : missingPart;
  }

  #readPart(line: object): LineContent {
    const read = v.safeParse(partSchema, line);
    if (!read.success) return invalidPart;
    const { part, first, next, parts = [] } = read.output;
    const piece = first ?? next;
    if (!this.#insertParts(piece, parts)) return missingPart;
    if (first !== undefined) {
      this.#parts.set(part, first);
      return { kind: "part" };
    }
    const accumulated = this.#parts.get(part);
    if (Array.isArray(accumulated) && Array.isArray(piece)) {
      for (const item of piece) accumulated.push(item);
    } else if (typeof accumulated === "string" && typeof piece === "string") {
      if (accumulated.length + piece.length > textLimit) {
        return { kind: "bad", reason: `a text longer than ${textLimit} characters` };
      }
      this.#parts.set(part, accumulated + piece);
    } else {
      return missingPart;
    }
    return { kind: "part" };
  }

  /** Puts the parts into the record. False if a part is missing, or if the record has no slot for it. */
  #insertParts(record: unknown, locations: readonly PartLocation[]): boolean {
    return locations.every(([path, part]) => {
      const value = this.#parts.get(part);
      const key = path.at(-1);
      let parent = record;
      for (const step of path.slice(0, -1)) parent = memberOf(parent, step);
      // We only replace values that the record already has, so a damaged path cannot change anything
      // else.
      if (value === undefined || key === undefined || memberOf(parent, key) === undefined)
        return false;
      // Each list is used in one record only, because the code that reads the record may change the list.
      if (Array.isArray(value)) this.#parts.delete(part);
      return Reflect.set(Object(parent), key, value);
    });
  }
}

const invalidPart: LineContent = { kind: "bad", reason: "no part of a record" };
const missingPart: LineContent = { kind: "bad", reason: "a part of this record is missing" };

const locationsSchema = v.array(
  v.strictTuple([v.array(v.union([v.string(), countSchema])), countSchema]),
);
const wholeSchema = v.strictObject({ whole: v.unknown(), parts: locationsSchema });
const pieceSchema = v.union([v.string(), v.array(v.unknown())]);
const partSchema = v.strictObject({
  part: countSchema,
  first: v.exactOptional(pieceSchema),
  next: v.exactOptional(pieceSchema),
  parts: v.exactOptional(locationsSchema),
});

function memberOf(parent: unknown, key: string | number): unknown {
  if (typeof parent !== "object" || parent === null || !Object.hasOwn(parent, key))
    return undefined;
  return Reflect.get(parent, key);
}

function exceedsSize(value: unknown, limit: number): boolean {
  return estimateSize(value, limit) > limit;
}

/** The approximate number of characters of the value as JSON. It stops counting soon after `limit`. */
function estimateSize(value: unknown, limit: number): number {
  if (typeof value === "string") return value.length + 2;
  if (typeof value !== "object" || value === null) return 8;
  let size = 2;
  if (Array.isArray(value)) {
    for (const item of value) {
      size += estimateSize(item, limit);
      if (size > limit) return size;
    }
    return size;
  }
  for (const key in value) {
    size += key.length + 4 + estimateSize(memberOf(value, key), limit);
    if (size > limit) return size;
  }
  return size;
}
