import type { LogTableRow } from "../model.ts";
import { blameCertaintyOf } from "../../cluster/shown-diagnosis.ts";
import {
  isStaleLeader,
  isTermKnown,
  maxLabelledNodes,
  nodeLabel,
  nodeNameLookup,
  shortTermOf,
  shownRoleText,
} from "../../cluster/node-status.ts";
import { termColour } from "../../../frame/view/index.ts";
import { shortNames } from "../../cluster/short-names.ts";
import { fonts } from "../../drawing/fonts.ts";
import { BlameMark } from "../../drawing/view/blame-mark.ts";
import { crown, NodeIcon } from "../../drawing/view/shapes.ts";
import { setAttributes, setText, setVisible, svg } from "../../drawing/view/svg.ts";
import { cutToFit, textWidth } from "../../drawing/view/text-size.ts";
import { gridMargin, type LogTableContext } from "./context.ts";

type LabelContext = Pick<LogTableContext, "model" | "picture" | "room">;

const [signWidth, crownWidth] = [19, 9];
const gap = 6;
const maxNameWidth = 76;

/** The beginning of a row: the node's name. Without a ring, also its role and term. */
export class RowLabel {
  readonly element = svg("g", { role: "button", tabindex: "-1" });
  /** The whole text of the label, for screen readers and for the tooltip. */
  readonly #title = svg("title");
  readonly #area = svg("rect", { class: "head-area", x: gridMargin - 6, rx: 4 });
  readonly #sign = new NodeIcon(7);
  readonly #crown = svg("path", { d: crown });
  readonly #name = svg("text", { class: "row-name", "aria-hidden": "true" });
  readonly #strike = svg("path", { class: "row-strike" });
  readonly #status = svg("text", { class: "row-term", "aria-hidden": "true" });
  readonly #blame = new BlameMark(this.element, 6);

  constructor() {
    this.element.append(
      this.#title,
      this.#area,
      this.#sign.element,
      this.#crown,
      this.#name,
      this.#strike,
      this.#status,
    );
  }

  draw(row: LogTableRow, context: LogTableContext): void {
    const { shape, left, picture, selection } = context;
    const { node, nodes } = row;
    const middle = shape.cell / 2;
    const look = { role: node.role, isDown: node.life !== "running", term: node.currentTerm };
    this.#sign.draw({ ...look, logged: node.logged, isStale: isStaleLeader(node, picture) });
    const nameLeft = nameLeftOf(context);
    const hasSign = nameLeft === gridMargin + signWidth;
    setVisible(this.#sign.element, hasSign);
    setVisible(this.#crown, !hasSign && !look.isDown && look.role === "leader");
    setAttributes(this.#crown, { transform: `translate(${gridMargin + 1} ${middle})` });
    this.#crown.style.fill = termColour(look.term);
    const scale = shape.cell >= 18 ? 1 : 0.85;
    this.#sign.element.style.transform = `translate(${gridMargin + 7}px, ${middle}px) scale(${scale})`;
    this.#blame.draw(
      nodes.length === 1 ? blameCertaintyOf(node.id, picture) : undefined,
      25,
      middle - 6,
    );
    const name = rowName(row, context);
    setText(this.#name, name);
    setAttributes(this.#name, { x: nameLeft, y: middle + 4 });
    const isStruck = look.isDown && nodes.length === 1;
    setAttributes(this.#strike, {
      d: isStruck ? `M${nameLeft - 1} ${middle}h${textWidth(name, fonts.boldLabel) + 2}` : "",
    });
    setText(this.#status, statusText(row, context));
    setAttributes(this.#status, {
      x: nameLeft + textWidth(name, fonts.boldLabel) + gap,
      y: middle + 4,
    });
    setAttributes(this.#area, { width: left - gridMargin + 5, height: shape.cell });
    const isSelected = selection?.kind === "node" && nodes.some(({ id }) => id === selection.node);
    setAttributes(this.element, {
      class: `row-label${isSelected ? " is-selected" : ""}`,
      "data-node": node.id,
      "data-vscode-context": JSON.stringify({
        webviewSection: "node",
        node: node.id,
        nodeState: node.life,
        preventDefaultContextMenuItems: true,
      }),
    });
    setText(this.#title, labelTitle(row, context));
  }
}

/** Where the longest label ends. The captions above and below the labels need some room, too. */
export function labelsEnd(context: LabelContext): number {
  const widths = context.model.rows.map((row) => {
    const status = statusText(row, context);
    const statusWidth = status === "" ? 0 : gap + textWidth(status, fonts.caption);
    return textWidth(rowName(row, context), fonts.boldLabel) + statusWidth;
  });
  return Math.ceil(nameLeftOf(context) + Math.max(42, ...widths) + gap);
}

/** The sign of the role stands before the name if no ring shows it, and with Details. Otherwise only a crown does. */
function nameLeftOf(context: LabelContext): number {
  return (
    gridMargin + (isOnRing(context) && context.room.showsDetails !== true ? crownWidth : signWidth)
  );
}

/** The ring of a large cluster has no room for words. */
function isOnRing({ room, picture }: LabelContext): boolean {
  return room.hasRing === true && picture.nodes.length <= maxLabelledNodes;
}

/** A long name is cut down to the part that differs, unless there are no entries beside it. */
function rowName({ node, nodes }: LogTableRow, { model, picture }: LabelContext): string {
  if (nodes.length > 1) {
    return node.life === "running" ? `${nodes.length} followers` : `${nodes.length} down`;
  }
  const name = nodeNameLookup(picture)(node.id);
  if (model.last === 0 || textWidth(name, fonts.boldLabel) <= maxNameWidth) return name;
  const short = shortNames(picture.members.map((member) => member.name));
  return cutToFit(short.get(name) ?? name, maxNameWidth, fonts.boldLabel);
}

function statusText({ node, nodes }: LogTableRow, context: LabelContext): string {
  const { model, picture, room } = context;
  if (isOnRing(context) || nodes.some(({ currentTerm }) => currentTerm !== node.currentTerm))
    return "";
  if (room.isNarrow && model.last > 0) return shortTermOf(node);
  const term = isTermKnown(node) ? `term ${node.currentTerm}` : shortTermOf(node);
  // A report may be made from files, which do not give the roles.
  if (room.isPaper === true && !model.isLogged) return term;
  // The name of a group has the role, and the note after the entries says that a node is down.
  if (nodes.length > 1 || (node.life !== "running" && !model.isLogged)) return term;
  // The number of votes would push all columns aside in each election.
  const isCandidate = node.role === "candidate" && !model.isLogged;
  return `${isCandidate ? "candidate" : shownRoleText(node, picture)}, ${term}`;
}

function labelTitle({ node, nodes, commitIndex }: LogTableRow, { picture }: LabelContext): string {
  if (nodes.length === 1) return nodeLabel(node, picture);
  const nameOf = nodeNameLookup(picture);
  return `${nodes.map(({ id }) => nameOf(id)).join(", ")}, ${shownRoleText(node, picture)}, term ${node.currentTerm}, log up to ${node.lastLogIndex}, committed up to ${commitIndex}`;
}
