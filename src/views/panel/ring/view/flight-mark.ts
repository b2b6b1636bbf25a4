import type { Millis } from "../../../../raft/index.ts";
import { isLostFlight, messagePosition, steppedProgress } from "../message-position.ts";
import { nodeNameLookup } from "../../cluster/node-status.ts";
import type { FlightPicture, PanelPicture } from "../../protocol/protocol.ts";
import { pointOnLane, type Box, type LinkLane } from "../ring-layout.ts";
import type { Translate } from "../../../wording/index.ts";
import { flightShape, messageRadius, replySign } from "../../drawing/view/message-shape.ts";
import { circle } from "../../drawing/view/shapes.ts";
import { move, setAttributes, setVisible, svg } from "../../drawing/view/svg.ts";
import { termColour } from "../../../frame/view/index.ts";
import { entryChip, type EntryChip } from "./entry-chip.ts";

/** How to draw a message. */
export interface FlightLook {
  readonly lane: LinkLane;
  /** The part of the lane at which the link is cut; null if it is whole. */
  readonly cutAt: number | null;
  readonly isSmall: boolean;
  /** The message is drawn as the entry that it carries. */
  readonly hasChip: boolean;
  /** A tail shows the direction of a message that stands still. */
  readonly hasTail: boolean;
  readonly showsDetails: boolean;
  /** The message hops along an arrow that shows its whole way. */
  readonly isStepped: boolean;
  readonly isSelected: boolean;
  readonly picture: Pick<PanelPicture, "members">;
  /** How long a lost message stays visible. */
  readonly fadeMillis: Millis;
  readonly t: Translate;
}

/** How far the bar of a lost message stands ahead of its edge, in pixels. */
const barGap = 5;

/**
 * One message on the ring. Its shape shows the kind of message, its colour the sender's term. It has only the
 * elements that it shows, because a cluster at rest makes new messages all the time.
 */
export class FlightMark {
  readonly element = svg("g", { class: "flight", role: "button", tabindex: -1 });
  readonly #mover = svg("g");
  #bar: SVGElement | null = null;
  #chip: EntryChip | null = null;
  #renderedFlight: FlightPicture | null = null;
  #look: FlightLook | null = null;
  /** The part of the lane from the middle of the message to its bar. */
  #reachPart = 0;
  #opacity = "";

