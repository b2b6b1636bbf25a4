import { addToGroup, countWhile, getOrInsert } from "../../../platform/index.ts";
import type { Term } from "../../../raft/index.ts";
import type { LineGroup, LogSample, SampledLine } from "./log-sample.ts";
import { valueAt, type ValuePositions } from "./value-positions.ts";

/** A line, with its node and its term. */
export interface LineOccurrence {
  /** The node and its run. */
  readonly writer: string;
  /** False if the line names no node, although several nodes write into its log. */
  readonly hasNode: boolean;
  readonly run: string;
  readonly term: Term | null;
  /** The position among all lines; null if the lines of the nodes cannot be put in one order. */
  readonly at: number | null;
  /** The position among the lines of this node. */
  readonly own: number;
}

/** When the lines of one group come. */
export type OccurrencesByGroup = ReadonlyMap<LineGroup, readonly LineOccurrence[]>;

export function* collectOccurrences(
  sample: LogSample,
  positions: ReadonlyMap<LineGroup, ValuePositions>,
): Generator<void, OccurrencesByGroup> {
  const nodeIn = (line: SampledLine) => valueAt(line, positions.get(line.group)?.node ?? null);
  const owners = ownersOf(sample.lines, nodeIn);
  yield;
  const hasOwnLogs =
    owners.size > 1 && [...owners.values()].filter(Boolean).length > owners.size / 2;
  const isTimed = sample.lines.filter(({ time }) => time !== null).length > sample.lines.length / 2;
  const lines = hasOwnLogs && isTimed ? byTime(sample.lines) : sample.lines;
  const occurrences = new Map<LineGroup, LineOccurrence[]>();
  const counts = new Map<string, number>();
  for (const [at, line] of lines.entries()) {
    if (at % 2_000 === 0) yield;
    const node = nodeIn(line) ?? owners.get(line.stream) ?? null;
    const run = hasOwnLogs ? "" : `${line.file} ${line.test}`;
    const writer = `${run} ${node}`;
    const own = counts.get(writer) ?? 0;
    counts.set(writer, own + 1);
    const term = valueAt(line, positions.get(line.group)?.term ?? null);
    addToGroup(occurrences, line.group, {
      writer,
      hasNode: node !== null,
      run,
      term: term === null ? null : Number(term),
      at: hasOwnLogs && !isTimed ? null : at,
      own,
    });
  }
  return occurrences;
}

/** The node that has written each stream; null if several nodes have. */
function ownersOf(
  lines: readonly SampledLine[],
  nodeIn: (line: SampledLine) => string | null,
): ReadonlyMap<string, string | null> {
  const owners = new Map<string, string | null>();
  for (const [stream, own] of Map.groupBy(lines, (line) => line.stream)) {
    const named = own.flatMap((line) => nodeIn(line) ?? []);
    const [commonest = []] = [...Map.groupBy(named, (node) => node).values()].toSorted(
      (one, other) => other.length - one.length,
    );
    // If few lines name a node, they speak of other nodes.
    if (named.length < own.length / 3) owners.set(stream, stream);
    else owners.set(stream, commonest.length > named.length * 0.75 ? (commonest[0] ?? null) : null);
  }
  return owners;
}

/** A line without a clock stays behind the line before it. */
function byTime(lines: readonly SampledLine[]): readonly SampledLine[] {
  let last = 0;
  return lines
    .map((line) => ({ line, time: (last = line.time ?? last) }))
    .toSorted((one, other) => one.time - other.time)
    .map(({ line }) => line);
}

/** Lines that are this far apart belong to different elections, also if their terms are the same. */
const farLines = 60;

/** Splits lines into stretches with one term. */
function termsOf(lines: readonly LineOccurrence[]): readonly (readonly LineOccurrence[])[] {
  const isOrdered = lines[0]?.at !== null;
  const sorted = isOrdered ? lines : lines.toSorted((a, b) => (a.term ?? 0) - (b.term ?? 0));
  const terms: LineOccurrence[][] = [];
  for (const line of sorted) {
    const last = terms.at(-1)?.at(-1);
    const isNear = (line.at ?? 0) - (last?.at ?? 0) < (line.term === null ? 8 : farLines);
    if (last?.term === line.term && last.run === line.run && isNear) terms.at(-1)?.push(line);
    else terms.push([line]);
  }
  return terms;
}

