import { crc32 } from "node:zlib";
import { withoutCr } from "../../../platform/index.ts";
import {
  invariant,
  type Configuration,
  type LogIndex,
  type NodeId,
  type SessionMark,
  type Term,
} from "../../../raft/index.ts";
import type { LogFileBeginning } from "../wal-subscriber.ts";

/**
 * One line of a wal.
 *
 * If an older version of Raft Lab does not know one of these kinds or fields, it refuses the wal. It must
 * not ignore the record, because the node may have promised to keep what the record says.
 */
export type WalRecord =
  | HeaderRecord
  | VoteRecord
  | EntryRecord
  | TruncationRecord
  | StartRecord
  | SnapshotRecord;

/** The position of a record in the wal. */
export interface WalPosition {
  /** The number of the record. The header has the number 0. */
  readonly n: number;
  /**
   * The number of the first record in the same write; missing in that first record itself.
   *
   * We sync all records of a write together. So the node has promised none of them before all of them were
   * on the disk.
   */
  readonly write?: number | undefined;
}

/** Says to which node of which cluster the wal belongs, so that no other node uses it. */
export interface HeaderRecord extends WalPosition {
  readonly kind: "header";
  readonly version: number;
  readonly node: NodeId;
  readonly cluster: string;
}

/** Saves term and vote in one record. If a crash could keep only one of them, the node could vote twice. */
export interface VoteRecord extends WalPosition {
  readonly kind: "vote";
  readonly term: Term;
  readonly votedFor: NodeId | null;
}

/**
 * Saves an entry of the log. It replaces the entry at this index and removes all later ones.
 *
 * A no-op has no command. A configuration (§6) has none either, and a version that does not know
 * configurations refuses to read it.
 */
export interface EntryRecord extends WalPosition {
  readonly kind: "entry";
  readonly index: LogIndex;
  readonly term: Term;
  readonly command: string | null;
  readonly configuration?: Configuration;
  /** The session of the client that sent the command, if the client has one (dissertation §6.3). */
  readonly session?: SessionMark;
}

/** Removes the entry at `from` and all later ones. */
export interface TruncationRecord extends WalPosition {
  readonly kind: "truncation";
  readonly from: LogIndex;
}

/**
 * Says that the log begins after this entry, because a snapshot replaces it and all earlier ones (§7). This
 * record comes directly after the header, and nowhere else.
 */
export interface StartRecord extends WalPosition {
  readonly kind: "start";
  readonly index: LogIndex;
  readonly term: Term;
  readonly logFile: LogFileBeginning;
}

/** Identifies a snapshot. Two pasts of a cluster may have the same index and term, so it has a checksum, too. */
export interface SnapshotId {
  readonly index: LogIndex;
  readonly term: Term;
  readonly crc: number;
}

/** Allows the node to start from this snapshot. The record is durable before the snapshot's file is. */
export interface SnapshotRecord extends WalPosition, SnapshotId {
  readonly kind: "snapshot";
}

/** The first version of the format. Such a wal begins with the first entry. */
export const walVersion = 1;

/** A wal of this version must have a `StartRecord`. */
export const startVersion = 2;

/** The version that we write. Such a wal records its snapshots, and has a `StartRecord` if entries are gone. */
export const currentWalVersion = 3;

/** The longest record, in bytes. Commands have a much lower limit, so no record becomes this long. */
export const recordLimit = 1024 * 1024;

/**
 * Writes the record as a line: the CRC-32 of its JSON, a space, the JSON, a newline. The line is ASCII. So
 * each character is one byte, and a position in the text is a position in the file.
 */
export function encodeRecord(record: WalRecord): string {
  const line = encodeJson(record);
  invariant(line.length <= recordLimit, "a command is too short to fill a record");
  return line;
}

/** Writes any value as a line of the same format. */
export function encodeJson(value: object): string {
  const json = escapeNonAscii(JSON.stringify(value));
  return `${checksum(json)} ${json}\n`;
}

