import { unreachable } from "../../raft/index.ts";
import type { Failure, Notice } from "../../trace/index.ts";

/** `1 entry`, `3 entries`. */
export function counted(entries: number): string {
  return entries === 1 ? "1 entry" : `${entries} entries`;
}

/** `entry 4`, `entries 4 to 6`. */
export function span(first: number, count: number): string {
  return count === 1 ? `entry ${first}` : `entries ${first} to ${first + count - 1}`;
}

/** Why a node stopped itself or did not start. */
export function failureText(failure: Failure): string {
  switch (failure.kind) {
    case "invariant":
      return `it contradicts itself (${failure.claim})`;
    case "disk":
      return `${failure.file} could not be written (${failure.error})`;
    case "damagedWal":
      return `${failure.file} is damaged at line ${failure.line}, before its end`;
    case "unsupportedWal":
      return `${failure.file} was written by another version, see its line ${failure.line}`;
    case "foreignWal":
      return `${failure.file} belongs to ${failure.owner}`;
    case "missingWal":
      return `${failure.file} is gone, so it may have forgotten a vote`;
    case "socket":
      return `no socket could be opened on ${failure.address} (${failure.error})`;
    case "missingSnapshot":
      return `${failure.file} is gone, which stood for all up to ${failure.index}`;
    case "damagedSnapshot":
      return `${failure.file} is damaged at line ${failure.line}, and stood for all up to ${failure.index}`;
    default:
      return unreachable(failure);
  }
}

/** What the user should know about the node's files or its address. */
export function noticeText(notice: Notice): string {
  switch (notice.kind) {
    case "tailCut":
      return `cut ${notice.bytes} bytes off the end of ${notice.file}, torn by a crash`;
    case "fileDiffers":
      return `${notice.file} was not as written; that version is kept as ${notice.keptAs}`;
    case "fileCompleted":
      return `completed ${notice.file}, which lagged behind`;
    case "imported":
      return `read ${counted(notice.entries)} from the files of raftos`;
    case "portMoved":
      return `${notice.address} is in use by another program; listens on port ${notice.port}`;
    case "logFileBegins": {
      const kept =
        notice.keptAs === null ? "" : `; what it held before is kept as ${notice.keptAs}`;
      return `${notice.file} begins after entry ${notice.after}${kept}`;
    }
    default:
      return unreachable(notice);
  }
}
