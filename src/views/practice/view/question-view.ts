import { html, nothing, type TemplateResult } from "lit";
import { unreachable } from "../../../raft/index.ts";
import type { Say } from "../../wording/index.ts";
import { verdictText } from "../announcement.ts";
import type { Board, BoardMessage, Spot } from "../board.ts";
import { optionState, picksAfter, type OptionState } from "../picks.ts";
import type {
  Option,
  PartOutcome,
  QuestionScreen,
  PracticeScreen,
  ShownPart,
} from "../protocol.ts";
import { hasSpot, spotKey } from "../spots.ts";
import { iconView, nextButton, pageButton, paragraphsView } from "./controls.ts";
import type { Desk } from "./desk.ts";
import { logKey, logTable } from "./log-table.ts";
import { letterSign, routeView } from "./message-list.ts";

export function questionView(
  question: QuestionScreen,
  screen: PracticeScreen,
  desk: Desk,
): TemplateResult {
  const { title, tally, situation, board, parts } = question;
  const shown = parts.slice(0, desk.state.part + 1);
  const current = shown.at(-1);
  return html`
    <div class="title">
      <h1 data-name="title" tabindex="-1">${title}</h1>
      <span class="tally">${tally}</span>
    </div>
    <p class="situation">${situation}</p>
    <div class="quiz">
      ${boardView(board, current, desk)}
      <div class="parts">
        ${shown.slice(0, -1).map(earlierPartView)}
        ${current === undefined ? nothing : partView(current, desk)}
        <div class="buttons onward">${onwardButtons(question, screen, desk)}</div>
      </div>
    </div>
  `;
}

function boardView(board: Board, part: ShownPart | undefined, desk: Desk): TemplateResult {
  const { page, say } = desk;
  const spots = part?.options.flatMap(({ at }) => at ?? []) ?? [];
  const marked = part?.marked ?? [];
  const optionAt = (spot: Spot) =>
    part?.options.find(({ at }) => at !== null && spotKey(at) === spotKey(spot));
  const wrap = (spot: Spot, content: TemplateResult) => {
    if (part === undefined) return content;
    const option = optionAt(spot);
    if (option !== undefined) return optionView(option, part, content, desk);
    // The head of a column is its button. The pointer may also pick the column by any of its entries.
    const column =
      spot.kind === "entry" ? optionAt({ kind: "index", index: spot.index }) : undefined;
    if (column === undefined) return content;
    const state = optionState(part, desk.state.picked, column.id);
    const press = part.outcome === null ? () => pick(column, part, desk) : nothing;
    return html`<span class=${`in-column is-${state}`} data-repeats @click=${press}
      >${content}</span
    >`;
  };
  const isLarge = page.width >= 1000;
  const logs = {
    board,
    marked,
    wrap,
    width: page.width - (isLarge ? 400 : page.width < 600 ? 36 : 310),
    height: Math.min(
      isLarge ? 52 : 36,
      (page.height * (isLarge ? 0.24 : 0.21)) / board.nodes.length,
    ),
    indexes: [...spots, ...marked].flatMap((spot) => ("index" in spot ? spot.index : [])),
    tellsState: true,
  };
  const letter = (message: BoardMessage) => {
    const spot: Spot = { kind: "message", key: message.key };
    return html`<div class=${`open-letter${hasSpot(marked, spot) ? " is-marked" : ""}`}>
      ${wrap(spot, fieldsView(message, board, say))}
    </div>`;
  };
  return html`<div class="exhibit">
    <div class="log-room">${logTable(logs, say)}${logKey(board, say)}</div>
    ${board.messages.map(letter)}
  </div>`;
}

function fieldsView(message: BoardMessage, board: Board, say: Say): TemplateResult {
  return html`<span class="letter-head"
      >${letterSign(message)}${routeView(message, board, say)} <b>${message.kind}</b></span
    >
    <span class="fields">
      ${message.fields.map(([name, value]) => html`<span class="field"><span class="muted">${name}</span> <b>${value}</b></span>`)}
    </span>`;
}

/** A part that is done shows its right answer, on which the later parts may build. */
function earlierPartView({ prompt, options, outcome }: ShownPart): TemplateResult {
  const right = options.filter(({ id }) => outcome?.right.includes(id));
  return html`<details class="earlier">
    <summary>${prompt} <b>→ ${right.map(({ label }) => label).join(", ")}</b></summary>
    <div class="why">${paragraphsView(outcome?.why ?? [])}</div>
  </details>`;
}

