import { flightCaption } from "../message-position.ts";
import type { FlightPicture } from "../../protocol/protocol.ts";
import { findFreeLabelPosition, type Box } from "../ring-layout.ts";
import { ElementPool, move, setText, svg } from "../../drawing/view/svg.ts";
import { textWidth } from "../../drawing/view/text-size.ts";

/** While time runs, nobody could read the texts of more messages than this. */
const maxInMotion = 3;

/** The short texts beside the messages, where there is room for them. */
export class CaptionLayer {
  readonly element = svg("g", { class: "captions" });
  readonly #captions: ElementPool<number, Caption>;

  constructor() {
    this.#captions = new ElementPool(this.element, () => new Caption());
  }

  draw(
    messages: ReadonlyMap<FlightPicture, Box>,
    isStill: boolean,
    space: { readonly width: number; readonly height: number },
    covered: () => readonly Box[],
  ): void {
    const captioned = [...messages].filter(([flight]) => needsCaption(flight, isStill));
    if (captioned.length === 0 || (!isStill && captioned.length > maxInMotion)) return this.clear();
    const taken = [...covered(), ...messages.values()];
    const placed = captioned.flatMap(([flight, { left, top, width, height }]) => {
      const at = { x: left + width / 2, y: top + height / 2 };
      const text = flightCaption(flight);
      const size = { width: textWidth(text, "10.5px mono") + 4, height: 14 };
      const side = this.#captions.get(flight.id)?.side ?? 0;
      const free = findFreeLabelPosition(at, size, taken, space, side);
      if (free === null) return [];
      taken.push(free.box);
      return [[flight.id, { text, ...free }] as const];
    });
    this.#captions.draw(placed, (caption, { text, box, side }) => {
      caption.side = side;
      setText(caption.element, text);
      move(caption.element, box.left + 2, box.top + 11);
    });
  }

  clear(): void {
    this.#captions.draw([], () => {});
  }
}

class Caption {
  readonly element = svg("text", { class: "caption mono" });
  /** The side of the message on which the text stands. The text stays there while there is room. */
  side = 0;
}

/**
 * Lost messages and heartbeats get no text. While time runs, routine replies get none either,
 * because they only repeat.
 */
function needsCaption({ kind, entries, success, end }: FlightPicture, isStill: boolean): boolean {
  if (end !== null && end.how !== "received") return false;
  if (kind === "AppendEntries" && entries === 0) return false;
  return isStill || kind !== "AppendEntriesReply" || success === false;
}
