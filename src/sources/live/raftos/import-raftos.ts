import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { commandLimit } from "../../../cluster/index.ts";
import { sameEntry, type Entry, type LogIndex, type Term } from "../../../raft/index.ts";
import { isNotFoundError, NotAFile, readRegular } from "../../../platform/node/index.ts";
import { TimeSlicer } from "../../../platform/index.ts";
import { decodeLogLine, decodeStorage, type RaftosDecodeResult } from "./raftos-decode.ts";
import type { RaftosStorage } from "./raftos-format.ts";
import { loopback } from "../sockets/sockets.ts";

/** The files of raftos that we found in a folder, if any. */
export type RaftosFolder =
  | { readonly kind: "none" }
  | { readonly kind: "found"; readonly nodes: readonly RaftosNode[] }
  /** The files come from raftos, but a cluster could go on from them only by guessing. */
  | { readonly kind: "bad"; readonly problems: readonly RaftosProblem[] };

export interface RaftosNode {
  /** The name that raftos gives to the node, such as `127.0.0.1:8000`. */
  readonly address: string;
  readonly saved: RaftosPersistentState;
}

export interface RaftosPersistentState {
  readonly currentTerm: Term;
  readonly votedForAddress: string | null;
  readonly entries: readonly Entry[];
}

/** Why we cannot use a file. We report only the first problem in each file. Lines are counted from 1. */
export interface RaftosProblem {
  readonly file: string;
  readonly line: number;
  readonly reason: string;
}

/**
 * Reads the files of raftos in this folder, and no other files. Writes nothing.
 *
 * All nodes begin in the latest term that any of them has seen, whatever their own `.storage` says. The
 * reason is that raftos forgets its vote at every start. So an election in an old term could elect a second
 * leader in that term (§5.2). In the next new term, no node has voted yet.
 *
 * Rejects only if the disk fails.
 */
export async function readRaftosFolder(folder: string): Promise<RaftosFolder> {
  const files = (await namesIn(folder)).map(fileOf).filter((file) => file !== undefined);
  const stems = new Map(files.map(({ stem, address }) => [stem, address]));
  const addresses = [...stems.values()].toSorted(byHostAndPort);
  if (addresses.length === 0) return { kind: "none" };

  const names = new Set(files.map(({ name }) => name));
  const problems: RaftosProblem[] = [];
  const read: ReadNode[] = [];
  for (const address of addresses) {
    read.push(await readNode({ folder, names, addresses, problems, address }));
  }
  problems.push(...(await mismatches(read)));
  if (problems.length > 0) return { kind: "bad", problems };

  const latest = Math.max(...read.map(({ storage }) => storage.term));
  const nodes = read.map(({ address, storage, entries }) => ({
    address,
    saved: {
      currentTerm: latest,
      votedForAddress: storage.term === latest ? storage.votedFor : null,
      entries,
    },
  }));
  return { kind: "found", nodes };
}

/** The names in the folder; none if the folder does not exist yet. */
async function namesIn(folder: string): Promise<readonly string[]> {
  try {
    return await readdir(folder);
  } catch (error) {
    if (isNotFoundError(error)) return [];
    throw error;
  }
}

interface ReadNode {
  readonly address: string;
  readonly logName: string;
  readonly storage: RaftosStorage;
  readonly entries: readonly Entry[];
}

interface ReadContext {
  readonly folder: string;
  /** The names of all files of raftos in the folder. */
  readonly names: ReadonlySet<string>;
  readonly addresses: readonly string[];
  readonly problems: RaftosProblem[];
  readonly address: string;
}

interface RaftosFile {
  readonly name: string;
  readonly stem: string;
  readonly address: string;
}

/**
 * Finds out from the name of a file to which node it belongs. Only `.log` and `.storage` files count,
 * because raftos writes both when it starts. Files with the address of another machine do not count,
 * because their cluster does not run here.
 */
function fileOf(name: string): RaftosFile | undefined {
  const match = /^((127\.0\.0\.1|localhost)_([1-9]\d{0,4}))\.(?:log|storage)$/.exec(name);
  const [, stem, host, port] = match ?? [];
  if (stem === undefined || host === undefined || Number(port) > 65_535) return undefined;
  return { name, stem, address: `${host}:${port}` };
}

function byHostAndPort(one: string, other: string): number {
  const [[host, port], [otherHost, otherPort]] = [one.split(":"), other.split(":")];
  if (host !== otherHost) return one < other ? -1 : 1;
  return Number(port) - Number(otherPort);
}

/** Reads the files of one node. Adds a problem for each file that we cannot use. */
async function readNode(context: ReadContext): Promise<ReadNode> {
  const { address, addresses, problems } = context;
  const stem = address.replace(":", "_");
  const logName = `${stem}.log`;
  const storageName = `${stem}.storage`;

  const before = problems.length;
  const entries = await readLog(context, logName);
  const storage = await readStorage(context, storageName);
  const report = (reason: string): void => {
    problems.push({ file: storageName, line: 1, reason });
  };
  const { votedFor, term } = storage;
  const lastTerm = entries.at(-1)?.term ?? 0;
  if (address.startsWith("localhost:") && addresses.includes(address.replace(/^[^:]*/, loopback))) {
    report(`${address} is the same node as ${loopback}:${address.slice(address.indexOf(":") + 1)}`);
  } else if (votedFor !== null && !addresses.includes(votedFor)) {
    report(`it voted for ${votedFor}, but the folder has no files of that node`);
  } else if (problems.length === before && term < lastTerm) {
    report(`its term is ${term}, but its last log entry has term ${lastTerm}`);
  }
  return { address, logName, storage, entries };
}

