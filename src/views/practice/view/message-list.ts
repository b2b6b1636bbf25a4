import { html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import type { Say } from "../../wording/index.ts";
import type { Board, BoardMessage, Spot } from "../board.ts";
import { nameOnBoard } from "../node-words.ts";
import { spotKey } from "../spots.ts";
import { moveButtons, offersAt } from "./controls.ts";
import type { Desk } from "./desk.ts";
import { messageClasses, type Play } from "./play.ts";
import { messageSignView, termStyle } from "./signs.ts";

/** The waiting messages, each with the number that it has in the picture. */
export function messageList(play: Play, desk: Desk): TemplateResult {
  const { say } = desk;
  const numberOf = ({ key }: BoardMessage) => play.numbers.get(key)?.number ?? 0;
  const messages = play.frame.board.messages.toSorted(
    (one, other) => numberOf(one) - numberOf(other),
  );
  const canAct = play.offers.length > 0;
  const advice =
    messages.length === 0
      ? say("No message waits. Make a move at a node.")
      : say("A message that you leave alone is held.");
  return html`<section
    class="network"
    data-group
    data-name="network"
    tabindex="-1"
    aria-labelledby="network"
  >
    <h2 id="network">
      ${say("In the network")}
      ${messages.length === 0 ? nothing : html`<span class="count">${messages.length}</span>`}
    </h2>
    <ul
      class="letters"
      tabindex=${canAct || messages.length === 0 ? nothing : 0}
      aria-labelledby="network"
    >
      ${repeat(messages, numberOf, (message) => letterView(message, numberOf(message), play, desk))}
      ${canAct ? html`<li class="advice">${advice}</li>` : nothing}
    </ul>
  </section>`;
}

function letterView(message: BoardMessage, number: number, play: Play, desk: Desk): TemplateResult {
  const { say } = desk;
  const spot: Spot = { kind: "message", key: message.key };
  const fields = message.fields.map(([name, value]) => `${name}: ${value}`);
  return html`<li
    class=${`letter ${messageClasses(message, play)}`}
    .style=${termStyle(message.term)}
    data-line
    data-name=${`letter ${number}`}
    data-spot=${spotKey(spot)}
    tabindex="-1"
  >
    <span class="number">${number}</span>
    ${letterSign(message)} ${routeView(message, play.frame.board, say)}
    <p class="says" title=${[message.kind, ...fields].join("\n")}>
      ${message.says}${message.isDelivered ? html` <span class="muted">${say("(has arrived)")}</span>` : nothing}
    </p>
    ${moveButtons(offersAt(play.offers, spot), desk)}
  </li>`;
}

export function letterSign(message: BoardMessage): TemplateResult {
  return html`<svg class="letter-sign" viewBox="-13 -13 26 26" aria-hidden="true">
    ${messageSignView(message, 0)}
  </svg>`;
}

export function routeView(message: BoardMessage, board: Board, say: Say): TemplateResult {
  const [from, to] = [nameOnBoard(board, message.from), nameOnBoard(board, message.to)];
  return html`<span class="route">
    <span class="visually-hidden">${say("From {0} to {1}:", from, to)}</span>

    <span aria-hidden="true">${from} → ${to}</span>
  </span>`;
}

/** Scrolls to the messages that the last move has sent, unless the player is at work in the list. */
export function showNewMessages(main: HTMLElement): void {
  if (main.querySelector(".network:is(:hover, :focus-within)") !== null) return;
  for (const letter of [...main.querySelectorAll(".letter.is-new")].toReversed())
    showInList(letter);
}

/** Scrolls only the list. If the page scrolled too, the picture would move under the pointer. */
export function showInList(item: Element): void {
  const list = item.parentElement;
  if (list === null || !(item instanceof HTMLElement)) return;
  const least = item.offsetTop + item.offsetHeight - list.clientHeight;
  list.scrollTop = Math.min(Math.max(list.scrollTop, least), item.offsetTop);
}
