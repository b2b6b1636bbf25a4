import type { LogTableColumns } from "../columns.ts";
import type { LogTableCell, LogTableModel, LogTableRow } from "../model.ts";
import type { LogTableShape } from "../shape.ts";
import {
  isStaleLeader,
  nodeLabel,
  shortTermOf,
  shownRoleText,
  timerOf,
} from "../../cluster/node-look.ts";
import { isOfOwnNodes, type Picture } from "../../protocol/protocol.ts";
import { missingLogText, loggedIndexes } from "../../cluster/logged-node.ts";
import { blameOf } from "../../cluster/failure.ts";
import { BlameMark } from "../../drawing/view/blame-mark.ts";
import { shortNames } from "../../cluster/short-names.ts";
import type { Say } from "../../../wording/index.ts";
import { CellMark } from "./cell.ts";
import { NodeSign } from "../../drawing/view/shapes.ts";
import { move, Pool, setText, set, show, svg, termColour } from "../../drawing/view/svg.ts";
import { cutToFit, textSize, textWidth } from "../../drawing/view/text-size.ts";

export interface RowScene {
  readonly model: LogTableModel;
  readonly shape: LogTableShape;
  readonly picture: Picture;
  readonly columns: LogTableColumns;
  readonly nameOf: (id: string) => string;
  readonly say: Say;
  /** True if this change committed the entry at a place of the row. */
  readonly isCommittedNow: (row: LogTableRow, at: number) => boolean;
  readonly selected: string | null;
}

/** The font sizes of the name and of the term beside it. */
type Sizes = readonly [name: number, term: number];

/** The first sizes that fit between the sign of the node and its first entry are used. */
const rowSizes = [
  [13, 11],
  [12, 11],
  [11, 9.5],
] as const satisfies readonly Sizes[];
const groupSizes = [[12, 10]] as const satisfies readonly Sizes[];
const smallSizes = [[11, 9.5]] as const satisfies readonly Sizes[];

/**
 * One node's log: its label, its entries, its commitIndex, and the leader's nextIndex and
 * matchIndex for it.
 */
export class RowMark {
  readonly element = svg("g");
  readonly #wash = svg("rect", { class: "row-wash", rx: 3 });
  readonly #label = svg("g", { class: "row-label", role: "button", tabindex: "-1" });
  /** The whole text of the label, for screen readers and for the tooltip. */
  readonly #title = svg("title");
  readonly #area = svg("rect", { class: "head-area", rx: 2 });
  readonly #sign = new NodeSign(7);
  readonly #name = svg("text", { class: "row-name", "aria-hidden": "true" });
  readonly #term = svg("text", { class: "row-term mono", "aria-hidden": "true" });
  readonly #note = svg("text", { class: "row-note", "aria-hidden": "true" });
  readonly #track = svg("rect", { class: "bar-track", rx: 1.5, height: 3 });
  readonly #timer = svg("rect", { class: "bar-timer", rx: 1.5, height: 3 });
  readonly #commitBack = svg("path", { class: "commit-back" });
  readonly #commit = svg("path", { class: "commit" });
  readonly #match = svg("circle");
  readonly #next = svg("path", { class: "next" });
  readonly #blame = new BlameMark(this.element, 6);
  readonly #cells: Pool<number, CellMark>;

  constructor() {
    const cells = svg("g");
    this.#cells = new Pool(cells, () => new CellMark());
    this.#label.append(
      this.#title,
      this.#area,
      this.#sign.element,
      this.#name,
      this.#term,
      this.#note,
    );
    this.#label.append(this.#track, this.#timer);
    this.element.append(this.#wash, this.#label, cells);
    this.element.append(this.#commitBack, this.#commit, this.#match, this.#next);
  }

  /** The cell at a place of the window. */
  cell(at: number): CellMark | undefined {
    return this.#cells.get(at);
  }

  get label(): SVGGElement {
    return this.#label;
  }

  draw(row: LogTableRow, scene: RowScene): void {
    const { shape, columns, model, isCommittedNow } = scene;
    const isLeading = row.node.id === model.leader?.id;
    const isDown = row.node.life !== "running";
    const missing = row.node.logged?.isHearsay === true ? " is-without-log" : "";
    const blame = row.nodes.length === 1 ? blameOf(row.node.id, scene.picture) : undefined;
    set(this.element, {
      class: `log-table-row${isLeading ? " is-leading" : ""}${isDown ? " is-down" : ""}${missing}`,
    });
    this.#blame.draw(blame, shape.cell < 17 ? 22 : 25, shape.cell / 2 - 6);
    // If there is a lane below the cells, the background covers this lane, but not the lane of the
    // row above.
    const over = hasLane(shape) ? 3 : (shape.row - shape.cell - 1) / 2;
    const labelEnd = this.#drawLabel(row, scene);
    set(this.#wash, {
      x: 4,
      y: -over,
      width: Math.max((columns.lefts.at(-1) ?? 0) + shape.least - 2, labelEnd),
      height: hasLane(shape) ? shape.row : shape.row - 1,
    });
    // If the page was narrow before, the bar of the timer is still there.
    show(this.#track, false);
    show(this.#timer, false);
    const places = row.cells.map((cell, at): readonly [number, Place] => [at, { at, cell }]);
    this.#cells.draw(places, (mark, { at, cell }) => {
      const width = columns.widths[at] ?? shape.least;
      const hasCommand = columns.hasCommand[at] === true;
      mark.draw(cell, { width, height: shape.cell, hasCommand }, isCommittedNow(row, at));
      move(mark.element, columns.lefts[at] ?? 0, 0);
    });
    this.#drawCommit(row, scene);
    this.#drawBeliefs(row, scene);
  }

