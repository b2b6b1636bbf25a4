import type { Hover, HoverPart } from "../answers.ts";
import { shownText } from "../shown-text.ts";
import { writerOf, type LabLog, type LogLine } from "./document.ts";
import { placeIn, sendOf, type LabLogs } from "./messages.ts";
import { lineText } from "./rules/places.ts";
import { statementText } from "./statement-text.ts";

/** Explains what a line means, and links to the line that sent its message. Null if neither is known. */
export function hoverOfLabLog(log: LabLog, line: number, logs: LabLogs): Hover | null {
  const lines = [meaningOf(log, line), senderOf({ log, line }, logs)].filter(
    (parts) => parts.length > 0,
  );
  return lines.length === 0 ? null : { range: placeIn({ log, line }).range, lines };
}

function meaningOf(log: LabLog, line: number): readonly HoverPart[] {
  const found = log.statements.find((each) => each.line === line);
  if (found === undefined) return [];
  const { said, node, ownTerm } = found.statement;
  const text = statementText(said, shownText(node ?? writerOf(log.file)), ownTerm);
  return text === "" ? [] : [{ kind: "text", text }];
}

function senderOf(at: LogLine, logs: LabLogs): readonly HoverPart[] {
  const send = sendOf(at, logs);
  if (send === null) return [];
  return [
    { kind: "text", text: "Sender: " },
    { kind: "place", text: lineText(send, at), place: placeIn(send) },
  ];
}
