import { unreachable, type Millis } from "../../../../raft/index.ts";
import { flightPlace, isLostFlight, steppedPart } from "../flight-place.ts";
import { nameIn } from "../../cluster/node-look.ts";
import type { FlightPicture, Picture } from "../../protocol/protocol.ts";
import { pointOn, type LinkLane, type Point } from "../ring-layout.ts";
import type { Say } from "../../../wording/index.ts";
import { circle, cross, deadEnd } from "../../drawing/view/shapes.ts";
import { move, setText, set, show, svg, termColour } from "../../drawing/view/svg.ts";

/** How to draw a message. */
export interface FlightLook {
  readonly lane: LinkLane;
  /** The part of the lane at which the link is cut; null if it is whole. */
  readonly cutAt: number | null;
  readonly isSmall: boolean;
  /** The message hops along an arrow that shows its whole way. */
  readonly isStepped: boolean;
  readonly isSelected: boolean;
  readonly picture: Pick<Picture, "members">;
  /** How long a lost message stays visible. */
  readonly fadeMillis: Millis;
  readonly say: Say;
}

/** How far the bar of a lost message stands ahead of it, in pixels. */
const barAhead = 12;

/** One message on the ring. Its shape shows the kind of message, its colour the sender's term. */
export class FlightMark {
  readonly element = svg("g", { class: "flight", role: "button", tabindex: -1 });
  readonly #way = svg("path", { class: "flight-way" });
  readonly #mover = svg("g");
  readonly #halo = svg("path", { class: "flight-halo", d: circle(12) });
  readonly #tail = svg("path", { class: "flight-tail" });
  readonly #ahead = svg("path", { class: "flight-ahead" });
  readonly #shape = svg("path", { class: "flight-shape" });
  readonly #sign = svg("path", { class: "flight-sign" });
  readonly #lost = svg("path", {
    class: "flight-lost",
    d: deadEnd(7),
    transform: `translate(${barAhead} 0)`,
  });
  readonly #title = svg("title");
  #dressed: FlightPicture | null = null;
  #look: FlightLook | null = null;
  #opacity = "";

  constructor() {
    this.#mover.append(this.#halo, this.#tail, this.#ahead, this.#shape, this.#sign, this.#lost);
    this.element.append(this.#title, this.#way, this.#mover);
  }

  /** Answers the place of the message; null if it is not visible. */
  draw(flight: FlightPicture, look: FlightLook, time: number): Point | null {
    const stop = look.cutAt === null ? null : stopBefore(look.cutAt, look.lane);
    const place = flightPlace(flight, time, look.fadeMillis, stop);
    show(this.element, place !== null);
    if (place === null) return null;
    const { lane, isStepped } = look;
    if (flight !== this.#dressed || !isSameLook(look, this.#look)) this.#dress(flight, look);
    const part = isStepped ? Math.min(steppedPart(place.part), stop ?? 1) : place.part;
    // The receiver would cover the bar of a message that is lost as it arrives.
    const point = pointOn(lane, place.isLost ? Math.min(part, stopBefore(1, lane)) : part);
    move(this.#mover, point.x, point.y, lane.degrees);
    show(this.#lost, place.isLost);
    show(this.#ahead, !place.isLost);
    const opacity = place.isLost ? String(Math.round(place.strength * 50) / 50) : "";
    if (this.#opacity !== opacity) this.element.style.opacity = this.#opacity = opacity;
    return point;
  }

  #drawWay({ lane, cutAt, isStepped }: FlightLook): void {
    if (!isStepped) return set(this.#way, { d: "" });
    const { from, along } = lane;
    const to = pointOn(lane, cutAt ?? 1);
    const barb = (side: number) =>
      `${to.x - along.x * 6 - along.y * side} ${to.y - along.y * 6 + along.x * side}`;
    const head = `M${barb(3.5)}L${to.x} ${to.y}L${barb(-3.5)}`;
    set(this.#way, { d: `M${from.x} ${from.y}L${to.x} ${to.y}${head}` });
  }

  /** Draws all of the message except its place. */
  #dress(flight: FlightPicture, look: FlightLook): void {
    this.#dressed = flight;
    this.#look = look;
    const { isSmall, isStepped, isSelected, lane, picture, say } = look;
    this.#drawWay(look);
    const isReply = flight.success !== null;
    const size = isSmall ? 4.2 : 7.2;
    const nameOf = nameIn(picture);
    const label = say(
      "{0} from {1} to {2}, term {3}: {4}",
      flight.kind,
      nameOf(flight.from),
      nameOf(flight.to),
      flight.term,
      flight.label,
    );
    set(this.element, {
      class: `flight${isReply ? " is-reply" : ""}${isSelected ? " is-selected" : ""}`,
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
    setText(this.#title, label);
    const reach = shapeSize(flight, size);
    set(this.#tail, { d: `M${isSmall ? -10 : -26} 0H${-reach - 1}` });
    const isPointed = ["RequestVote", "PreVote", "TimeoutNow", "ReadIndex"].includes(flight.kind);
    set(this.#ahead, { d: isSmall || isStepped || isPointed ? "" : `M${reach + 3.5} -3l4 3l-4 3` });
    set(this.#shape, { d: flightShape(flight, size) });
    // Signs stand upright, whichever way the message goes.
    const upright = `rotate(${-Math.round(lane.degrees * 10) / 10})`;
    set(this.#sign, {
      d: isSmall ? "" : flightSign(flight),
      class: `flight-sign${isReply ? "" : " is-inside"}`,
      transform: upright,
    });
  }
}

/** Where a message stops so that its bar stands at this part of the lane. */
function stopBefore(part: number, { from, to }: LinkLane): number {
  return Math.max(0, part - barAhead / Math.max(1, Math.hypot(to.x - from.x, to.y - from.y)));
}

function isSameLook(look: FlightLook, other: FlightLook | null): boolean {
  return (
    look.lane === other?.lane &&
    look.cutAt === other.cutAt &&
    look.isSmall === other.isSmall &&
    look.isStepped === other.isStepped &&
    look.isSelected === other.isSelected &&
    look.say === other.say
  );
}

/** The shape of a message that travels to the right. */
function flightShape(
  { kind, entries }: Pick<FlightPicture, "kind" | "entries">,
  size: number,
): string {
  switch (kind) {
    case "RequestVote":
    case "PreVote":
    case "TimeoutNow":
    case "ReadIndex":
      return `M${size * 1.15} 0L${-size * 0.8} ${size}L${-size * 0.8} ${-size}Z`;
    case "RequestVoteReply":
    case "PreVoteReply":
    case "ReadIndexReply":
      return `M${size * 1.35} 0L${-size * 0.85} ${size * 1.15}L${-size * 0.85} ${-size * 1.15}Z`;
    case "AppendEntries":
      return circle(entries === 0 ? size * 0.52 : size);
    case "AppendEntriesReply":
    case "InstallSnapshot":
    case "InstallSnapshotReply":
      return circle(size);
    default:
      return unreachable(kind);
  }
}

function shapeSize({ kind, entries }: FlightPicture, size: number): number {
  return kind === "AppendEntries" && entries === 0 ? size * 0.52 : size;
}

/** The sign inside a message: what a reply says, or a bar for each entry. */
function flightSign({
  kind,
  success,
  entries,
}: Pick<FlightPicture, "kind" | "success" | "entries">): string {
  if (success !== null) {
    // There is less room in the triangle of a vote.
    if (kind !== "AppendEntriesReply") return success ? "M-2.4 0.2l1.6 1.7l2.7-3.2" : cross(1.7);
    return success ? "M-3 0.3l2.1 2.2l3.9-4.6" : cross(2.5);
  }
  if (kind !== "AppendEntries") return "";
  const bars = Math.min(entries, 3);
  return Array.from({ length: bars }, (_, at) => {
    const x = (at - (bars - 1) / 2) * 3.2;
    return `M${x} -3v6`;
  }).join("");
}
