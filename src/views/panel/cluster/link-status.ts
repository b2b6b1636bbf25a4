import type { NodeId } from "../../../raft/index.ts";
import { findLinkFault } from "../../../trace/index.ts";
import type { PanelPicture } from "../protocol/protocol.ts";

/**
 * The two nodes of a link. If the direction does not matter, `from` is the one that comes first on
 * the ring.
 */
export interface LinkEnds {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** How messages travel from one node to another. */
export interface LinkConditions {
  readonly isCut: boolean;
  /** How many milliseconds longer than usual messages take. */
  readonly delay: { readonly min: number; readonly max: number };
  /** The part of the messages that is lost: 0 to 1. */
  readonly loss: number;
}

type Network = Pick<PanelPicture, "cutLinks" | "disturbances">;

export function linkConditionsOf(picture: Network, { from, to }: LinkEnds): LinkConditions {
  const isCut = picture.cutLinks.some((link) => link.from === from && link.to === to);
  const { delay, loss } = findLinkFault(picture, from, to) ?? noFault;
  return { isCut, delay, loss };
}

const noFault = { delay: { min: 0, max: 0 }, loss: 0 };

/**
 * Class names for the style sheet: `is-slow is-lossy`. If the direction is cut, the name is only
 * `is-cut`.
 */
export function linkCssClasses({ isCut, delay, loss }: LinkConditions): string {
  if (isCut) return "is-cut";
  return [...(delay.max > 0 ? ["is-slow"] : []), ...(loss > 0 ? ["is-lossy"] : [])].join(" ");
}

export type LinkState = "whole" | "cut" | "cutOneWay";

/** How much of a link is cut. The menu of the link depends on it. */
export function linkState(picture: Network, { from, to }: LinkEnds): LinkState {
  const cut = [
    linkConditionsOf(picture, { from, to }),
    linkConditionsOf(picture, { from: to, to: from }),
  ].filter(({ isCut }) => isCut);
  return cut.length === 0 ? "whole" : cut.length === 2 ? "cut" : "cutOneWay";
}

/** What happens to messages in this direction, in a few words. */
export function formatLinkConditions({ isCut, delay, loss }: LinkConditions): string {
  if (isCut) return "cut: no messages get through";
  const texts = [
    ...(delay.max === 0
      ? []
      : [
          delay.min === delay.max
            ? `delayed by ${delay.max} ms`
            : `delayed by ${delay.min} to ${delay.max} ms`,
        ]),
    ...(loss === 0 ? [] : [`${Math.round(loss * 100)}% lost`]),
  ];
  return texts.length === 0 ? "normal" : texts.join(", ");
}

/** What a screen reader says of a link. */
export function linkLabel(
  picture: Network,
  ends: LinkEnds,
  nameOf: (id: NodeId) => string,
): string {
  const there = formatLinkConditions(linkConditionsOf(picture, ends));
  const back = formatLinkConditions(linkConditionsOf(picture, { from: ends.to, to: ends.from }));
  const [from, to] = [nameOf(ends.from), nameOf(ends.to)];
  return there === back
    ? `Link between ${from} and ${to}: ${there}`
    : `Link from ${from} to ${to}: ${there}; back: ${back}`;
}
