import { basename } from "node:path";
import { errorName } from "../../../cluster/index.ts";
import { textOfBytes } from "../../../platform/index.ts";
import { pathExists } from "../../../platform/node/index.ts";
import { isNodeStatement } from "../../other-logs/index.ts";
import {
  detectReportFormat,
  fileKindOfName,
  identifyFile,
  isOwnBackup,
  isNamedAsLog,
  looksLikeStoredEntries,
  mayBeEntryLog,
  mayBeLog,
  mayBeProgramOutput,
  mayHoldStoredEntries,
  readJsonBlock,
  withLineFeeds,
} from "../../file-text/index.ts";
import { examineFile, type ExaminedFile } from "./examine-file.ts";
import { mayHoldLogs, readLabLog } from "../../other-logs/node/index.ts";
import { isMembersFile } from "../index.ts";
import { maxLabFiles, readFileStart, readLabFile } from "./lab-files.ts";
import { fitsInHeap, isUnderstood, take, type FoundFiles, type Search } from "./found-files.ts";

/** Other programs use the names of our files, too, such as `node1.log`. Their logs may have any size. */
export async function readNodeFile(
  found: FoundFiles,
  name: string,
  path: string,
  shown: string,
  options: Search,
): Promise<void> {
  const examined = await examine(name, path, options).catch(() => null);
  const start = examined?.start ?? null;
  if (start !== null && detectReportFormat(start) !== null) {
    found.notices.push({ name: shown, notice: { kind: "report" } });
    return;
  }
  if (examined?.isLog === true) return readLog(found, shown, path, true, options);
  if (examined?.printedLine !== undefined)
    found.uncompared.push({ file: shown, line: examined.printedLine });
  if (start !== null && mayBeProgramOutput(name, textOfBytes(start))) {
    const log = await readLabLog(path, options.forms ?? found.lines?.forms, options);
    if (options.budget.isExceeded) return take(found, shown, log, true);
    const ofNodes =
      log?.document.statements.filter(({ statement }) => isNodeStatement(statement)) ?? [];
    if (ofNodes.length > (/\.log$/i.test(name) ? 0 : 1) || log?.document.unread != null)
      return take(found, shown, log, true);
  }
  const read = await readLabFile(path);
  if (read.kind === "text") {
    if (fileKindOfName(name) === "log") {
      const hasWal = await pathExists(path.replace(/\.log$/i, ".wal"));
      if (!fitsInHeap(found, shown, read.text, options, hasWal)) return;
    }
    // No node reads its output again, but a `.log` without an LF is a mistake that the user must see.
    const isOutput = fileKindOfName(name) === "nodeOutput";
    found.texts.set(name, isOutput ? withLineFeeds(read.text) : read.text);
    if (read.undecoded) found.undecoded.set(name, read.undecoded);
  }
  if (read.kind !== "missing" && read.notice !== null) {
    found.notices.push({ name: shown, notice: read.notice });
  }
}

