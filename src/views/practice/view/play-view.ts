import { html, nothing, type TemplateResult } from "lit";
import type { Say } from "../../wording/index.ts";
import type { BoardNode, ClientRequest, Frame } from "../board.ts";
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
  const isRoomy = page.width >= 1000 && page.height >= 720 && board.nodes.length <= 5;
  const hasMoves = !isRoomy && play.offers.length > 0;
  const moves = ({ id }: BoardNode) =>
    moveButtons(offersAt(play.offers, { kind: "node", node: id }), desk);
  // These are the widths that the style sheet gives to the rest of a row.
  const beside = isRoomy ? 634 : page.width < 600 ? 230 : hasMoves ? 462 : 234;
  const logs = {
    board,
    marked,
    width: page.width - beside,
    height: board.nodes.length > 3 ? 25 : 29,
    indexes: [],
    tellsState: !isRoomy,
    ...(hasMoves ? { moves } : {}),
  };
  return html`<div class=${`table ${isRoomy ? "is-roomy" : "is-tight"}`}>
    ${ringPicture(play, isRoomy, desk)}
    <div class="log-room">${logTable(logs, say)}${logKey(board, say)}</div>
    <div class="side">${ending ?? messageList(play, desk)}</div>
    <div class="news">${captionView(play.frame, say)}${clientsView(board.requests, say)}</div>
  </div>`;
}

function captionView({ move, effects }: Frame, say: Say): TemplateResult {
  return html`<section class="last-move" tabindex="0" aria-label=${say("The last move")}>
    <p>
      ${move === "" ? html`<span class="muted">${say("Time stands still between moves.")}</span>` : html`<b>${move}</b>`}
    </p>
    <p>${effects.map((effect) => html`${sentenceView(effect)} `)}</p>
  </section>`;
}

function clientsView(
  requests: readonly ClientRequest[],
  say: Say,
): TemplateResult | typeof nothing {
  if (requests.length === 0) return nothing;
  const line = ({ asked, told }: ClientRequest) =>
    html`<li>
      ${iconView(told === null ? "watch" : "comment")}
      <span
        ><b>${asked}</b> ${told ?? html`<span class="muted">${say("no answer yet")}</span>`}</span
      >
    </li>`;
  return html`<section class="clients" tabindex="0" aria-labelledby="clients">
    <h2 id="clients">${say("Clients")}</h2>
    <ul>
      ${requests.map(line)}
    </ul>
  </section>`;
}
