import { html, nothing, type TemplateResult } from "lit";
import type { Say } from "../../wording/index.ts";
import type { BoardNode, BoardRequest } from "../board.ts";
import type { MoveOffer } from "../protocol.ts";
import type { Beside } from "../ring-plan.ts";
import { iconView, moveButtons, offersAt, sentenceView } from "./controls.ts";
import type { Desk } from "./desk.ts";
import { logKey, logTable } from "./log-table.ts";
import { messageList } from "./message-list.ts";
import { invitedMove, type Play } from "./play.ts";
import { ringPicture } from "./ring-picture.ts";

/** The board of a puzzle or of a film. */
export function playView(play: Play, desk: Desk): TemplateResult {
  const { page, say } = desk;
  const { board, marked } = play.frame;
  const offersOf = ({ id }: BoardNode) => offersAt(play.offers, { kind: "node", node: id });
  const beside = besideFor(board.nodes.map(offersOf), play.offers.length > 0, desk);
  const isRoomy = beside === "stateAndMoves";
  const hasMoves = beside === "nothing" && play.offers.length > 0;
  // These are the widths that the style sheet gives to the rest of a row.
  const others = isRoomy ? 572 : page.width < 600 ? 36 : hasMoves ? 400 : 234;
  const logs = {
    board,
    marked: marked.filter(({ kind }) => kind !== "node"),
    width: page.width - others,
    height: entryHeight(board.nodes.length, isRoomy, play.isFilm),
    indexes: [],
    tellsState: !isRoomy,
    ...(hasMoves
      ? { moves: (node: BoardNode) => moveButtons(play, { kind: "node", node: node.id }, desk) }
      : {}),
  };
  const caption = captionView(play, say);
  const markMeans = play.isFilm || play.isWon === true ? say("look here") : say("just changed");
  return html`<div class=${`table ${isRoomy ? "is-roomy" : "is-tight"}`}>
    ${ringPicture(play, beside, desk)}
    <div class="log-room">${logTable(logs, say)}${logKey(play.frame, markMeans, say)}</div>
    <div class="side">
      ${messageList(play, desk)}${clientsView(board.requests, say)}${isRoomy ? caption : nothing}
    </div>
    ${isRoomy ? nothing : caption}
  </div>`;
}

/** A film has no story above it, and gives that room to the logs. */
function entryHeight(nodes: number, isRoomy: boolean, isFilm: boolean): number {
  if (nodes > 3) return isRoomy ? (isFilm ? 27 : 25) : 22;
  return isFilm && isRoomy ? 36 : 27;
}

/** As much as the ring has room for, given the moves of each node. */
function besideFor(
  moves: readonly (readonly MoveOffer[])[],
  canAct: boolean,
  { page }: Desk,
): Beside {
  const most = Math.max(0, ...moves.map(({ length }) => length));
  if (page.width >= 1000 && page.height >= 720 && moves.length <= 5 && most <= 3)
    return "stateAndMoves";
  return moves.length <= 3 && canAct && most <= 3 ? "moves" : "nothing";
}

function captionView(play: Play, say: Say): TemplateResult {
  const { move, effects } = play.frame;
  const step =
    play.moves > 0 ? say("Move {0}", play.moves) : play.isFilm ? say("Start") : say("Your move");
  return html`<section class="last-move" tabindex="0" aria-label=${say("The last move")}>
    <p>
      <span class="step">${step}</span>
      ${move === "" ? adviceText(play, say) : html`<b>${move}</b>`}
    </p>
    ${effects.map((effect) => html`<p>${sentenceView(effect, say)}</p> `)}
  </section>`;
}

function adviceText(play: Play, say: Say): string {
  if (play.offers.length === 0) return "";
  const invited = invitedMove(play);
  return invited === undefined
    ? say("Click a button at a node or at a message. A message waits until you deliver it.")
    : say("Click {0} to begin. Nothing happens between your moves.", invited.label);
}

function clientsView(requests: readonly BoardRequest[], say: Say): TemplateResult | typeof nothing {
  if (requests.length === 0) return nothing;
  const line = ({ asked, told }: BoardRequest) =>
    html`<li>
      ${iconView("account")}
      <span
        >${asked}:
        ${told === null ? html`<span class="muted">${say("no answer yet")}</span>` : html`<b>${told}</b>`}</span
      >
    </li>`;
  return html`<section class="clients" tabindex="0" aria-label=${say("Clients")}>
    <ul>
      ${requests.map(line)}
    </ul>
  </section>`;
}