function partView(part: ShownPart, desk: Desk): TemplateResult {
  const { prompt, options, outcome } = part;
  const worded = options.filter((option) => option.at === null);
  return html`<section class="part">
    <h2 data-name="prompt" tabindex="-1">${prompt}</h2>
    ${
      outcome === null
        ? html`<p class="muted">${howToPick(part, desk.say)}</p>
            <div class="worded" data-group>
              ${worded.map((option) => optionView(option, part, html`${option.label}`, desk))}
            </div>`
        : outcomeView(part, outcome, desk)
    }
  </section>`;
}

function howToPick({ picks, options }: ShownPart, say: Say): string {
  if (options.every(({ at }) => at === null)) return "";
  return picks === "one"
    ? say("Pick one in the picture.")
    : say("Pick all that apply in the picture.");
}

function outcomeView(part: ShownPart, { isRight, why }: PartOutcome, desk: Desk): TemplateResult {
  const chip = (option: Option) => {
    const state = optionState(part, [], option.id);
    if (state === "left") return nothing;
    const words = html`<span class=${state === "right" ? "visually-hidden" : "muted"}
      >${stateWords(state, part, desk.say)}</span
    >`;
    return html`<li class=${`chip is-${state}`}>
      ${badgeView(state)}<span>${option.label} ${words}</span>
    </li>`;
  };
  return html`<div class="outcome">
      <p class=${`verdict ${isRight ? "is-right" : "is-wrong"}`} data-name="verdict" tabindex="-1">
        ${verdictText(isRight, desk.say)}
      </p>
      <ul>
        ${part.options.map(chip)}
      </ul>
    </div>
    <div class="why">${paragraphsView(why)}</div>`;
}

function optionView(
  option: Option,
  part: ShownPart,
  content: TemplateResult,
  desk: Desk,
): TemplateResult {
  const state = optionState(part, desk.state.picked, option.id);
  const classes = `option is-${state} picks-${option.at === null ? "one" : part.picks}`;
  if (part.outcome !== null) {
    return html`<span class=${classes}
      >${badgeView(state)}${content}<span class="visually-hidden"
        >${stateWords(state, part, desk.say)}</span
      ></span
    >`;
  }
  // The text of an entry or of an index does not say which one it is, so the label stands before it.
  return html`<button
    class=${classes}
    data-name=${`option ${option.id}`}
    data-repeats
    aria-pressed=${String(state === "picked")}
    @click=${() => pick(option, part, desk)}
  >
    ${badgeView(state)}${option.at?.kind === "entry" ? html`<span class="visually-hidden">${option.label}: </span>` : nothing}${content}
  </button>`;
}

function pick(option: Option, part: ShownPart, { state, change }: Desk): void {
  change({ picked: picksAfter(part, state.picked, option) });
}

function badgeView(state: OptionState): TemplateResult {
  const icon =
    state === "right" ? "check" : state === "wrong" ? "close" : state === "missed" ? "add" : null;
  return html`<span class="badge">${icon === null ? nothing : iconView(icon)}</span>`;
}

function stateWords(state: OptionState, { picks }: ShownPart, say: Say): string {
  switch (state) {
    case "right":
      return say("(right)");
    case "wrong":
      return say("(wrong)");
    case "missed":
      return picks === "one" ? say("(the right answer)") : say("(missed)");
    case "open":
    case "picked":
    case "left":
      return "";
    default:
      return unreachable(state);
  }
}

function onwardButtons(
  { parts, isRight, isDone }: QuestionScreen,
  screen: PracticeScreen,
  desk: Desk,
): TemplateResult {
  const { say, send, change, state } = desk;
  if (state.part < parts.length - 1) {
    const part = state.part + 1;
    return pageButton({ name: "continue", label: say("Continue"), isPrimary: true }, () =>
      change({ part }, "prompt"),
    );
  }
  if (isRight === null) {
    const { picked } = state;
    const check = {
      name: "check",
      label: say("Check"),
      isPrimary: true,
      isOff: picked.length === 0,
    };
    return pageButton(check, () => send({ kind: "answer", picked }));
  }
  const proof = { name: "proof", label: say("Show Me"), icon: "play", isPrimary: !isRight };
  const another = {
    name: "another",
    label: say("Another Question"),
    icon: "refresh",
    isPrimary: isRight && !isDone,
  };
  return html`${pageButton(proof, () => send({ kind: "play", film: "proof" }))}
  ${pageButton(another, () => send({ kind: "another" }))}
  ${nextButton(screen, isRight && isDone, desk)}`;
}
