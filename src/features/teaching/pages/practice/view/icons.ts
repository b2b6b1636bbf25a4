import { html, type TemplateResult } from "lit";
import {
  LogCellView,
  NodeIcon,
  termColour,
  type NodeLook,
} from "../../../../../views/panel/view/index.ts";
import type { BoardEntry, BoardNode } from "../board.ts";

// The signs of the cluster panel for nodes and entries, in larger sizes.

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

interface EntrySize {
  readonly width: number;
  readonly height: number;
  /** The entry is wide enough to show its command. */
  readonly hasCommand: boolean;
}

/** An entry is filled if it is committed, dashed if it is not, and tinted if the board does not tell. */
export function entryIconView(
  { term, text }: BoardEntry,
  isCommitted: boolean | null,
  { width, height, hasCommand }: EntrySize,
  tip = "",
): TemplateResult {
  const mark = new LogCellView();
  const kind = isCommitted === null ? "onDisk" : isCommitted ? "committed" : "uncommitted";
  // Puzzles are about terms, so a term without a command gets the large letters.
  const [prefix, command] = hasCommand && text !== "" ? [`t${term}`, text] : ["", String(term)];
  mark.draw({ kind, term, prefix, command, width, height });
  mark.label(tip);
  for (const name of ["role", "tabindex"]) mark.element.removeAttribute(name);
  return html`<svg class="entry-sign" viewBox=${`0 0 ${width} ${height}`} aria-hidden="true">
    ${mark.element}
  </svg>`;
}

/** For the property `style`. The page's security policy forbids the attribute. */
export function termStyle(term: number): string {
  return `--term: ${termColour(term)}`;
}
