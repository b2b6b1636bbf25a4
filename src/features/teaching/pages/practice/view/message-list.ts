import { html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import type { Board, BoardMessage, BoardSpot } from "../board.ts";
import { nameOnBoard } from "../node-labels.ts";
import { spotKey } from "../spots.ts";
import { iconView, moveButtons } from "./controls.ts";
import type { PracticeViewContext } from "./context.ts";
import { messageClasses, type PlayState } from "./play-state.ts";
import { messageIconView, termStyle } from "./icons.ts";

/** The waiting messages, and then those that can arrive again. Each has the sign that it has in the picture. */
export function messageList(play: PlayState, context: PracticeViewContext): TemplateResult {
  const { hidden } = context;
  const numberOf = ({ key }: BoardMessage) => play.numbers.get(key)?.number ?? 0;
  const messages = play.frame.board.messages.toSorted(
    (one, other) => numberOf(one) - numberOf(other),
  );
  const rows = (isDelivered: boolean) =>
    repeat(
      messages.filter((each) => each.isDelivered === isDelivered),
      numberOf,
      (message) => letterView(message, numberOf(message), play, context),
    );
  const waiting = messages.filter(({ isDelivered }) => !isDelivered).length;
  const canAct = play.offers.length > 0;
  return html`<section
    class="network"
    data-group
    data-name="network"
    tabindex="-1"
    aria-labelledby="network"
  >
    <div class="network-head">
      <h2 id="network">${"Messages on their way"} <span class="count">${waiting}</span></h2>
      ${hidden.above === 0 ? nothing : moreView(-1, `${hidden.above} more`)}
    </div>
    <ul
      class="letters"
      tabindex=${canAct || messages.length === 0 ? nothing : 0}
      aria-labelledby="network"
    >
      ${waiting === 0 ? html`<li class="advice">None at the moment.</li>` : nothing} ${rows(false)}
      ${waiting === messages.length ? nothing : html`<li class="advice">${"Arrived already, and can arrive again"}</li>`}
      ${rows(true)}
    </ul>
    ${hidden.below === 0 ? nothing : moreView(1, `${hidden.below} more below`)}
  </section>`;
}

/** Only for the pointer. The arrow keys and screen readers reach each row by themselves. */
function moreView(direction: 1 | -1, text: string): TemplateResult {
  const scroll = () => {
    const list = document.querySelector(".letters");
    list?.scrollBy({ top: direction * list.clientHeight * 0.7 });
  };
  return html`<p class="more" aria-hidden="true" data-repeats @click=${scroll}>
    ${iconView(direction > 0 ? "chevron-down" : "chevron-up")}${text}
  </p>`;
}

function letterView(
  message: BoardMessage,
  number: number,
  play: PlayState,
  context: PracticeViewContext,
): TemplateResult {
  const spot: BoardSpot = { kind: "message", key: message.key };
  const fields = message.fields.map(([name, value]) => `${name}: ${value}`);
  return html`<li
    class=${`letter ${messageClasses(message, play)}`}
    .style=${termStyle(message.term)}
    data-line
    data-name=${`letter ${number}`}
    data-spot=${spotKey(spot)}
    tabindex="-1"
  >
    <span class="tag">${messageIconView(message)}${`term ${message.term}`}</span>
    <div class="letter-words">
      ${routeView(message, play.frame.board)}
      <p class="says" title=${[message.kind, ...fields].join("\n")}>${message.says}</p>
    </div>
    ${moveButtons(play, spot, context)}
  </li>`;
}

export function routeView(message: BoardMessage, board: Board): TemplateResult {
  const [from, to] = [nameOnBoard(board, message.from), nameOnBoard(board, message.to)];
  return html`<span class="route">
    <span class="visually-hidden">${`From ${from} to ${to}:`}</span>
    <span aria-hidden="true">${from} → ${to}</span>
  </span>`;
}

/** How many rows of the list are cut off or out of sight. */
export function hiddenMessages(main: HTMLElement): PracticeViewContext["hidden"] {
  const { scrollTop = 0, clientHeight = 0 } = main.querySelector(".letters") ?? {};
  const rows = [...main.querySelectorAll<HTMLElement>(".letter")];
  // The sizes are rounded, and a row has this much padding.
  const slack = 2;
  return {
    above: rows.filter(({ offsetTop }) => offsetTop < scrollTop - slack).length,
    below: rows.filter((row) => row.offsetTop + row.offsetHeight > scrollTop + clientHeight + slack)
      .length,
  };
}

/** Scrolls to the messages that the last move has sent. If they do not all fit, the first ones are shown. */
export function showNewMessages(main: HTMLElement): void {
  for (const letter of [...main.querySelectorAll(".letter.is-new")].toReversed())
    scrollIntoList(letter);
}

/** Scrolls only the list. If the page scrolled too, the picture would move under the pointer. */
export function scrollIntoList(item: Element): void {
  const list = item.parentElement;
  if (list === null || !(item instanceof HTMLElement)) return;
  const min = item.offsetTop + item.offsetHeight - list.clientHeight;
  list.scrollTop = Math.min(Math.max(list.scrollTop, min), item.offsetTop);
}
