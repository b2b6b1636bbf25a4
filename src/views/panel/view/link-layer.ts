import type { NodeId } from "../../../raft/index.ts";
import { hullsOf, nameBox, type Hull } from "../hull.ts";
import { sidesOf, type Side } from "../partition.ts";
import type { Picture, Selection } from "../protocol.ts";
import { laneOf, type Box, type RingLayout } from "../ring-layout.ts";
import type { Say } from "../../wording/index.ts";
import { lookOfWay, wayOf, type Ends } from "../link-look.ts";
import { nameIn } from "../node-look.ts";
import { AcrossMark, CutMark, LinkButton, WayMark } from "./link-mark.ts";
import { circle } from "./shapes.ts";
import { move, Pool, say as tell, set, svg } from "./svg.ts";
import { configurationOf, leaderIn } from "../voting.ts";
import { textWidth } from "./text-size.ts";

/** What was drawn last. */
interface Drawn {
  readonly cutLinks: Picture["cutLinks"];
  readonly disturbances: Picture["disturbances"];
  readonly layout: RingLayout;
  readonly leader: NodeId | null;
  /** The voters, who decide which side is a majority; empty while no link is cut. */
  readonly voting: string;
  /** The selected link. */
  readonly selected: string | null;
}

function isSame(drawn: Drawn, before: Drawn | null): boolean {
  return (
    drawn.cutLinks === before?.cutLinks &&
    drawn.disturbances === before.disturbances &&
    drawn.selected === before.selected &&
    drawn.layout === before.layout &&
    drawn.leader === before.leader &&
    drawn.voting === before.voting
  );
}

/**
 * All that is drawn under the nodes: their links, the cuts, and the outlines around the sides of a
 * partition.
 */
export class LinkLayer {
  readonly element = svg("g", { class: "links" });
  readonly #ways: Pool<string, WayMark>;
  readonly #across: Pool<string, AcrossMark>;
  readonly #cuts: Pool<string, CutMark>;
  readonly #buttons: Pool<string, LinkButton>;
  readonly #hulls: Pool<string, HullMark>;
  readonly #camps: Pool<NodeId, { readonly element: SVGPathElement }>;
  #taken: readonly Box[] = [];
  #reach = 12;
  #drawn: Drawn | null = null;

  constructor() {
    const layer = (name: string) => {
      const element = svg("g", { class: name });
      this.element.append(element);
      return element;
    };
    this.#hulls = new Pool(layer("hulls"), () => new HullMark());
    this.#camps = new Pool(layer("camps"), () => ({ element: svg("path") }));
    this.#ways = new Pool(layer("lines"), () => new WayMark());
    this.#across = new Pool(layer("across"), () => new AcrossMark());
    this.#cuts = new Pool(layer("cuts"), () => new CutMark());
    this.#buttons = new Pool(layer("link-areas"), () => new LinkButton());
  }

  /** The places of the texts in this layer. Other texts must not cover them. */
  get taken(): readonly Box[] {
    return this.#taken;
  }

  /** How far the drawing around a node reaches beyond the node's circle. */
  get reach(): number {
    return this.#reach;
  }

