import { linkConditionsOf, type LinkEnds } from "../../cluster/link-status.ts";
import { isMotionReduced } from "../../drawing/view/motion.ts";
import { ElementPool, svg } from "../../drawing/view/svg.ts";
import {
  lostMessageFadeMillis,
  type FlightPicture,
  type PanelPicture,
  type Selection,
} from "../../protocol/protocol.ts";
import { messageName } from "../message-name.ts";
import { messagePosition } from "../message-position.ts";
import { cutFractionOnLane, type PartitionLayout } from "../partition-layout.ts";
import {
  linkLaneBetween,
  nodeBoxes,
  overlapsAny,
  type Box,
  type RingLayout,
} from "../ring-layout.ts";
import { flightBox, FlightMark, type FlightLook } from "./flight-mark.ts";

/** If there are more messages than this, only the newest ones are drawn. */
const maxFlights = 500;

/** In a larger partition, the messages that pile up at the red lines would hide those that arrive. */
const maxNodesWithStopped = 5;

/** While time stands still, a message may be drawn this part of its way from its place, so that it covers nothing. */
const shifts = [0, 0.1, -0.1, 0.2, -0.2, 0.3, -0.3, 0.4, 0.5, -0.4, 0.6];

/** All that stands still around the messages. */
export interface FlightContext {
  readonly layout: RingLayout;
  readonly cuts: PartitionLayout["cuts"];
  /** The texts on the ring. */
  readonly texts: readonly Box[];
  /** Those of the texts that hang below the nodes, where the messages pass. */
  readonly badges: readonly Box[];
  readonly showsDetails: boolean;
}

type Route = Pick<FlightLook, "lane" | "cutAt">;

/** The messages on the ring. */
export class FlightLayer {
  readonly element = svg("g", { class: "flights" });
  readonly #marks = new ElementPool<number, FlightMark>(this.element, () => new FlightMark());
  #routes = new Map<string, Route>();
  #routed: { readonly layout: RingLayout; readonly cutLinks: PanelPicture["cutLinks"] } | undefined;

