import { join, posix } from "node:path";
import {
  accountsOf,
  comparisonScopesOf,
  doubtsAbout,
  findRootCauses,
  isErrorOrWarning,
  type LabFolder,
} from "../../../sources/node-files/index.ts";
import type { LeaderAnalysis } from "../../../sources/other-logs/index.ts";
import {
  mayNameNode,
  fileNoticeText,
  formatProblemMessage,
  noticeCodes,
  oneLine,
  type Problem,
  type Severity,
  type FileNotice,
} from "../../../sources/file-text/index.ts";
import {
  findInFolder,
  isHarmlessNotice,
  linesFileName,
  linesProblemCode,
  type FoundFiles,
  type SkippedFile,
} from "../../../sources/node-files/disk/index.ts";
import type { FolderComparison } from "./comparison-summary.ts";
import type { LogReadSummary } from "./read-summary.ts";

/** A finding, or a notice about reading a file, as the terminal prints it. */
export interface PrintedFinding {
  readonly file: string;
  /** Counted from 1. Null if the finding is about the whole file. */
  readonly line: number | null;
  readonly character: number | null;
  readonly code: string;
  readonly severity: Severity;
  readonly message: string;
  readonly related: readonly RelatedLine[];
  /** Only in a cause: the findings that follow from it. */
  readonly consequences?: readonly PrintedFinding[];
}

export interface RelatedLine {
  readonly file: string;
  readonly line: number;
  readonly message: string;
}

export interface FolderCheckResult extends LogReadSummary {
  /** The number of checked files. A file counts only if Raft Lab can read at least one of its lines. */
  readonly files: number;
  /** Sorted by file, line and character. */
  readonly findings: readonly PrintedFinding[];
  /** The lines from which the findings follow. Empty if the findings are at these lines already. */
  readonly causes: readonly PrintedFinding[];
  readonly comparison: FolderComparison;
  /** All that could change the result. */
  readonly doubts: readonly string[];
  /** Finds the leaders in the printed logs. `folder` is put before the names of files. */
  readonly analysesIn: (folder: string) => readonly LeaderAnalysis[];
}

/**
 * Checks the files of all nodes in this folder, also against each other.
 *
 * @throws the system's error if the folder cannot be read
 */
export async function checkFolder(folder: string): Promise<FolderCheckResult> {
  return checkFoundFiles(await findInFolder(folder));
}

/** Checks files against each other. `linesFolder` is where the search for their `raft-lines.json` began. */
export function checkFoundFiles(
  found: Pick<
    FoundFiles,
    | "toLab"
    | "uncompared"
    | "paths"
    | "lines"
    | "notices"
    | "skipped"
    | "below"
    | "wals"
    | "unusedWals"
  >,
  linesFolder = "",
): FolderCheckResult {
  const lab = found.toLab();
  const named = (file: string) => found.paths.get(file) ?? file;
  const printed = (problem: Problem) => withPaths(fromProblem(problem), named);
  const findings = lab.files.flatMap((file) => lab.problems(file)).map(printed);
  const read = lab.readStatistics();
  return {
    files: lab.checked.length - read.dropped,
    findings: [...readErrorFindings(found, linesFolder), ...findings].toSorted(inOrder),
    causes: causesToPrint(lab).map((cause) => ({
      ...printed(cause),
      consequences: (cause.consequences ?? []).map(printed),
    })),
    analysesIn: (folder) => lab.leaderAnalyses((file) => join(folder, named(file))),
    comparison: {
      below: found.below,
      scopes: comparisonScopesOf(lab.analysis()),
      accounts: Array.from(
        accountsOf(lab.analysis()),
        ([file, account]) => [named(file), account] as const,
      ),
      uncompared: found.uncompared,
      usedWals: found.wals.size,
      unusedWals: found.unusedWals,
    },
    doubts: [...doubtsAbout(lab.analysis()), ...(hasUnreadFile(found, lab) ? [unreadFile] : [])],
    read,
    skipped: found.skipped,
  };
}

export const unreadFile = "a file was not read, or only in part";

/** A file without a line about Raft could change nothing. Nor could the `.txt` with what a script of the lab has printed. */
function hasUnreadFile(
  { notices, skipped }: Pick<FoundFiles, "notices" | "skipped">,
  lab: LabFolder,
) {
  const checked = new Set(lab.checked);
  const isUnknown = ({ rule }: Problem) => rule === "unknown-lines";
  return (
    notices.some(({ notice }) => !isHarmlessNotice(notice)) ||
    skipped.some(hasUnknownWording) ||
    lab.files.some(
      (file) => !checked.has(file) && !isTextFile(file) && lab.problems(file).some(isUnknown),
    )
  );
}

