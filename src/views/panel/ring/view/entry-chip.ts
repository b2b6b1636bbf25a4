import { svg } from "../../drawing/view/svg.ts";
import { termColour } from "../../../frame/view/index.ts";
import { textWidth } from "../../drawing/view/text-size.ts";
import type { FlightPicture } from "../../protocol/protocol.ts";

/** The entry that a message carries, as it looks in the log table. Its middle is the origin. */
export interface EntryChip {
  readonly element: SVGGElement;
  readonly width: number;
  readonly height: number;
}

const height = 22;

/** Null if the message carries no entry. Several entries are a stack, with the newest command on top. */
export function entryChip({ entry, entries }: FlightPicture): EntryChip | null {
  if (entry === undefined) return null;
  const { text } = entry;
  const width = textWidth(text, "600 12px mono") + 12;
  const element = svg(
    "g",
    { class: `flight-chip${entry.isCommitted ? " is-committed" : ""}`, "aria-hidden": "true" },
    ...(entries > 1 ? [4, 0] : [0]).map((offset) =>
      svg("rect", { x: offset - width / 2, y: -offset - height / 2, width, height, rx: 4 }),
    ),
    svg("text", { class: "mono", y: 4, "text-anchor": "middle" }, text),
  );
  element.style.setProperty("--term", termColour(entry.term));
  return { element, width, height };
}
