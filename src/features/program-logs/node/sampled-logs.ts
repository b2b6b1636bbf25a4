import { realpath } from "node:fs/promises";
import { join, relative } from "node:path";
import { listFolder } from "../../../platform/node/index.ts";
import { LogSample } from "../learning/log-sample.ts";
import { spanAround, type LineForm } from "../../../sources/other-logs/index.ts";
import {
  detectReportFormat,
  isIgnoredName,
  mayBeProgramOutput,
  parseRotatedLogName,
} from "../../../sources/file-text/index.ts";
import {
  mayHoldLogs,
  readFileChunks,
  withFile,
  LogDecoder,
} from "../../../sources/other-logs/node/index.ts";
import {
  readFileStart,
  isLabFileName,
  mayBeOtherProgramLog,
} from "../../../sources/node-files/disk/index.ts";
import { TimeSlicer, textOfBytes } from "../../../platform/index.ts";

const maxFolders = 300;
export const maxLogsToLearnFrom = 60;
/** A log that is rotated every hour has many files, and counts as one. */
const maxFiles = 300;

function areEnough(paths: readonly string[]): boolean {
  const wholes = new Set(paths.map((path) => parseRotatedLogName(path).whole));
  return wholes.size >= maxLogsToLearnFrom || paths.length >= maxFiles;
}

/** The paths of the first logs in a folder and below it. */
export async function logsToLearnFrom(folder: string): Promise<readonly string[]> {
  const [folders, logs] = [[folder], [] as string[]];
  for (let at = 0; at < Math.min(folders.length, maxFolders) && !areEnough(logs); at++) {
    const here = folders[at] ?? folder;
    const entries = await listFolder(here).catch(() => []);
    for (const entry of entries.toSorted((one, other) => (one.name < other.name ? -1 : 1))) {
      if (areEnough(logs)) break;
      const path = join(here, entry.name);
      if (entry.isDirectory() && !isIgnoredName(entry.name)) folders.push(path);
      else if (entry.isFile() && (await isPrinted(path, entry.name))) logs.push(path);
    }
  }
  return logs;
}

/** Whether a file is a log about Raft is not known yet: that is what is to be learned. */
async function isPrinted(path: string, name: string): Promise<boolean> {
  if (!isLabFileName(name) && !mayBeOtherProgramLog(name)) return false;
  const start = await readFileStart(path).catch(() => null);
  if (start === null || start.length === 0) return false;
  return isLabFileName(name)
    ? mayBeProgramOutput(name, textOfBytes(start))
    : await mayHoldLogs(name, start);
}

export interface SampleOptions {
  /** The forms that the user has described before. */
  readonly forms: readonly LineForm[];
  /** The logs are named by their paths from this folder. */
  readonly folder: string;
  /** Called when the reading of a log begins. */
  readonly progress?: (name: string) => void;
  readonly signal?: AbortSignal;
}

export interface SampledLogs {
  readonly sample: LogSample;
  /** The names of the logs that could not be read to their end. */
  readonly unread: readonly string[];
}

/** The logs share this many lines among them. More lines would take longer, and teach nothing new. */
const maxLines = 300_000;
const pieceBytes = 256 * 1024;

/** Reads logs in slices, and groups their lines. */
export async function sampledLogs(
  paths: readonly string[],
  options: SampleOptions,
): Promise<SampledLogs> {
  const sample = new LogSample(paths.length, options.forms);
  // The search may have ended before the last log.
  sample.isCut = areEnough(paths);
  const unread: string[] = [];
  const slicer = new TimeSlicer();
  for (const path of paths) {
    const name = relative(options.folder, path);
    options.progress?.(name);
    const read = async (pieces: AsyncIterable<Uint8Array>) => {
      let line = 0;
      for await (const text of wholeLinesIn(pieces)) {
        if (line === 0 && detectReportFormat(text) !== null) return;
        for (const each of linesIn(text)) {
          if (each !== null) sample.take(name, line, each);
          if (++line > maxLines / paths.length) {
            sample.isCut = true;
            return;
          }
          if (line % 100 === 0 && slicer.isOver) await slicer.rest();
        }
        options.signal?.throwIfAborted();
      }
    };
    const ended = await realpath(path)
      .then((real) => withFile(real, (file) => read(readFileChunks(file, pieceBytes))))
      .catch(() => null);
    options.signal?.throwIfAborted();
    if (ended === null) unread.push(name);
  }
  return { sample, unread };
}

/** Texts in Latin-1 that each end with the end of a line. */
async function* wholeLinesIn(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  const decoder = new LogDecoder();
  let rest = "";
  for await (const piece of pieces) {
    const text = rest + decoder.decode(piece);
    const end = text.lastIndexOf("\n") + 1;
    // An endless line must not fill the memory.
    rest = text.slice(end, end + pieceBytes);
    yield text.slice(0, end);
  }
  yield `${rest}\n`;
}

/** Null stands for a line that continues another one. */
function* linesIn(text: string): Generator<string | null> {
  for (let from = 0; from < text.length;) {
    const newline = text.indexOf("\n", from);
    const span = spanAround(text, from, text[newline - 1] === "\r" ? newline - 1 : newline);
    // This makes a copy of the line. A slice of the text would keep the whole piece in memory.
    const bytes = Buffer.from(
      text.slice(span.from, Math.min(span.to, span.from + 4_000)),
      "latin1",
    );
    yield span.main === from ? bytes.toString("utf8") : null;
    from = newline + 1;
  }
}
