import { formatCommitEvidence, isProof, type CommitAnalysis } from "./commitment.ts";
import type {
  EntryVariant,
  LogDifference,
  LogFilesComparison,
  LogReconvergence,
} from "./log-comparison.ts";
import type { LogDocument } from "../documents/documents.ts";
import {
  formatLimitedList,
  type ProblemCollector,
  type ProblemKind,
  type RelatedLocation,
  type TextRange,
} from "../../file-text/index.ts";
import { formatNodeOfFile, type FolderView } from "../documents/folder-view.ts";
import { entryOf } from "../documents/log-shape.ts";
import { commandRange, termRange, wholeLineRange } from "../documents/log-ranges.ts";

const kinds = {
  matching: { rule: "log-matching", severity: "error" },
  diverge: { rule: "logs-diverge", severity: "warning" },
  divergeIfCommitted: { rule: "logs-diverge", severity: "warning", contradictsCommit: true },
} as const satisfies Record<string, ProblemKind>;

interface RuleContext {
  readonly view: FolderView;
  readonly commitment: CommitAnalysis;
}

/** Reports where the logs of a folder contradict each other. Each log that takes part gets the problem. */
export function* checkLogsAgree(
  comparison: LogFilesComparison,
  known: RuleContext,
  collector: ProblemCollector,
): Generator<void, void> {
  for (const [at, difference] of comparison.differences.entries()) {
    if (at % differencesPerStep === differencesPerStep - 1) yield;
    for (const version of difference.versions) {
      for (const log of version.logs) {
        checkEntry({ difference, version, log }, known, collector);
      }
    }
  }
  for (const reconvergence of comparison.reconvergences)
    checkReconvergence(reconvergence, known.view, collector);
}

const differencesPerStep = 500;

interface ConflictingEntry {
  readonly difference: LogDifference;
  readonly version: EntryVariant;
  readonly log: LogDocument;
}

function checkEntry(
  conflict: ConflictingEntry,
  { view, commitment }: RuleContext,
  collector: ProblemCollector,
): void {
  const { difference, version, log } = conflict;
  const { index, versions } = difference;
  const sameTerm = versions.filter((each) => each !== version && each.term === version.term);
  const otherTerms = versions.filter((each) => each.term !== version.term);
  if (sameTerm.length > 0) {
    collector.add(log.file, kinds.matching, () => ({
      range: entryRangeAt(log, index, commandRange),
      fact: `Entry ${index} of term ${version.term} has a different command on ${nodesOf(sameTerm, view)}, but a leader creates at most one entry at an index in its term and never changes it.`,
      explanation: `Look for two leaders in term ${version.term}, an edited log, or files from two different runs in this folder.`,
      because: relatedLocations(sameTerm, index, view),
    }));
  }
  if (otherTerms.length > 0) {
    const { explanation, isAllowed } = outcomeOf(conflict, { view, commitment });
    collector.add(log.file, isAllowed ? kinds.diverge : kinds.divergeIfCommitted, () => ({
      range: entryRangeAt(log, index, wholeLineRange),
      fact: `Entry ${index} has term ${version.term} here${alsoOn(conflict, view)}, but ${versionsText(otherTerms, view)}.`,
      explanation,
      because: relatedLocations(otherTerms, index, view),
    }));
  }
}

function checkReconvergence(
  { index, term, logs, differAt }: LogReconvergence,
  view: FolderView,
  collector: ProblemCollector,
): void {
  for (const [at, log] of logs.entries()) {
    const other = logs[1 - at];
    if (other === undefined) continue;
    collector.add(log.file, kinds.matching, () => ({
      range: entryRangeAt(log, index, termRange),
      fact: `This log and the log of ${formatNodeOfFile(view, other)} both have entry ${index} of term ${term}, yet they differ at index ${differAt}.`,
      explanation:
        "Logs that share an entry must be identical up to it: a follower must reject AppendEntries if its entry at prevLogIndex does not match prevLogTerm.",
      because: [
        {
          file: log.file,
          range: entryRangeAt(log, differAt, wholeLineRange),
          message: "The logs differ here.",
        },
        {
          file: other.file,
          range: entryRangeAt(other, differAt, wholeLineRange),
          message: `Entry ${differAt} on ${formatNodeOfFile(view, other)}.`,
        },
      ],
    }));
  }
}