function isTextFile(file: string): boolean {
  return /\.txt$/i.test(file);
}

/** A `.txt` that names no node is rather somebody's notes. */
function hasUnknownWording({ file, missed, isSupported, mayBeStored }: SkippedFile): boolean {
  const mayBeOfNode = !isTextFile(file) || mayNameNode(file);
  return missed > 0 && !isSupported && mayBeStored !== true && mayBeOfNode;
}

/** A finding in the log of another program is never condensed, so it is not printed twice. */
function causesToPrint(lab: LabFolder): readonly Problem[] {
  const { view, problems } = lab.analysis().groups?.main ?? lab.analysis();
  const ofEvents = new Set(view.labLogs.flatMap(({ file }) => problems.get(file) ?? []));
  const isOfNodeFile = (problem: Problem) => !ofEvents.has(problem);
  const causes = findRootCauses(lab).filter(isOfNodeFile);
  const findings = lab.files.toSorted().flatMap((file) => lab.problems(file));
  const addsNothing =
    locationsOf(causes) === locationsOf(findings.filter(isErrorOrWarning).filter(isOfNodeFile));
  // Only the cause says what the node wrote.
  const quotesWal = [...lab.analysis().walDifferences.values()]
    .flat()
    .some(({ warning }) => !findings.includes(warning));
  return addsNothing && !quotesWal ? [] : causes;
}

function locationsOf(problems: readonly Problem[]): string {
  return problems.map(({ at }) => `${at.file}:${at.range.start.line}`).join("\n");
}

/** The files that were skipped or only partly read, and the mistakes in `raft-lines.json`. */
export function readErrorFindings(
  { lines, notices }: Pick<FoundFiles, "lines" | "notices">,
  linesFolder = "",
): readonly PrintedFinding[] {
  const mistakes = (lines?.problems ?? []).map(({ range, message }): PrintedFinding => {
    return {
      file: posix.join(linesFolder, "../".repeat(lines?.up ?? 0), linesFileName),
      line: range.start.line + 1,
      character: range.start.character + 1,
      code: linesProblemCode,
      severity: "warning",
      message: oneLine(message),
      related: [],
    };
  });
  return [...mistakes, ...notices.map(({ name, notice }) => fromNotice(name, notice))];
}

/** The same finding, but its files are named by their paths from the folder that the user named. */
export function withPathPrefix(finding: PrintedFinding, below: string): PrintedFinding {
  return withPaths(finding, (file) => (below === "" ? file : posix.join(below, file)));
}

function withPaths(finding: PrintedFinding, path: (file: string) => string): PrintedFinding {
  const related = finding.related.map((each) => ({ ...each, file: path(each.file) }));
  const consequences = finding.consequences?.map((each) => withPaths(each, path));
  return { ...finding, file: path(finding.file), related, ...(consequences && { consequences }) };
}

function fromProblem(problem: Problem): PrintedFinding {
  const { at, code, severity, because } = problem;
  const { file, range } = at;
  const isAboutAll = code === "empty-file";
  return {
    file,
    line: isAboutAll ? null : range.start.line + 1,
    character: isAboutAll ? null : range.start.character + 1,
    code,
    severity,
    message: formatProblemMessage(problem),
    related: because.map((each) => ({
      file: each.file,
      line: each.range.start.line + 1,
      message: oneLine(each.message),
    })),
  };
}

function fromNotice(file: string, notice: FileNotice): PrintedFinding {
  return {
    file,
    line: null,
    character: null,
    code: noticeCodes[notice.kind],
    severity: "information",
    message: fileNoticeText(notice),
    related: [],
  };
}

function inOrder(one: PrintedFinding, other: PrintedFinding): number {
  return (
    compare(one.file, other.file) ||
    compare(one.line ?? 0, other.line ?? 0) ||
    compare(one.character ?? 0, other.character ?? 0) ||
    compare(one.code, other.code) ||
    compare(one.message, other.message)
  );
}

function compare<T extends string | number>(one: T, other: T): number {
  if (one === other) return 0;
  return one < other ? -1 : 1;
}
