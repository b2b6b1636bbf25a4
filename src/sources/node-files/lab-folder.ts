import { resultOf } from "../../cluster/index.ts";
import { unreachable, type Log, type LogIndex } from "../../raft/index.ts";
import { isUnrecognisedOutput } from "./rules/node-output-rule.ts";
import {
  fileKindOfName,
  findDuplicateCopies,
  isLogByText,
  isLogInNameOnly,
  isNamedAfterAddress,
  mayBeProgramOutput,
  originalName,
  withPlainSpaces,
  type FileKind,
  type Fold,
  type Hover,
  type OutlineItem,
  type Position,
  type Problem,
  type SemanticToken,
  type TextLocation,
  type UndecodedBytes,
} from "../file-text/index.ts";
import type { NodeWal } from "../live/written/index.ts";
import { findLogStartIndexes, withLogStartAfter } from "./documents/log-start-indexes.ts";
import { isProof, type CommitEvidence } from "./rules/commitment.ts";
import { logSyntaxOf } from "./documents/log-line.ts";
import { readDocument, readLogDocument, type Document } from "./documents/documents.ts";
import { withLogParts } from "./pastes/log-parts.ts";
import { nodeNameOf, withoutEnding } from "./documents/node-name.ts";
import { findCheckedLine, logsInFile } from "./editor/logs-in-file.ts";
import { withEvents, withOwnEvents } from "./pastes/part-events.ts";
import { rangeInFile } from "./documents/part-origin.ts";
import { locationInFile } from "./groups/merged-problems.ts";
import {
  analyseLeaders,
  computeReadStatistics,
  isNodeStatement,
  looksLikeRaftLog,
  type LabLog,
  type LeaderAnalysis,
  type LineForm,
  type LogReadStatistics,
  type LogsBelow,
} from "../other-logs/index.ts";
import { addressOfFile, type FolderView } from "./documents/folder-view.ts";
import { foldsOf } from "./editor/folds.ts";
import { hoverAt } from "./editor/hover.ts";
import { analyseFolder, type FolderAnalysis } from "./rules/folder-analysis.ts";
import { committedPrefixOf } from "./rules/entry-status.ts";
import { toRaftLog } from "./documents/to-raft-log.ts";
import { isMembersFile } from "./documents/members-file.ts";
import { outlineOf } from "./editor/outline.ts";
import {
  entryIndexAtPosition,
  findSameEntryLocations,
  nextSameEntryLocation,
} from "./editor/same-entry.ts";
import { computeSemanticTokens } from "./editor/tokens.ts";

/** The log of one node, as its files show it. */
export interface StoredLog {
  /** The name of the node if it is sure, otherwise its address. */
  readonly node: string;
  readonly log: Log;
  readonly committed: LogIndex;
}

/**
 * - `log`: it is compared with all logs of its folder.
 * - `detectedLog`: its path decides with which logs it is compared.
 * - `entriesOnly`: the same, for a caller that reads the file's events itself, and gives them to `put`.
 * - `output`: the output of our own node or of another program, whatever entries it holds.
 */
export type GivenKind = FileKind | "detectedLog" | "entriesOnly" | "output";

/**
 * The files of one folder, checked together. Files are named by their base names.
 *
 * Any text may be given: no method throws or hangs. For an unknown file the result is empty. Give
 * `cluster.json`, too: it tells which name and which address are the same node. A log whose name tells
 * nothing can be given with its kind.
 */
export class LabFolder {
  /** The forms of lines that the user has taught. A new form counts only for files that are read after it. */
  forms: readonly LineForm[] = [];
  /** True if the user has said that all logs are of one cluster. This, too, counts only for files that are read later. */
  isOneCluster = false;
  readonly #documents = new Map<string, Document>();
  #wals: ReadonlyMap<string, NodeWal> = new Map();
  #logsBelow: LogsBelow = new Map();
  /** Counts the changes of each file. When a newer text comes, the reading of the older one stops. */
  readonly #turns = new Map<string, number>();
  /** True if a file was added or removed, or a copy was read, since the last search for copies. */
  #hasOtherFiles = false;
  /** What all files show; undefined after a change until the files are checked again. */
  #analysis: FolderAnalysis | undefined;
  /** The last analysis before the change. The next analysis uses parts of it again. */
  #before: FolderAnalysis | undefined;

