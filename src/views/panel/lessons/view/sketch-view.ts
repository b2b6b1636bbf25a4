import { html, nothing, render, svg, type TemplateResult } from "lit";
import { drawnTimer } from "../../cluster/drawn-timer.ts";
import { partitionSides } from "../../../../trace/index.ts";
import { fonts } from "../../drawing/fonts.ts";
import { html as element } from "../../drawing/view/html.ts";
import { figureRadius, nodeFigure } from "../../drawing/view/node-figure.ts";
import { consumeEvent } from "../../drawing/view/roving-tabindex.ts";
import { nodeClasses, roleOutline, timerLines, timerDistance } from "../../drawing/view/shapes.ts";
import { termColour } from "../../../frame/view/index.ts";
import { cutToFit } from "../../drawing/view/text-size.ts";
import type { Send, View } from "../../drawing/view/view.ts";
import type { PanelModel } from "../../model.ts";
import type { PanelRequest } from "../../protocol/decode-request.ts";
import type { BeatPicture, SketchClient, SketchPicture } from "../../protocol/beat-picture.ts";
import type { NodePicture, PanelPicture } from "../../protocol/protocol.ts";
import {
  partitionLineBetween,
  sketchLayout,
  sketchSizes,
  type SketchLayout,
  type SketchPosition,
} from "../sketch-layout.ts";
import { formatClientState, formatSketchNode } from "../sketch-labels.ts";
import { sketchEntryView } from "./sketch-entry.ts";
import { sketchMessagesView, type SketchMessageContext } from "./sketch-messages.ts";

interface Drawing extends SketchMessageContext {
  readonly picture: PanelPicture;
  readonly beat: BeatPicture;
  readonly sketch: SketchPicture;
  readonly layout: SketchLayout;
  readonly positions: ReadonlyMap<string, SketchPosition>;
  readonly send: Send;
}

const goOn: PanelRequest = { kind: "run", command: "tourNext" };

/** The simple picture: clients, nodes and logs, with only the parts that the beat draws. */
export class SketchView implements View {
  readonly element = element("div", "sketch");
  /** The messages have a layer of their own, so that they move without the nodes being painted again. */
  readonly #layers = { still: element("div"), messages: element("div", "sketch-messages") };
  readonly #send: Send;
  #ratio = 2;
  #drawn: Drawing | undefined;

