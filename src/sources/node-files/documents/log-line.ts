import { pythonToJson } from "../../../cluster/index.ts";
import { unreachable } from "../../../raft/index.ts";
import { mixHigh, mixLow, seedHigh, seedLow, wholeHash, type Hash } from "./hash.ts";
import { findMisspeltKey } from "./misspelt-key.ts";
import { JsonScanner, notBlank, type ScannedMember } from "./json-scanner.ts";
import {
  fileKindOfName,
  findEntries,
  isComment,
  isNamedAfterAddress,
  isPrompt,
  sanitizeForDisplay,
} from "../../file-text/index.ts";

/** A line of a `.log`. It does not contain its line number, so it stays the same when the line moves. */
export type StoredLogLine = StoredEntryLine | BrokenLine;

/** Columns are counted from the start of the line. */
export interface StoredEntryLine {
  readonly kind: "entry";
  readonly term: number;
  /** The index in the line; null in files of raftos, where the line number is the index. */
  readonly index: number | null;
  /** The hash of the command, or of the fields that stand for it. It is `anyContent` in a placeholder. */
  readonly hash: Hash;
  /** The other fields that have a value, as hashes: a key, its value, the next key, and so on. */
  readonly fields: readonly Hash[];
  /** What the command sets, as hashes: a name, its value, the next name, its value, and so on. */
  readonly writes: readonly Hash[];
  readonly termStart: number;
  readonly termEnd: number;
  readonly commandStart: number;
  readonly commandEnd: number;
  /** Without a prompt or a comment that follows the entry. */
  readonly length: number;
  /** False if the line contains NaN or Infinity, which JSON does not have. */
  readonly isStrict: boolean;
  /** True if the line does not have the form of raftos. Then we do not know what its command means. */
  readonly isForeign: boolean;
}

/** A placeholder has only the index and the term of an entry. No real hash is negative. */
export const anyContent: Hash = -1;

/** False if one of the two is missing. */
export function isSameStoredEntry(
  one: StoredEntryLine | undefined,
  other: StoredEntryLine | undefined,
): boolean {
  if (one === undefined || one.term !== other?.term) return false;
  return one.hash === other.hash || one.hash === anyContent || other.hash === anyContent;
}

export function hasCommandKey({ commandStart }: StoredEntryLine): boolean {
  return commandStart > 0;
}

/** The hash that stands for a missing command. The order of the fields makes no difference. */
export function hashOfFields(fields: readonly Hash[], ignored = perNodeKeys): Hash {
  let [low, high] = [0, 0];
  for (let at = 0; at < fields.length; at += 2) {
    const [key = 0, value = 0] = [fields[at], fields[at + 1]];
    if (ignored.has(key)) continue;
    low += mixLow(mixLow(mixLow(seedLow, key), value), value / 2 ** 32);
    high += mixHigh(mixHigh(mixHigh(seedHigh, key), value / 2 ** 32), value);
  }
  return wholeHash(low, high);
}

export interface BrokenLine {
  /** A `record` is valid JSON without a command, such as a saved vote. */
  readonly kind: "blank" | "cut" | "malformed" | "record" | "messagePack" | "long";
  /** Completes a sentence that begins with `Line 3`, for example with `is cut off`. */
  readonly reason: string;
  /** The first column of the wrong part. */
  readonly start: number;
  readonly end: number;
  readonly length: number;
}

/** Longer lines are not read. Raftos cannot send an entry of more than about 48,000 characters. */
export const maxLogLineLength = 1024 * 1024;

/**
 * Which lines of a file are entries:
 *
 * - `strict`, in the files of raftos and our own: terms and indexes begin at 1, and a command is an object.
 * - `any`, under other names: they may begin at 0, keys may have a capital, numbers may be in quotes, and a command
 *   has any type. With an index, the command may be missing.
 * - `python`: the same, as Python prints it. All entries of the file must have that form.
 * - `declared`, in `NAME.raft.log` and in arrays: the other fields stand for a missing command.
 */
export type LogSyntax = "strict" | "any" | "python" | "declared";