  /**
   * Takes the new text of a file. Of a log only the changed lines are read again.
   *
   * The name and the text tell the kind of the file. `kind` sets it for files whose names tell nothing.
   */
  set(file: string, text: string, kind?: GivenKind, undecoded?: readonly UndecodedBytes[]): void {
    resultOf(this.setInSteps(file, text, kind, undecoded));
  }

  /**
   * Does the same as `set`, in steps of some milliseconds, for long texts. Until the last step all results
   * are about the old text. Another `set` or `delete` of the file stops the reading.
   */
  *setInSteps(
    file: string,
    text: string,
    kind?: GivenKind,
    undecoded?: readonly UndecodedBytes[],
  ): Generator<void, void> {
    const turn = this.#nextTurn(file);
    const reading = this.#read(file, text, kind, undecoded);
    for (;;) {
      const step = reading.next();
      if (this.#turns.get(file) !== turn) return;
      if (step.done === true) {
        if (!this.#documents.has(file) || originalName(file) !== file) this.#hasOtherFiles = true;
        this.#documents.set(file, step.value);
        this.#change();
        return;
      }
      yield;
    }
  }

  *#read(
    file: string,
    text: string,
    given: GivenKind | undefined,
    undecoded: readonly UndecodedBytes[] | undefined,
  ): Generator<void, Document> {
    const [before, node, { forms }] = [this.#documents.get(file), nodeNameOf(file), this];
    const isDetected = given === undefined && isLogByText(file, text, this.isOneCluster);
    const asked = isDetected ? "detectedLog" : (given ?? "output");
    const found = isMembersFile(file)
      ? "members"
      : asked === "output"
        ? kindOfOutput(file, text, forms)
        : asked;
    if (found !== "log" && found !== "detectedLog" && found !== "entriesOnly")
      return yield* readDocument({ file, kind: found, node, text }, before, forms);
    const about = {
      isDetected: found !== "log" && fileKindOfName(file) !== "log",
      isOfOneCluster: this.isOneCluster,
      ...(undecoded && { undecoded }),
    };
    const json = about.isDetected ? withPlainSpaces(text) : text;
    const syntax = logSyntaxOf({ file, text: json, ...about });
    const read = yield* readLogDocument({ file, node, text: json }, before, syntax);
    const log = yield* withLogParts({ ...read, ...about }, forms);
    return found === "entriesOnly" ? log : yield* withOwnEvents(log, before, forms);
  }

  /** Takes the log of another program after it was read. Its text is not needed any more. */
  put(document: LabLog): void {
    this.#nextTurn(document.file);
    const known = this.#documents.get(document.file);
    const hasEntries = known?.kind === "log" && known.isDetected === true;
    this.#documents.set(document.file, hasEntries ? withEvents(known, document) : document);
    this.#hasOtherFiles = true;
    this.#change();
  }

  /** Takes the nodes' wals, by the stem of their file names. Returns whether they have changed. */
  setWals(wals: ReadonlyMap<string, NodeWal>): boolean {
    const isSame =
      wals.size === this.#wals.size &&
      [...wals].every(([stem, wal]) => this.#wals.get(stem) === wal);
    this.#wals = wals;
    if (!isSame) this.#change();
    return !isSame;
  }

  get logsBelow(): LogsBelow {
    return this.#logsBelow;
  }

  /** It counts for the printed logs that the folder has, and for those that come later. */
  set logsBelow(logs: LogsBelow) {
    this.#logsBelow = logs;
    this.#change();
  }

  delete(file: string): void {
    this.#turns.delete(file);
    if (!this.#documents.delete(file)) return;
    this.#hasOtherFiles = true;
    this.#change();
  }

  /** Undefined if the file is no log of another program. This does not check the folder. */
  printedLog(file: string): LabLog | undefined {
    const document = this.#documents.get(file);
    return document?.kind === "labLog" ? document : undefined;
  }

  get files(): readonly string[] {
    return [...this.#documents.keys()];
  }

  /**
   * The files that Raft Lab can check. Node outputs and logs of other programs count only if it can read
   * lines in them.
   */
  get checked(): readonly string[] {
    return withoutLogsInNameOnly([...this.#documents.values()])
      .filter(isCheckable)
      .map(({ file }) => file);
  }

  /**
   * The problems of a file, in order of position. Includes problems that were found by comparing it with other
   * files.
   */
  problems(file: string): readonly Problem[] {
    return this.#currentAnalysis().problems.get(file) ?? [];
  }

  allProblems(): ReadonlyMap<string, readonly Problem[]> {
    return this.#currentAnalysis().problems;
  }

  /** All that the files show. It stays the same when a file changes later. */
  analysis(): FolderAnalysis {
    return this.#currentAnalysis();
  }

  /** The same for the run that has this file. */
  analysisOf(file: string): FolderAnalysis {
    const whole = this.#currentAnalysis();
    const other = whole.groups?.others.find(({ problems }) => problems.has(file));
    return other ?? logsInFile(file, whole)[0]?.analysis ?? whole;
  }

  /** How much of the printed logs is understood. */
  readStatistics(): LogReadStatistics {
    const { logs, clusters } = this.#currentAnalysis().labLogs;
    return computeReadStatistics(logs, clusters);
  }

  /** The leaders of each run and Raft group in the printed logs. `pathOf` names a file for the user. */
  leaderAnalyses(pathOf?: (file: string) => string): readonly LeaderAnalysis[] {
    return analyseLeaders(this.#currentAnalysis().labLogs.clusters, pathOf);
  }

  /** The files sorted by kind, for code that checks them in its own way. */
  view(): FolderView {
    return this.#currentAnalysis().view;
  }

  /** Tells which nodes knew which entries to be committed. */
  witnesses(): readonly CommitEvidence[] {
    return this.#currentAnalysis().commitment.witnesses.filter(isProof);
  }

  /**
   * Checks the files in steps of some milliseconds, so that later questions are answered at once. Without it
   * the first question waits for the whole analysis. If a file changes meanwhile, the checking stops without
   * a result.
   */
  *checkInSteps(): Generator<void, void> {
    if (this.#analysis !== undefined) return;
    this.#nameCopies();
    const documents = [...this.#documents.values()];
    const checking = analyseFolder(withoutLogsInNameOnly(documents), this.#before);
    for (;;) {
      const step = checking.next();
      if (step.done === true) {
        if (this.#isNow(documents)) this.#analysis = step.value;
        return;
      }
      yield;
      if (!this.#isNow(documents)) return;
    }
  }

  /** The log of each node, and the last entry that the files show to be committed; 0 if they show none. */
  logs(): readonly StoredLog[] {
    const analysis = this.#currentAnalysis();
    const { view } = analysis;
    return view.logs.map((document) => {
      const name = view.names.get(addressOfFile(document));
      const committed = committedPrefixOf(document, analysis);
      return { node: name ?? addressOfFile(document), log: toRaftLog(document), committed };
    });
  }

  hover(file: string, position: Position): Hover | null {
    const found = this.#locate(file, position);
    if (found === undefined) return null;
    const { document } = found;
    const hover = hoverAt(document, found.position, found.analysis);
    return hover !== null && document.kind === "log"
      ? { ...hover, range: rangeInFile(document, hover.range) }
      : hover;
  }

  outline(file: string): readonly OutlineItem[] {
    const document = this.#documents.get(file);
    return document === undefined ? [] : outlineOf(document, () => this.#currentAnalysis().labLogs);
  }

  folds(file: string): readonly Fold[] {
    const document = this.#documents.get(file);
    return document === undefined ? [] : foldsOf(document);
  }

  /**
   * The entry at the same index in the next node's log. After the last node comes the first one. Nodes
   * without such an entry are skipped.
   */
  sameEntry(file: string, position: Position): TextLocation | null {
    const found = this.#locate(file, position);
    const next = found && nextSameEntryLocation(found.document, found.position, found.analysis);
    return next ? locationInFile(next, this.analysis().groups?.parts) : null;
  }

  /** Whether the line contains an entry, or tells about one. */
  isAboutEntry(file: string, position: Position): boolean {
    const found = this.#locate(file, position);
    return found !== undefined && entryIndexAtPosition(found.document, found.position) !== null;
  }

  /** The entry at the same index in the log of every node. */
  allLocations(file: string, position: Position): readonly TextLocation[] {
    const found = this.#locate(file, position);
    if (found === undefined) return [];
    return findSameEntryLocations(found.document, found.position, found.analysis).map((location) =>
      locationInFile(location, this.analysis().groups?.parts),
    );
  }

  /** The tokens of the lines from `from` up to `to`, without line `to` itself. */
  tokens(file: string, from: number, to: number): readonly SemanticToken[] {
    const document = this.#documents.get(file);
    return document === undefined ? [] : computeSemanticTokens(document, from, to, this.analysis());
  }

  /** The document that was checked at this position. In a file with other text, that is one of its parts. */
  #locate(file: string, position: Position) {
    const document = this.#documents.get(file);
    if (document?.kind !== "log")
      return document && { document, position, analysis: this.analysisOf(file) };
    const analysis = this.analysis();
    const found = findCheckedLine(logsInFile(file, analysis), position);
    if (found === undefined)
      return document.events && { document: document.events, position, analysis };
    return {
      document: found.log,
      position: { ...position, line: found.line },
      analysis: found.analysis,
    };
  }

  #currentAnalysis(): FolderAnalysis {
    this.#nameCopies();
    return (this.#analysis ??= resultOf(
      analyseFolder(withoutLogsInNameOnly([...this.#documents.values()]), this.#before),
    ));
  }

  #change(): void {
    for (const document of this.#documents.values()) {
      const below = this.#logsBelow.get(document.file);
      if (document.kind === "labLog" && below && below.folderGroup !== document.folderGroup)
        this.#documents.set(document.file, { ...document, ...below });
      if (document.kind !== "log" && document.kind !== "storage") continue;
      const wal = this.#wals.get(withoutEnding(document.file));
      if (wal !== document.wal) this.#documents.set(document.file, { ...document, wal });
    }
    const begins = findLogStartIndexes([...this.#documents.values()]);
    for (const document of this.#documents.values()) {
      if (document.kind !== "log") continue;
      const placed = withLogStartAfter(
        document,
        (begins.size === 0 ? 0 : begins.get(originalName(document.file))) ?? 0,
      );
      if (placed !== document) this.#documents.set(document.file, placed);
    }
    this.#before = this.#analysis ?? this.#before;
    this.#analysis = undefined;
  }

  /** A node has only one log. So a copy that lies beside its original counts as the file of another node. */
  #nameCopies(): void {
    if (!this.#hasOtherFiles) return;
    this.#hasOtherFiles = false;
    const copies = findDuplicateCopies(this.#documents.keys());
    for (const document of this.#documents.values()) {
      const { file } = document;
      if (!("node" in document) || originalName(file) === file) continue;
      const node = copies.has(file) ? withoutEnding(file) : nodeNameOf(file);
      if (node !== document.node) this.#documents.set(file, { ...document, node });
    }
  }

  #nextTurn(file: string): number {
    const turn = (this.#turns.get(file) ?? 0) + 1;
    this.#turns.set(file, turn);
    return turn;
  }

  #isNow(documents: readonly Document[]): boolean {
    return (
      documents.length === this.#documents.size &&
      documents.every((document) => this.#documents.get(document.file) === document)
    );
  }
}

/**
 * Other programs may use the same names for their logs, for example `node1.log`. So the text decides, too.
 */
function kindOfOutput(file: string, text: string, forms: readonly LineForm[]): FileKind | null {
  const kind = fileKindOfName(file);
  const isOurs = kind !== null && !mayBeProgramOutput(file, text);
  return !isOurs && looksLikeRaftLog(text, forms) ? "labLog" : kind;
}

/** A name alone creates no finding. Beside the files of nodes, such a log is a damaged one. */
function withoutLogsInNameOnly(documents: readonly Document[]): readonly Document[] {
  const isInNameOnly = (each: Document) =>
    each.kind === "log" && each.wal === undefined && isLogInNameOnly(each.file, each.text);
  const isOfNode = (each: Document) =>
    each.kind === "log"
      ? isNamedAfterAddress(each.file) && each.text !== "" && !isInNameOnly(each)
      : ["storage", "stateMachine", "members"].includes(each.kind);
  if (documents.some(isOfNode)) return documents;
  return documents.map((each) =>
    isInNameOnly(each) ? { kind: "other", file: each.file, text: "" } : each,
  );
}

function isCheckable(document: Document): boolean {
  switch (document.kind) {
    case "log":
      return (
        document.parts?.length !== 0 ||
        (document.events !== undefined && isCheckable(document.events))
      );
    case "storage":
    case "stateMachine":
      return true;
    case "nodeOutput":
      return !isUnrecognisedOutput(document);
    case "labLog":
      return (
        document.unread === null &&
        document.statements.some(({ statement }) => isNodeStatement(statement))
      );
    case "members":
    case "other":
      return false;
    default:
      return unreachable(document);
  }
}

/** The stems of the wals that may lie beside these files. */
export function walStemsOf(files: Iterable<string>): ReadonlySet<string> {
  const written = [...files].filter((file) =>
    ["log", "storage"].includes(fileKindOfName(file) ?? ""),
  );
  return new Set(written.map(withoutEnding));
}
