import { counted } from "../../cluster/index.ts";
import { unreachable } from "../../raft/index.ts";
import { formatLimitedList, sanitizeForDisplay } from "./display-text.ts";
import { byteLimitText, inputLimits } from "./input-limits.ts";
import { oneLine } from "./message-text.ts";

/** The reason why a file of a lab is not read, or a remark about how it is stored. */
export type FileNotice =
  | { readonly kind: "notAFile"; readonly what: "symbolicLink" | "folder" | "special" }
  | { readonly kind: "tooLarge"; readonly bytes: number }
  /** `error` is the system's error code, such as `EACCES`. */
  | { readonly kind: "unreadable"; readonly error: string }
  /** The folder has more than `limit` files. Only the first ones are read, and this one is not. */
  | { readonly kind: "tooMany"; readonly limit: number }
  /** This file is a copy of `instead`, which is read in its place. */
  | { readonly kind: "copy"; readonly instead: string }
  | { readonly kind: "utf16" }
  /** The file has changed while the editor had unsaved edits of it. */
  | { readonly kind: "changedOnDisk"; readonly isChecked: boolean }
  /** The file is compressed, and its end is missing. */
  | { readonly kind: "torn" }
  /** The file is compressed, and its checksum or its data are wrong. */
  | { readonly kind: "damaged" }
  /** The file is compressed, but not with gzip. */
  | { readonly kind: "packed" }
  /** The file is an archive or lies in one, and was not read, or only in part. */
  | { readonly kind: "archive"; readonly why: keyof typeof aboutArchives }
  /** The archive has too many files, and was not read. */
  | { readonly kind: "manyMembers" }
  /** This member of the archive has an absolute path, or one with `..`. */
  | { readonly kind: "leadsOut"; readonly member: string }
  /** By their names or their first bytes, these members of the archive are no printed logs. */
  | { readonly kind: "otherFiles"; readonly members: readonly string[]; readonly areEntries?: true }
  /** The file is an export from a store of logs, and was not read, or only in part. */
  | { readonly kind: "export"; readonly why: keyof typeof aboutExports }
  | {
      readonly kind: "largeExport";
      readonly limit: number;
      readonly of: "rows" | "streams" | "bytes";
    }
  /** The file is a table with lines of a log, and none of these names says which column has them. */
  | { readonly kind: "unknownColumns"; readonly names: readonly string[] }
  /** No row of the export has a text. `names` are its columns. */
  | {
      readonly kind: "missingText";
      readonly names: readonly string[];
      readonly emptyColumn: string | null;
    }
  /** The export mixes nodes, and no known label tells them apart. `names` are its unknown labels. */
  | { readonly kind: "unlabelled"; readonly names: readonly string[] }
  /** The export has fewer rows than its query has matched. */
  | { readonly kind: "missingRows"; readonly rows: number; readonly matched: number }
  /** The export has as many rows as its query allows, or as queries allow by default. */
  | { readonly kind: "queryLimit"; readonly rows: number; readonly isStated: boolean }
  /** `count` rows lack the field with the text. `line` is the first of them, counted from 1. */
  | { readonly kind: "textlessRows"; readonly line: number; readonly count: number }
  /** `count` rows hold several lines of a log. `line` is the first of them, counted from 1. */
  | { readonly kind: "joinedLines"; readonly line: number; readonly count: number }
  /** Stray quotes have joined `count` lines of a table. `line` is the first of them, counted from 1. */
  | { readonly kind: "openQuote"; readonly line: number; readonly count: number }
  /** `count` rows of a table have too few or too many cells. `line` is the first of them, counted from 1. */
  | { readonly kind: "unfitRows"; readonly line: number; readonly count: number }
  /** `count` lines of an export lack the store's time and labels. `line` is the first of them, counted from 1. */
  | { readonly kind: "looseLines"; readonly line: number; readonly count: number }
  /** An export has lost lines for several reasons. */
  | { readonly kind: "several"; readonly notices: readonly FileNotice[] }
  | { readonly kind: "empty" }
  /** The file is a lab report, whatever its name says. */
  | { readonly kind: "report" }
  /** The file is an older part of a student's log, and no newer part goes on from it. */
  | { readonly kind: "earlierRun" }
  /** With this log, the input has more than `limit` lines about Raft. The reading has ended here. */
  | { readonly kind: "tooManyLines"; readonly limit: number }
  /** With this log of entries, its cluster does not fit in memory. The reading has ended here. */
  | { readonly kind: "tooManyEntries" }
  /** `count` lines are too long to be read whole. `line` is the first of them, counted from 1. */
  | { readonly kind: "longLines"; readonly line: number; readonly count: number }
  /** These logs of the folder are too long for the editor. `unseen` files were not even looked at. */
  | { readonly kind: "notCompared"; readonly logs: readonly string[]; readonly unseen: number };