  /** Whether this message was drawn with its name. */
  isNamed({ id }: FlightPicture): boolean {
    return (this.#marks.get(id)?.name ?? "") !== "";
  }

  /** Returns the space that each visible message covers. */
  draw(
    picture: PanelPicture,
    selection: Selection | null,
    context: FlightContext,
    time: number,
  ): ReadonlyMap<FlightPicture, Box> {
    const { layout, badges } = context;
    const { cutLinks, clock } = picture;
    if (layout !== this.#routed?.layout || cutLinks !== this.#routed.cutLinks) {
      this.#routes = new Map();
      this.#routed = { layout, cutLinks };
    }
    const isStepped = isMotionReduced();
    const fadeMillis = lostMessageFadeMillis(picture.source, picture.timing);
    const selected = selection?.kind === "message" ? selection.id : null;
    const showsStopped = context.cuts.length === 0 || layout.positions.size <= maxNodesWithStopped;
    const flights = picture.flights
      .slice(-maxFlights)
      .filter(({ from, to }) => layout.positions.has(from) && layout.positions.has(to))
      .filter((flight) => messagePosition(flight, time, fadeMillis) !== null)
      .filter((flight) => showsStopped || this.#route(flight, picture, context).cutAt === null);
    const nameOf = this.#nameLookup(flights, picture, context, time);
    const isStill = isStepped || !clock.runs;
    const taken = [...context.texts, ...nodeBoxes(layout, 0)];
    const shared = { isStepped, hasTip: !clock.runs, badges, picture, fadeMillis };
    // Names that are shown get their room first, and dots last. Of two new names, one that can arrive comes first.
    const rankOf = (flight: FlightPicture) =>
      nameOf(flight) === "" ? 2 : !isStill && this.isNamed(flight) ? 0 : 1;
    const isStopped = (flight: FlightPicture) => this.#cannotArrive(flight, picture, context);
    // At full speed, dots would cover the names, and replies would only double them. At a cut, they would pile up.
    const isHurried = clock.runs && clock.speed >= 1;
    const newest = new Map(flights.map((flight) => [`${flight.from} ${flight.to}`, flight]));
    const isPiled = (flight: FlightPicture) =>
      this.#route(flight, picture, context).cutAt !== null &&
      newest.get(`${flight.from} ${flight.to}`) !== flight;
    const linkOf = ({ from, to }: LinkEnds) => [from, to].toSorted().join();
    const busyLinks = new Set(flights.filter((flight) => nameOf(flight) !== "").map(linkOf));
    const isInTheWay = (flight: FlightPicture) =>
      flight.kind === "AppendEntriesReply" || busyLinks.has(linkOf(flight));
    const isNoise = (flight: FlightPicture) =>
      !context.showsDetails &&
      nameOf(flight) === "" &&
      flight.id !== selected &&
      ((isHurried && isInTheWay(flight)) || isPiled(flight));
    const placed = flights
      .filter((flight) => !isNoise(flight))
      .toSorted(
        (one, other) =>
          rankOf(one) - rankOf(other) || Number(isStopped(one)) - Number(isStopped(other)),
      )
      .flatMap((flight) => {
        const route = this.#route(flight, picture, context);
        const wanted = {
          ...shared,
          ...route,
          isSelected: flight.id === selected,
          name: nameOf(flight),
        };
        const tried = isStill ? shifts : rankOf(flight) === 1 ? [0] : [];
        const { look, box } = place(flight, wanted, time, taken, tried);
        return box === null ? [] : [{ flight, look, box }];
      });
    this.#marks.draw(
      placed.map((each) => [each.flight.id, each] as const),
      (mark, { flight, look, box }) => mark.draw(flight, look, time, box),
    );
    return new Map(placed.map(({ flight, box }) => [flight, box]));
  }

  /**
   * On each link, a name goes to the oldest message that has it, because a leader repeats its entries. The page
   * draws a little behind the host, so a moving reply keeps its name although its news has arrived there.
   */
  #nameLookup(
    flights: readonly FlightPicture[],
    picture: PanelPicture,
    context: FlightContext,
    time: number,
  ): (flight: FlightPicture) => string {
    const { layout } = context;
    const seen = new Set<string>();
    const names = new Map<FlightPicture, string>();
    for (const flight of layout.kind === "full" ? flights : []) {
      const before = picture.clock.runs ? (this.#marks.get(flight.id)?.name ?? "") : "";
      const name = messageName(flight, picture) || before;
      const key = `${flight.from} ${flight.to} ${flight.entry === undefined ? name : "entry"}`;
      if (name === "" || seen.has(key) || messagePosition(flight, time)?.isLost !== false) continue;
      // If it cannot arrive, only the user's entry and a request for a vote are worth a name.
      const isWorthName =
        flight.kind === "RequestVote" || (flight.entry !== undefined && name !== "no-op");
      if (!isWorthName && this.#cannotArrive(flight, picture, context)) continue;
      seen.add(key);
      names.set(flight, name);
    }
    return (flight) => names.get(flight) ?? "";
  }

  #cannotArrive(flight: FlightPicture, picture: PanelPicture, context: FlightContext): boolean {
    const isToDown = picture.nodes.some(({ id, life }) => id === flight.to && life !== "running");
    return isToDown || this.#route(flight, picture, context).cutAt !== null;
  }

  /** The way of a message. It stays the same until the layout or the cuts change. */
  #route(ends: LinkEnds, picture: PanelPicture, { layout, cuts }: FlightContext): Route {
    const key = `${ends.from} ${ends.to}`;
    let route = this.#routes.get(key);
    if (route === undefined) {
      const { positions, centre, radius, kind } = layout;
      const [from, to] = [positions.get(ends.from) ?? centre, positions.get(ends.to) ?? centre];
      const lane = linkLaneBetween(from, to, radius, kind === "compact" ? 0 : 5);
      const { isCut } = linkConditionsOf(picture, ends);
      route = { lane, cutAt: isCut ? cutFractionOnLane(lane, cuts) : null };
      this.#routes.set(key, route);
    }
    return route;
  }
}

/**
 * Draws a message at the first of the shifts at which it covers no `taken` box. If there is none, it loses its name.
 * Without shifts, it stays as it is: a name must not flicker while it moves.
 */
function place(
  flight: FlightPicture,
  look: FlightLook,
  time: number,
  taken: Box[],
  tried: readonly number[],
): { readonly look: FlightLook; readonly box: Box | null } {
  const free = tried
    .map((shift) => flightBox(flight, look, time, shift))
    .find((box) => box !== null && !overlapsAny(box, taken));
  if (free == null && tried.length > 0 && look.name !== "")
    return place(flight, { ...look, name: "" }, time, taken, tried.length > 1 ? tried : []);
  const box = free ?? flightBox(flight, look, time);
  if (box !== null && look.name !== "") taken.push(box);
  return { look, box };
}
