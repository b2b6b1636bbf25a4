import { counted } from "../../../cluster/index.ts";
import { unreachable } from "../../../raft/index.ts";
import {
  findAppliedCountRange,
  isStateDuringReplay,
  type AppliedCountRange,
} from "../documents/state-from-log.ts";
import type { AppliedCountsByFile, CommitAnalysis } from "./commitment.ts";
import type { LogDocument, StateDocument, StorageDocument } from "../documents/documents.ts";
import {
  formatLimitedList,
  rangeInLine,
  type ProblemCollector,
  type ProblemKind,
  type RelatedLocation,
  type TextRange,
} from "../../file-text/index.ts";
import { formatNodeOfFile, type FolderView } from "../documents/folder-view.ts";
import { termRange, wholeLineRange } from "../documents/log-ranges.ts";
import {
  firstLineRange,
  parseStorageContent,
  positionAt,
  rangeOfOffsets,
  type JsonObjectFile,
} from "../documents/json-object-file.ts";

const kinds = {
  empty: { rule: "empty-file", severity: "error" },
  perhapsEmpty: { rule: "empty-file", severity: "information", certainty: "likely" },
  emptyStorage: { rule: "empty-storage", severity: "error" },
  printedNothing: { rule: "empty-storage", severity: "information", certainty: "likely" },
  malformed: { rule: "malformed-file", severity: "error" },
  packed: { rule: "messagepack", severity: "error" },
  odd: { rule: "odd-number", severity: "information" },
  long: { rule: "long-line", severity: "information" },
  behind: { rule: "storage-behind-log", severity: "error" },
  statedBehind: {
    rule: "storage-behind-log",
    severity: "warning",
    certainty: "likely",
    costsNoPoints: true,
  },
  notFromLog: { rule: "state-not-from-log", severity: "error" },
  replay: { rule: "state-not-from-log", severity: "information" },
} as const satisfies Record<string, ProblemKind>;

/** Reports what is wrong in a `.storage`, by itself and compared with the log of its node. */
export function checkStorageFile(
  document: StorageDocument,
  view: FolderView,
  collector: ProblemCollector,
): void {
  const { file, text, object, storage, commandAt } = document;
  if (commandAt !== undefined) {
    collector.add(file, kinds.printedNothing, () => ({
      range: commandAt,
      fact: "This command seems to have printed nothing, but a .storage should contain the node's term and vote.",
      explanation:
        "If the file is empty, the node restarts in term 0, and may vote twice in one term.",
    }));
    return;
  }
  if (object.kind === "empty") {
    collector.add(file, kinds.emptyStorage, () => ({
      range: firstLineRange(text),
      ...(view.isOfRaftLab
        ? { fact: "This file is empty, but it should contain the node's term and vote." }
        : {
            fact: "This file is empty, so the term and the vote are lost: the node restarts in term 0 and may vote twice in one term.",
            explanation:
              "Raftos empties the file before it writes to it, so a crash in between leaves it empty. Writing a new file and renaming it would prevent this.",
          }),
    }));
    return;
  }
  checkObject(
    document,
    'It should contain {"term": 1, "voted_for": "HOST:PORT" or null}.',
    collector,
  );
  if (object.kind === "object" && storage === undefined) {
    collector.add(file, kinds.malformed, () => ({
      range: firstLineRange(text),
      fact: "This file has no valid term and vote.",
      explanation:
        'It should contain {"term": 1, "voted_for": "HOST:PORT" or null}, with a term of 0 or more.',
    }));
  }
  const log = view.logOf.get(document.node);
  if (storage === undefined || log === undefined) return;
  const { lastTerm, lastTermLine } = log.shape;
  if (storage.term >= lastTerm) return;
  collector.add(file, kinds.behind, () => ({
    range: storage.termAt,
    fact: `The term saved here is ${storage.term}, but this node's log has an entry of term ${lastTerm}.`,
    explanation: saveTermFirst,
    because: [relatedLine(log, lastTermLine, `The entry of term ${lastTerm}.`)],
  }));
}

const saveTermFirst =
  "A node must save a new term before it accepts entries from that term. Otherwise, after a restart, it could vote twice in the same term.";

