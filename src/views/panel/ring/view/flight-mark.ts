import type { Millis } from "../../../../raft/index.ts";
import { isLostFlight, messagePosition, steppedProgress } from "../message-position.ts";
import { nodeNameLookup } from "../../cluster/node-status.ts";
import type { FlightPicture, PanelPicture } from "../../protocol/protocol.ts";
import { overlapsAny, pointOnLane, type Box, type LinkLane } from "../ring-layout.ts";
import { flightShape, messageRadius } from "../../drawing/view/message-shape.ts";
import { move, setAttributes, setVisible, svg } from "../../drawing/view/svg.ts";
import { termColour } from "../../../frame/view/index.ts";
import { messageTag, tagHeight, tagWidth } from "./message-tag.ts";

/** How to draw a message. */
export interface FlightLook {
  readonly lane: LinkLane;
  /** The part of the lane at which the link is cut; null if it is whole. */
  readonly cutAt: number | null;
  /** Empty if the message is only a small shape. */
  readonly name: string;
  /** A name keeps clear of these boxes. */
  readonly badges: readonly Box[];
  /** An arrowhead shows the direction of a message that stands still. */
  readonly hasTip: boolean;
  /** The message hops along an arrow that shows its whole way. */
  readonly isStepped: boolean;
  readonly isSelected: boolean;
  readonly picture: Pick<PanelPicture, "members">;
  /** How long a lost message stays visible. */
  readonly fadeMillis: Millis;
}

/** How far the arrowhead, or the bar of a lost message, stands ahead of its edge, in pixels. */
const tipGap = 4;

/** Where a message is drawn, `shift` of its way further on; null if it is not visible. */
export function flightBox(
  flight: FlightPicture,
  { lane, cutAt, name, badges, isStepped, fadeMillis }: FlightLook,
  time: number,
  shift = 0,
): Box | null {
  const position = messagePosition(flight, time, fadeMillis, cutAt);
  if (position === null) return null;
  const [width, height] = sizeOf(flight, name);
  const length = Math.max(1, Math.hypot(lane.to.x - lane.from.x, lane.to.y - lane.from.y));
  const reach = reachOf(flight, name, lane) / length;
  // A message stops before a cut, and before a receiver that would cover its bar.
  const isStopped = isLostFlight(flight) || (cutAt !== null && flight.end === null);
  const stop = isStopped ? Math.max(0, (cutAt ?? 1) - reach - (2 * tipGap) / length) : 1;
  // A name begins and ends clear of the nodes, so that it can be read all the way.
  const inset = name === "" ? 0 : Math.min(0.5, reach);
  const part = (isStepped ? steppedProgress(position.part) : position.part) + shift;
  const along = inset + Math.max(0, Math.min(1, part)) * (1 - 2 * inset);
  const boxAt = (at: number): Box => {
    const { x, y } = pointOnLane(lane, Math.min(stop, at));
    return { left: x - width / 2, top: y - height / 2, width, height };
  };
  const box = boxAt(along);
  if (name === "" || !overlapsAny(box, badges)) return box;
  // The name waits beside the badge. It tries whole pixels of its way, so that it does not tremble there.
  const inwards = along < 0.5 ? 1 : -1;
  for (
    let pixel = Math.round(along * length);
    inwards * (length / 2 - pixel) > 0;
    pixel += inwards
  ) {
    if (!overlapsAny(boxAt(pixel / length), badges)) return boxAt(pixel / length);
  }
  return box;
}

function sizeOf(flight: FlightPicture, name: string): readonly [width: number, height: number] {
  return name === ""
    ? [2 * messageRadius.dot, 2 * messageRadius.dot]
    : [tagWidth(flight, name), tagHeight];
}

/** The distance from the middle of a message to its edge, in the direction of its lane. */
function reachOf(flight: FlightPicture, name: string, { along }: LinkLane): number {
  const [width, height] = sizeOf(flight, name);
  if (name === "") return width / 2;
  return Math.min(width / 2 / Math.abs(along.x), height / 2 / Math.abs(along.y));
}

/**
 * One message on the ring, in the colour of its sender's term. It has only the elements that it shows, because a
 * cluster at rest makes new messages all the time.
 */
export class FlightMark {
  readonly element = svg("g", { class: "flight", role: "button", tabindex: -1 });
  readonly #mover = svg("g");
  #bar: SVGElement | null = null;
  #renderedFlight: FlightPicture | null = null;
  #look: FlightLook | null = null;
  #opacity = "";

  /** The name with which the message was drawn last. */
  get name(): string {
    return this.#look?.name ?? "";
  }

  draw(flight: FlightPicture, look: FlightLook, time: number, box: Box): void {
    if (flight !== this.#renderedFlight || !isSameLook(look, this.#look))
      this.#render(flight, look);
    move(this.#mover, box.left + box.width / 2, box.top + box.height / 2);
    if (this.#bar === null) return;
    const { isLost = false, strength = 1 } = messagePosition(flight, time, look.fadeMillis) ?? {};
    setVisible(this.#bar, isLost);
    const opacity = isLost ? String(Math.round(strength * 50) / 50) : "";
    if (this.#opacity !== opacity) this.element.style.opacity = this.#opacity = opacity;
  }

  /** Draws all of the message except its position. */
  #render(flight: FlightPicture, look: FlightLook): void {
    this.#renderedFlight = flight;
    this.#look = look;
    const { name, isStepped, isSelected, lane, picture } = look;
    this.#drawBody(flight, look);
    const nameOf = nodeNameLookup(picture);
    const label = `${flight.kind} from ${nameOf(flight.from)} to ${nameOf(flight.to)}, term ${flight.term}: ${name === "" ? flight.label : `${flight.label}, ${name}`}`;
    setAttributes(this.element, {
      class: `flight${name === "" ? " is-minor" : ""}${flight.success === null ? "" : " is-reply"}${isSelected ? " is-selected" : ""}`,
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

  #drawBody(flight: FlightPicture, { lane, cutAt, name, hasTip }: FlightLook): void {
    const transform = `rotate(${Math.round(lane.degrees)})`;
    const path = (look: string, d: string) => svg("path", { class: look, d, transform });
    const ahead = reachOf(flight, name, lane) + tipGap;
    // A cut has its own red line.
    const bar = cutAt === null ? `M${ahead} -6v12` : "";
    this.#bar = isLostFlight(flight) ? path("flight-lost", bar) : null;
    // A leader repeats its entries in place of heartbeats, so they are dots too.
    const shape = flightShape({ ...flight, entries: 0 }, messageRadius.dot);
    const [width, height] = sizeOf(flight, name).map((side) => Math.max(22, side + 8));
    const halo = { x: -(width ?? 0) / 2, y: -(height ?? 0) / 2, rx: 11 };
    const parts = [
      svg("rect", { class: "flight-halo", ...halo, width: width ?? 0, height: height ?? 0 }),
      hasTip && this.#bar === null ? path("flight-tip", `M${ahead - 1} -3.5l5 3.5l-5 3.5z`) : null,
      name === "" ? svg("path", { class: "flight-shape", d: shape }) : messageTag(flight, name),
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
    look.name === other.name &&
    look.hasTip === other.hasTip &&
    look.isStepped === other.isStepped &&
    look.isSelected === other.isSelected
  );
}
