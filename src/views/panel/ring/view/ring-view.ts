import type { NodeId } from "../../../../raft/index.ts";
import { lessonParts } from "../../lesson-parts.ts";
import { canBePartitioned } from "../group-selection.ts";
import type { PanelModel } from "../../model.ts";
import { labelledSides } from "../../cluster/partition.ts";
import type { FlightPicture, NodePicture, PanelPicture } from "../../protocol/protocol.ts";
import { nodeBoxes, ringLayout, type Box, type RingLayout } from "../ring-layout.ts";
import { ringOrder } from "../ring-order.ts";
import { placeNodeLabels, type NodeLabelPosition } from "../label-positions.ts";
import { CaptionLayer, detailedCaption, lessonCaption } from "./caption-layer.ts";
import { FlightLayer } from "./flight-layer.ts";
import { html } from "../../drawing/view/html.ts";
import { Lasso } from "./lasso.ts";
import { LinkLayer } from "./link-layer.ts";
import { isMotionReduced } from "../../drawing/view/motion.ts";
import { measureNodeLabel, NodeMark, type NodeDrawContext } from "./node-mark.ts";
import { PartitionLayer } from "./partition-layer.ts";
import { enableRovingTabindex } from "../../drawing/view/roving-tabindex.ts";
import { ElementPool, setAttributes, svg } from "../../drawing/view/svg.ts";
import type { ViewContext, View } from "../../drawing/view/view.ts";

/** Followers are called so beside nodes of at least this radius. In a tighter ring, the word would be noise. */
const minRadiusForAllLabels = 30;

interface Drawn {
  readonly picture: PanelPicture;
  readonly selection: PanelModel["selection"];
  readonly layout: RingLayout;
  readonly showsDetails: boolean;
}

/** The nodes in a ring, and the messages between them: the part of the page that moves. */
export class RingView implements View {
  readonly element = html("div", "ring-space");
  readonly #svg = svg("svg", { class: "ring", role: "group" });
  readonly #partition = new PartitionLayer();
  readonly #links = new LinkLayer();
  readonly #nodes: ElementPool<NodeId, NodeMark>;
  readonly #flights = new FlightLayer();
  readonly #captions = new CaptionLayer();
  #size = { width: 0, height: 0 };
  #drawn: Drawn | null = null;
  #labels: ReadonlyMap<NodeId, NodeLabelPosition> = new Map();
  #labelLayoutKey = "";
  /** The space of all texts that stand still. */
  #texts: readonly Box[] = [];
  #badges: readonly Box[] = [];
  #group: PanelModel["group"] = [];
  /** The node that had the focus last. The Tab key leads to it. */
  #focused: string | null = null;