  /** Returns the space that the message covers; null if it is not visible. */
  draw(flight: FlightPicture, look: FlightLook, time: number): Box | null {
    const { lane, cutAt, isStepped, fadeMillis } = look;
    const position = messagePosition(flight, time, fadeMillis, cutAt);
    setVisible(this.element, position !== null);
    if (position === null) return null;
    if (flight !== this.#renderedFlight || !isSameLook(look, this.#look))
      this.#render(flight, look);
    // A message stops before a cut, and before a receiver that would cover its bar.
    const isStopped = isLostFlight(flight) || (cutAt !== null && flight.end === null);
    const stop = isStopped ? Math.max(0, (cutAt ?? 1) - this.#reachPart) : 1;
    // A chip begins and ends clear of the nodes, so that its text can be read all the way.
    const inset = this.#chip === null ? 0 : Math.min(0.4, 0.7 * this.#reachPart);
    const part = isStepped ? steppedProgress(position.part) : position.part;
    const { x, y } = pointOnLane(lane, Math.min(stop, inset + part * (1 - 2 * inset)));
    move(this.#mover, x, y);
    if (this.#bar !== null) setVisible(this.#bar, position.isLost);
    const opacity = position.isLost ? String(Math.round(position.strength * 50) / 50) : "";
    if (this.#opacity !== opacity) this.element.style.opacity = this.#opacity = opacity;
    const { width = 18, height = 18 } = this.#chip ?? {};
    return { left: x - width / 2, top: y - height / 2, width, height };
  }

  /** Draws all of the message except its position. */
  #render(flight: FlightPicture, look: FlightLook): void {
    this.#renderedFlight = flight;
    this.#look = look;
    const { isStepped, isSelected, lane, picture, t } = look;
    this.#drawBody(flight, look);
    const nameOf = nodeNameLookup(picture);
    const label = t(
      "{0} from {1} to {2}, term {3}: {4}",
      flight.kind,
      nameOf(flight.from),
      nameOf(flight.to),
      flight.term,
      this.#chip === null ? flight.label : `${flight.label}, ${this.#chip.element.textContent}`,
    );
    setAttributes(this.element, {
      class: `flight${flight.success === null ? "" : " is-reply"}${isSelected ? " is-selected" : ""}`,
      "data-flight": flight.id,
      "data-to": flight.to,
      "aria-label": label,
      "data-faded": isLostFlight(flight) ? "" : null,
      "data-vscode-context": JSON.stringify({
        webviewSection: "message",
        message: flight.id,
        preventDefaultContextMenuItems: true,
      }),
    });
    this.element.style.setProperty("--term", termColour(flight.term));
    const arrows = isStepped ? [directionArrow(lane, look.cutAt ?? 1)] : [];
    this.element.replaceChildren(svg("title", {}, label), ...arrows, this.#mover);
  }

  #drawBody(
    flight: FlightPicture,
    { lane, isSmall, hasChip, hasTail, showsDetails }: FlightLook,
  ): void {
    const { from, to, along, degrees } = lane;
    const transform = `rotate(${Math.round(degrees)})`;
    const path = (name: string, d: string) => svg("path", { class: name, d, transform });
    const isHeartbeat = flight.kind === "AppendEntries" && flight.entries === 0;
    const isRoutineReply = flight.kind === "AppendEntriesReply" && flight.success === true;
    const isDot = isSmall || isHeartbeat || (isRoutineReply && !showsDetails);
    const size = isDot ? messageRadius.dot : messageRadius.full;
    const chip = (this.#chip = hasChip ? entryChip(flight) : null);
    const reach =
      chip === null ? size : (Math.abs(along.x) * chip.width + Math.abs(along.y) * chip.height) / 2;
    this.#reachPart = (reach + barGap) / Math.max(1, Math.hypot(to.x - from.x, to.y - from.y));
    this.#bar = isLostFlight(flight) ? path("flight-lost", `M${reach + barGap} -7v14`) : null;
    const hasSign = !isDot && flight.success !== null;
    const shape = flightShape(flight, size);
    // Each transform in the page costs the browser time in every frame.
    const isUpright = flight.entries > 0 || shape === circle(size);
    const parts = [
      svg("circle", { class: "flight-halo", r: chip === null ? 11 : chip.width / 2 + 4 }),
      hasTail ? path("flight-tail", `M${-reach - 1} 0h${isSmall ? -6 : -16}`) : null,
      chip?.element ??
        svg("path", { class: "flight-shape", d: shape, transform: isUpright ? null : transform }),
      hasSign ? svg("path", { class: "flight-sign", d: replySign(flight) }) : null,
      this.#bar,
    ];
    this.#mover.replaceChildren(...parts.filter((part) => part !== null));
  }
}

/** An arrow along the lane, up to this part of it. */
function directionArrow(lane: LinkLane, part: number): SVGElement {
  const { from, along } = lane;
  const to = pointOnLane(lane, part);
  const barb = (side: number) =>
    `${to.x - along.x * 6 - along.y * side} ${to.y - along.y * 6 + along.x * side}`;
  const head = `M${barb(3.5)}L${to.x} ${to.y}L${barb(-3.5)}`;
  return svg("path", { class: "flight-way", d: `M${from.x} ${from.y}L${to.x} ${to.y}${head}` });
}

function isSameLook(look: FlightLook, other: FlightLook | null): boolean {
  return (
    look.lane === other?.lane &&
    look.cutAt === other.cutAt &&
    look.isSmall === other.isSmall &&
    look.hasTail === other.hasTail &&
    look.hasChip === other.hasChip &&
    look.showsDetails === other.showsDetails &&
    look.isStepped === other.isStepped &&
    look.isSelected === other.isSelected &&
    look.t === other.t
  );
}