function escapeNonAscii(json: string): string {
  // Nearly every text is ASCII already. For a long text, this test is much faster than the pattern below.
  if (Buffer.byteLength(json) === json.length && !json.includes("\u007f")) return json;
  return json.replace(
    /[\u007f-\uffff]/g,
    (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/**
 * The result of decoding a line, which comes without its newline. A line is `broken` if its bytes
 * have changed since they were written. It is `unknown` if they have not changed, but this version
 * does not understand them.
 */
export type DecodedLine =
  | { readonly kind: "record"; readonly record: WalRecord }
  | { readonly kind: "broken" }
  | { readonly kind: "unknown" };

export function decodeLine(line: string): DecodedLine {
  const decoded = decodeJson(line);
  if (decoded.kind === "broken") return decoded;
  const record = parseRecord(decoded.value);
  return record === undefined ? { kind: "unknown" } : { kind: "record", record };
}

/**
 * Decodes a line that `encodeJson` has written. The value is undefined if the bytes have not changed but
 * are not JSON.
 */
export function decodeJson(
  text: string,
): { readonly kind: "json"; readonly value: unknown } | { readonly kind: "broken" } {
  const line = withoutCr(text);
  const json = line.slice(9);
  // Compare the checksums as text. As numbers, `a` and `A` would be equal, and we would miss a changed bit.
  if (line.length >= recordLimit || notPrintable.test(line)) return { kind: "broken" };
  if (line.slice(0, 9) !== `${checksum(json)} `) return { kind: "broken" };
  try {
    const value: unknown = JSON.parse(json);
    return { kind: "json", value };
  } catch {
    return { kind: "json", value: undefined };
  }
}

/**
 * Looks for a whole record at the end of a broken line. If there is one, only the text before it is broken.
 */
export function decodeTrailingRecord(line: string): DecodedLine {
  // This is how a record begins. It cannot stand within a record, because the quotes in a
  // string are escaped.
  for (const { index } of line.matchAll(/[0-9a-f]{8} \{"kind":"/g)) {
    const decoded = decodeLine(line.slice(index));
    if (decoded.kind !== "broken") return decoded;
  }
  return { kind: "broken" };
}

/** Whether the text can be a record that was cut short. An edited record still has its closing brace. */
export function isRecordPrefix(text: string): boolean {
  const opening = ' {"kind":"';
  if (text.length >= recordLimit || notPrintable.test(text)) return false;
  if (/[^0-9a-f]/.test(text.slice(0, 8)) || !opening.startsWith(text.slice(8, 8 + opening.length)))
    return false;
  let depth = 0;
  let isInString = false;
  for (let at = 9; at < text.length; at++) {
    const sign = text.charAt(at);
    if (sign === '"') isInString = !isInString;
    else if (isInString) at += sign === "\\" ? 1 : 0;
    else if (sign === "{") depth++;
    else if (sign === "}") depth--;
    else if (!"[]:,0123456789null".includes(sign)) return false;
    if (depth === 0) return false;
  }
  return true;
}

/** The first record of the write to which a cut record belongs; undefined if too little of it is left. */
export function writeOfPrefix(text: string): number | undefined {
  const [, n, write] = /^.{9}\{"kind":"\w+","n":(\d+),"(?:write":(\d+),|[^w])/.exec(text) ?? [];
  return n === undefined ? undefined : Number(write ?? n);
}

const notPrintable = /[^ -~]/;

/** The two hexadecimal digits of each byte. `toString(16)` takes longer than the checksum itself. */
const digitsOfBytes = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, "0"));

function checksum(json: string): string {
  const crc = crc32(json);
  let digits = "";
  for (let shift = 24; shift >= 0; shift -= 8)
    digits += digitsOfBytes[(crc >>> shift) & 0xff] ?? "";
  return digits;
}

function parseRecord(value: unknown): WalRecord | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  const fields = new Map<string, unknown>(Object.entries(value));
  const [n, write] = [fields.get("n"), fields.get("write")];
  if (!isCount(n) || !(write === undefined || isCount(write))) return undefined;
  const record = parseRecordFields(fields, n, write);
  if (record === undefined) return undefined;
  // A field that we do not know might change the meaning of the others, so we refuse the record.
  const known = Object.keys(record).length - (write === undefined ? 1 : 0);
  return fields.size === known ? record : undefined;
}

function parseRecordFields(
  fields: ReadonlyMap<string, unknown>,
  n: number,
  write: number | undefined,
): WalRecord | undefined {
  switch (fields.get("kind")) {
    case "header": {
      const [version, node, cluster] = [
        fields.get("version"),
        fields.get("node"),
        fields.get("cluster"),
      ];
      if (!isCount(version) || typeof node !== "string") return undefined;
      return typeof cluster === "string"
        ? { kind: "header", n, write, version, node, cluster }
        : undefined;
    }
    case "vote": {
      const [term, votedFor] = [fields.get("term"), fields.get("votedFor")];
      return isCount(term) && isTextOrNull(votedFor)
        ? { kind: "vote", n, write, term, votedFor }
        : undefined;
    }
    case "entry": {
      const [index, term, command] = [
        fields.get("index"),
        fields.get("term"),
        fields.get("command"),
      ];
      if (!isCount(index) || !isCount(term) || !isTextOrNull(command)) return undefined;
      if (fields.has("session")) {
        const session = parseSession(fields.get("session"));
        if (session === undefined || command === null) return undefined;
        return { kind: "entry", n, write, index, term, command, session };
      }
      if (!fields.has("configuration")) return { kind: "entry", n, write, index, term, command };
      const configuration = parseConfiguration(fields.get("configuration"));
      if (configuration === undefined || command !== null) return undefined;
      return { kind: "entry", n, write, index, term, command, configuration };
    }
    case "truncation": {
      const from = fields.get("from");
      return isCount(from) ? { kind: "truncation", n, write, from } : undefined;
    }
    case "start": {
      const [index, term] = [fields.get("index"), fields.get("term")];
      const logFile = parseLogFileBeginning(fields.get("logFile"));
      if (!isCount(index) || !isCount(term) || logFile === undefined) return undefined;
      return { kind: "start", n, write, index, term, logFile };
    }
    case "snapshot": {
      const [index, term, crc] = [fields.get("index"), fields.get("term"), fields.get("crc")];
      if (!isCount(index) || !isCount(term) || !isCount(crc)) return undefined;
      return { kind: "snapshot", n, write, index, term, crc };
    }
    default:
      return undefined;
  }
}

function parseConfiguration(value: unknown): Configuration | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  const fields = new Map<string, unknown>(Object.entries(value));
  const [voters, outgoing, learners] = [
    fields.get("voters"),
    fields.get("outgoing"),
    fields.get("learners"),
  ];
  if (
    fields.size !== 3 ||
    !isStringArray(voters) ||
    !isStringArray(outgoing) ||
    !isStringArray(learners)
  ) {
    return undefined;
  }
  return { voters, outgoing, learners };
}

function parseSession(value: unknown): SessionMark | undefined {
  if (typeof value !== "object" || value === null || Object.keys(value).length !== 3) {
    return undefined;
  }
  const fields = new Map<string, unknown>(Object.entries(value));
  const [client, sequence, time] = [
    fields.get("client"),
    fields.get("sequence"),
    fields.get("time"),
  ];
  return typeof client === "string" && isCount(sequence) && isCount(time)
    ? { client, sequence, time }
    : undefined;
}

function isStringArray(value: unknown): value is readonly string[] {
  return Array.isArray(value) && value.every((each) => typeof each === "string");
}

function parseLogFileBeginning(value: unknown): LogFileBeginning | undefined {
  if (typeof value !== "object" || value === null || Object.keys(value).length !== 3) {
    return undefined;
  }
  const fields = new Map<string, unknown>(Object.entries(value));
  const [after, bytes, crc] = [fields.get("after"), fields.get("bytes"), fields.get("crc")];
  return isCount(after) && isCount(bytes) && isCount(crc) ? { after, bytes, crc } : undefined;
}

function isCount(value: unknown): value is number {
  return typeof value === "number" && Number.isSafeInteger(value) && value >= 0;
}

function isTextOrNull(value: unknown): value is string | null {
  return value === null || typeof value === "string";
}
