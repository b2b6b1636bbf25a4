import type { NodeId } from "../../../../raft/index.ts";
import type { PanelPicture, Selection } from "../../protocol/protocol.ts";
import { linkLaneBetween, type RingLayout } from "../ring-layout.ts";
import { linkConditionsOf, linkCssClasses, type LinkEnds } from "../../cluster/link-status.ts";
import { nodeNameLookup } from "../../cluster/node-status.ts";
import { CutMark, LinkButton, LinkLineMark } from "./link-mark.ts";
import { ElementPool, svg } from "../../drawing/view/svg.ts";

type Groups = readonly (readonly NodeId[])[];

/**
 * The links between the nodes. Only those of leaders and candidates are drawn, and those with a fault. The others
 * appear under the pointer and for the keyboard.
 */
export class LinkLayer {
  readonly element = svg("g", { class: "links" });
  readonly #directions: ElementPool<string, LinkLineMark>;
  readonly #cuts: ElementPool<string, CutMark>;
  readonly #buttons: ElementPool<string, LinkButton>;
  #inputs: readonly unknown[] = [];

  constructor() {
    const layer = (name: string) => {
      const element = svg("g", { class: name });
      this.element.append(element);
      return element;
    };
    this.#buttons = new ElementPool(layer("link-areas"), () => new LinkButton());
    this.#directions = new ElementPool(layer("lines"), () => new LinkLineMark());
    this.#cuts = new ElementPool(layer("cuts"), () => new CutMark());
  }

  /** `groups` are those of a partition, whose red line stands for all links between them. */
  draw(
    picture: PanelPicture,
    layout: RingLayout,
    groups: Groups,
    selection: Selection | null,
  ): void {
    const running = picture.nodes.filter(({ life }) => life === "running");
    const up = running.map(({ id }) => id);
    const senders = running.filter(({ role }) => role !== "follower").map(({ id }) => id);
    const selected = selection?.kind === "link" ? `${selection.from} ${selection.to}` : null;
    const inputs = [
      picture.cutLinks,
      picture.disturbances,
      layout,
      selected,
      up.join(),
      senders.join(),
    ];
    if (inputs.every((input, at) => input === this.#inputs[at])) return;
    this.#inputs = inputs;
    const ids = picture.members.map(({ id }) => id);
    const pairs = ids.flatMap((from, at) => ids.slice(at + 1).map((to) => ({ from, to })));
    const isUsed = ({ from, to }: LinkEnds) =>
      up.includes(from) && up.includes(to) && (senders.includes(from) || senders.includes(to));
    const isShown = (ends: LinkEnds) =>
      isUsed(ends) ||
      (layout.kind === "full" && linkCssClasses(linkConditionsOf(picture, ends)) !== "");
    const isAcross = ({ from, to }: LinkEnds) =>
      groups.some((group) => group.includes(from) !== group.includes(to));
    const lane = ({ from, to }: LinkEnds, aside = 0) => {
      const { positions, centre, radius } = layout;
      return linkLaneBetween(
        positions.get(from) ?? centre,
        positions.get(to) ?? centre,
        radius,
        aside,
      );
    };
    const key = ({ from, to }: LinkEnds) => `${from} ${to}`;

    const directions = pairs
      .filter((pair) => !isAcross(pair))
      .flatMap((pair) => directionsOf(pair, picture, isShown(pair)));
    this.#directions.draw(
      directions
        .filter(({ look }) => look !== "is-cut")
        .map((direction) => [`${key(direction)} ${direction.aside}`, direction] as const),
      (mark, direction) => mark.draw(lane(direction, direction.aside), direction.look),
    );
    this.#cuts.draw(
      directions
        .filter(({ look }) => look === "is-cut")
        .map((direction) => [key(direction), direction] as const),
      // The bar stands on the lane of one direction, so it shows which direction is cut.
      (mark, direction) => mark.draw(lane(direction, direction.aside)),
    );
    const context = { picture, nameOf: nodeNameLookup(picture) };
    this.#buttons.draw(
      (layout.kind === "full" ? pairs : []).map((pair) => [key(pair), pair] as const),
      (button, pair) => button.draw(pair, lane(pair), key(pair) === selected, context),
    );
  }
}

interface DrawnDirection extends LinkEnds {
  readonly look: string;
  /** How far the line is from the middle of the link. */
  readonly aside: number;
}

/** One line for the link. If the two directions differ or are cut, one line for each of them. */
function directionsOf(
  { from, to }: LinkEnds,
  picture: PanelPicture,
  isShown: boolean,
): readonly DrawnDirection[] {
  const there = {
    from,
    to,
    look: linkCssClasses(linkConditionsOf(picture, { from, to })),
    aside: 5,
  };
  const back = {
    from: to,
    to: from,
    look: linkCssClasses(linkConditionsOf(picture, { from: to, to: from })),
    aside: 5,
  };
  const isOne = there.look === back.look && there.look !== "is-cut";
  if (isOne) return isShown ? [{ ...there, aside: 0 }] : [];
  return [there, back];
}
