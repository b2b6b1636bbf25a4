import { html, nothing, type TemplateResult } from "lit";
import type { BoardClientRequest, BoardNode } from "../board.ts";
import type { MoveOffer } from "../protocol.ts";
import type { NodeSideContent } from "../ring-plan.ts";
import { iconView, moveButtons, offersAt, sentenceView } from "./controls.ts";
import type { PracticeViewContext } from "./context.ts";
import { logLegend, logTable } from "./log-table.ts";
import { messageList } from "./message-list.ts";
import { forcedFirstMove, type PlayState } from "./play-state.ts";
import { ringPicture } from "./ring-picture.ts";

/** The board of a puzzle or of a film. */
export function playView(play: PlayState, context: PracticeViewContext): TemplateResult {
  const { page } = context;
  const { board, marked } = play.frame;
  const offersOf = ({ id }: BoardNode) => offersAt(play.offers, { kind: "node", node: id });
  const { layout, beside } = arrangementOf(play, board.nodes.map(offersOf), context);
  const isRoomy = layout === "roomy";
  const hasMoves = beside === "nothing" && play.offers.length > 0;
  // These are the widths that the style sheet gives to the rest of a row, with room for its hidden heading.
  const others = isRoomy ? 574 : page.width < 600 ? 28 : hasMoves ? 392 : 226;
  const logs = {
    board,
    marked: marked.filter(({ kind }) => kind !== "node"),
    width: layout === "tall" || layout === "phone" ? context.ring.width - 108 : page.width - others,
    height: entryHeight(board.nodes.length, isRoomy, play.isFilm),
    indexes: [],
    showsState: !isRoomy,
    ...(hasMoves
      ? { moves: (node: BoardNode) => moveButtons(play, { kind: "node", node: node.id }, context) }
      : {}),
  };
  const caption = captionView(play);
  const markMeans = play.isFilm || play.isWon === true ? "look here" : "just changed";
  return html`<div class=${`table ${layoutClasses[layout]}`}>
    ${ringPicture(play, beside, context)}
    <div class="log-room">${logTable(logs)}</div>
    ${logLegend(play.frame, markMeans)}
    <div class="side">
      ${messageList(play, context)}${clientsView(board.requests)}${isRoomy ? caption : nothing}
    </div>
    ${isRoomy ? nothing : caption}
  </div>`;
}

/** A film has no story above it, and gives that room to the logs. */
function entryHeight(nodes: number, isRoomy: boolean, isFilm: boolean): number {
  if (nodes > 3) return isRoomy ? (isFilm ? 27 : 25) : 22;
  return isFilm && isRoomy ? 36 : isRoomy ? 27 : 24;
}

/**
 * On a roomy page, the messages and the caption have a column of their own. On a tight one, the messages stand
 * beside the ring. More than three nodes send so many that their list is tall, and also stands beside the logs.
 * On a phone, the logs and the caption stand above all buttons, so they are in sight at each move.
 */
const layoutClasses = {
  roomy: "is-roomy",
  tight: "is-tight",
  tall: "is-tight is-tall",
  phone: "is-tight is-phone",
};

/** The nodes have as much beside them as the ring has room for, given the moves of each node. */
function arrangementOf(
  { frame, offers, hasWideMoves }: PlayState,
  moves: readonly (readonly MoveOffer[])[],
  { page }: PracticeViewContext,
): { readonly layout: keyof typeof layoutClasses; readonly beside: NodeSideContent } {
  const { nodes } = frame.board;
  const max = Math.max(0, ...moves.map(({ length }) => length));
  const canAct = offers.length > 0;
  if (page.width >= 1000 && page.height >= 720 && nodes.length <= 5 && max <= 3)
    return { layout: "roomy", beside: "stateAndMoves" };
  const fitsRing =
    nodes.length <= 3 ? max <= 3 : nodes.length <= 5 && max <= 2 && hasWideMoves !== true;
  const beside = canAct && fitsRing ? "moves" : "nothing";
  if (fitsRing && isPhone(page)) return { layout: "phone", beside };
  if (nodes.length <= 3) return { layout: "tight", beside };
  const hasShortLogs = nodes.every(({ log }) => log.length <= 7);
  return page.width >= 660 && fitsRing && hasShortLogs
    ? { layout: "tall", beside }
    : { layout: "tight", beside: "nothing" };
}

export function isPhone({ width, height }: PracticeViewContext["page"]): boolean {
  return (width < 600 || height < 400) && matchMedia("(pointer: coarse)").matches;
}

function captionView(play: PlayState): TemplateResult {
  const { move, effects } = play.frame;
  const step = play.moves > 0 ? `Move ${play.moves}` : play.isFilm ? "Start" : "Your move";
  const isAdvice = play.moves === 0 && !play.isFilm;
  return html`<section
    class=${isAdvice ? "last-move is-advice" : "last-move"}
    tabindex="0"
    aria-label="The last move"
  >
    <p>
      <span class="step">${step}</span>
      ${move === "" ? adviceText(play) : html`<b>${move}</b>`}
    </p>
    ${effects.map((effect) => html`<p>${sentenceView(effect)}</p> `)}
  </section>`;
}

function adviceText(play: PlayState): string {
  if (play.offers.length === 0) return "";
  const invited = forcedFirstMove(play);
  return invited === undefined
    ? "Click a button at a node or at a message. A message waits until you deliver it."
    : `Click ${invited.label} to begin. Nothing happens between your moves.`;
}

function clientsView(requests: readonly BoardClientRequest[]): TemplateResult | typeof nothing {
  if (requests.length === 0) return nothing;
  const line = ({ asked, response }: BoardClientRequest) =>
    html`<li>
      ${iconView("account")}
      <span
        >${asked}:
        ${response === null ? html`<span class="muted">${"no reply yet"}</span>` : html`<b>${response}</b>`}</span
      >
    </li>`;
  return html`<section class="clients" tabindex="0" aria-label="Clients">
    <ul>
      ${requests.map(line)}
    </ul>
  </section>`;
}
