import { realpath } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import {
  checksOn,
  isMembersFile,
  LabFolder,
  membersFileName,
  type JudgedCheck,
  type Problem,
  type Severity,
} from "../../sources/files/index.ts";
import {
  isOfLab,
  labFilesIn,
  linesFileName,
  linesProblemCode,
  linkedLogsIn,
  messageOf,
  noticeCodes,
  noticeText,
  readLabFile,
  readLabLog,
  readOtherLogs,
  taughtLines,
  visible,
  type Notice,
  type ReadLog,
} from "../../sources/files/node/index.ts";
import { readGivenLog, standardInput } from "./given-logs.ts";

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
}

export interface RelatedLine {
  readonly file: string;
  readonly line: number;
  readonly message: string;
}

export interface CheckedFolder {
  /** The number of judged files. A file counts only if Raft Lab can read at least one of its lines. */
  readonly files: number;
  /** Sorted by file, line and character. */
  readonly findings: readonly PrintedFinding[];
}

/**
 * Checks the files of all nodes in this folder, also against each other.
 *
 * @throws the system's error if the folder cannot be read
 */
export async function checkFolder(folder: string): Promise<CheckedFolder> {
  return judged(await readFolder(folder));
}

/**
 * Checks the files with these paths, also against each other, as if they were in one folder. The findings
 * name them by their paths.
 *
 * @throws the system's error if a file cannot be read
 */
export async function checkFiles(paths: readonly string[]): Promise<CheckedFolder> {
  const [first = "."] = paths;
  const reading = await readingIn(dirname(first));
  const pathOf = new Map<string, string>();
  for (const path of paths) {
    const name = basename(path);
    // The name of a node's own file tells the node, and each node has one such file.
    if (path !== standardInput && isOfLab(name) && !pathOf.has(name)) {
      await readNodeFile(reading, name, await realpath(path));
      pathOf.set(name, path);
      continue;
    }
    const found = await readGivenLog(path, reading.lab.forms);
    if (found !== null) takeLog(reading, found);
  }
  await readMembersBeside(reading, pathOf);
  const { files, findings } = judged(reading);
  const named = (file: string) => pathOf.get(file) ?? file;
  return {
    files,
    findings: findings.map((finding) => ({
      ...finding,
      file: named(finding.file),
      related: finding.related.map((each) => ({ ...each, file: named(each.file) })),
    })),
  };
}

/** Reads the `cluster.json` that names the nodes of these files, if they all lie in one folder. */
async function readMembersBeside({ lab }: Reading, pathOf: Map<string, string>): Promise<void> {
  const [folder, ...others] = new Set([...pathOf.values()].map((path) => dirname(path)));
  if (folder === undefined || others.length > 0 || lab.files.some(isMembersFile)) return;
  const path = join(folder, membersFileName);
  const found = await readLabFile(path);
  if (found.kind !== "text") return;
  lab.set(membersFileName, found.text);
  pathOf.set(membersFileName, path);
}

function judged({ lab, findings }: Reading): CheckedFolder {
  for (const file of lab.files) {
    findings.push(...lab.problems(file).map(fromProblem));
  }
  return {
    files: lab.judged.length,
    findings: findings.toSorted(inOrder),
  };
}

/**
 * Tells for each check of a running cluster whether it holds by the files in this folder, is broken, or
 * cannot be judged by them.
 *
 * @throws the system's error if the folder cannot be read
 */
export async function checksOnFolder(folder: string): Promise<readonly JudgedCheck[]> {
  return checksOn((await readFolder(folder)).lab);
}

/**
 * What was read so far. The findings are about the reading: a file that was skipped or only partly read, or a
 * mistake in `raft-lines.json`.
 */
interface Reading {
  readonly lab: LabFolder;
  readonly findings: PrintedFinding[];
}

async function readFolder(folder: string): Promise<Reading> {
  const reading = await readingIn(folder);
  const { names, left } = await labFilesIn(folder);
  for (const name of names) await readNodeFile(reading, name, join(folder, name));
  for await (const log of readOtherLogs(folder, reading.lab.forms)) takeLog(reading, log);
  for (const { name, notice } of left) reading.findings.push(fromNotice(name, notice));
  for (const name of await linkedLogsIn(folder)) {
    reading.findings.push(fromNotice(name, { kind: "notAFile", what: "symbolicLink" }));
  }
  return reading;
}

/** Begins to read the files in a folder. The forms that the user has taught for it count. */
async function readingIn(folder: string): Promise<Reading> {
  const lab = new LabFolder();
  const lines = await taughtLines(folder);
  lab.forms = lines?.forms ?? [];
  const findings = (lines?.problems ?? []).map(({ range, message }): PrintedFinding => {
    return {
      file: "../".repeat(lines?.up ?? 0) + linesFileName,
      line: range.start.line + 1,
      character: range.start.character + 1,
      code: linesProblemCode,
      severity: "warning",
      message: visible(message),
      related: [],
    };
  });
  return { lab, findings };
}

async function readNodeFile(reading: Reading, name: string, path: string): Promise<void> {
  const found = await readLabFile(path);
  if (found.kind === "text") reading.lab.set(name, found.text);
  if (found.kind === "missing" || found.notice === null) return;
  // Other programs use such names, too, and their logs may have any size.
  const log = found.notice.kind === "tooLarge" ? await readLabLog(path, reading.lab.forms) : null;
  if (log === null) reading.findings.push(fromNotice(name, found.notice));
  else takeLog(reading, { ...log, document: { ...log.document, file: name } });
}

function takeLog({ lab, findings }: Reading, { document, notice }: ReadLog): void {
  lab.put(document);
  if (notice !== null) findings.push(fromNotice(document.file, notice));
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
    message: messageOf(problem),
    related: because.map((each) => ({
      file: each.file,
      line: each.range.start.line + 1,
      message: visible(each.message),
    })),
  };
}

function fromNotice(file: string, notice: Notice): PrintedFinding {
  return {
    file,
    line: null,
    character: null,
    code: noticeCodes[notice.kind],
    severity: "information",
    message: noticeText(notice),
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