export interface OmittedFile {
  readonly name: string;
  readonly notice: FileNotice;
}

export function joinedNotices(all: readonly (FileNotice | null)[]): FileNotice | null {
  const notices = all.filter((notice) => notice !== null);
  return notices.length > 1 ? { kind: "several", notices } : (notices[0] ?? null);
}

/** True if one of the `inputLimits` has ended the reading of an export or an archive. */
export function isLimitExceededNotice(notice: FileNotice): boolean {
  if (notice.kind === "several") return notice.notices.some(isLimitExceededNotice);
  if (notice.kind === "archive") return ["large", "largeMember", "longNames"].includes(notice.why);
  if (notice.kind === "export") return notice.why === "longRow";
  return notice.kind === "largeExport" || notice.kind === "manyMembers";
}

/** The code that the editor shows beside each notice, as it shows the code of a problem. */
export const noticeCodes: Readonly<Record<FileNotice["kind"], string>> = {
  notAFile: "not-a-file",
  tooLarge: "too-large",
  unreadable: "unreadable",
  tooMany: "too-many-files",
  copy: "copy",
  utf16: "utf-16",
  changedOnDisk: "not-compared",
  torn: "torn-file",
  damaged: "torn-file",
  packed: "unreadable",
  archive: "unreadable",
  manyMembers: "unreadable",
  leadsOut: "unreadable",
  otherFiles: "unreadable",
  export: "unreadable",
  largeExport: "unreadable",
  unknownColumns: "unreadable",
  missingText: "unreadable",
  unlabelled: "unreadable",
  missingRows: "unreadable",
  queryLimit: "unreadable",
  textlessRows: "unreadable",
  joinedLines: "unreadable",
  openQuote: "unreadable",
  unfitRows: "unreadable",
  looseLines: "unreadable",
  several: "unreadable",
  empty: "empty-log",
  report: "unreadable",
  earlierRun: "not-compared",
  tooManyLines: "long-log",
  tooManyEntries: "long-log",
  longLines: "long-log",
  notCompared: "not-compared",
};

