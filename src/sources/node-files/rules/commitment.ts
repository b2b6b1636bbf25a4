import { committedOnDisk } from "../node-output/output-facts.ts";
import { commonPrefixEnd } from "./log-comparison.ts";
import type { LogDocument } from "../documents/documents.ts";
import { findLogByNodeName, type FolderView } from "../documents/folder-view.ts";
import { anyContent, committedFlags } from "../documents/log-line.ts";
import { wholeLineRange } from "../documents/log-ranges.ts";
import { entryOf } from "../documents/log-shape.ts";
import { valueOf } from "./entry-fields.ts";
import { rangeInLine, type TextLocation } from "../../file-text/index.ts";
import type { AppliedCountRange } from "../documents/state-from-log.ts";
import { firstLineRange } from "../documents/json-object-file.ts";

/** Evidence that a node knew the first entries of its own log to be committed. */
export interface CommitEvidence {
  readonly log: LogDocument;
  /** The last entry that the node knew to be committed. */
  readonly index: number;
  /** The node knew this in this term or earlier; null if its files do not show the term. */
  readonly term: number | null;
  /** `commitIndex` and `flag` are the words of another program's own log, which never prove an error or earn points. */
  readonly how: "stateMachine" | "nodeOutput" | "commitIndex" | "flag";
  readonly location: TextLocation;
}

/** The committed entries of each log, as far as the files show them, and the nodes that knew them. */
export interface CommitAnalysis {
  readonly witnesses: readonly CommitEvidence[];
  readonly known: ReadonlyMap<LogDocument, KnownCommitted>;
}

export interface KnownCommitted {
  readonly index: number;
  readonly witness: CommitEvidence;
}

/** For each state file: how many entries of its node's log give this state; undefined if no number does. */
export type AppliedCountsByFile = ReadonlyMap<string, AppliedCountRange | undefined>;

export function analyseCommits(
  view: FolderView,
  appliedCounts: AppliedCountsByFile,
): CommitAnalysis {
  // Output names only an index. In a cluster of one node, only the state can show that the line was edited.
  const isLoneLogDoubtful =
    view.logs.length === 1 && [...appliedCounts.values()].includes(undefined);
  const ofOutput = isLoneLogDoubtful ? [] : nodeOutputWitnesses(view);
  const witnesses = [
    ...stateWitnesses(view, appliedCounts),
    ...ofOutput,
    ...view.logs.flatMap(statedWitnesses),
  ].toSorted((one, other) => other.index - one.index);
  const known = new Map<LogDocument, KnownCommitted>();
  for (const log of view.logs) {
    for (const witness of witnesses) {
      const index = known.get(log)?.index ?? 0;
      if (witness.index <= index) break;
      // The committed entries are the beginning of the witness's log. This log holds them, too, as far as
      // both logs agree.
      const agreed = log === witness.log ? witness.index : agreedUpTo(log, witness.log);
      const upTo = Math.min(witness.index, agreed);
      if (upTo > index) known.set(log, { index: upTo, witness });
    }
  }
  return { witnesses, known };
}

/**
 * The last entry up to which two logs are surely the same. If one log begins later than the other, the
 * entries before its beginning cannot be compared. They are surely the same only if both logs share a later
 * entry (§5.3).
 */
function agreedUpTo(one: LogDocument, other: LogDocument): number {
  const first = Math.max(one.shape.firstIndex, other.shape.firstIndex);
  const end = commonPrefixEnd(one, other);
  return end > first || one.shape.firstIndex === other.shape.firstIndex ? end - 1 : 0;
}

function stateWitnesses(
  view: FolderView,
  appliedCounts: AppliedCountsByFile,
): readonly CommitEvidence[] {
  return view.states.flatMap(({ file, node, text }) => {
    const appliedRange = appliedCounts.get(file);
    const log = view.logOf.get(node);
    // The node applied these entries to reach its state, and a node applies only committed entries.
    if (appliedRange === undefined || log === undefined || appliedRange.min === 0) return [];
    const index = log.shape.firstIndex + appliedRange.min - 1;
    const location = { file, range: firstLineRange(text) };
    return [
      { log, index, term: latestKnownTerm(view, log), how: "stateMachine", location } as const,
    ];
  });
}

export function isProof({ how }: CommitEvidence): boolean {
  return how === "stateMachine" || how === "nodeOutput";
}

/** What another program says beside its entries: the commit index of its state, or `"committed": true`. */
function statedWitnesses(log: LogDocument): readonly CommitEvidence[] {
  const { entries, firstIndex, lastTerm } = log.shape;
  const { currentTerm, commitIndex = 0 } = log.stored?.stated ?? {};
  const term = currentTerm === undefined ? null : Math.max(currentTerm, lastTerm);
  const at = (index: number, how: CommitEvidence["how"]) => {
    const location = { file: log.file, range: wholeLineRange(log, index - firstIndex) };
    return [{ log, index, term, how, location }];
  };
  // If the first real entry has index 0, or none, the number may be a count or a position.
  const countsFromOne = firstIndex > 0 || entries[0]?.hash === anyContent;
  const isSure = countsFromOne && entryOf(log.shape, commitIndex)?.index === commitIndex;
  if (commitIndex > 0 && isSure) return at(commitIndex, "commitIndex");
  const line = entries.findLastIndex(
    (entry) =>
      entry.fields.length > 0 &&
      committedFlags.keys.some((key) => valueOf(entry, key) === committedFlags.yes),
  );
  return line === -1 || firstIndex + line === 0 ? [] : at(firstIndex + line, "flag");
}

function nodeOutputWitnesses(view: FolderView): readonly CommitEvidence[] {
  return view.nodeOutputs.flatMap(({ file, node, facts, lines }) => {
    const { committed } = facts;
    if (committed === null) return [];
    const own = findLogByNodeName(view, node);
    const log = own ?? anyLogWith(view, committed.index);
    if (log === undefined) return [];
    const entries = own === undefined ? 0 : own.shape.firstIndex + own.shape.entries.length - 1;
    const index = committedOnDisk(committed, facts.replacements, entries);
    if (index === 0) return [];
    const range = rangeInLine(committed.line, 0, lines.lines[committed.line]?.length ?? 0);
    const { term } = committed;
    return [{ log, index, term, how: "nodeOutput", location: { file, range } } as const];
  });
}

/**
 * Finds a log for a node's output whose own log is not known. Any log that reaches the index will do, if all such
 * logs are the same up to there. The folder must hold at least one log for each node output: a missing log could
 * differ.
 */
function anyLogWith(view: FolderView, index: number): LogDocument | undefined {
  if (view.logs.length < view.nodeOutputs.length) return undefined;
  const [first, ...others] = view.logs.filter((log) => entryOf(log.shape, index) !== undefined);
  if (first === undefined) return undefined;
  return others.every((other) => commonPrefixEnd(first, other) > index) ? first : undefined;
}

/**
 * The newest term that the node's files show. What the node knew to be committed was committed in this term
 * or earlier. Null without a `.storage`, because the log alone may not show the newest term.
 */
function latestKnownTerm(view: FolderView, { node, shape }: LogDocument): number | null {
  const storage = view.storageOf.get(node)?.storage;
  return storage === undefined ? null : Math.max(storage.term, shape.lastTerm);
}

export function formatCommitEvidence({ how, index }: CommitEvidence): string {
  return {
    nodeOutput: `its output says that all entries up to ${index} are committed`,
    stateMachine: `it has applied the entries up to ${index}`,
    commitIndex: `its commit index is ${index}`,
    flag: `its entry ${index} is marked as committed`,
  }[how];
}