/**
 * Reads the term and the vote. If the file is missing or empty, the node has seen no term yet,
 * as in raftos.
 */
async function readStorage(context: ReadContext, name: string): Promise<RaftosStorage> {
  const nothing: RaftosStorage = { term: 0, votedFor: null };
  const bytes = await readFile(context, name, storageLimit);
  if (bytes === undefined) return nothing;
  const text = textOf(bytes);
  const decoded: RaftosDecodeResult<RaftosStorage> =
    text === undefined ? { kind: "bad", reason: binary } : decodeStorage(text);
  if (decoded.kind === "good") return decoded.value;
  context.problems.push({ file: name, line: 1, reason: decoded.reason });
  return nothing;
}

const storageLimit = 64 * 1024;
const logLimit = 512 * 1024 * 1024;

/** Reads the entries up to the first problem. */
async function readLog(context: ReadContext, name: string): Promise<readonly Entry[]> {
  const entries: Entry[] = [];
  const bytes = await readFile(context, name, logLimit);
  if (bytes === undefined) return entries;

  const slicer = new TimeSlicer();
  let lastTerm: Term = 0;
  for (let start = 0, line = 1; start < bytes.length; line++) {
    const newline = bytes.indexOf(lineFeed, start);
    const end = newline === -1 ? bytes.length : newline;
    const decoded = decodeEntry(bytes.subarray(start, end), newline === -1, lastTerm);
    if (decoded.kind === "bad") {
      context.problems.push({ file: name, line, reason: decoded.reason });
      return entries;
    }
    entries.push(decoded.value);
    lastTerm = decoded.value.term;
    start = end + 1;
    if (slicer.isOver) await slicer.rest();
  }
  return entries;
}

const lineFeed = 10;

function decodeEntry(
  bytes: Uint8Array,
  isLast: boolean,
  lastTerm: Term,
): RaftosDecodeResult<Entry> {
  if (bytes.length > lineLimit) return { kind: "bad", reason: `longer than ${lineLimit} bytes` };
  const text = textOf(bytes);
  if (text === undefined) return { kind: "bad", reason: binary };
  const decoded = decodeLogLine(text.endsWith("\r") ? text.slice(0, -1) : text);
  if (decoded.kind === "bad") {
    // Raftos ends every line with a newline. So if the last line has none, it was cut off in the middle.
    return isLast
      ? { kind: "bad", reason: `the last line is incomplete: ${decoded.reason}` }
      : decoded;
  }
  const { term } = decoded.value;
  if (term >= lastTerm) return decoded;
  return { kind: "bad", reason: `term ${term} comes after term ${lastTerm}` };
}

/** In bytes. We write a command in Python's way, which may make it shorter, but never by this much. */
const lineLimit = 4 * commandLimit;

const binary = "a binary file; raftos writes text only if it is configured with its JSONSerializer";

/** The bytes as text, without a byte order mark; undefined if they are not text. */
function textOf(bytes: Uint8Array): string | undefined {
  try {
    const text = new TextDecoder("utf-8", { fatal: true }).decode(bytes);
    return text.includes("\0") ? undefined : text;
  } catch {
    return undefined;
  }
}

/**
 * The bytes of a file; undefined if it does not exist or we cannot use it. The second case adds a problem.
 */
async function readFile(
  { folder, names, problems }: ReadContext,
  name: string,
  limit: number,
): Promise<Buffer | undefined> {
  if (!names.has(name)) return undefined;
  try {
    const bytes = await readRegular(join(folder, name), limit);
    if (bytes === undefined) {
      problems.push({ file: name, line: 1, reason: `longer than ${limit} bytes` });
    }
    return bytes;
  } catch (error) {
    if (!(error instanceof NotAFile)) throw error;
    problems.push({ file: name, line: 1, reason: "not a regular file" });
    return undefined;
  }
}

/**
 * Finds where two logs break the Log Matching Property (Figure 3). Two entries with the same index and
 * term must hold the same command, and the entries before them must have the same term. Reports one
 * problem for each node.
 */
async function mismatches(nodes: readonly ReadNode[]): Promise<readonly RaftosProblem[]> {
  const problems: RaftosProblem[] = [];
  const slicer = new TimeSlicer();
  for (const [position, node] of nodes.entries()) {
    for (const other of nodes.slice(0, position)) {
      const index = firstMismatch(node.entries, other.entries);
      if (slicer.isOver) await slicer.rest();
      if (index === undefined) continue;
      const term = node.entries[index - 1]?.term;
      const reason = `entry ${index} of term ${term} is different in ${other.logName}`;
      problems.push({ file: node.logName, line: index, reason });
      break;
    }
  }
  return problems;
}

function firstMismatch(entries: readonly Entry[], others: readonly Entry[]): LogIndex | undefined {
  const index = entries.findIndex((entry, at) => {
    const other = others[at];
    if (other?.term !== entry.term) return false;
    return !sameEntry(entry, other) || entries[at - 1]?.term !== others[at - 1]?.term;
  });
  return index === -1 ? undefined : index + 1;
}