/** Tells what will happen to an entry that differs from the entries of other nodes. */
function outcomeOf(
  { difference: { index, versions }, version }: ConflictingEntry,
  { view, commitment }: RuleContext,
): { readonly explanation: string; readonly isAllowed: boolean } {
  const allowed = (explanation: string) => ({ explanation, isAllowed: true });
  const forbidden = (explanation: string) => ({ explanation, isAllowed: false });
  const committed = versions.flatMap((each) => {
    const known = each.logs.flatMap((log) => commitment.known.get(log) ?? []);
    const { witness } = known.find((upTo) => upTo.index >= index) ?? {};
    return witness === undefined ? [] : { version: each, witness };
  });
  const [first, second] = committed;
  if (first === undefined)
    return allowed(
      "If these entries are not committed yet, they may differ for a while: the next leader forces every log to match its own.",
    );
  const { witness } = first;
  const source = `${formatNodeOfFile(view, witness.log)} says that ${formatCommitEvidence(witness)}`;
  if (second !== undefined && second.version.term !== first.version.term)
    return forbidden(
      "Both entries are committed according to their nodes, but only one entry can be committed at an index: check when a leader counts an entry as committed.",
    );
  const newest = versions[0]?.term ?? 0;
  if (newest > (witness.term ?? Infinity))
    return forbidden(
      `The entry of term ${first.version.term} was committed before term ${newest} began, so the leader of that term should have had it.`,
    );
  if (committed.some((each) => each.version === version))
    return allowed("This entry is committed, so it stays, and a leader will overwrite the others.");
  const reason = isProof(witness) ? "" : ` (${source})`;
  return allowed(
    `The entry of term ${first.version.term} is committed${reason}, so this one never was, and a leader will overwrite it.`,
  );
}

function alsoOn({ version, log }: ConflictingEntry, view: FolderView): string {
  const others = version.logs.filter((each) => each !== log);
  return others.length === 0 ? "" : ` and on ${namesOf(others, view)}`;
}

function versionsText(versions: readonly EntryVariant[], view: FolderView): string {
  return formatLimitedList(
    versions.map(({ term, logs }) => `term ${term} on ${namesOf(logs, view)}`),
  );
}

function nodesOf(versions: readonly EntryVariant[], view: FolderView): string {
  return namesOf(
    versions.flatMap(({ logs }) => logs),
    view,
  );
}

function namesOf(logs: readonly LogDocument[], view: FolderView): string {
  return formatLimitedList(logs.map((log) => formatNodeOfFile(view, log)));
}

const relatedLimit = 9;

function relatedLocations(
  versions: readonly EntryVariant[],
  index: number,
  view: FolderView,
): readonly RelatedLocation[] {
  return versions
    .flatMap(({ term, logs }) => logs.map((log) => ({ term, log })))
    .slice(0, relatedLimit)
    .map(({ term, log }) => ({
      file: log.file,
      range: entryRangeAt(log, index, wholeLineRange),
      message: `Entry ${index} of term ${term} on ${formatNodeOfFile(view, log)}.`,
    }));
}

type RangeOfEntry = typeof commandRange;

/** The location of the entry at an index, or of the part of it that `part` chooses. */
export function entryRangeAt(
  log: LogDocument,
  index: number,
  part: RangeOfEntry | typeof wholeLineRange,
): TextRange {
  const line = index - log.shape.firstIndex;
  const entry = entryOf(log.shape, index);
  return entry === undefined ? wholeLineRange(log, line) : part(log, line, entry);
}