  constructor(send: Send, changed: () => void) {
    this.#send = send;
    this.element.append(this.#layers.still, this.#layers.messages);
    new ResizeObserver(() => {
      const { clientWidth: width, clientHeight: height } = this.element;
      if (height > 0) this.#ratio = width / height;
      changed();
    }).observe(this.element);
  }

  draw(model: PanelModel, time: number): void {
    const { picture } = model;
    const { beat = null } = picture ?? {};
    if (picture === null || beat?.sketch == null) return;
    const { sketch } = beat;
    const layout = sketchLayout(picture.nodes.length, sketch.clients.length, this.#ratio);
    const positions = new Map([
      ...seated(picture.nodes, layout.nodes),
      ...seated(sketch.clients, layout.clients),
    ]);
    const without = sketch.invited?.kind === "cut" ? sketch.invited.links : picture.facts.deadLinks;
    const ids = picture.members.map(({ id }) => id);
    const [one, other] = partitionSides(ids, without).map((nodes) =>
      nodes.flatMap((id) => positions.get(id) ?? []),
    );
    const wall = one && other && partitionLineBetween(one, other);
    const colourOf = (term: number) =>
      sketch.parts.includes("terms") ? term : sketch.parts.includes("roles") ? 1 : 0;
    const drawing = { picture, beat, sketch, layout, positions, wall, colourOf, send: this.#send };
    this.#drawn = drawing;
    render(
      html`<svg viewBox=${viewBoxOf(layout)} role="group" aria-label="Cluster">
        <path class="sketch-links" d=${linksOf(drawing)} />
        ${sketch.marks.map((mark) => markView(mark, drawing))} ${wallView(drawing)}
        ${sketch.clients.map((client) => clientView(client, drawing))}
        ${picture.nodes.map((node) => nodeView(node, drawing, time))}
      </svg>`,
      this.#layers.still,
    );
    this.drawMessages(model, time);
  }

  /** Moves the messages, and leaves all else as it was drawn last. */
  drawMessages({ picture }: PanelModel, time: number): void {
    if (this.#drawn === undefined) return;
    const messages = sketchMessagesView(picture?.beat?.sketch?.messages ?? [], time, this.#drawn);
    const viewBox = viewBoxOf(this.#drawn.layout);
    render(
      html`<svg viewBox=${viewBox} aria-hidden="true">${messages}</svg>`,
      this.#layers.messages,
    );
  }
}

function seated(all: readonly { readonly id: string }[], positions: readonly SketchPosition[]) {
  return all.flatMap(({ id }, at) =>
    positions[at] === undefined ? [] : [[id, positions[at]] as const],
  );
}

function viewBoxOf({ width, height }: SketchLayout): string {
  return `0 0 ${width} ${height}`;
}

function linksOf({ picture: { nodes, cutLinks }, sketch, positions }: Drawing): string {
  const isCut = (one: string, other: string) =>
    cutLinks.filter(
      ({ from, to }) => (from === one && to === other) || (from === other && to === one),
    ).length === 2;
  const pairs = nodes.flatMap((one, at) =>
    nodes
      .slice(at + 1)
      .filter((other) => !isCut(one.id, other.id))
      .map((other) => [one.id, other.id]),
  );
  return [...pairs, ...sketch.clients.map(({ id, node }) => [id, node ?? id])]
    .map((ends) => pathThrough(ends, positions))
    .join("");
}

function pathThrough(ids: readonly string[], positions: Drawing["positions"]): string {
  return `M${ids
    .flatMap((id) => positions.get(id) ?? [])
    .map(({ x, y }) => `${x} ${y}`)
    .join("L")}`;
}

/** The label stands between the first node of the group and the last. */
function markView({ nodes, label }: SketchPicture["marks"][number], { positions }: Drawing) {
  const [first, last] = [positions.get(nodes[0] ?? ""), positions.get(nodes.at(-1) ?? "")];
  if (first === undefined || last === undefined) return nothing;
  const [x, y] = [(first.x + last.x) / 2, (first.y + last.y) / 2];
  const below = first === last ? -first.side * sketchSizes.label : 0;
  return svg`<path class="sketch-mark" d=${`${pathThrough(nodes, positions)}Z`} />
    <text class="sketch-mark-label" x=${x} y=${y + below + 6}>${label}</text>`;
}

function wallView({ wall, layout: { width, height }, sketch, picture, send }: Drawing) {
  if (wall === undefined) return nothing;
  const isUpright = wall.axis === "x";
  const d = isUpright ? `M${wall.at} 16V${height - 16}` : `M8 ${wall.at}H${width - 8}`;
  const middle = isUpright ? `${wall.at} ${height - 110}` : `${width * 0.7} ${wall.at}`;
  const isInvited = sketch.invited?.kind === "cut";
  const isCut = picture.cutLinks.length > 0;
  const label = isCut ? "Repair the network" : "Cut the network";
  return clickable(
    isInvited ? { request: goOn, label } : undefined,
    send,
    svg`<path class="sketch-wall-area" d=${d} />
      <path class=${isCut ? "sketch-wall cut-line" : "sketch-wall"} d=${d} />
      ${isInvited ? svg`<g transform=${`translate(${middle}) translate(-26 -26)`}>${pointer}</g>` : nothing}`,
  );
}

/** The arrow of a mouse, at the lower right of what the reader is asked to click. */
const pointer = svg`<path class="sketch-pointer" d="M30 30v38l9.5-8.5 6.5 15 7-3-6.5-14.5h13z" />`;

function clientView(client: SketchClient, { positions, sketch, send }: Drawing) {
  const position = positions.get(client.id);
  if (position === undefined || client.node === null) return nothing;
  const isInvited = sketch.invited?.kind === "client" && sketch.invited.id === client.id;
  const word = isInvited ? "" : formatClientState(client);
  const spoken = word === "" ? client.name : `${client.name}: ${word}`;
  return svg`<g class="sketch-client is-${client.state}" transform=${`translate(${position.x} ${position.y})`}>
    ${clickable(
      { request: isInvited ? goOn : undefined, label: spoken },
      send,
      svg`<rect x="-33" y="-50" width="66" height="100" rx="12" /><path d="M-9 38h18" />
        <text y="2">${word}</text>
        ${isInvited ? svg`<g transform="translate(-16 -16)">${pointer}</g>` : nothing}`,
    )}
    ${labelView(client.name, position)}
  </g>`;
}

function nodeView(node: NodePicture, drawing: Drawing, time: number) {
  const { picture, sketch, positions, colourOf, send } = drawing;
  const position = positions.get(node.id);
  if (position === undefined) return nothing;
  const role = sketch.parts.includes("roles") ? node.role : "follower";
  // A leader keeps its crown until it steps down, because the reader must see two leaders at once.
  const look = {
    role,
    isDown: node.life !== "running",
    isStale: false,
    term: colourOf(node.currentTerm),
  };
  const { inside, term, label, spoken } = formatSketchNode(node, sketch, picture);
  const timer = sketch.parts.includes("timers") ? drawnTimer(node, picture, time) : null;
  const track = roleOutline(look, figureRadius, timerDistance);
  const isInvited = sketch.invited?.kind === "node" && sketch.invited.id === node.id;
  return svg`<g class=${nodeClasses(look) + (timer === null ? "" : " has-timer")} data-node=${node.id} .style=${`--term: ${termColour(look.term)}`}
    transform=${`translate(${position.x} ${position.y})`}>
    ${clickable(
      { request: clickOn(node, isInvited, drawing), label: spoken },
      send,
      svg`<g transform=${`scale(${sketchSizes.radius / figureRadius})`}>
          ${nodeFigure(look, inside, term)}
          ${timer && timerLines(track.length, timer).map(([line, dashes]) => svg`<path class=${line} d=${track.d} stroke-dasharray=${dashes} />`)}
        </g>
        ${isInvited ? pointer : nothing}`,
    )}
    ${labelView(label, position)} ${logView(node, position, drawing)}
  </g>`;
}

/** On the landing page, the cluster runs, and the visitor may crash and restart any node. */
function clickOn(
  { id, life }: NodePicture,
  isInvited: boolean,
  { beat }: Drawing,
): PanelRequest | undefined {
  if (beat.of === "door")
    return { kind: "run", command: life === "running" ? "crashNode" : "restartNode", node: id };
  const choice = beat.choices.findIndex(({ node }) => node === id);
  return choice === -1 ? (isInvited ? goOn : undefined) : { kind: "predict", choice };
}

function labelView(text: string, { side }: SketchPosition): TemplateResult {
  return svg`<text class="sketch-label" aria-hidden="true" y=${side * sketchSizes.label + 6}>${cutToFit(text, 230, fonts.sketch)}</text>`;
}

/** A log is a row of slots, so that one entry looks like the start of a list. A long log shows its end. */
function logView(
  { id }: NodePicture,
  { side }: SketchPosition,
  { sketch, layout, colourOf }: Drawing,
) {
  const all = sketch.logs[id];
  if (all === undefined) return nothing;
  const entries = all.slice(-layout.cells);
  const { width } = sketchSizes.cell;
  return Array.from({ length: layout.cells }, (_, at) => {
    const { text = "", term = 0, isCommitted } = entries[at] ?? {};
    const x = (at - (layout.cells - 1) / 2) * width;
    const command = at === 0 && all.length > entries.length ? "…" : text;
    const kind = isCommitted === undefined ? "missing" : isCommitted ? "committed" : "uncommitted";
    return svg`<g class="sketch-entry" aria-hidden="true" transform=${`translate(${x} ${side * sketchSizes.log})`}>
      ${sketchEntryView({ kind, term: colourOf(term), command })}
    </g>`;
  });
}

/** A part of the picture. With a request, it is a button. Without a label, screen readers skip it. */
function clickable(
  target: { readonly request: PanelRequest | undefined; readonly label: string } | undefined,
  send: Send,
  figure: TemplateResult,
): TemplateResult {
  const { request, label = nothing } = target ?? {};
  const press = (event: Event) => {
    if (request === undefined) return;
    if (event instanceof KeyboardEvent && event.key !== "Enter" && event.key !== " ") return;
    consumeEvent(event);
    send(request);
  };
  const role = target === undefined ? nothing : request === undefined ? "img" : "button";
  return svg`<g role=${role} aria-label=${label} tabindex=${request === undefined ? nothing : 0}
    @click=${press} @keydown=${press}>${figure}</g>`;
}