/** The text that the user reads. */
export function fileNoticeText(notice: FileNotice): string {
  switch (notice.kind) {
    case "notAFile":
      if (notice.what === "symbolicLink") {
        return 'This is a symbolic link, so it is not read and not compared with the other nodes. In a terminal, "raft-lab check FILE" follows a link.';
      }
      return `This is ${whats[notice.what]}, not a file, so it is not read and not compared with the other nodes.`;
    case "tooLarge": {
      const megabytes = Math.ceil(notice.bytes / 1e6);
      return `This file has ${megabytes} MB. Files over 50 MB are not read, so it is not compared with the other nodes.`;
    }
    case "unreadable":
      return `This file cannot be read (${notice.error}), so it is not compared with the other nodes.`;
    case "tooMany":
      return `This folder has too many node files. Only the first ${notice.limit} are read; this one is not.`;
    case "copy":
      return `Judging by its name, this file is a copy of ${oneLine(notice.instead)}. Only that file is read. To check this one instead, move the other out of the folder.`;
    case "utf16":
      return "This file is in UTF-16, as Windows PowerShell writes it. It was read, but raftos and many other programs read UTF-8 only.";
    case "changedOnDisk":
      return `This file has changed on disk since you began to edit it${notice.isChecked ? "" : ", so your unsaved text is not checked"}. "Revert File" drops your edits, and shows the new text.`;
    case "torn":
      return "This compressed file is incomplete. It was read up to the point where it is cut off.";
    case "damaged":
      return "This compressed file is damaged. It was read as far as possible, but lines may be missing or wrong.";
    case "packed":
      return "Raft Lab unpacks only gzip, so this file was not read. Unpack it first.";
    case "archive":
      return aboutArchives[notice.why];
    case "manyMembers":
      return `This archive contains more than ${withCommas(inputLimits.maxArchiveFiles)} files, so it was not read. Unpack the logs that you need.`;
    case "leadsOut":
      return `${oneLine(notice.member)} was not read, because its path leads out of the archive.`;
    case "otherFiles": {
      const names = notice.members.map((each) => oneLine(each));
      if (notice.areEntries)
        return `To check these logs of entries, unpack the archive: ${formatLimitedList(names, 20)}.`;
      return `Files that are hidden or do not seem to be logs were not read: ${formatLimitedList(names, 20)}.`;
    }
    case "export":
      return aboutExports[notice.why];
    case "largeExport": {
      const { limit, of } = notice;
      const size =
        of === "bytes" ? `${byteLimitText(limit)} of log text` : `${withCommas(limit)} ${of}`;
      return `This export has more than ${size}. That is too much to sort in memory, so it was not read. Export a shorter time range, or the plain lines of each node.`;
    }
    case "unknownColumns":
      return `This export was not read, because its columns are unknown: ${columnList(notice.names)}. Call the column with the lines "message", that with the node "host", and that with the time "time".`;
    case "missingText":
      return notice.emptyColumn === null
        ? `This export has no column "message", "line", "log" or "body", only ${columnList(notice.names)}. Export it again with the text of the lines.`
        : `The column ${columnList([notice.emptyColumn])} is empty in every row of this export. Export it again with the text of the lines.`;
    case "unlabelled":
      return notice.names.length === 0
        ? 'This export mixes several nodes, and does not say which one printed each line. Only the lines that name their node were used. Export it as CSV or JSON, with a column "pod", "host" or "@logStream".'
        : `This export mixes several nodes, and no known label tells them apart. Only the lines that name their node were used. Unknown labels: ${columnList(notice.names)}. If one names the node, rename it to "pod". Otherwise export "pod", "host" or "@logStream", too.`;
    case "missingRows":
      return `This export is incomplete: it has ${withCommas(notice.rows)} of the ${withCommas(notice.matched)} rows that its query matched. ${raiseLimit}`;
    case "queryLimit":
      return `This export may be incomplete: it has exactly ${withCommas(notice.rows)} rows, which is ${notice.isStated ? "the limit of its query" : "a common limit for a query"}. ${raiseLimit}`;
    case "textlessRows":
      return `The text is missing in ${counted(notice.count, "row")} of this export, first in line ${notice.line}.`;
    case "joinedLines":
      return `This export has ${counted(notice.count, "row")} with several dated lines, first in line ${notice.line}. Such a row is read as one line, so events may be missing.`;
    case "openQuote":
      return `A quote in line ${notice.line} is not closed in its row, so ${notice.count} lines were not read. Remove or close that quote.`;
    case "unfitRows":
      return `Raft Lab skipped ${counted(notice.count, "row")} with more or fewer cells than the header, first in line ${notice.line}.`;
    case "looseLines":
      return `Raft Lab skipped ${counted(notice.count, "line")} without the export's time in front, first line ${notice.line}. Such a line may continue the row above it.`;
    case "several":
      return notice.notices.map(fileNoticeText).join(" ");
    case "empty":
      return "This file is empty.";
    case "report":
      return "This file is a lab report and not a log, so it was not read.";
    case "earlierRun":
      return 'This file seems to be from an earlier run, so it was left out. In a terminal, "raft-lab check FILE" checks it by itself.';
    case "tooManyLines":
      return `With this file, the logs have more than ${withCommas(notice.limit)} lines about Raft. More do not fit in memory, so its cluster was not checked, and no further log was read. Choose fewer logs, or a shorter time range.`;
    case "tooManyEntries":
      return "With this file, the logs have more entries than fit in memory, so its cluster was not checked, and no further log was read.";
    case "longLines": {
      const { line, count } = notice;
      const limit = byteLimitText(inputLimits.maxLineBytes);
      return count === 1
        ? `Line ${line} is longer than ${limit}, so most of it was not read. The other lines were read.`
        : `${count} lines are longer than ${limit}, so most of their text was not read. The first is line ${line}. The other lines were read.`;
    }
    case "notCompared": {
      const { logs, unseen } = notice;
      const others = unseen === 0 ? [] : [counted(unseen, "file", "files")];
      const names = formatLimitedList([...logs.map((each) => oneLine(each)), ...others]);
      return `This log is not compared with ${names}. The editor reads up to 400 files of a folder, each up to 50 MB, and together up to 200 MB or 500,000 lines about Raft. In a terminal, "raft-lab check FOLDER" compares all.`;
    }
    default:
      return unreachable(notice);
  }
}