  /**
   * Draws what depends only on time: the bar of the timer. Only a narrow page has it, because it
   * has no ring.
   */
  tick({ node, nodes }: LogTableRow, { shape, picture }: RowScene, time: number): void {
    const hasBar = shape.density === "narrow" && shape.row > 30 && nodes.length === 1;
    const timer = hasBar ? timerOf(node, picture, time) : null;
    show(this.#track, timer !== null);
    show(this.#timer, timer !== null);
    if (timer === null) return;
    set(this.#track, { x: 12, y: shape.cell + 2, width: 56 });
    set(this.#timer, { x: 12, y: shape.cell + 2, width: 56 * timer.part });
    set(this.#timer, { class: `bar-timer${node.role === "leader" ? " is-leader" : ""}` });
    this.#timer.style.setProperty("--term", termColour(node.currentTerm));
  }

  /** Returns where the label ends. */
  #drawLabel(row: LogTableRow, scene: RowScene): number {
    const { shape, model, picture, selected } = scene;
    const { node, nodes } = row;
    const look = { role: node.role, isDown: node.life !== "running", term: node.currentTerm };
    this.#sign.draw({ ...look, logged: node.logged, isStale: isStaleLeader(node, picture) });
    const scale = shape.cell >= 20 ? 1 : shape.cell >= 17 ? 0.8 : 0.68;
    this.#sign.element.style.transform = `translate(18px, ${shape.cell / 2}px) scale(${scale})`;
    const wordsEnd = this.#drawWords(row, scene) + 4;
    const end = Math.max(model.columns.length === 0 ? wordsEnd : 0, shape.left - 1);
    set(this.#area, { x: 6, y: -3, width: end - 6, height: shape.row - 4 });
    set(this.#label, {
      class: `row-label${nodes.some(({ id }) => id === selected) ? " is-selected" : ""}`,
      "data-node": node.id,
      "data-vscode-context": JSON.stringify({
        webviewSection: "node",
        node: node.id,
        nodeState: node.life,
        preventDefaultContextMenuItems: true,
      }),
    });
    setText(this.#title, labelTitle(row, scene));
    return end;
  }

  /** Returns where the words end. */
  #drawWords(row: LogTableRow, scene: RowScene): number {
    const { shape, say } = scene;
    const middle = shape.cell / 2;
    const isSmall = shape.cell < 17;
    const isGroup = row.nodes.length > 1;
    const x = isSmall ? 28 : 33;
    const name = isGroup ? groupName(row, say) : rowName(row, scene, shape.left - x);
    const wanted = labelTerm(row, scene);
    const endIn = ([ofName, ofTerm]: Sizes): number =>
      x + textWidth(name, `600 ${ofName}px`) + 6 + textWidth(wanted, `${ofTerm}px mono`);
    const sizes = isSmall ? smallSizes : isGroup ? groupSizes : rowSizes;
    const fitting = sizes.find((each) => endIn(each) <= shape.left);
    const [nameSize, termSize] = fitting ?? sizes.at(-1) ?? groupSizes[0];
    // A term that would cover the entries is left out. The title of the row has it, too.
    const isCovering = fitting === undefined && !isGroup && scene.model.columns.length > 0;
    const term = isCovering ? "" : wanted;
    setText(this.#name, name);
    set(this.#name, { x, y: middle + 4 });
    textSize(this.#name, nameSize);
    setText(this.#term, term);
    const termStart = x + textWidth(name, `600 ${nameSize}px`) + 6;
    set(this.#term, { x: termStart, y: middle + 4 });
    textSize(this.#term, termSize);
    const hasNote = !isSmall && !isGroup && shape.row > 30;
    const note = hasNote ? noteOf(row, scene) : "";
    setText(this.#note, note);
    set(this.#note, {
      x: shape.density === "narrow" && row.node.logged === undefined ? 12 : 33,
      y: middle + 17,
    });
    const termEnd = termStart + textWidth(term, `${termSize}px mono`);
    return Math.max(termEnd, x + textWidth(note, "10px"));
  }

  #drawCommit(
    { node, commitIndex, cells }: LogTableRow,
    { shape, columns, model }: RowScene,
  ): void {
    const at = commitIndex + 1 - model.first;
    const isShown = node.life === "running" && commitIndex > 0 && at >= 0 && at <= cells.length;
    const over = shape.cell < 20 ? 1.5 : 3;
    const x = columns.lefts[at] ?? 0;
    const d = isShown ? `M${x.toFixed(1)} ${-over}v${shape.cell + 2 * over}` : "";
    set(this.#commitBack, { d });
    set(this.#commit, { d });
  }

  #drawBeliefs({ nextIndex, matchIndex, cells }: LogTableRow, scene: RowScene): void {
    const { shape, columns, model } = scene;
    this.element.style.setProperty("--leader", termColour(model.leader?.currentTerm ?? 0));
    const placeOf = (index: number) => {
      const at = index - model.first;
      return (columns.lefts[at] ?? 0) + (columns.widths[at] ?? 0) / 2;
    };
    const isInside = (index: number) =>
      index >= model.first && index <= model.first + cells.length && index <= model.last + 1;
    const isLaned = hasLane(shape);
    const y = isLaned ? shape.cell + (shape.density === "narrow" ? 5.5 : 7) : shape.cell - 2;
    // Low rows show nextIndex only for nodes that lag behind. Otherwise all rows would show the
    // same sign.
    const isTold = isLaned || (matchIndex !== null && matchIndex < model.last - 2);
    const isEdge = matchIndex !== null && matchIndex < model.first;
    const hasMatch = matchIndex !== null && isLaned && (isEdge || isInside(matchIndex));
    set(this.#match, {
      class: `match${isEdge ? " is-none" : ""}`,
      cx: isEdge || matchIndex === null ? shape.left - 5 : placeOf(matchIndex),
      cy: y,
      r: hasMatch ? (isEdge ? 3 : 3.4) : 0,
    });
    const hasNext = nextIndex !== null && isTold && isInside(nextIndex);
    const x = placeOf(nextIndex ?? 0);
    const d = isLaned ? `M${x} ${y - 4}l4.3 7.4h-8.6z` : `M${x} ${y - 2}l3.5 5.5h-7z`;
    set(this.#next, { d: hasNext ? d : "" });
  }
}

/** True if there is a lane below the cells for matchIndex and nextIndex. */
function hasLane({ row, cell }: LogTableShape): boolean {
  return row - cell > 10;
}

interface Place {
  readonly at: number;
  readonly cell: LogTableCell;
}

function labelTitle(
  { node, nodes, commitIndex }: LogTableRow,
  { picture, nameOf, say }: RowScene,
): string {
  if (nodes.length === 1) return nodeLabel(node, picture, say);
  return say(
    "{0}, {1}, term {2}, log up to {3}, committed up to {4}",
    nodes.map(({ id }) => nameOf(id)).join(", "),
    shownRoleText(node, picture, say),
    node.currentTerm,
    node.lastLogIndex,
    commitIndex,
  );
}

/** The name of the row's node. If it would cover the entries, the short name. */
function rowName(
  { node }: LogTableRow,
  { nameOf, model, picture }: RowScene,
  room: number,
): string {
  const [name, font] = [nameOf(node.id), "600 12px"];
  if (model.columns.length === 0 || textWidth(name, font) <= room) return name;
  const short = shortNames(picture.members.map((member) => member.name));
  return cutToFit(short.get(name) ?? name, room, font);
}

function groupName({ node, nodes }: LogTableRow, say: Say): string {
  return node.life === "running"
    ? say("{0} followers", nodes.length)
    : say("{0} down", nodes.length);
}

function labelTerm({ node, nodes }: LogTableRow, { shape, model, picture, say }: RowScene): string {
  // Without entries, the row has room for all that the lines of a played log say.
  if (node.logged !== undefined && model.columns.length === 0) {
    const hasNote = shape.row > 30;
    const role = `${shortTermOf(node)} ${shownRoleText(node, picture, say)}`;
    const missing = node.logged.isHearsay ? [missingLogText(say)] : [];
    return [role, ...(hasNote ? [] : [...missing, ...loggedIndexes(node.logged, say)])].join(" · ");
  }
  const lengths = nodes.map(({ lastLogIndex }) => lastLogIndex);
  const [least, most] = [Math.min(...lengths), Math.max(...lengths)];
  if (nodes.length > 1 && shape.density === "narrow") return "";
  if (nodes.length > 1) return say("up to {0}", least === most ? most : `${least}–${most}`);
  if (shape.density === "grouped")
    return `${shownRoleText(node, picture, say)} ${shortTermOf(node)}`;
  return shape.density === "compact" ? "" : shortTermOf(node);
}

/** The second line of a label. */
function noteOf(
  { node, commitIndex }: LogTableRow,
  { shape, model, picture, say }: RowScene,
): string {
  const isNarrow = shape.density === "narrow";
  if (node.logged !== undefined) {
    const missing = node.logged.isHearsay ? [missingLogText(say)] : [];
    const indexes = loggedIndexes(node.logged, say);
    // Beside entries there is room for one of these.
    return (
      model.columns.length === 0 ? [...missing, ...indexes] : [...indexes, ...missing].slice(-1)
    ).join(" · ");
  }
  if (node.life === "failed") return say("failed");
  if (node.life === "crashed")
    return isOfOwnNodes(picture.source) ? say("last seen") : say("on disk");
  // A narrow page shows the timer there.
  return !isNarrow && commitIndex < model.commitIndex ? say("commit {0}", commitIndex) : "";
}
