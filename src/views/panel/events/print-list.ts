import { filteredEvents, withEvent } from "./event-filter.ts";
import type { EventLine, FoldedPrints, PanelPicture, PrintLine } from "../protocol/protocol.ts";

export type ListLine = EventLine | PrintLine | FoldedPrints;

/** The lines of the list of events, with the prints at their moments. The host has filtered the prints. */
export function listLines(
  { events, event, prints, members }: Pick<PanelPicture, "events" | "event" | "prints" | "members">,
  filter: string,
): readonly ListLine[] {
  if (prints?.choice.isAlone === true) return prints.lines;
  const bySeq = new Map<number, ListLine>(prints?.lines.map((line) => [line.seq, line]));
  // The event of the moment may be one of the prints. But a finding matters more than the print that shows it.
  const all = withEvent(events, event !== null && bySeq.has(event.seq) ? null : event);
  for (const line of filteredEvents(all, filter, members)) bySeq.set(line.seq, line);
  return [...bySeq.values()].toSorted((one, other) => one.seq - other.seq);
}

/** The location of a print, without the folders: `raft.go:120`. */
export function printLocation({ file, line }: Pick<PrintLine, "file" | "line">): string {
  return `${file.slice(file.lastIndexOf("/") + 1)}:${line}`;
}

/** The tester cannot stop the goroutines of a node that it crashes, so they may go on printing. */
export function printedAfterCrashText(): string {
  return "(old goroutine)";
}
