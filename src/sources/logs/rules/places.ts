import { shownText, type RelatedPlace } from "../../text/index.ts";
import { lineRange, type LogLine } from "../runs/document.ts";

export function placeOf({ log, line }: LogLine) {
  return { file: log.file, range: lineRange(log, line) };
}

export function related(statement: LogLine, message: string): RelatedPlace {
  return { ...placeOf(statement), message };
}

/** Names a line for a message to the user, and its file if `from` is in another file. */
export function lineText({ log, line }: LogLine, from: LogLine): string {
  const text = `line ${line + 1}`;
  return log === from.log ? text : `${text} of ${shownText(log.file)}`;
}
