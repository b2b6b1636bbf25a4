import { textOfBytes } from "../../../platform/index.ts";
import { detectReportFormat, pageInMhtml } from "../../file-text/index.ts";
import { parsePartFileName } from "../cluster-history/history-files.ts";
import { packBytes } from "./pack-bytes.ts";
import { CannotUnpack, unpackBytes } from "./unpack.ts";

/** A file that an HTML report embeds in packed form. */
export interface EmbeddedFile {
  /** A name without a folder. */
  readonly name: string;
  /** The size after unpacking, as the report declares it. */
  readonly bytes: number;
  /** @throws CannotUnpack */
  readonly unpack: (signal?: AbortSignal) => Promise<Uint8Array>;
}

/** The name under which a report embeds its run. */
export const embeddedRunName = "run.rafttrace";

/** The name under which a report of the raftos lab embeds the run of an earlier task. */
export function embeddedTaskRunName(task: number): string {
  return `task${task}.rafttrace`;
}

/** Undefined unless `embeddedTaskRunName` gives this name. */
export function parseEmbeddedTaskNumber(name: string): number | undefined {
  const task = Number(name.charAt("task".length));
  return task > 0 && name === embeddedTaskRunName(task) ? task : undefined;
}

/** Whether an embedded file is the report's run, or a part of its cluster's history. */
export function isEmbeddedRun({ name }: Pick<EmbeddedFile, "name">): boolean {
  return name.endsWith(".rafttrace");
}

/** Every reader of a report has these limits. docs/formats.md lists them, too. */
export const embedLimits = {
  /** The report itself, and one of its files after unpacking. */
  fileBytes: 50 * 1024 * 1024,
  /** All files after unpacking. */
  allBytes: 200 * 1024 * 1024,
  /** The lines of the run, and those of all other files together. Even an empty line takes memory. */
  lines: 1_000_000,
  /** All files of a report as they stand in its HTML. Many course sites refuse uploads over 10 MB. */
  pageBytes: 8 * 1024 * 1024,
  /** The files of a hundred nodes, their cluster.json, and the run. A live cluster with its history has fewer. */
  files: 402,
} as const;

export const reportTooLargeMessage =
  "It is larger than 50 MB, which is the limit for a lab report.";

/** Counts the ends of lines, but stops at the first one beyond `embedLimits.lines`. */
export function countLineEnds(text: Uint8Array): number {
  let count = 0;
  const lineEnd = text.includes(0x0a) ? 0x0a : 0x0d;
  for (let at = text.indexOf(lineEnd); at !== -1; at = text.indexOf(lineEnd, at + 1)) {
    if (++count > embedLimits.lines) break;
  }
  return count;
}

/** The HTML of a report, also if a browser has saved it as one file. */
export function htmlOfReport(page: Uint8Array): string {
  return textOfBytes(detectReportFormat(page) === "mhtml" ? pageInMhtml(textOfBytes(page)) : page);
}

const version = 1;

/**
 * A file as a hidden element of a page: gzip in base64. A browser that saves the page keeps such an element,
 * and neither line ends nor the page's encoding can change its data.
 */
export async function embedFileAsHtml(name: string, content: Uint8Array | string): Promise<string> {
  const { bytes, gzip } = await packBytes([content]);
  const about = `data-version="${version}" data-bytes="${bytes}"`;
  return `<div hidden ${marker}${encodeURIComponent(name)}" ${about}>${gzip}</div>`;
}

const marker = 'data-raft-lab-file="';

const lackMarker = 'data-raft-lab-lacks="files"';

/** A hidden element of a report that shows a run or files which it does not embed. */
export const omittedFilesMarkerHtml = `<div hidden ${lackMarker}></div>`;

export function hasOmittedFiles(page: Uint8Array): boolean {
  return htmlOfReport(page).includes(lackMarker);
}

/** The files that a page embeds; empty if it embeds none. Nothing is unpacked yet. */
export function embeddedFiles(page: Uint8Array): readonly EmbeddedFile[] {
  const html = htmlOfReport(page);
  const used = { bytes: 0, lines: { runs: 0, others: 0 } };
  const files: EmbeddedFile[] = [];
  // Text of the page may hold the marker, too. But there it does not stand between `<` and `>`.
  for (let start = html.indexOf("<"); start !== -1 && files.length < embedLimits.files;) {
    const end = html.indexOf(">", start);
    if (end === -1) break;
    const tag = html.slice(start, end);
    start = html.indexOf("<", end);
    // The script of an exported page has the marker, too.
    if (!tag.includes(marker) || tag.slice(0, 4).toLowerCase() !== "<div") continue;
    files.push(fileOf(tag, html.slice(end + 1, start === -1 ? undefined : start), used));
  }
  return files;
}

/** What the files of one report have taken of the limits so far. */
interface Used {
  bytes: number;
  readonly lines: Record<"runs" | "others", number>;
}

function fileOf(tag: string, gzip: string, used: Used): EmbeddedFile {
  const given = nameIn(tag);
  const name = given ?? "unnamed";
  const stated = Number(/data-version="(\d{1,9})"/.exec(tag)?.[1]);
  const declared = /data-bytes="(\d{1,15})"/.exec(tag)?.[1];
  const bytes = Number(declared ?? 0);
  const unpack = async (signal?: AbortSignal): Promise<Uint8Array> => {
    if (stated > version) {
      throw new CannotUnpack(`A newer version of Raft Lab packed ${name} into the report.`);
    }
    if (stated !== version || given === undefined || declared === undefined) throw damaged(name);
    if (bytes > embedLimits.fileBytes) {
      throw new CannotUnpack(`The report's copy of ${name} is larger than 50 MB.`);
    }
    if (used.bytes + bytes > embedLimits.allBytes) throw beyond(name, "200 MB");
    used.bytes += bytes;
    const content = await unpackBytes({ bytes, gzip }, signal);
    if (content === "damaged") throw damaged(name);
    if (content === "larger") {
      throw new CannotUnpack(`The report's copy of ${name} is larger than the report declares.`);
    }
    const kind =
      name === embeddedRunName || parsePartFileName(name) !== undefined ? "runs" : "others";
    const lines = countLineEnds(content) + used.lines[kind];
    if (lines > embedLimits.lines) throw beyond(name, "1,000,000 lines");
    used.lines[kind] = lines;
    return content;
  };
  let unpacking: Promise<Uint8Array> | undefined;
  return { name, bytes, unpack: (signal) => (unpacking ??= unpack(signal)) };
}

function beyond(name: string, limit: string): CannotUnpack {
  return new CannotUnpack(
    `The report's copy of ${name} was not read: the limit for one report is ${limit}.`,
  );
}

/** Undefined unless it is the name of a file, without a folder and without control characters. */
function nameIn(tag: string): string | undefined {
  try {
    const name = decodeURIComponent(/data-raft-lab-file="([^"]{1,999})"/.exec(tag)?.[1] ?? "");
    return /^[^.\\/\p{C}][^\\/\p{C}]*$/u.test(name) ? name : undefined;
  } catch {
    return undefined;
  }
}

function damaged(name: string): CannotUnpack {
  return new CannotUnpack(`The report's copy of ${name} is damaged.`);
}
