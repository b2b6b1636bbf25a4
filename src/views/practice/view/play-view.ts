import { html, nothing, type TemplateResult } from "lit";
import type { Say } from "../../wording/index.ts";
import type { BoardNode, BoardRequest, BoardFrame } from "../board.ts";
import type { MoveOffer } from "../protocol.ts";
import type { Beside } from "../ring-plan.ts";
import { iconView, moveButtons, offersAt, sentenceView } from "./controls.ts";
import type { Desk } from "./desk.ts";
import { logKey, logTable } from "./log-table.ts";
import { messageList } from "./message-list.ts";
import type { Play } from "./play.ts";
import { ringPicture } from "./ring-picture.ts";

/** The board of a puzzle or of a film. An `ending` takes the place of the list of messages. */
export function playView(play: Play, ending: TemplateResult | null, desk: Desk): TemplateResult {
  const { page, say } = desk;
  const { board, marked } = play.frame;
  const offersOf = ({ id }: BoardNode) => offersAt(play.offers, { kind: "node", node: id });
  const beside = besideFor(board.nodes.map(offersOf), play.offers.length > 0, desk);
  const isRoomy = beside === "stateAndMoves";
  const hasMoves = beside === "nothing" && play.offers.length > 0;
  // These are the widths that the style sheet gives to the rest of a row.
  const others = isRoomy ? 648 : page.width < 600 ? 36 : hasMoves ? 400 : 234;
  const logs = {
    board,
    marked: marked.filter(({ kind }) => kind !== "node"),
    width: page.width - others,
    height: entryHeight(board.nodes.length, isRoomy, play.isFilm),
    indexes: [],
    tellsState: !isRoomy,
    ...(hasMoves ? { moves: (node: BoardNode) => moveButtons(offersOf(node), desk) } : {}),
  };
  return html`<div class=${`table ${isRoomy ? "is-roomy" : "is-tight"}`}>
    ${ringPicture(play, beside, desk)}
    <div class="log-room">${logTable(logs, say)}${logKey(board, say)}</div>
    <div class="side">${ending ?? messageList(play, desk)}${clientsView(board.requests, say)}</div>
    ${captionView(play.frame, say)}
  </div>`;
}

/** A film has no story above it, and gives that room to the logs. */
function entryHeight(nodes: number, isRoomy: boolean, isFilm: boolean): number {
  if (nodes > 3) return isRoomy ? (isFilm ? 31 : 25) : 22;
  return isFilm ? (isRoomy ? 42 : 32) : 27;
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

function captionView({ move, effects }: BoardFrame, say: Say): TemplateResult {
  return html`<section class="last-move" tabindex="0" aria-label=${say("The last move")}>
    <p>
      ${move === "" ? html`<span class="muted">${say("Time stands still between moves.")}</span>` : html`<b>${move}</b>`}
    </p>
    <p>${effects.map((effect) => html`${sentenceView(effect)} `)}</p>
  </section>`;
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