  constructor({ select, choose }: ViewContext) {
    const nodes = svg("g", { class: "nodes" });
    const lasso = new Lasso(this.#svg, {
      layout: () =>
        this.#drawn !== null && canBePartitioned(this.#drawn.picture) ? this.#drawn.layout : null,
      group: () => this.#group,
      choose,
    });
    this.#svg.append(
      this.#partition.element,
      this.#links.element,
      this.#flights.element,
      this.#partition.names,
      nodes,
      this.#captions.element,
      lasso.element,
    );
    this.element.append(this.#svg);
    this.#nodes = new ElementPool(nodes, () => new NodeMark());
    this.#listen(select, choose);
  }

  /** Sets the available space, in CSS pixels. */
  resize(width: number, height: number): void {
    if (width === this.#size.width && height === this.#size.height) return;
    this.#size = { width, height };
    setAttributes(this.#svg, { width, height, viewBox: `0 0 ${width} ${height}` });
    this.#drawn = null;
  }

  draw(model: PanelModel, time: number): void {
    const { picture, selection, group, showsDetails } = model;
    if (picture === null) return;
    this.#group = group;
    const before = this.#drawn;
    const layout = this.#layoutOf(picture, showsDetails);
    if (layout === null) return;
    const isSame =
      before !== null &&
      before.layout === layout &&
      before.picture.nodes === picture.nodes &&
      before.picture.facts === picture.facts &&
      before.picture.cutLinks === picture.cutLinks &&
      before.picture.disturbances === picture.disturbances &&
      before.picture.source === picture.source &&
      before.picture.beat === picture.beat &&
      before.selection === selection;
    const lesson = lessonParts(model);
    const context = {
      picture,
      layout,
      showsDetails,
      lesson,
      isSelected: false,
      isFocusable: false,
    };
    if (!isSame) this.#drawStaticParts(context, selection);
    let haveBadgesChanged = false;
    for (const node of picture.nodes) {
      const mark = this.#nodes.get(node.id);
      mark?.tick(node, context, time);
      if (mark?.drawBadge(node, context, time) === true) haveBadgesChanged = true;
    }
    if (!isSame || haveBadgesChanged)
      this.#placeLabels(layout.kind === "full" ? picture.nodes : [], context);
    this.#drawFlights(model, layout, time);
    this.#drawn = { picture, selection, layout, showsDetails };
  }

  /** Moves the messages, and leaves all else as it was drawn last. */
  drawMessages(model: PanelModel, time: number): void {
    if (this.#drawn !== null) this.#drawFlights(model, this.#drawn.layout, time);
  }

  #layoutOf(picture: PanelPicture, showsDetails: boolean): RingLayout | null {
    const before = this.#drawn;
    const { members } = picture;
    const groups = groupsOf(picture);
    const isSame =
      before?.picture.members === members &&
      groupsOf(before.picture).join("|") === groups.join("|");
    if (isSame && before.showsDetails === showsDetails) return before.layout;
    this.#labelLayoutKey = "";
    const { width, height } = this.#size;
    const ids = members.map(({ id }) => id);
    // The eye must follow nodes that trade places. After a resize, they are there at once.
    this.#svg.classList.toggle("is-gliding", before !== null && !isMotionReduced());
    return ringLayout(ringOrder(ids, groups), width, height, showsDetails ? 2 : 1);
  }

  /** Draws what stands still while time goes on. */
  #drawStaticParts(context: NodeDrawContext, selection: PanelModel["selection"]): void {
    const { picture, layout } = context;
    setAttributes(this.#svg, { "aria-label": "Cluster" });
    const sides = labelledSides(picture);
    const groups = sides.map(({ nodes }) => nodes);
    this.#partition.draw(sides, layout);
    this.#links.draw(picture, layout, groups, selection);
    const first = picture.nodes[0]?.id;
    const focused = this.#nodes.get(this.#focused ?? "") === undefined ? first : this.#focused;
    const placed = picture.nodes.flatMap((node) => {
      const at = layout.positions.get(node.id);
      return at === undefined ? [] : [[node.id, { node, at }] as const];
    });
    this.#nodes.draw(placed, (mark, { node, at }) => {
      const isSelected = selection?.kind === "node" && selection.node === node.id;
      mark.draw(node, at, { ...context, isSelected, isFocusable: node.id === focused });
    });
  }

  #placeLabels(nodes: readonly NodePicture[], context: NodeDrawContext): void {
    const { layout, showsDetails } = context;
    this.#badges = [...layout.positions].flatMap(
      ([id, at]) => this.#nodes.get(id)?.badgeBoxAt(at) ?? [],
    );
    const taken = [...this.#partition.taken, ...this.#badges];
    const sizes = nodes.map((node) => measureNodeLabel(node, context));
    const placed = JSON.stringify([sizes, taken, this.#size]);
    if (placed === this.#labelLayoutKey) return;
    this.#labelLayoutKey = placed;
    // If only some followers or crashed nodes had a text, they would seem to differ from the others.
    const labelsAll = showsDetails || nodes.length <= 3 || layout.radius >= minRadiusForAllLabels;
    for (const minWeight of labelsAll ? [0, 1, 2] : [1, 2]) {
      const wanted = sizes.filter(({ weight }) => weight >= minWeight);
      this.#labels = placeNodeLabels(wanted, layout, taken, this.#partition.cuts);
      if (wanted.every(({ id, weight }) => weight > minWeight || this.#labels.has(id))) break;
    }
    this.#texts = [...[...this.#labels.values()].map(({ box }) => box), ...taken];
    for (const { id } of nodes) {
      this.#nodes
        .get(id)
        ?.placeLabel(this.#labels.get(id), layout.positions.get(id) ?? layout.centre);
    }
  }

  #drawFlights(
    { picture, selection, showsDetails }: PanelModel,
    layout: RingLayout,
    time: number,
  ): void {
    if (picture === null) return;
    const focused = focusedFlight();
    const [texts, badges] = [this.#texts, this.#badges];
    const flightContext = { layout, cuts: this.#partition.cuts, texts, badges, showsDetails };
    const boxes = this.#flights.draw(picture, selection, flightContext, time);
    // If a message with the focus has arrived, its receiver gets the focus.
    if (focused?.isConnected === false) {
      this.#nodes.get(focused.dataset["to"] ?? "")?.focus();
    }
    const { hasMessageNames: hasNames = false, hasTimers = true } =
      lessonParts({ picture, showsDetails }) ?? {};
    if (layout.kind === "compact" || !(showsDetails || hasNames)) return this.#captions.clear();
    const isStill = isMotionReduced() || !picture.clock.runs;
    const textOf = (flight: FlightPicture) =>
      hasNames
        ? lessonCaption(flight)
        : detailedCaption(flight, isStill, this.#flights.isNamed(flight));
    this.#captions.draw(boxes, textOf, isStill, this.#size, () => [
      ...nodeBoxes(layout, hasTimers ? 8 : 0),
      ...texts,
    ]);
  }

  #listen(select: ViewContext["select"], choose: ViewContext["choose"]): void {
    this.#svg.addEventListener("click", ({ target }) => {
      if (!(target instanceof Element)) return;
      // A badge stands beside the button of its node.
      const button = target.closest(".node-badge")?.parentElement?.querySelector("[data-node]");
      const node = (button ?? target.closest("[data-node]"))?.getAttribute("data-node") ?? null;
      const flight = target.closest("[data-flight]")?.getAttribute("data-flight") ?? null;
      const link = target.closest("[data-link]")?.getAttribute("data-link") ?? null;
      const [from, to] = link?.split(" ") ?? [];
      if (node !== null) select({ kind: "node", node });
      else if (flight !== null) select({ kind: "message", id: Number(flight) });
      else if (from !== undefined && to !== undefined) select({ kind: "link", from, to });
      else {
        select(null);
        choose([]);
      }
    });
    // The arrow keys go through the nodes first, then the links, then the messages.
    enableRovingTabindex(this.#svg, "[data-node], [data-link], [data-flight]", (element) => {
      this.#focused = element.getAttribute("data-node");
    });
  }
}

function focusedFlight(): SVGElement | null {
  const { activeElement: active } = document;
  return active instanceof SVGElement && active.matches("[data-flight]") ? active : null;
}

function groupsOf({ facts }: PanelPicture): readonly (readonly NodeId[])[] {
  return facts.sides.map(({ nodes }) => nodes);
}
