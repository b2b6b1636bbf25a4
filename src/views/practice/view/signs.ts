import { html, svg, type TemplateResult } from "lit";
import {
  CellMark,
  flightShape,
  flightSign,
  NodeSign,
  termColour,
  type CellSize,
  type NodeLook,
} from "../../panel/view/index.ts";
import type { Board, BoardEntry, BoardMessage, BoardNode } from "../board.ts";

// The signs of the cluster panel for nodes, messages and entries, in larger sizes.

export function lookOfNode({ role, isUp, currentTerm }: BoardNode, { nodes }: Board): NodeLook {
  const term = currentTerm ?? 0;
  const isStale =
    role === "leader" && nodes.some((other) => other.isUp && (other.currentTerm ?? 0) > term);
  return { role: role ?? "follower", isDown: !isUp, isStale, term };
}

export function nodeSignView(node: BoardNode, board: Board): TemplateResult {
  const sign = new NodeSign(8);
  sign.draw(lookOfNode(node, board));
  return html`<svg class="node-sign" viewBox="-11 -11 22 22" aria-hidden="true">
    ${sign.element}
  </svg>`;
}

/** A message around the origin. It points in its direction, and the sign in it stands upright. */
export function messageSignView(message: BoardMessage, degrees: number): TemplateResult {
  const isReply = message.success !== null;
  return svg`<g class=${`flight${isReply ? " is-reply" : ""}`} .style=${termStyle(message.term)}>
    <g transform="scale(1.25)">
      <path class="flight-shape" d=${flightShape(message, 7.2)} transform=${`rotate(${degrees})`} />
      <path class=${`flight-sign${isReply ? "" : " is-inside"}`} d=${flightSign(message)} />
    </g>
  </g>`;
}

/** An entry is solid if it is committed, striped if it is not, and tinted if the board does not tell. */
export function entrySignView(
  { term, text }: BoardEntry,
  isCommitted: boolean | null,
  size: CellSize,
  tip = "",
): TemplateResult {
  const mark = new CellMark();
  const kind = isCommitted === null ? "onDisk" : isCommitted ? "committed" : "uncommitted";
  mark.draw(
    { kind, term, command: text, isApplied: false, isSaved: true, isBroken: false },
    size,
    false,
  );
  mark.label(tip);
  for (const name of ["role", "tabindex"]) mark.element.removeAttribute(name);
  return html`<svg
    class="entry-sign"
    viewBox=${`0 0 ${size.width} ${size.height}`}
    aria-hidden="true"
  >
    ${mark.element}
  </svg>`;
}

/** For the property `style`. The page's security policy forbids the attribute. */
export function termStyle(term: number): string {
  return `--term: ${termColour(term)}`;
}
