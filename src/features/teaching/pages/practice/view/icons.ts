import { html, type TemplateResult } from "lit";
import { messageFigure } from "../../../../../views/panel/drawing/view/index.ts";
import {
  entryFigure,
  NodeIcon,
  termColour,
  type CellLook,
  type NodeLook,
} from "../../../../../views/panel/view/index.ts";
import type { BoardMessage, BoardNode } from "../board.ts";

// The signs of the cluster panel for nodes, messages and entries, in larger sizes.

/** A leader keeps its crown until it steps down, because two leaders at once are what puzzles are about. */
export function lookOfNode({ role, isUp, currentTerm }: BoardNode): NodeLook {
  return { role: role ?? "follower", isDown: !isUp, isStale: false, term: currentTerm ?? 0 };
}

export function nodeIconView(node: BoardNode): TemplateResult {
  const sign = new NodeIcon(8);
  sign.draw(lookOfNode(node));
  return html`<svg class="node-sign" viewBox="-11 -11 22 22" aria-hidden="true">
    ${sign.element}
  </svg>`;
}

export function messageIconView(message: BoardMessage): TemplateResult {
  return html`<svg
    class="message-sign"
    viewBox="-10 -10 21 20"
    .style=${termStyle(message.term)}
    aria-hidden="true"
  >
    ${messageFigure(message)}
  </svg>`;
}

/** An entry is filled if it is committed, dashed if it is not, and outlined if the board does not tell. */
export function entryIconView(
  look: Omit<CellLook, "kind">,
  isCommitted: boolean | null,
  tip = "",
): TemplateResult {
  const kind = isCommitted === null ? "onDisk" : isCommitted ? "committed" : "uncommitted";
  return html`<svg
    class="entry-sign"
    viewBox=${`0 0 ${look.width} ${look.height}`}
    aria-hidden="true"
  >
    ${entryFigure({ ...look, kind }, tip)}
  </svg>`;
}

/** For the property `style`. The page's security policy forbids the attribute. */
export function termStyle(term: number): string {
  return `--term: ${termColour(term)}`;
}