export async function readLog(
  found: FoundFiles,
  file: string,
  path: string,
  isNamed: boolean,
  options: Search,
): Promise<void> {
  const name = basename(file);
  const matters = isNamed || isNamedAsLog(name);
  if (/\.(?:bz2|xz|zst)$/i.test(name)) {
    if (matters) found.notices.push({ name: file, notice: { kind: "packed" } });
    return;
  }
  try {
    const examined = await examine(name, path, options);
    if (examined === null) {
      const read = await readLabFile(path);
      if (matters && read.kind === "notice")
        found.notices.push({ name: file, notice: read.notice });
      return;
    }
    const { start, printedLine: line } = examined;
    const text = textOfBytes(start);
    const isNamedLog =
      fileKindOfName(name) === "log" && (text === "" || identifyFile(name, text).basis === "text");
    if (examined.isLog || isNamedLog)
      return await readLogWithEntries(found, { file, path, isNamed }, options);
    if (line !== undefined && !isOwnBackup(name)) found.uncompared.push({ file, line });
    const mayHoldEntries = mayHoldStoredEntries(text) && options.onlyLogs !== true;
    const mayBeStored =
      looksLikeStoredEntries(text) && (mayHoldEntries || isNamed || isNamedAsLog(name));
    if (isNamed || (mayBeLog(name) && !isOwnBackup(name) && (await mayHoldLogs(name, start)))) {
      const read = await readLabLog(path, options.forms ?? found.lines?.forms, options);
      const isBinary = text.includes("\0") && !name.endsWith(".gz");
      take(
        found,
        file,
        read,
        isNamed,
        isBinary || mayBeStored || (read === null && mayHoldEntries),
      );
    } else if (mayHoldEntries && !isOwnBackup(name)) {
      found.skipped.push({ file, missed: 0, isSupported: false, mayBeStored: true });
    }
  } catch (error) {
    const notice = { kind: "unreadable", error: errorName(error) } as const;
    if (matters) found.notices.push({ name: file, notice });
  }
}

/** Only the start is read of a file whose name tells its kind. */
async function examine(name: string, path: string, options: Search): Promise<ExaminedFile | null> {
  const kind = fileKindOfName(name);
  if (!isMembersFile(name) && (kind === null || kind === "nodeOutput"))
    return examineFile(path, options.isOneCluster);
  const start = await readFileStart(path);
  return start && { start, isLog: false };
}

/** Reads the entries of a file, and the events that may stand between them. */
async function readLogWithEntries(
  found: FoundFiles,
  {
    file,
    path,
    isNamed,
  }: { readonly file: string; readonly path: string; readonly isNamed: boolean },
  options: Search,
): Promise<void> {
  const name = basename(file);
  if (options.onlyLogs !== true) {
    if (isNamed || mayBeEntryLog(name)) await readEntryLog(found, file, path, options);
    else if (!isOwnBackup(name)) found.uncompared.push({ file });
  }
  if (options.budget.isExceeded) return;
  const text = found.entryLogs.get(file);
  // The values in entries are no events, whatever they say.
  if (!mayHaveEvents(text ?? (await textOrStartOf(path)))) return;
  const read = await readLabLog(path, options.forms ?? found.lines?.forms, options);
  if (read === null) return;
  if (isUnderstood({ ...read.document, file }, isNamed) || read.notice?.kind === "tooManyLines")
    take(
      found,
      file,
      text === undefined || options.budget.isExceeded ? read : { ...read, notice: null },
      isNamed,
    );
}

export async function readEntryLog(
  found: FoundFiles,
  name: string,
  path: string,
  options: Search,
): Promise<void> {
  if (options.budget.isExceeded) return;
  if (found.entryLogs.size === maxLabFiles) {
    found.notices.push({ name, notice: { kind: "tooMany", limit: maxLabFiles } });
    return;
  }
  const read = await readLabFile(path);
  if (read.kind === "text" && fitsInHeap(found, name, read.text, options))
    found.entryLogs.set(name, withLineFeeds(read.text));
  if (read.kind === "text" && read.undecoded) found.undecoded.set(name, read.undecoded);
  if (read.kind !== "missing" && read.notice !== null)
    found.notices.push({ name, notice: read.notice });
}

async function textOrStartOf(path: string): Promise<string> {
  const read = await readLabFile(path);
  if (read.kind === "text") return withLineFeeds(read.text);
  const start = textOfBytes((await readFileStart(path)) ?? new Uint8Array());
  return start.slice(0, start.lastIndexOf("\n") + 1);
}

/** False for a file of only entries, and for one JSON value. */
function mayHaveEvents(text: string): boolean {
  if (/^[[{]/.test(text) && readJsonBlock(text, 0).to >= text.trimEnd().length) return false;
  return /^(?!\{.{0,200}ommand["'])[ \t]{0,40}\S/m.test(text);
}
