import { flightCaption, isLostFlight } from "../message-position.ts";
import type { FlightPicture } from "../../protocol/protocol.ts";
import { findFreeLabelPosition, type Box } from "../ring-layout.ts";
import { fonts } from "../../drawing/fonts.ts";
import { ElementPool, move, setText, svg } from "../../drawing/view/svg.ts";
import { textWidth } from "../../drawing/view/text-size.ts";

/** While time runs, nobody could read the texts of more messages than this. */
const maxInMotion = 3;

/** The short texts beside the messages, where there is room for them. A lost message gets none. */
export class CaptionLayer {
  readonly element = svg("g", { class: "captions" });
  readonly #captions: ElementPool<number, Caption>;

  constructor() {
    this.#captions = new ElementPool(this.element, () => new Caption());
  }

  draw(
    messages: ReadonlyMap<FlightPicture, Box>,
    textOf: (flight: FlightPicture) => string,
    isStill: boolean,
    space: { readonly width: number; readonly height: number },
    covered: () => readonly Box[],
  ): void {
    const captioned = [...messages].filter(
      ([flight]) => !isLostFlight(flight) && textOf(flight) !== "",
    );
    if (captioned.length === 0 || (!isStill && captioned.length > maxInMotion)) return this.clear();
    const taken = [...covered(), ...messages.values()];
    const placed = captioned.flatMap(([flight, box]) => {
      const text = textOf(flight);
      const size = { width: textWidth(text, fonts.monoCaption) + 4, height: 14 };
      const side = this.#captions.get(flight.id)?.side ?? 0;
      const free = findFreeLabelPosition(box, size, taken, space, side);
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

/** Empty for a heartbeat. While time runs, it is empty for a routine reply too, because these only repeat. */
export function detailedCaption(flight: FlightPicture, isStill: boolean, isNamed: boolean): string {
  const { kind, entries, success, term } = flight;
  // The name says "yes" or "no" already.
  if (isNamed && kind === "RequestVoteReply") return `t${term}`;
  const isHeartbeat = kind === "AppendEntries" && entries === 0;
  const isRoutineReply = kind === "AppendEntriesReply" && success !== false;
  return isHeartbeat || (isRoutineReply && !isStill) ? "" : flightCaption(flight);
}

/** What a lesson says of a message besides its name: the term on which the sentence below may depend. */
export function lessonCaption({ kind, term, entries, success }: FlightPicture): string {
  if (entries > 0 || success === true) return "";
  if (success === false) return `refused, term ${term}`;
  return kind === "AppendEntries" ? `heartbeat, term ${term}` : `term ${term}`;
}
