import { pythonToJson } from "../../../cluster/index.ts";
import { getOrInsert } from "../../../platform/index.ts";
import { textOfLine, type LogDocument } from "../documents/documents.ts";
import type { Hash } from "../documents/hash.ts";
import { JsonScanner, type ScannedMember } from "../documents/json-scanner.ts";
import {
  anyContent,
  hasCommandKey,
  hashOfFields,
  perNodeKeys,
  type StoredEntryLine,
} from "../documents/log-line.ts";
import { entryOf } from "../documents/log-shape.ts";
import type { LineOfLog } from "./align-logs.ts";

/** One node's copy of an entry. */
export interface EntryOfNode extends LineOfLog {
  readonly entry: StoredEntryLine;
}

/** What the logs of a cluster show about one field beside the term, the index and the command. */
export interface FieldTally {
  /** The key in its quotes. */
  readonly name: string;
  /** The number of shared entries in which the field has one value on all nodes, and in which it has several. */
  agrees: number;
  differs: number;
}

const entriesPerStep = 5_000;

/** Calls `visit` once for the copies of each entry that several logs have, with the same term and the same command. */
export function* visitSharedEntries(
  logs: readonly LogDocument[],
  visit: (copies: readonly EntryOfNode[]) => void,
): Generator<void, void> {
  const isCopy = (entry: StoredEntryLine, other: StoredEntryLine | undefined) =>
    entry.term === other?.term &&
    other.hash !== anyContent &&
    (hasCommandKey(entry) ? entry.hash === other.hash : !hasCommandKey(other));
  for (const [number, { shape }] of logs.entries()) {
    for (const [line, entry] of shape.entries.entries()) {
      if (line % entriesPerStep === entriesPerStep - 1) yield;
      const index = shape.firstIndex + line;
      if (logs.findIndex((log) => isCopy(entry, entryOf(log.shape, index))) !== number) continue;
      const copies = logs.flatMap((log) => {
        const other = entryOf(log.shape, index);
        return other && isCopy(entry, other)
          ? { log, line: index - log.shape.firstIndex, entry: other }
          : [];
      });
      if (copies.length > 1) visit(copies);
    }
  }
}

/** By the hash of the key. Empty for most logs, whose entries have no other fields. */
export function* tallyFields(
  logs: readonly LogDocument[],
): Generator<void, ReadonlyMap<Hash, FieldTally>> {
  const tallies = new Map<Hash, FieldTally>();
  if (!logs.some(({ shape }) => shape.entries.some(({ fields }) => fields.length > 0)))
    return tallies;
  yield* visitSharedEntries(logs, (copies) => {
    for (const [at, copy] of copies.entries()) {
      const { fields } = copy.entry;
      for (let slot = 0; slot < fields.length; slot += 2) {
        const key = fields[slot] ?? 0;
        if (copies.findIndex(({ entry }) => valueOf(entry, key) !== undefined) !== at) continue;
        const tally = getOrInsert(tallies, key, () => ({
          name: nameOf(copy, key),
          agrees: 0,
          differs: 0,
        }));
        if (copies.every(({ entry }) => valueOf(entry, key) === fields[slot + 1])) tally.agrees++;
        else tally.differs++;
      }
    }
  });
  return tallies;
}

/** The hash of a field's value; undefined if the entry has none. */
export function valueOf({ fields }: StoredEntryLine, key: Hash): Hash | undefined {
  for (let slot = 0; slot < fields.length; slot += 2)
    if (fields[slot] === key) return fields[slot + 1];
  return undefined;
}

/** Where a field stands in its line. */
export function findField({ log, line }: LineOfLog, key: Hash): ScannedMember | undefined {
  const text = textOfLine(log, line);
  const json = log.syntax === "python" ? pythonToJson(text) : text;
  let found: ScannedMember | undefined;
  new JsonScanner((depth, member) => {
    if (depth === 1 && member.keyHash === key) found = member;
  }).scan(json, json.indexOf("{"), json.length);
  return found;
}

function nameOf(copy: EntryOfNode, key: Hash): string {
  const { keyStart = 0, keyEnd = 0 } = findField(copy, key) ?? {};
  return `"${textOfLine(copy.log, copy.line).slice(keyStart + 1, keyEnd - 1)}"`;
}

/** A follower sets these fields later than its leader, so they may agree in all but the last entries. */
export function isProgressField(name: string): boolean {
  return /committed|applied|timestamp|^"(?:time|status)"$/i.test(name);
}

/**
 * Where no log has commands, the other fields of each entry stand for them. A field is left out if the logs show it to
 * be a node's own: it differs in every entry, while something else agrees.
 */
export function withSharedContent(
  logs: readonly LogDocument[],
  tallies: ReadonlyMap<Hash, FieldTally>,
): readonly LogDocument[] {
  if (tallies.size === 0) return logs;
  const hasCommands = logs.some(({ shape }) => shape.entries.some(hasCommandKey));
  const hasContent =
    hasCommands ||
    [...tallies.values()].some((tally) => tally.agrees > 0 && !isProgressField(tally.name));
  const isOwn = (tally: FieldTally) =>
    isProgressField(tally.name) || (hasContent && tally.agrees === 0 && tally.differs > 1);
  const ignored = new Set([
    ...perNodeKeys,
    ...[...tallies].flatMap(([key, tally]) => (isOwn(tally) ? key : [])),
  ]);
  const isKept = (entry: StoredEntryLine) => hasCommandKey(entry) || entry.hash === anyContent;
  return logs.map((log) => {
    const isHashed = log.syntax === "declared";
    const needsHashes = isHashed ? ignored.size > perNodeKeys.size : !hasCommands;
    if (!needsHashes || log.shape.entries.every(isKept)) return log;
    const entries = log.shape.entries.map((entry) =>
      isKept(entry) ? entry : { ...entry, hash: hashOfFields(entry.fields, ignored) },
    );
    return { ...log, shape: { ...log.shape, entries } };
  });
}
