import { lessonParts } from "../../lesson-parts.ts";
import { maxLabelledNodes } from "../../cluster/node-status.ts";
import { isInheritedTerm } from "../../log-table/model.ts";
import type { PanelModel } from "../../model.ts";
import { noOpCommand, traitsOf, type PanelPicture } from "../../protocol/protocol.ts";
import { html } from "../../drawing/view/html.ts";
import { arc, checkMarkPath, circle, NodeIcon, type NodeLook } from "../../drawing/view/shapes.ts";
import { move, svg } from "../../drawing/view/svg.ts";
import type { View } from "../../drawing/view/view.ts";
import { nodeBadge } from "../node-badge.ts";

/** A meaning, the width of its sign, and a function that draws the sign in a height of 16. */
type LegendItem = readonly [text: string, width: number, sign: () => readonly SVGElement[]];

/** The pictures that a legend explains. */
export interface LegendParts {
  readonly hasRing: boolean;
  readonly hasLogs: boolean;
  /** On paper, the logs have no commit indexes, and say themselves what is committed. */
  readonly isPaper?: boolean;
}

/**
 * Explains the signs that have no word beside them, the most puzzling first. Most items depend only on the kind of
 * run, so the legend seldom changes while the run plays.
 */
export class LegendView implements View {
  readonly element = html("div", "legend");
  parts: LegendParts = { hasRing: true, hasLogs: true };
  #drawn = "";

  draw({ picture, showsDetails }: PanelModel): void {
    if (picture === null) return;
    const lesson = lessonParts({ picture, showsDetails });
    const { hasRing, hasLogs, isPaper = false } = this.parts;
    const { source } = picture;
    const hasMessages =
      hasRing && traitsOf(source).areMessagesKnown && lesson?.hasMessages !== false;
    const hasTimers = hasRing && !source.isObserved && lesson?.hasTimers !== false;
    const items = [
      ...(hasRing ? nodes(picture) : []),
      ...(hasMessages ? [heartbeat()] : []),
      ...(hasTimers ? [timer()] : []),
      ...(hasLogs && traitsOf(source).areCopiesKnown && lesson === undefined
        ? entries(picture, isPaper)
        : []),
      ...(hasRing && (hasLogs ? mayHaveTicks(picture) : hasTick(picture)) ? [knownCommit()] : []),
    ];
    const key = JSON.stringify(items);
    if (key === this.#drawn) return;
    this.#drawn = key;
    this.element.replaceChildren(...items.map(renderItem));
  }
}

function heartbeat(): LegendItem {
  const dot = (look: string, x: number) =>
    svg("path", { class: look, d: circle(3.2), transform: `translate(${x} 8)` });
  return ["heartbeat", 18, () => [dot("sign is-filled", 4), dot("sign", 13.5)]];
}

function timer(): LegendItem {
  const ring = (look: string, d: string) =>
    svg("path", { class: look, d, transform: "translate(7 8)" });
  return [
    "timer",
    14,
    () => [ring("sign is-faint", circle(5.5)), ring("sign is-thick", arc(5.5, 0.65))],
  ];
}

function mayHaveTicks({ logTable, beat }: PanelPicture): boolean {
  return logTable.newest !== undefined && beat === null;
}

/** A picture of the ring alone shows one moment, so it explains only what that moment has. */
function hasTick(picture: PanelPicture): boolean {
  const badges = picture.nodes.map((node) =>
    nodeBadge(node, picture, undefined, picture.clock.time),
  );
  return badges.some((badge) => badge?.kind === "entry" && badge.knowsCommit);
}

function knownCommit(): LegendItem {
  const tick = () => [
    svg("path", { class: "sign", d: checkMarkPath, transform: "translate(4 8)" }),
  ];
  return ["knows it is committed", 8, tick];
}

/** After Continue, the nodes do not know which of their entries are committed, until a leader commits one. */
function hasOnlyInheritedEntries(picture: PanelPicture): boolean {
  const { entryTally, logTable } = picture;
  if (entryTally?.inheritedTerm === undefined) return false;
  const uncommitted = Object.values(logTable.rows).flatMap((terms) =>
    terms.filter((_, at) => logTable.first + at > entryTally.commitIndex),
  );
  return uncommitted.length > 0 && uncommitted.every((term) => isInheritedTerm(term ?? 0, picture));
}

function entries(picture: PanelPicture, isPaper: boolean): readonly LegendItem[] {
  const cell = (look: string, width = 13) =>
    svg("rect", { class: look, x: 1, y: 3, width, height: 10, rx: 2.5 });
  const noOp = () => [
    svg("rect", { class: "sign is-filled", x: 1, y: 1.5, width: 18, height: 13, rx: 3 }),
    svg("text", { class: "sign-text", x: 10, y: 12, "text-anchor": "middle" }, "t1"),
  ];
  const noOps = picture.source.isObserved ? [] : [[noOpCommand, 20, noOp] as const];
  if (isPaper) return noOps;
  return [
    hasOnlyInheritedEntries(picture)
      ? ["no commit seen", 15, () => [cell("sign is-pale")]]
      : ["uncommitted", 15, () => [cell("sign is-dashed")]],
    ...noOps,
    ["commit index", 4, () => [svg("path", { class: "commit", d: "M2 1v14" })]],
  ];
}

/** The roles are written beside the nodes, unless there are too many. A played log may leave a node in doubt. */
function nodes({ source, nodes: all }: PanelPicture): readonly LegendItem[] {
  const item = (text: string, look: Partial<NodeLook>): LegendItem => [
    text,
    18,
    () => [nodeSign({ role: "follower", isDown: false, isStale: false, term: 0, ...look })],
  ];
  const roles = [
    item("follower", {}),
    item("candidate", { role: "candidate" }),
    item("leader", { role: "leader" }),
    item(traitsOf(source).downWord, { isDown: true }),
  ];
  const doubt = (text: string, isHearsay: boolean) =>
    item(text, { logged: { hasRole: isHearsay, isHearsay } });
  return [
    ...(all.length > maxLabelledNodes ? roles : []),
    ...(traitsOf(source).areRolesKnown ? [] : [doubt("role unknown", false)]),
    ...(all.some(({ logged }) => logged?.isHearsay === true)
      ? [doubt("known only from other nodes' lines", true)]
      : []),
  ];
}

function nodeSign(look: NodeLook): SVGElement {
  const sign = new NodeIcon(6);
  sign.draw(look);
  move(sign.element, 9, 8);
  return sign.element;
}

function renderItem([text, width, sign]: LegendItem): HTMLElement {
  const box = { width, height: 16, viewBox: `0 0 ${width} 16`, "aria-hidden": "true" };
  return html("span", "legend-item", svg("svg", box, ...sign()), text);
}