/** The share of terms in which only one node prints these lines. Without terms, lines count that are near. */
export function singleNodeTermShare(lines: readonly LineOccurrence[]): number {
  if (lines[0]?.at === null && lines[0].term === null) return 1;
  return shareOf(termsOf(lines), (term) => term.every(({ writer }) => writer === term[0]?.writer));
}

/** The share of lines that do not repeat what their node has just printed. */
export function nonRepeatedShare(lines: readonly LineOccurrence[]): number {
  const last = new Map<string, LineOccurrence>();
  return shareOf(lines, (line) => {
    const before = last.get(line.writer);
    last.set(line.writer, line);
    if (before === undefined) return true;
    return line.term === null ? line.own - before.own > 3 : line.term !== before.term;
  });
}

/** The share of lines whose term differs from that of the line before. */
export function newTermShare(lines: readonly LineOccurrence[]): number {
  return shareOf(
    lines,
    ({ term, run }, at) => term !== lines[at - 1]?.term || run !== lines[at - 1]?.run,
  );
}

/** True if the lines come like a leader's heartbeats: again and again, and from one node at a time. */
export function isLikeHeartbeat(lines: readonly LineOccurrence[]): boolean {
  const [first] = lines;
  if (first === undefined || lines.length < 2 * firstLinesPerNodeAndTerm(lines).length + 3)
    return false;
  if (first.term !== null) return singleNodeTermShare(lines) >= 0.9;
  const stays = shareOf(lines.slice(1), ({ writer }, at) => writer === lines[at]?.writer);
  return first.at !== null && stays >= 0.7;
}

/** The first line of each node in each term. */
export function firstLinesPerNodeAndTerm(
  lines: readonly LineOccurrence[],
): readonly LineOccurrence[] {
  const terms = Map.groupBy(lines, ({ writer, term }) => `${writer} ${term}`);
  return [...terms.values()].flatMap((each) => each.slice(0, 1));
}

/** This many lines of a group are compared with those of another group. */
const maxCompared = 100;

/** A line of one group, and the line of another that the same node prints soon before or after it. */
export interface LinePair {
  readonly line: LineOccurrence;
  readonly partner: LineOccurrence | undefined;
}

/** Finds for each line the nearest of `others`, up to `reach` lines of its node later. If negative, earlier. */
export function pairWithNearestLines(
  lines: readonly LineOccurrence[],
  others: readonly LineOccurrence[],
  reach: number,
): readonly LinePair[] {
  const byWriter = getOrInsert(ofWriters, others, () =>
    Map.groupBy(others, ({ writer }) => writer),
  );
  return lines.slice(0, maxCompared).map((line) => {
    const own = byWriter.get(line.writer) ?? [];
    const after = countWhile(own, (each) => each.own <= line.own);
    const next = own[reach > 0 ? after : after - 1];
    const isNear = next !== undefined && Math.abs(next.own - line.own) <= Math.abs(reach);
    return { line, partner: isNear ? next : undefined };
  });
}

const ofWriters = new WeakMap<
  readonly LineOccurrence[],
  ReadonlyMap<string, readonly LineOccurrence[]>
>();

/** The share of lines that have a partner, and in the same term if both name one. */
export function pairedShare(pairs: readonly LinePair[]): number {
  return shareOf(pairs, ({ line, partner }) => {
    if (partner === undefined) return false;
    return line.term === null || partner.term === null || line.term === partner.term;
  });
}

/** How many lines of the node lie between the partners, on average. */
export function meanPairDistance(pairs: readonly LinePair[]): number {
  const gaps = pairs.flatMap(({ line, partner }) => (partner ? [partner.own - line.own] : []));
  return Math.abs(gaps.reduce((all, gap) => all + gap, 0)) / Math.max(gaps.length, 1);
}

export function shareOf<T>(all: readonly T[], holds: (each: T, at: number) => boolean): number {
  return all.filter((each, at) => holds(each, at)).length / Math.max(all.length, 1);
}