/** The same rule for another program's state, which has its term beside its entries. */
export function checkStatedTerm(log: LogDocument, collector: ProblemCollector): void {
  const { lastTerm, lastTermLine } = log.shape;
  const term = log.stored?.stated?.currentTerm;
  if (term === undefined || term >= lastTerm) return;
  collector.add(log.file, kinds.statedBehind, () => ({
    range: relatedLine(log, lastTermLine, "").range,
    fact: `This entry has term ${lastTerm}, but the node's current term is ${term}.`,
    explanation: saveTermFirst,
  }));
}

interface PreviousAnalysis {
  readonly view: FolderView;
  readonly appliedCounts: AppliedCountsByFile;
}

/**
 * Finds how many entries of its node's log give each state. Skips a state if that log is missing or does not
 * begin with entry 1. If both files are unchanged since `before`, the earlier result is used again.
 */
export function* computeAppliedCounts(
  view: FolderView,
  before: PreviousAnalysis | undefined,
): Generator<void, AppliedCountsByFile> {
  const appliedCounts = new Map<string, AppliedCountRange | undefined>();
  for (const state of view.states) {
    const { file, node, object } = state;
    const log = view.logOf.get(node);
    if (object.kind !== "object" || log === undefined || log.shape.firstIndex !== 1) continue;
    if (log.shape.isForeign) continue;
    if (before?.view.stateOf.get(node) === state && before.view.logOf.get(node) === log) {
      appliedCounts.set(file, before.appliedCounts.get(file));
      continue;
    }
    appliedCounts.set(file, findAppliedCountRange(object.members, log.shape.entries));
    yield;
  }
  return appliedCounts;
}

/** What all files together show about the applied and committed entries. */
interface RuleContext {
  readonly appliedCounts: AppliedCountsByFile;
  readonly commitment: CommitAnalysis;
}

/** Reports what is wrong in a `.state_machine`, by itself and compared with the logs. */
export function* checkStateMachineFile(
  document: StateDocument,
  view: FolderView,
  { appliedCounts, commitment }: RuleContext,
  collector: ProblemCollector,
): Generator<void, void> {
  const { file, node, text, object } = document;
  const log = view.logOf.get(node);
  if (object.kind === "empty") {
    checkEmptyState(document, view, commitment, collector);
    return;
  }
  checkObject(document, 'It should contain {"NAME": VALUE, …}.', collector);
  const matchesNoPrefix = appliedCounts.has(file) && appliedCounts.get(file) === undefined;
  if (object.kind !== "object" || log === undefined || !matchesNoPrefix || !log.shape.isWhole)
    return;

  if (isStateDuringReplay(object.members, log.shape.entries)) {
    collector.add(file, kinds.replay, () => ({
      range: firstLineRange(text),
      fact: "Applying this node's log from the start never produces this state.",
      explanation:
        "Raftos passes through such a state after a restart, because it replays the log on top of its old state: some keys are back at earlier values, and others are not.",
    }));
    return;
  }
  if (parseStorageContent(text, object) !== undefined && /"voted_for"/.test(text)) {
    collector.add(file, kinds.notFromLog, () => ({
      range: firstLineRange(text),
      fact: "This looks like a .storage file: it has a term and a vote.",
      explanation:
        "A .state_machine has the values that the log's commands set. Check the file's name.",
    }));
    return;
  }
  const related: RelatedLocation[] = [];
  for (const other of view.logs) {
    yield;
    const appliedRange =
      other === log || other.shape.firstIndex !== 1
        ? undefined
        : findAppliedCountRange(object.members, other.shape.entries);
    if (appliedRange === undefined) continue;
    related.push(relatedLine(other, appliedRange.max - 1, originText(other, appliedRange, view)));
  }
  const entries = counted(log.shape.entries.length, "entry", "entries");
  const others = otherLogsText(
    view.logs.filter((each) => related.some(({ file: name }) => name === each.file)),
    view,
  );
  collector.add(file, kinds.notFromLog, () => ({
    range: firstLineRange(text),
    fact: `Applying this node's log (${entries}) from the start never produces this state.`,
    explanation: `A node applies only entries from its log, so either the log has lost entries, or one of the two files was edited or comes from another run.${others}`,
    because: related,
  }));
}

