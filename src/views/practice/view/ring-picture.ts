import { html, nothing, svg, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import {
  cutToFit,
  nodeClasses,
  roleShape,
  roomForName,
  textWidth,
} from "../../panel/view/index.ts";
import type { BoardMessage, BoardNode, Spot } from "../board.ts";
import { roleWord, standingWords, votersWords, voteWords } from "../node-words.ts";
import {
  ringPlan,
  tokenLength,
  tokenRadius,
  type Beside,
  type RingPlan,
  type Xy,
} from "../ring-plan.ts";
import { hasSpot, spotKey } from "../spots.ts";
import { isDelivery, sendMove, moveButtons, offersAt } from "./controls.ts";
import type { Desk } from "./desk.ts";
import { messageClasses, type Play } from "./play.ts";
import { lookOfNode, messageSignView, termStyle } from "./signs.ts";

/**
 * The nodes in a ring, with the waiting messages on their links. The rows of the logs and the list of
 * messages say the same in words, so screen readers skip the picture.
 */
export function ringPicture(play: Play, beside: Beside, desk: Desk): TemplateResult {
  const { say } = desk;
  const { board } = play.frame;
  const plan = ringPlan(board, { ...desk.ring, beside });
  const places = [...plan.nodes.values()];
  const links = places.flatMap((from, at) =>
    places.slice(at + 1).map((to) => `M${from.x} ${from.y}L${to.x} ${to.y}`),
  );
  return html`<div class="ring-room">
    <svg aria-hidden="true">
      <path class="links" d=${links.join("")} />
      ${repeat(
        board.messages,
        ({ key }) => key,
        (message) => wayView(message, play, plan),
      )}
      ${board.nodes.map((node) => nodeView(node, play, plan))}
      ${repeat(
        board.messages,
        ({ key }) => key,
        (message) => tokenView(message, play, plan, desk),
      )}
      <g class="gliding"></g>
    </svg>
    ${
      beside !== "nothing"
        ? html`<ul data-group data-name="nodes" tabindex="-1" aria-label=${say("Nodes")}>
            ${board.nodes.map((node) => besideView(node, play, plan, beside, desk))}
          </ul>`
        : nothing
    }
  </div>`;
}

/** The radius for which the panel has designed a node's shape and texts. */
const designed = 29;

function nodeView(node: BoardNode, { frame }: Play, plan: RingPlan): TemplateResult {
  const { x, y } = plan.nodes.get(node.id) ?? plan.centre;
  const look = lookOfNode(node, frame.board);
  const { outline, inner, mark } = roleShape(look, designed);
  const spot: Spot = { kind: "node", node: node.id };
  const room = roomForName(designed);
  const size = Math.max(10, Math.min(15, (15 * room) / textWidth(node.name, "600 15px")));
  return svg`<g class=${`${nodeClasses(look)}${hasSpot(frame.marked, spot) ? " is-marked" : ""}`} data-spot=${spotKey(spot)} .style=${termStyle(look.term)} transform=${`translate(${x} ${y})`}>
    <g transform=${`scale(${plan.radius / designed})`}>
      <circle class="halo" r=${designed * 1.3} />
      <path class="node-outline" d=${outline} />
      <path class="node-inner" d=${inner ?? ""} />
      <path class="node-mark" d=${mark ?? ""} transform="translate(0 -15)" />
      <text class="node-name" y=${mark === null ? 2 : 5} .style=${`font-size: ${size}px`}>${cutToFit(node.name, room + 1, `600 ${size}px`)}</text>
      <text class="node-term mono" y=${mark === null ? 16 : 19}>${node.currentTerm === null ? "" : `t${node.currentTerm}`}</text>
    </g>
  </g>`;
}

/** What a node has on its outer side. */
function besideView(
  node: BoardNode,
  { frame, offers }: Play,
  plan: RingPlan,
  beside: Beside,
  desk: Desk,
): TemplateResult {
  const { say } = desk;
  const spot: Spot = { kind: "node", node: node.id };
  const { side, style } = placeBeside(
    plan.nodes.get(node.id) ?? plan.centre,
    plan,
    beside,
    desk.ring.width,
  );
  const voters = votersWords(node, frame.board, say);
  const state = html`<p class="standing" aria-hidden="true">${roleWord(node, say)}</p>
    <p class="vote" title=${voters}>
      ${voteWords(node, frame.board, say)} <span class="visually-hidden">${voters}</span>
    </p>`;
  return html`<li
    class=${`beside is-${side}`}
    .style=${style}
    data-line
    data-name=${spotKey(spot)}
    data-spot=${spotKey(spot)}
    tabindex="-1"
  >
    <span class="visually-hidden">${node.name}: ${standingWords(node, say)}</span>
    ${beside === "stateAndMoves" ? state : nothing} ${moveButtons(offersAt(offers, spot), desk)}
  </li>`;
}

/** The buttons begin at a fixed corner, so that the first ones stay put when others come and go. */
function placeBeside({ x, y }: Xy, { centre, radius }: RingPlan, beside: Beside, width: number) {
  const away = radius * 1.3 + 6;
  const isLeft = x < centre.x - 1;
  const isTop = !isLeft && x < centre.x + 1 && y <= centre.y;
  if (beside === "moves") {
    if (isTop) return { side: "middle", style: "left: 0; right: 0; top: 0" };
    const top = `top: ${y + radius * 1.16 + 3}px`;
    return isLeft
      ? { side: "right", style: `left: 0; right: 51%; ${top}` }
      : { side: "left", style: `left: 51%; right: 0; ${top}` };
  }
  if (isTop) return { side: "top", style: `left: ${x + away}px; right: 0; top: 0` };
  return isLeft
    ? { side: "left", style: `left: 0; right: ${width - x + away}px; top: ${y - 40}px` }
    : { side: "right", style: `left: ${x + away}px; right: 0; top: ${y - 40}px` };
}

function wayView(
  message: BoardMessage,
  play: Play,
  { tokens }: RingPlan,
): TemplateResult | typeof nothing {
  const token = tokens.get(message.key);
  if (token === undefined) return nothing;
  const { from, to, degrees, shape } = token;
  return svg`<g
    class=${`way ${messageClasses(message, play)}${shape === null ? " is-bare" : ""}`}
    data-spot=${spotKey({ kind: "message", key: message.key })}
    .style=${termStyle(message.term)}
  >
    <path class="flight-way" d=${`M${from.x} ${from.y}L${to.x} ${to.y}`} />
    <path class="way-head" d="M1 0l-9 -4.5v9z" transform=${`translate(${to.x} ${to.y}) rotate(${degrees})`} />
  </g>`;
}

function tokenView(
  message: BoardMessage,
  play: Play,
  plan: RingPlan,
  desk: Desk,
): TemplateResult | typeof nothing {
  const token = plan.tokens.get(message.key);
  if (token === undefined) return nothing;
  const { shape, number, to, degrees } = token;
  const spot: Spot = { kind: "message", key: message.key };
  const delivery = offersAt(play.offers, spot).find(isDelivery);
  const placed = ({ x, y }: Xy) => `translate(${x}px, ${y}px) scale(${plan.scale})`;
  const length = shape === null ? 0 : tokenLength;
  const angle = (degrees * Math.PI) / 180;
  const ahead = `translate(${length * Math.cos(angle)} ${length * Math.sin(angle)}) scale(0.8)`;
  const capsule = (name: string, radius: number) =>
    svg`<rect class=${name} x=${-radius} y=${-radius} width=${length + 2 * radius} height=${2 * radius} rx=${radius} transform=${`rotate(${degrees})`} />`;
  return svg`<g
    class=${`token ${messageClasses(message, play)}${delivery === undefined ? "" : " is-offered"}`}
    data-spot=${spotKey(spot)}
    data-goal=${placed(to)}
    .style=${`${termStyle(message.term)}; transform: ${placed(number)}`}
    @click=${delivery === undefined ? nothing : () => sendMove(delivery, desk)}
  >
    <title>${delivery?.description ?? message.says}</title>
    ${capsule("halo", tokenRadius + 2.5)}${capsule("capsule", tokenRadius - 0.7)}
    <text class="number-text" y="4.3">${play.numbers.get(message.key)?.number}</text>
    ${shape === null ? nothing : svg`<g transform=${ahead}>${messageSignView(message, degrees)}</g>`}
  </g>`;
}
