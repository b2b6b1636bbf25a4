import { textOfLine, type LogDocument } from "./documents.ts";
import { isSameStoredEntry } from "./log-line.ts";
import { entryOf } from "./log-shape.ts";

/** Every run begins with the same no-op or configuration. That shows where a log begins, but not of which cluster it is. */
export function shareEntry(log: LogDocument, other: LogDocument, needsCommand: boolean): boolean {
  return log.shape.entries.some((entry, line) => {
    if (!isSameStoredEntry(entry, entryOf(other.shape, log.shape.firstIndex + line))) return false;
    const command = textOfLine(log, line).slice(entry.commandStart, entry.commandEnd);
    return !needsCommand || (entry.writes.length > 0 && !noOp.test(command));
  });
}

const noOp = /["']_{0,2}(?:no[ _-]?op|conf(?:ig(?:uration)?)?)_{0,2}["']/i;