  draw(picture: Picture, layout: RingLayout, selection: Selection | null, say: Say): void {
    const { cutLinks, disturbances } = picture;
    const leader = leaderIn(picture)?.id ?? null;
    const configuration = configurationOf(picture);
    const voting = cutLinks.length === 0 ? "" : JSON.stringify(configuration);
    const selected = selection?.kind === "link" ? `${selection.from} ${selection.to}` : null;
    const drawn = { cutLinks, disturbances, layout, leader, voting, selected };
    if (isSame(drawn, this.#drawn)) return;
    this.#drawn = drawn;
    const ids = picture.members.map(({ id }) => id);
    const sides = sidesOf(picture, configuration);
    const hulls = layout.kind === "full" ? hullsOf(sides, layout, ids) : [];
    const taken: Box[] = [];
    this.#hulls.draw(
      hulls.map((hull) => [hull.side.nodes.join(" "), hull] as const),
      (mark, hull) => taken.push(mark.draw(hull, ids.length, layout, say)),
    );
    this.#reach = sides.length === 0 ? 12 : hulls.length === 0 ? 18 : 28;
    this.#drawCamps(hulls.length === 0 ? sides : [], layout);

    const sideOf = (id: NodeId) => sides.findIndex(({ nodes }) => nodes.includes(id));
    const pairs = ids.flatMap((from, at) => ids.slice(at + 1).map((to) => ({ from, to })));
    const isShown = ({ from, to }: Ends) =>
      layout.kind === "full" || from === leader || to === leader;
    const isAcross = ({ from, to }: Ends) => sideOf(from) !== sideOf(to);
    const lane = ({ from, to }: Ends, aside = 0) => {
      const { places, centre, radius } = layout;
      return laneOf(places.get(from) ?? centre, places.get(to) ?? centre, radius, aside);
    };
    const key = ({ from, to }: Ends) => `${from} ${to}`;

    this.#across.draw(
      pairs
        .filter((pair) => isAcross(pair) && isShown(pair))
        .map((pair) => [key(pair), lane(pair)] as const),
      (mark, across) => mark.draw(across),
    );
    const ways = pairs
      .filter((pair) => !isAcross(pair))
      .flatMap((pair) => waysOf(pair, picture, isShown(pair)));
    this.#ways.draw(
      ways
        .filter(({ look }) => look !== "is-cut")
        .map((way) => [`${key(way)} ${way.aside}`, way] as const),
      (mark, way) => mark.draw(lane(way, way.aside), way.look),
    );
    this.#cuts.draw(
      ways.filter(({ look }) => look === "is-cut").map((way) => [key(way), way] as const),
      // The bar stands on the lane of one direction, so it shows which direction is cut.
      (mark, way) => taken.push(mark.draw(lane(way, way.aside), say("cut"))),
    );
    this.#taken = taken;
    const scene = { picture, nameOf: nameIn(picture), say };
    this.#buttons.draw(
      (layout.kind === "full" ? pairs : []).map((pair) => [key(pair), pair] as const),
      (button, pair) => button.draw(pair, lane(pair), key(pair) === selected, scene),
    );
  }

  /**
   * If the outlines around the sides would cross, each node gets an outline of its own, in the
   * style of its side.
   */
  #drawCamps(sides: readonly Side[], { places, radius }: RingLayout): void {
    const all = sides.flatMap(({ nodes, isMajority }) =>
      nodes.map((id) => [id, { isMajority, at: places.get(id) }] as const),
    );
    this.#camps.draw(all, ({ element }, { isMajority, at }) => {
      set(element, {
        class: isMajority ? "hull is-majority" : "hull",
        d: at === undefined ? "" : circle(radius + 14),
      });
      if (at !== undefined) move(element, at.x, at.y);
    });
  }
}

interface DrawnWay extends Ends {
  readonly look: string;
  /** How far the line is from the middle of the link. */
  readonly aside: number;
}

/** One line for the link. If the two directions differ or are cut, one line for each of them. */
function waysOf({ from, to }: Ends, picture: Picture, isShown: boolean): readonly DrawnWay[] {
  const there = { from, to, look: lookOfWay(wayOf(picture, { from, to })), aside: 5 };
  const back = {
    from: to,
    to: from,
    look: lookOfWay(wayOf(picture, { from: to, to: from })),
    aside: 5,
  };
  const isOne = there.look === back.look && there.look !== "is-cut";
  if (isOne) return isShown ? [{ ...there, aside: 0 }] : [];
  return [there, back];
}

/** The outline of one side of a partition, and its name. */
class HullMark {
  readonly element = svg("g");
  readonly #outline = svg("path");
  readonly #plate = svg("rect", { rx: 3, height: 20 });
  readonly #name = svg("text", { class: "hull-name", "text-anchor": "middle" });

  constructor() {
    this.element.append(this.#outline, this.#plate, this.#name);
  }

  /** Answers the place of the side's name. */
  draw(hull: Hull, members: number, layout: RingLayout, say: Say): Box {
    const { side, path } = hull;
    const size = side.nodes.length;
    const text = side.isMajority
      ? say("majority {0}/{1}", size, members)
      : say("minority {0}/{1}", size, members);
    const kind = side.isMajority ? " is-majority" : "";
    set(this.#outline, { d: path, class: `hull${kind}` });
    const box = nameBox(hull, textWidth(text, "600 11.5px"), layout);
    const { left: x, top: y, width } = box;
    set(this.#plate, { x, y, width, class: `hull-plate${kind}` });
    tell(this.#name, text);
    set(this.#name, { x: x + width / 2, y: y + 14 });
    return box;
  }
}