export function logSyntaxOf(log: {
  readonly file: string;
  readonly text: string;
  readonly isOfOneCluster?: boolean;
}): LogSyntax {
  const { file, text, isOfOneCluster = false } = log;
  // Another program may name its logs after addresses, too.
  const isOfRaftos = () => /"command" ?: ?\{/.test(text) || findEntries(text) === undefined;
  if (isNamedAfterAddress(file) && isOfRaftos()) return "strict";
  const hasCommands = /"[cC]ommand" ?:/.test(text);
  if (!hasCommands && /'[cC]ommand':/.test(text)) return "python";
  return fileKindOfName(file) === "log" || (isOfOneCluster && !hasCommands) ? "declared" : "any";
}

/** Reads lines of a `.log`. One reader reads all lines of a file, so that its memory is used again. */
export class LogLineReader {
  readonly #scanner = new JsonScanner((depth, member) => this.#onMember(depth, member));
  #fields: Fields = noFields();
  /** The names and values in the object that is being read. Only its end shows whether it is the command. */
  #writes: Hash[] = [];

  readonly #syntax: LogSyntax;

  constructor(syntax: LogSyntax = "strict") {
    this.#syntax = syntax;
  }

  /** Reads the line between two offsets of the text, without the newline. Never throws. */
  read(text: string, from: number, to: number): StoredLogLine {
    const length = to - from;
    if (length > maxLogLineLength) return broken("long", "is too long to read", 0, length, length);
    return this.#syntax === "python"
      ? this.#readJson(pythonToJson(text.slice(from, to)), 0, length)
      : this.#readJson(text, from, to);
  }

  #readJson(text: string, from: number, to: number): StoredLogLine {
    const length = to - from;
    this.#fields = noFields();
    if (this.#writes.length > 0) this.#writes = [];
    const scan = this.#scanner.scan(text, from, to);
    switch (scan.kind) {
      case "cut":
        if (text.slice(from, to).search(notBlank) === -1)
          return broken("blank", "is blank", 0, length, length);
        return broken("cut", "is incomplete", 0, length, length);
      case "bad":
        return syntaxError(text, from, to, scan.at);
      case "value": {
        const rest = text.slice(scan.end, to).search(notBlank);
        if (rest === -1) return this.#buildEntry({ text, from, to, isStrict: scan.isStrict });
        const after = text.slice(scan.end + rest, to);
        return this.#syntax !== "strict" && (isPrompt(after) || isComment(after))
          ? this.#buildEntry({ text, from, to: scan.end, isStrict: scan.isStrict })
          : trailingTextError(text, from, to, scan.end + rest);
      }
      default:
        return unreachable(scan);
    }
  }

  #buildEntry({ text, from, to, isStrict }: Line): StoredLogLine {
    const length = to - from;
    const { term, command, index, writes, others, count } = this.#fields;
    const isRecord =
      command === undefined &&
      (this.#syntax === "declared" ||
        findMisspeltKey(text.slice(from, to), "command") === undefined);
    const isEmptyEntry = isRecord && index !== undefined && this.#syntax !== "strict";
    const needsCommand = this.#syntax !== "declared" && !isEmptyEntry;
    if (term === undefined || (command === undefined && needsCommand)) {
      const missing = term === undefined ? "term" : "command";
      return broken(isRecord ? "record" : "malformed", `has no "${missing}"`, 0, length, length);
    }
    const termNumber = parseInteger(text, term, this.#syntax);
    if (termNumber === undefined) return this.#invalidField(text, from, to, term, "not a term");
    const indexNumber = index === undefined ? null : parseInteger(text, index, this.#syntax);
    if (index !== undefined && indexNumber === undefined) {
      return this.#invalidField(text, from, to, index, "not an index");
    }
    const isObject = command !== undefined && text[command.valueStart] === "{";
    if (command !== undefined && !isObject && this.#syntax === "strict") {
      return this.#invalidField(text, from, to, command, "not a command, which must be an object");
    }
    const ofFields = command === undefined ? hashOfFields(others) : 0;
    const isEmpty = command === undefined ? ofFields === 0 : emptyValues.has(command.valueHash);
    const hash = command?.valueHash ?? (this.#syntax === "declared" ? ofFields : 0);
    const { valueStart = from, valueEnd = to } = command ?? {};
    const isNamed = this.#syntax === "strict" || this.#syntax === "declared";
    const hasOtherKeys = term.keyHash !== keys.term || (!isNamed && count > 2);
    const isQuoted = text[term.valueStart] === '"';
    return {
      kind: "entry",
      term: termNumber,
      index: indexNumber ?? null,
      hash,
      fields: others.length === 0 ? noHashes : others.slice(),
      writes: isObject || isEmpty ? writes : [keys.command, hash],
      termStart: term.valueStart - from,
      termEnd: term.valueEnd - from,
      commandStart: valueStart - from,
      commandEnd: valueEnd - from,
      length,
      isStrict,
      isForeign: !isObject || hasOtherKeys || isQuoted,
    };
  }

  #invalidField(
    text: string,
    from: number,
    to: number,
    { valueStart, valueEnd }: ScannedMember,
    what: string,
  ): BrokenLine {
    const shown = sanitizeForDisplay(
      text.slice(valueStart, Math.min(valueEnd, valueStart + 40)),
      24,
    );
    const reason = `is not an entry: ${shown} is ${what}`;
    return broken("malformed", reason, valueStart - from, valueEnd - from, to - from);
  }

  #onMember(depth: number, member: ScannedMember): void {
    if (depth === 2) {
      this.#writes.push(member.keyHash, member.valueHash);
      return;
    }
    const { keyHash, valueHash } = member;
    const key = this.#syntax === "strict" ? keyHash : (capitalKeys.get(keyHash) ?? keyHash);
    this.#fields.count++;
    // If a key stands there twice, the last one counts.
    if (key === keys.term) this.#fields.term = member;
    else if (key === keys.index) this.#fields.index = member;
    else if (key === keys.command) {
      this.#fields.command = member;
      // An array that has grown keeps spare room. A copy has none, which saves a third of a log's memory.
      this.#fields.writes = this.#writes.slice();
    } else if (this.#syntax !== "strict" && !emptyValues.has(valueHash)) {
      this.#fields.others.push(key, valueHash);
    }
    if (this.#writes.length > 0) this.#writes = [];
  }
}

interface Line {
  readonly text: string;
  readonly from: number;
  readonly to: number;
  readonly isStrict: boolean;
}

interface Fields {
  term: ScannedMember | undefined;
  command: ScannedMember | undefined;
  index: ScannedMember | undefined;
  /** What the command sets. */
  writes: readonly Hash[];
  readonly others: Hash[];
  count: number;
}

const noHashes: readonly Hash[] = [];

function noFields(): Fields {
  return {
    term: undefined,
    command: undefined,
    index: undefined,
    writes: noHashes,
    others: [],
    count: 0,
  };
}

/** The hash of a string. A key in a file has the same hash. */
export function hashOfString(text: string): Hash {
  return hashOfJson(JSON.stringify(text));
}

function hashOfJson(json: string): Hash {
  const scan = new JsonScanner(() => {}).scan(json, 0, json.length);
  return scan.kind === "value" ? scan.hash : 0;
}

const keys = {
  term: hashOfString("term"),
  command: hashOfString("command"),
  index: hashOfString("index"),
};

/** Go writes its keys with a capital. */
const capitalKeys: ReadonlyMap<Hash, Hash> = new Map([
  [hashOfString("Term"), keys.term],
  [hashOfString("Command"), keys.command],
  [hashOfString("Index"), keys.index],
]);

/** These fields differ between the copies of one entry. */
export const perNodeKeys: ReadonlySet<Hash> = new Set(
  ["Timestamp", "Time", "Committed", "Applied", "Status"]
    .flatMap((key) => [key, key.toLowerCase()])
    .map(hashOfString),
);

/** The hashes of `"committed": true`. */
export const committedFlags = {
  keys: ["committed", "Committed"].map(hashOfString),
  yes: hashOfJson("true"),
} as const;

const emptyValues: ReadonlySet<Hash> = new Set(["null", '""', "{}", "[]"].map(hashOfJson));

/** A whole number that is small enough to be exact. Undefined for anything else, also for `1.0`. */
function parseInteger(text: string, member: ScannedMember, syntax: LogSyntax): number | undefined {
  const quotes = syntax !== "strict" && text[member.valueStart] === '"' ? 1 : 0;
  const [start, end] = [member.valueStart + quotes, member.valueEnd - quotes];
  let count = start < end ? 0 : NaN;
  for (let at = start; at < end; at++) {
    const digit = text.charCodeAt(at) - 0x30;
    if (digit < 0 || digit > 9 || !Number.isSafeInteger(count)) return undefined;
    count = count * 10 + digit;
  }
  return Number.isSafeInteger(count) && count >= (syntax === "strict" ? 1 : 0) ? count : undefined;
}

/** The start of a MessagePack map with `term` as its first key, after it was read as UTF-8. */
const messagePackPrefix = /^[\u0080-\u00ff\ufffd]{1,4}term/;

function syntaxError(text: string, from: number, to: number, at: number): BrokenLine {
  const length = to - from;
  if (messagePackPrefix.test(text.slice(from, Math.min(to, from + 8)))) {
    return broken("messagePack", "is MessagePack, not JSON", 0, length, length);
  }
  const column = at - from;
  if (text[at] === undefined || column === 0) {
    return broken("malformed", "is not JSON", 0, length, length);
  }
  const found = sanitizeForDisplay(String.fromCodePoint(text.codePointAt(at) ?? 0), 8);
  const reason = `is not valid JSON: ${quoted(found)} is unexpected in column ${column + 1}`;
  return broken("malformed", reason, column, length, length);
}

function trailingTextError(text: string, from: number, to: number, at: number): BrokenLine {
  const reason =
    text[at] === "{"
      ? "contains more than one record: a newline is missing between them"
      : "has extra text after its entry";
  return broken("malformed", reason, at - from, to - from, to - from);
}

function quoted(text: string): string {
  return text === '"' ? "a quote" : `"${text}"`;
}

function broken(
  kind: BrokenLine["kind"],
  reason: string,
  start: number,
  end: number,
  length: number,
): BrokenLine {
  return { kind, reason, start, end, length };
}
