import { unreachable } from "../../../../raft/index.ts";
import { nodeNameLookup } from "../../cluster/node-status.ts";
import { fonts } from "../../drawing/fonts.ts";
import { checkMarkPath } from "../../drawing/view/shapes.ts";
import { move, svg } from "../../drawing/view/svg.ts";
import { cutToFit, textWidth } from "../../drawing/view/text-size.ts";
import { cellWidth, shortTermText } from "../../log-table/columns.ts";
import type { CellLook } from "../../log-table/view/cell.ts";
import { entryFigure } from "../../log-table/view/entry-figure.ts";
import type { PanelPicture } from "../../protocol/protocol.ts";
import type { NodeBadge } from "../node-badge.ts";
import { badgeHeight } from "../ring-layout.ts";

const [boxSide, boxGap] = [13, 3];

/** A badge whose upper edge has its middle at the origin. */
export interface BadgeFigure {
  readonly parts: readonly SVGElement[];
  readonly width: number;
}

export function badgeFigure(
  badge: NodeBadge,
  maxWidth: number,
  picture: PanelPicture,
): BadgeFigure {
  switch (badge.kind) {
    case "votes":
      return voteBoxes(badge.granted, badge.needed);
    case "vote":
      return pill(
        cutToFit(`for ${nodeNameLookup(picture)(badge.candidate)}`, maxWidth, fonts.caption),
      );
    case "entry": {
      const { status, knowsCommit } = badge;
      const kind =
        status === "committed" ? status : status === "unknown" ? "onDisk" : "uncommitted";
      const isDoomed = status === "doomed";
      const prefix = knowsCommit ? "✓" : isDoomed ? termIfResent(badge, picture) : "";
      return cell({ ...badge, kind, isDoomed, prefix }, maxWidth);
    }
    case "deleted": {
      const prefix = termIfResent(badge, picture);
      const { parts, width } = cell(
        { ...badge, kind: "uncommitted", isDoomed: true, prefix },
        maxWidth,
      );
      const d = `M${6 - width / 2} ${badgeHeight / 2}H${width / 2 - 6}`;
      return { parts: [...parts, svg("path", { class: "badge-strike", d })], width };
    }
    default:
      return unreachable(badge);
  }
}

/** A client may have sent a lost command again, and that entry may be committed. The term tells them apart. */
function termIfResent(
  { command, term }: Pick<CellLook, "command" | "term">,
  { logTable }: PanelPicture,
): string {
  const isResent = Object.values(logTable.newest ?? {}).some(
    (other) => other.command === command && other.term !== term,
  );
  return isResent ? shortTermText(term) : "";
}

function cell(look: Omit<CellLook, "width" | "height">, maxWidth: number): BadgeFigure {
  const width = Math.min(maxWidth, Math.ceil(cellWidth(look.prefix, look.command, textWidth)));
  const figure = entryFigure({ ...look, width, height: badgeHeight });
  move(figure, -width / 2, 0);
  return { parts: [figure], width };
}

function pill(text: string): BadgeFigure {
  const width = textWidth(text, fonts.caption) + 12;
  const box = svg("rect", { x: -width / 2, y: 1, width, height: badgeHeight - 2, rx: 8.5 });
  const label = svg("text", { y: 13.5, "text-anchor": "middle" }, text);
  return { parts: [svg("g", { class: "pill" }, box, label)], width };
}

/** A box for each vote that is needed, as on a ballot paper. Dots would look like heartbeats. */
function voteBoxes(granted: number, needed: number): BadgeFigure {
  const width = needed * (boxSide + boxGap) - boxGap;
  const parts = Array.from({ length: needed }, (_, at) => {
    const [x, y] = [at * (boxSide + boxGap) - width / 2, 3];
    const look = at < granted ? "vote-box is-granted" : "vote-box";
    const box = svg("rect", { class: look, x, y, width: boxSide, height: boxSide, rx: 2 });
    const transform = `translate(${x + boxSide / 2} ${y + boxSide / 2})`;
    return at < granted
      ? [box, svg("path", { class: "vote-tick", d: checkMarkPath, transform })]
      : [box];
  });
  return { parts: parts.flat(), width };
}
