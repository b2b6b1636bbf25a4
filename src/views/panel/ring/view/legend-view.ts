import { lessonParts } from "../../lesson-parts.ts";
import { downLegendText } from "../../cluster/node-status.ts";
import type { PanelModel } from "../../model.ts";
import type { FlightPicture, PanelPicture } from "../../protocol/protocol.ts";
import { isLogPlayback, lostMessageFadeMillis } from "../../protocol/source-info.ts";
import { createTranslator, type Translate } from "../../../wording/index.ts";
import { isLostFlight, messagePosition } from "../message-position.ts";
import { FlightMark } from "./flight-mark.ts";
import { BallotMark } from "./node-mark.ts";
import { html } from "../../drawing/view/html.ts";
import { arc, circle, lostMessageBar, NodeIcon, type NodeLook } from "../../drawing/view/shapes.ts";
import { move, svg } from "../../drawing/view/svg.ts";
import { termColour } from "../../../frame/view/index.ts";
import type { View } from "../../drawing/view/view.ts";

/** A meaning, and a function that draws its sign. */
type LegendItem = readonly [text: string, sign: () => SVGElement];

/** Explains the shapes that are on the ring. */
export class LegendView implements View {
  readonly element = html("div", "legend");
  #drawn = "";

  draw({ picture, strings, showsDetails }: PanelModel): void {
    if (picture === null) return;
    const t = createTranslator(strings);
    const term = Math.max(1, ...picture.nodes.map(({ currentTerm }) => currentTerm));
    const { hasMessages = true, hasTimers = true } = lessonParts({ picture, showsDetails }) ?? {};
    const signs = [
      ...(hasMessages ? messages(picture, term, showsDetails, t) : []),
      ...ballots(picture, t),
      ...(hasTimers ? timer(picture, t) : []),
    ];
    // The roles are written beside the nodes, so they need no legend by default.
    const rows = showsDetails ? [signs, nodes(picture, term, t)] : [signs];
    const key = JSON.stringify([term, rows]);
    if (key === this.#drawn) return;
    this.#drawn = key;
    this.element.replaceChildren(
      ...rows.map((row) => html("div", "legend-row", ...row.map(renderItem))),
    );
  }
}

function messages(
  picture: PanelPicture,
  term: number,
  showsDetails: boolean,
  t: Translate,
): readonly LegendItem[] {
  const { clock, timing, source } = picture;
  const fadeMillis = lostMessageFadeMillis(source, timing);
  // While time goes on, a kind stays for a few heartbeats. Otherwise the legend would flicker.
  const since = clock.runs ? clock.time - 4 * timing.heartbeatMillis : Infinity;
  const recent = picture.messages.filter(({ sent }) => sent >= since && sent <= clock.time);
  const flights = [
    ...picture.flights.filter((each) => messagePosition(each, clock.time, fadeMillis) !== null),
    ...recent,
  ];
  const seen = new Set(flights.map(signOf));
  const plain: FlightPicture = {
    id: 0,
    kind: "AppendEntries",
    from: "",
    to: "",
    term,
    success: null,
    entries: 0,
    label: "",
    sent: 0,
    arrival: 1,
    end: null,
  };
  const kinds: readonly (readonly [string, FlightPicture])[] = [
    [t("heartbeat"), plain],
    [showsDetails ? t("AppendEntries") : t("entries"), { ...plain, entries: 1 }],
    [t("reply"), { ...plain, kind: "AppendEntriesReply", success: true }],
    [showsDetails ? t("RequestVote") : t("vote request"), { ...plain, kind: "RequestVote" }],
    [t("vote"), { ...plain, kind: "RequestVoteReply", success: true }],
  ];
  const shown = kinds
    .filter(([, flight]) => seen.has(signOf(flight)))
    .map(([text, flight]): LegendItem => [text, () => flightSign(flight, showsDetails, t)]);
  return flights.some(isLostFlight) ? [...shown, [t("lost"), () => lostSign(term)]] : shown;
}

function lostSign(term: number): SVGElement {
  const sign = svg(
    "g",
    {},
    svg("path", { class: "flight-shape", d: circle(3.7), transform: "translate(7 9)" }),
    svg("path", { class: "flight-lost", d: lostMessageBar(7), transform: "translate(15 9)" }),
  );
  sign.style.setProperty("--term", termColour(term));
  return sign;
}

function signOf({ kind, entries }: FlightPicture): string {
  return `${kind.replace("PreVote", "RequestVote")} ${entries > 0}`;
}

function flightSign(flight: FlightPicture, showsDetails: boolean, t: Translate): SVGElement {
  const mark = new FlightMark();
  const middle = { x: 10, y: 9 };
  const degrees = flight.kind.startsWith("RequestVote") ? -90 : 0;
  const lane = { from: middle, to: middle, degrees, along: { x: 1, y: 0 } };
  const still = {
    isSmall: false,
    hasChip: false,
    hasTail: false,
    showsDetails,
    isStepped: false,
    isSelected: false,
    fadeMillis: 1,
  };
  mark.draw(flight, { lane, cutAt: null, ...still, picture: { members: [] }, t }, 0);
  for (const name of ["data-flight", "tabindex", "role", "aria-label"]) {
    mark.element.removeAttribute(name);
  }
  mark.element.classList.add("is-legend");
  return mark.element;
}

function nodes(
  { source, nodes: all }: PanelPicture,
  term: number,
  t: Translate,
): readonly LegendItem[] {
  const up = all.filter(({ life }) => life === "running");
  const has = (role: NodeLook["role"]) =>
    up.some((node) => node.role === role && node.logged?.hasRole !== false);
  const sign = (look: Partial<NodeLook>) => () =>
    nodeSign({ role: "follower", isDown: false, isStale: false, term, ...look });
  const doubt = (isHearsay: boolean) => sign({ logged: { hasRole: isHearsay, isHearsay } });
  const down = downLegendText(source, t);
  const isUnknown = up.some(({ logged }) => logged?.hasRole === false);
  const isHearsay = all.some(({ logged }) => logged?.isHearsay === true);
  const items: readonly (readonly [isShown: boolean, ...LegendItem])[] = [
    [has("follower"), t("follower"), sign({})],
    [has("candidate"), t("candidate"), sign({ role: "candidate" })],
    [has("leader"), t("leader"), sign({ role: "leader" })],
    [up.length < all.length, down, sign({ isDown: true })],
    [isUnknown, t("role unknown"), doubt(false)],
    [isHearsay, t("known only from other nodes' lines"), doubt(true)],
  ];
  return items.filter(([isShown]) => isShown).map(([, ...item]) => item);
}

function nodeSign(look: NodeLook): SVGElement {
  const sign = new NodeIcon(7);
  sign.draw(look);
  move(sign.element, 10, 9);
  return sign.element;
}

function ballots({ nodes: all, source }: PanelPicture, t: Translate): readonly LegendItem[] {
  const sign = () => {
    const mark = new BallotMark();
    mark.draw("none", 10, 9);
    return mark.element;
  };
  const isWaiting = all.some(
    (node) => node.life === "running" && Object.values(node.ballots ?? {}).includes("none"),
  );
  return isWaiting && !isLogPlayback(source) ? [[t("no vote yet"), sign]] : [];
}

function timer({ nodes: all }: PanelPicture, t: Translate): readonly LegendItem[] {
  const sign = () =>
    svg("path", { class: "timer", d: arc(6.5, 0.65), transform: "translate(10 9)" });
  const hasTimers = all.some(({ electionDeadline }) => electionDeadline !== null);
  return hasTimers ? [[t("election timer"), sign]] : [];
}

function renderItem([text, sign]: LegendItem): HTMLElement {
  const box = { width: 16, height: 15, viewBox: "0 0 20 18", "aria-hidden": "true" };
  const picture = svg("svg", box, sign());
  return html("span", "legend-item", picture, text);
}