function withCommas(count: number): string {
  return count.toLocaleString("en-US");
}

function columnList(names: readonly string[]): string {
  return formatLimitedList(names.map((name) => `"${oneLine(sanitizeForDisplay(name, 30))}"`));
}

const raiseLimit = "Raise the limit, or export a shorter time range.";

const whats: Readonly<Record<"folder" | "special", string>> = {
  folder: "a folder",
  special: "a pipe or a device",
};

const aboutArchives = {
  large: `This archive contains more than ${byteLimitText(inputLimits.maxArchiveBytes)} of logs, so it was not read. Unpack the logs that you need.`,
  longNames:
    "The file names in this archive are too long to fit in memory, so it was not read. Unpack the logs that you need.",
  damaged:
    "This archive is damaged or incomplete. It was read as far as possible, so logs or lines may be missing.",
  nested: "This archive is inside another archive, so it was not read. Unpack the outer one first.",
  password: "This file is encrypted with a password, so it was not read. Unpack it first.",
  method: "Raft Lab cannot read the compression method of this file. Unpack it first.",
  link: 'This is a link or a device, so it was not read. "tar -h --hard-dereference" packs the file that a link points to.',
  largeMember: `This file has more than ${byteLimitText(inputLimits.maxArchivedLogBytes)}, so it was not read. If it is a log, unpack the archive first.`,
  unnamed:
    "This is an archive, so it was not read as a log. Save it with the extension .tar.gz, .tar or .zip, and name that file.",
  beside:
    "This archive was not read, because the folder has logs of its own. Name the archive itself to read it.",
  several:
    'This archive contains logs that do not belong together, so none was used. "raft-lab leaders" and "raft-lab check --recursive" on its folder read each cluster by itself.',
} as const;

const aboutExports = {
  longRow: `A row of this export has more than ${byteLimitText(inputLimits.maxRowBytes)}. The export was read only up to that row.`,
  tornRow:
    "This export is damaged or incomplete. It ends in the middle of a row, which was not read.",
  broken: "This export is damaged or incomplete. It was read up to the point where it is cut off.",
  awsText:
    'This is the output of "aws logs" with "--output text", which cannot be read. Run that command again with "--output json".',
  nextPage:
    "This export may be incomplete: it ends with a token for the next page. Export all pages.",
  unfinished:
    "This export may be incomplete: its query had not completed. Export the results of a complete query.",
  filtered:
    "The query of this export has a filter, so lines may be missing. Export all lines of the nodes.",
} as const;
