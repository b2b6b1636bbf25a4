import { unreachable } from "../../../raft/index.ts";
import type { Notice } from "../../../trace/index.ts";
import { entriesText } from "./entry-text.ts";

/** What a node found in its files or on its address. */
export function noticeText(notice: Notice, node: string): string {
  switch (notice.kind) {
    case "tailCut":
      return `${node}: the end of ${notice.file} was incomplete, as after a crash during a write. Its last ${notice.bytes} bytes were removed.`;
    case "fileDiffers":
      return `${node}: ${notice.file} was changed from outside. That version is kept as ${notice.keptAs}, and the file was rewritten.`;
    case "fileCompleted":
      return `${node}: ${notice.file} was missing or out of date, and has been brought up to date.`;
    case "imported":
      return `${node}: imported ${entriesText(notice.entries)} from the raftos files, up to term ${notice.term}.`;
    case "portMoved":
      return `${node}: the address ${notice.address} is in use by another program, so the node listens on port ${notice.port} this time. Its files keep their names.`;
    case "logFileBegins":
      return notice.keptAs === null
        ? `${node}: ${notice.file} begins after entry ${notice.after}.`
        : `${node}: ${notice.file} now begins after entry ${notice.after}, because a snapshot holds the earlier entries. The old file is kept as ${notice.keptAs}.`;
    default:
      return unreachable(notice);
  }
}
