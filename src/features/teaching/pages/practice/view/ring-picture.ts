import { html, nothing, svg, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import {
  figureRadius,
  messageFigure,
  nodeFigure,
} from "../../../../../views/panel/drawing/view/index.ts";
import { nodeClasses } from "../../../../../views/panel/view/index.ts";
import type { BoardMessage, BoardNode, BoardSpot } from "../board.ts";
import { formatBoardRole, formatRoleAndTerm, formatVoters, formatVotes } from "../node-labels.ts";
import type { Xy } from "../geometry.ts";
import { ringPlan, type NodeSideContent, type RingPlan } from "../ring-plan.ts";
import { hasSpot, spotKey } from "../spots.ts";
import { tokenRadius, tokenStackOffset } from "../token-positions.ts";
import { isDelivery, sendMove, moveButtons, offersAt } from "./controls.ts";
import type { PracticeViewContext } from "./context.ts";
import { messageClasses, type PlayState } from "./play-state.ts";
import { lookOfNode, termStyle } from "./icons.ts";

/**
 * The nodes in a ring, with the waiting messages on their links. The rows of the logs and the list of
 * messages say the same in words, so screen readers skip the picture.
 */
export function ringPicture(
  play: PlayState,
  beside: NodeSideContent,
  context: PracticeViewContext,
): TemplateResult {
  const { board } = play.frame;
  const weightOf = ({ key, isDelivered }: BoardMessage) =>
    hasSpot(play.frame.marked, { kind: "message", key }) ? 2 : isDelivered ? 0 : 1;
  const messages = board.messages.toSorted((one, other) => weightOf(one) - weightOf(other));
  const plan = ringPlan({ ...board, messages }, { ...context.ring, beside });
  const positions = [...plan.nodes.values()];
  const links = positions.flatMap((from, at) =>
    positions.slice(at + 1).map((to) => `M${from.x} ${from.y}L${to.x} ${to.y}`),
  );
  return html`<div class="ring-room">
    <svg aria-hidden="true">
      <path class="links" d=${links.join("")} />
      ${repeat(
        board.messages,
        ({ key }) => key,
        (message) => arrowView(message, play, plan),
      )}
      ${board.nodes.map((node) => nodeView(node, play, plan))}
      ${repeat(
        board.messages,
        ({ key }) => key,
        (message) => tokenView(message, play, plan, context),
      )}
      <g class="gliding"></g>
    </svg>
    ${
      beside !== "nothing"
        ? html`<ul data-group data-name="nodes" tabindex="-1" aria-label="Nodes">
            ${board.nodes.map((node) => besideView(node, play, plan, beside, context))}
          </ul>`
        : nothing
    }
  </div>`;
}

function nodeView(node: BoardNode, { frame }: PlayState, plan: RingPlan): TemplateResult {
  const { x, y } = plan.nodes.get(node.id) ?? plan.centre;
  const look = lookOfNode(node);
  const spot: BoardSpot = { kind: "node", node: node.id };
  return svg`<g class=${`${nodeClasses(look)}${hasSpot(frame.marked, spot) ? " is-marked" : ""}`} data-spot=${spotKey(spot)} .style=${termStyle(look.term)} transform=${`translate(${x} ${y})`}>
    <g transform=${`scale(${plan.radius / figureRadius})`}>
      <circle class="halo" r=${figureRadius * 1.3} />
      ${nodeFigure(look, node.name, node.currentTerm === null ? "" : `term ${node.currentTerm}`)}
    </g>
  </g>`;
}

/** What a node has on its outer side. */
function besideView(
  node: BoardNode,
  play: PlayState,
  plan: RingPlan,
  beside: NodeSideContent,
  context: PracticeViewContext,
): TemplateResult {
  const { frame } = play;
  const spot: BoardSpot = { kind: "node", node: node.id };
  const { side, style } = positionBeside(node, plan, context.ring.width);
  const voters = formatVoters(node, frame.board);
  const state = html`<p class="standing" aria-hidden="true">${formatBoardRole(node)}</p>
    <p class="vote" title=${voters}>
      ${formatVotes(node, frame.board) || (play.isFilm ? "" : "has not voted")}
      <span class="visually-hidden">${voters}</span>
    </p>`;
  return html`<li
    class=${`beside is-${side}`}
    .style=${style}
    data-line
    data-name=${spotKey(spot)}
    data-spot=${spotKey(spot)}
    tabindex="-1"
  >
    <span class="visually-hidden">${node.name}: ${formatRoleAndTerm(node)}</span>
    ${beside === "stateAndMoves" ? state : nothing} ${moveButtons(play, spot, context)}
  </li>`;
}

function positionBeside({ id }: BoardNode, plan: RingPlan, width: number) {
  const { centre, radius } = plan;
  const room = plan.buttons.get(id);
  if (room !== undefined) {
    const style = `left: ${room.x}px; top: ${room.y}px; width: ${room.width}px; height: ${room.height}px`;
    return { side: room.side, style };
  }
  const { x, y } = plan.nodes.get(id) ?? centre;
  const away = radius * 1.3 + 5;
  const isLeft = x < centre.x - 1;
  const isTop = !isLeft && x < centre.x + 1 && y <= centre.y;
  if (isTop) return { side: "top", style: `left: ${x + away}px; right: 0; top: ${y - 26}px` };
  return isLeft
    ? { side: "left", style: `left: 0; right: ${width - x + away}px; top: ${y - 30}px` }
    : { side: "right", style: `left: ${x + away}px; right: 0; top: ${y - 30}px` };
}

function arrowView(
  message: BoardMessage,
  play: PlayState,
  { arrows, inFront }: RingPlan,
): TemplateResult | typeof nothing {
  const arrow = arrows.get(message.key);
  if (arrow === undefined) return nothing;
  const { from, to, degrees } = arrow;
  return svg`<g
    class=${`way ${messageClasses(message, play)}${inFront.has(message.key) ? "" : " is-behind"}${inFront.size > 6 ? " is-one-of-many" : ""}`}
    data-spot=${spotKey({ kind: "message", key: message.key })}
    .style=${termStyle(message.term)}
  >
    <path class="flight-way" d=${`M${from.x} ${from.y}L${to.x} ${to.y}`} />
    <path class="way-head" d="M1 0l-10 -5v10z" transform=${`translate(${to.x} ${to.y}) rotate(${degrees})`} />
  </g>`;
}

function tokenView(
  message: BoardMessage,
  play: PlayState,
  plan: RingPlan,
  context: PracticeViewContext,
): TemplateResult | typeof nothing {
  const [token, arrow] = [plan.tokens.get(message.key), plan.arrows.get(message.key)];
  if (token === undefined || arrow === undefined) return nothing;
  const spot: BoardSpot = { kind: "message", key: message.key };
  const delivery = offersAt(play.offers, spot).find(isDelivery);
  const placed = ({ x, y }: Xy) => `translate(${x}px, ${y}px) scale(${plan.scale})`;
  const figure = messageFigure(message);
  const others = token.others === 0 ? [] : [`The list has ${token.others} more on this link.`];
  return svg`<g
    class=${`token ${messageClasses(message, play)}${delivery === undefined ? "" : " is-offered"}`}
    data-spot=${spotKey(spot)}
    data-goal=${placed(arrow.to)}
    .style=${`${termStyle(message.term)}; transform: ${placed(token.at)}`}
    @click=${delivery === undefined ? nothing : () => sendMove(delivery, context)}
  >
    <title>${[delivery?.description ?? message.says, ...others].join("\n")}</title>
    <circle class="halo" r=${tokenRadius + 2.5} />
    ${token.others === 0 ? nothing : svg`<g class="pile" transform=${`translate(${tokenStackOffset} ${-tokenStackOffset})`}>${figure}</g>`}
    ${figure}
  </g>`;
}