function otherLogsText(logs: readonly LogDocument[], view: FolderView): string {
  if (logs.length === 0) return "";
  const [those, verb] = logs.length === 1 ? ["The log", "does"] : ["The logs", "do"];
  return ` ${those} of ${formatLimitedList(logs.map((log) => formatNodeOfFile(view, log)))} ${verb} produce this state, so this node seems to have applied entries that are now missing from its log.`;
}

function checkEmptyState(
  { file, node, text }: StateDocument,
  view: FolderView,
  commitment: CommitAnalysis,
  collector: ProblemCollector,
): void {
  const log = view.logOf.get(node);
  // An empty file is not always an error: a leader of raftos also leaves one if it is asked for a value
  // before any entry is applied.
  const count = log?.shape.entries.length ?? 0;
  if (log === undefined || count === 0) return;
  const isSure = count > 1 || commitment.known.has(log);
  const reason = view.isOfRaftLab
    ? ""
    : "Raftos empties the file before it writes to it, so a crash in between leaves it empty. ";
  collector.add(file, isSure ? kinds.empty : kinds.perhapsEmpty, () => ({
    range: firstLineRange(text),
    fact: `This file is empty, although this node's log has ${counted(count, "entry", "entries")}.`,
    explanation: `${reason}The node rebuilds it from the log when it starts.`,
    because: [relatedLine(log, count - 1, "The last entry of the log.")],
  }));
}

interface ObjectDocument {
  readonly file: string;
  readonly text: string;
  readonly object: JsonObjectFile;
}

function checkObject(
  { file, text, object }: ObjectDocument,
  form: string,
  collector: ProblemCollector,
): void {
  switch (object.kind) {
    case "object":
      if (object.isStrict) return;
      collector.add(file, kinds.odd, () => ({
        range: firstLineRange(text),
        fact: "This file contains NaN or Infinity.",
        explanation:
          "Python writes these, but they are not valid JSON, so other programs cannot read the file. Submit an ordinary number or a string instead.",
      }));
      return;
    case "empty":
      return;
    case "messagePack":
      collector.add(file, kinds.packed, () => ({
        range: firstLineRange(text),
        fact: "This file is in MessagePack, the default format of raftos, and cannot be read as text.",
        explanation:
          "Call raftos.configure({'serializer': raftos.serializers.JSONSerializer, …}) before raftos.register(…), and start with new files.",
      }));
      return;
    case "long":
      collector.add(file, kinds.long, () => ({
        range: rangeInLine(0, 0, 80),
        fact: `This file has ${text.length} characters, too many for Raft Lab to read.`,
      }));
      return;
    case "cut":
      reportMalformed(
        file,
        rangeAtEnd(text),
        "This file is incomplete: the node was stopped while writing it, or is still writing.",
        form,
        collector,
      );
      return;
    case "bad":
      reportMalformed(
        file,
        rangeOfOffsets(text, object.at, object.at + 1),
        "This file is not valid JSON at this point.",
        form,
        collector,
      );
      return;
    case "notAnObject":
      reportMalformed(
        file,
        firstLineRange(text),
        "This file is not a JSON object.",
        form,
        collector,
      );
      return;
    default:
      unreachable(object);
  }
}

function reportMalformed(
  file: string,
  range: TextRange,
  fact: string,
  explanation: string,
  collector: ProblemCollector,
): void {
  collector.add(file, kinds.malformed, () => ({ range, fact, explanation }));
}

function rangeAtEnd(text: string): TextRange {
  const end = positionAt(text, text.length);
  return { start: { ...end, character: Math.max(0, end.character - 1) }, end };
}

function originText(log: LogDocument, { min, max }: AppliedCountRange, view: FolderView): string {
  const node = formatNodeOfFile(view, log);
  const last = log.shape.firstIndex + max - 1;
  return min === max
    ? `Applying the log of ${node} up to entry ${last} produces this state.`
    : `Applying the log of ${node} up to any entry from ${min} to ${last} produces this state.`;
}

function relatedLine(log: LogDocument, line: number, message: string): RelatedLocation {
  const entry = log.shape.entries[line];
  const at = Math.max(0, line);
  const range = entry === undefined ? wholeLineRange(log, at) : termRange(log, at, entry);
  return { file: log.file, range, message };
}
