import { promisify } from "node:util";
import { createGunzip, gzip } from "node:zlib";
import { textOfBytes } from "../../../cluster/index.ts";

/** A file that an HTML report carries in packed form. */
export interface CarriedFile {
  /** A name without a folder. */
  readonly name: string;
  /** The size after unpacking, as the report declares it. */
  readonly bytes: number;
  /** @throws CannotUnpack */
  readonly unpack: () => Promise<Uint8Array>;
}

/** Why a carried file cannot be read, as a whole sentence. */
export class CannotUnpack extends Error {
  override readonly name = "CannotUnpack";
}

/** The name under which a report carries its run. */
export const carriedRun = "run.rafttrace";

/** docs/formats.md lists these limits, too. */
export const carryLimits = {
  /** One file after unpacking. */
  fileBytes: 50 * 1024 * 1024,
  /** All files of a report as they stand in its HTML. Many course sites refuse uploads over 10 MB. */
  pageBytes: 8 * 1024 * 1024,
  /** The files of a hundred nodes, their cluster.json, and the run. */
  files: 402,
} as const;

const version = 1;

/**
 * A file as a hidden element of a page: gzip in base64. A browser that saves the page keeps such an element,
 * and neither line ends nor the page's encoding can change its data.
 */
export async function carriedHtml(name: string, bytes: Uint8Array): Promise<string> {
  const packed = (await promisify(gzip)(bytes)).toString("base64");
  const about = `data-version="${version}" data-bytes="${bytes.length}"`;
  return `<div hidden ${marker}${encodeURIComponent(name)}" ${about}>${packed}</div>`;
}

const marker = 'data-raft-lab-file="';

const lackMarker = 'data-raft-lab-lacks="files"';

/** A hidden element of a report that shows a run or files which it does not carry. */
export const lackHtml = `<div hidden ${lackMarker}></div>`;

export function lacksFiles(page: Uint8Array): boolean {
  return textOfBytes(page).includes(lackMarker);
}

/** The files that a page carries; empty if it carries none. Nothing is unpacked yet. */
export function carriedFiles(page: Uint8Array): readonly CarriedFile[] {
  const html = textOfBytes(page);
  const files: CarriedFile[] = [];
  // Text of the page may hold the marker, too. But there it does not stand between `<` and `>`.
  for (let start = html.indexOf("<"); start !== -1 && files.length < carryLimits.files;) {
    const end = html.indexOf(">", start);
    if (end === -1) break;
    const tag = html.slice(start, end);
    start = html.indexOf("<", end);
    if (!tag.includes(marker)) continue;
    files.push(fileOf(tag, html.slice(end + 1, start === -1 ? undefined : start)));
  }
  return files;
}

function fileOf(tag: string, packed: string): CarriedFile {
  const given = nameIn(tag);
  const name = given ?? "unnamed";
  const stated = Number(/data-version="(\d{1,9})"/.exec(tag)?.[1]);
  const declared = /data-bytes="(\d{1,15})"/.exec(tag)?.[1];
  const bytes = Number(declared ?? 0);
  const unpack = async (): Promise<Uint8Array> => {
    if (stated > version) {
      throw new CannotUnpack(`A newer version of Raft Lab packed ${name} into the report.`);
    }
    if (stated !== version || given === undefined || declared === undefined) throw damaged(name);
    if (bytes > carryLimits.fileBytes) {
      throw new CannotUnpack(`The report's copy of ${name} is larger than 50 MB.`);
    }
    return await unpacked(name, packed, bytes);
  };
  return { name, bytes, unpack };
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

/** Stops at the first byte too many, so that a small page cannot fill the memory. */
async function unpacked(name: string, packed: string, bytes: number): Promise<Uint8Array> {
  const whole = new Uint8Array(bytes);
  let filled = 0;
  try {
    const pieces: AsyncIterable<Buffer> = createGunzip({ chunkSize: 256 * 1024 }).end(
      Buffer.from(packed, "base64"),
    );
    for await (const piece of pieces) {
      filled += piece.length;
      if (filled > bytes) break;
      whole.set(piece, filled - piece.length);
    }
  } catch {
    throw damaged(name);
  }
  if (filled > bytes) {
    throw new CannotUnpack(`The report's copy of ${name} is larger than the report declares.`);
  }
  if (filled < bytes) throw damaged(name);
  return whole;
}

function damaged(name: string): CannotUnpack {
  return new CannotUnpack(`The report's copy of ${name} is damaged.`);
}
