import { encodingOf } from "../../platform/index.ts";
import { isNamedAfterAddress } from "./file-kind.ts";
import { mayNameNode } from "./log-groups.ts";
import { isHidden } from "./original-name.ts";
import { detectReportFormat, formatDetectionBytes } from "./report-format.ts";

// A log may have any name, so its content decides. A name only rules out what is surely no log: source code
// has the same words as the lines that it prints.

/** True if a file with this name may hold what a program has printed. */
export function mayBeLog(name: string): boolean {
  if (isHidden(name) || projectFiles.test(name)) return false;
  const { whole } = parseRotatedLogName(name);
  return (
    !otherEndings.has(whole.slice(whole.lastIndexOf(".") + 1).toLowerCase()) || !whole.includes(".")
  );
}

/** True if the name says that the file is an archive whose logs Raft Lab can read. */
export function isArchive(name: string): boolean {
  return /\.(?:zip|tgz|tar|tar\.gz)$/i.test(name);
}

/** True if the name says that the file is a log. If such a file is not read, the user is told. */
export function isNamedAsLog(name: string): boolean {
  return (
    mayBeLog(name) &&
    /(?:\.(?:log|txt|out|err)|^(?:syslog|messages))$/i.test(parseRotatedLogName(name).whole)
  );
}

/**
 * True if a file with this name may be a node's log of entries. A backup such as `n1.log.bak` is none, and neither is
 * the `.wal` of one of our nodes, which is named after an address.
 */
export function mayBeEntryLog(name: string): boolean {
  if (/\.wal$/i.test(name))
    return !isHidden(name) && !isNamedAfterAddress(name.replace(/wal$/i, "log"));
  return mayBeLog(name) && /^[^.]*$|\.(?:log|txt|jsonl?|ndjson|dat)$/i.test(name);
}

/**
 * True for a name such as `raft_log.json` or `entries-1.json`. An array with terms in it is a log, whatever its keys.
 * A school or a bank has an `entries.json`, too, so that word counts only with a number or a letter for the node.
 */
export function expectsLogIn(name: string): boolean {
  const file = name.split(/[\\/]/).at(-1) ?? name;
  // Any program has a `.log`.
  const base = file.replace(/\.log$/i, "").replace(/raft(?=log)/i, "raft_");
  const word = /(?:^|[^a-z])(?:raft|logs?|wal)(?![a-z])/i;
  return word.test(base) || (/(?:^|[^a-z])entries(?![a-z])/i.test(base) && mayNameNode(name));
}

/** A `.log` is expected to hold only entries. Other files may have records of their own between them. */
export function isDotLog(file: string): boolean {
  return /\.log(?:\.txt)?$/i.test(file);
}

/** True for the files in which our nodes keep a torn write, or a user's edit. Their entries are in no node's log. */
export function isOwnBackup(name: string): boolean {
  return /\.(?:wal\.cut|differs(?:[.-]?\d{1,9})?)$/i.test(name);
}

/** True if a file that begins with these bytes may be a log: it is no report, program, script or data. */
export function beginsAsLog(name: string, start: Uint8Array): boolean {
  if (detectReportFormat(start) !== null) return false;
  // A log may begin with zeros, if it was emptied while its program was writing.
  if (isNamedAsLog(name) || encodingOf(start) !== "utf-8") return true;
  if (start[0] === 0x1f && start[1] === 0x8b) return /\.gz$/i.test(name);
  const bytes = start.subarray(0, formatDetectionBytes);
  if (bytes.includes(0)) return false;
  const text = new TextDecoder().decode(bytes);
  // A log in JSON has a whole object on each line.
  if (/\.json$/i.test(name)) return /^\{ ?"/.test(text);
  return !/^(?:#!|<[?!]|package \w|diff --git )/.test(text);
}

/** Where the whole text of each file is held in memory, a longer file is read only if it is named as a log. */
export const maxBytesWithoutLogName = 5 * 1024 * 1024;

/** A file as a part of a log that its program, or `logrotate`, begins anew from time to time. */
export interface RotatedLogName {
  /** The name of the part that is being written: `server.log` for `server.log.2025-02-10-08`. */
  readonly whole: string;
  /** The number or the date of an older part; else empty. */
  readonly mark: string;
}

export function parseRotatedLogName(file: string): RotatedLogName {
  const name = file.replace(/\.(?:gz|bz2|xz|zst)$/i, "");
  const after =
    /(\.(?:log|txt|out|err|json)|(?:^|[\\/])(?:syslog|messages))[._-](\d[\dTZ.:_-]{0,30}|old)$/i.exec(
      name,
    );
  if (after !== null) {
    return { whole: name.slice(0, after.index) + (after[1] ?? ""), mark: after[2] ?? "" };
  }
  // etcd and log4j put a date in front of the ending, Consul and Nomad the nanoseconds since 1970.
  const before = /[._-](20\d\d-\d\d-\d\d[\dTZ.:_-]{0,20}|1\d{18})(\.log)$/i.exec(name);
  if (before === null) return { whole: name, mark: "" };
  return { whole: name.slice(0, before.index) + (before[2] ?? ""), mark: before[1] ?? "" };
}

const projectFiles =
  /^(?:(?:readme|licen[cs]e|copying|changelog|makefile|dockerfile|cmakelists|cmakecache|requirements)(?:\.txt)?|raft-lines\.json)$/i;

const otherEndings: ReadonlySet<string> = new Set(
  [
    "go mod sum py pyi ipynb java kt kts scala groovy gradle clj c h cc cpp cxx hpp hh cs fs rs js mjs cjs jsx",
    "ts mts cts tsx rb php pl lua ex exs erl hrl hs ml swift dart zig sh bash zsh ps1 bat cmd proto thrift sql",
    "tla mk cmake patch diff orig map md markdown rst adoc org tex html htm css svg xml pdf doc docx odt rtf",
    "pptx xlsx yml yaml toml ini cfg conf hcl properties lock jsonc png jpg jpeg gif webp mp4 mov zip tar tgz",
    "rar 7z jar class pyc o a so dll exe wasm db wal snap snapshot raft rafttrace",
  ].flatMap((endings) => endings.split(" ")),
);
