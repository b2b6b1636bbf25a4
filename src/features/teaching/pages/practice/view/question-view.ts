import { html, nothing, type TemplateResult } from "lit";
import { unreachable } from "../../../../../raft/index.ts";
import { verdictText } from "../announcement.ts";
import type { Board, BoardMessage, BoardSpot } from "../board.ts";
import { optionState, picksAfter, type OptionState } from "../picks.ts";
import type {
  AnswerOption,
  PartOutcome,
  PracticeScreen,
  QuestionScreen,
  ShownQuestionPart,
} from "../protocol.ts";
import { hasSpot, spotKey } from "../spots.ts";
import {
  anotherQuestionButton,
  iconView,
  nextButton,
  pageButton,
  paragraphsView,
} from "./controls.ts";
import type { PracticeViewContext } from "./context.ts";
import { messageIconView } from "./icons.ts";
import { logLegend, logTable } from "./log-table.ts";
import { routeView } from "./message-list.ts";

export function questionView(
  question: QuestionScreen,
  screen: PracticeScreen,
  context: PracticeViewContext,
): TemplateResult {
  const { title, progress, situation, board, parts, partCount } = question;
  const shown = parts.slice(0, context.state.part + 1);
  const current = shown.at(-1);
  return html`
    <div class="title">
      <h1 data-name="title" tabindex="-1">${title}</h1>
      ${progressView(progress)}
    </div>
    <p class="situation">${situation}</p>
    <div class=${`quiz${isSideBySide(board, context) ? " is-wide" : ""}`}>
      ${boardView(board, current, context)}
      <div class="parts">
        ${shown.slice(0, -1).map((part, at) => earlierPartView(part, at))}
        ${current === undefined ? nothing : partView(current, partCount === null || partCount === 1 ? "" : `Part ${shown.length} of ${partCount}`, context)}
        <div class="buttons onward">${onwardButtons(question, screen, context)}</div>
      </div>
    </div>
  `;
}

/** A tall board is shown beside the parts if the page is wide. A flat one takes the whole width above them. */
function isSideBySide({ nodes }: Board, { page }: PracticeViewContext): boolean {
  return page.width >= 1000 && page.height >= 560 && nodes.length > 2;
}

/** A task may ask for more right answers than a row of dots can show. */
const maxDots = 10;

function progressView({ earned, needed }: QuestionScreen["progress"]): TemplateResult {
  const left = needed - earned;
  const dots = Array.from({ length: needed > maxDots ? 0 : needed }, (_, at) =>
    iconView(at < earned ? "pass-filled" : "circle-large-outline"),
  );
  const text =
    left <= 0 ? "Done" : left === 1 ? "1 right answer to go" : `${left} right answers to go`;
  return html`<p class="progress">${dots}<span>${text}</span></p>`;
}

function boardView(
  board: Board,
  part: ShownQuestionPart | undefined,
  context: PracticeViewContext,
): TemplateResult {
  const { page } = context;
  const spots = part?.options.flatMap(({ at }) => at ?? []) ?? [];
  const marked = part?.marked ?? [];
  const optionAt = (spot: BoardSpot) =>
    part?.options.find(({ at }) => at !== null && spotKey(at) === spotKey(spot));
  const wrap = (spot: BoardSpot, content: TemplateResult) => {
    if (part === undefined) return content;
    const option = optionAt(spot);
    if (option !== undefined) return optionView(option, part, content, context);
    // The head of a column is its button. The pointer may also pick the column by any of its entries.
    const column =
      spot.kind === "entry" ? optionAt({ kind: "index", index: spot.index }) : undefined;
    if (column === undefined) return content;
    const state = optionState(part, context.state.picked, column.id);
    const press = part.outcome === null ? () => pick(column, part, context) : nothing;
    return html`<span class=${`in-column is-${state}`} data-repeats @click=${press}
      >${content}</span
    >`;
  };
  const isBeside = isSideBySide(board, context);
  const isLarge = page.width >= 1000;
  const forNotes = board.nodes.some(({ note }) => note !== "") ? 85 : 0;
  const logs = {
    board,
    marked,
    wrap,
    width: isBeside
      ? page.width * 0.59 - 270 - forNotes
      : page.width - (isLarge ? 400 : page.width < 600 ? 36 : 310),
    height: Math.min(
      isLarge ? 62 : 36,
      (page.height * (isBeside ? 0.42 : 0.21)) / board.nodes.length,
    ),
    indexes: [...spots, ...marked].flatMap((spot) => ("index" in spot ? spot.index : [])),
    showsState: true,
  };
  const letter = (message: BoardMessage) => {
    const spot: BoardSpot = { kind: "message", key: message.key };
    return html`<div class=${`open-letter${hasSpot(marked, spot) ? " is-marked" : ""}`}>
      ${wrap(spot, fieldsView(message, board))}
    </div>`;
  };
  return html`<div class="exhibit">
    <div class="log-room">${logTable(logs)}${logLegend({ board, marked }, "asked about")}</div>
    ${board.messages.map(letter)}
  </div>`;
}

function fieldsView(message: BoardMessage, board: Board): TemplateResult {
  return html`<span class="letter-head"
      >${messageIconView(message)}${routeView(message, board)} <b>${message.kind}</b></span
    >
    <span class="fields">
      ${message.fields.map(([name, value]) => html`<span class="field"><span class="muted">${name}</span> <b>${value}</b></span>`)}
    </span>`;
}

/** A part that is done shows what was picked, and its right answer, on which the later parts may build. */
function earlierPartView(part: ShownQuestionPart, at: number): TemplateResult | typeof nothing {
  const { prompt, outcome } = part;
  if (outcome === null) return nothing;
  const { isRight, picked, right, why } = outcome;
  return html`<details class="earlier">
    <summary>
      <b class=${isRight ? "is-right" : "is-wrong"}
        >${isRight ? `Part ${at + 1} was right.` : `Part ${at + 1} was not right.`}</b
      >
      ${prompt} ${"You picked:"} <b>${labelsOf(part, picked)}.</b>
      ${isRight ? nothing : html`${"Right answer:"} <b>${labelsOf(part, right)}.</b>`}
    </summary>
    <div class="why">${paragraphsView(why)}</div>
  </details>`;
}

function labelsOf({ options }: ShownQuestionPart, ids: readonly string[]): string {
  return options.flatMap(({ id, label }) => (ids.includes(id) ? label : [])).join(", ");
}

function partView(
  part: ShownQuestionPart,
  position: string,
  context: PracticeViewContext,
): TemplateResult {
  const { prompt, options, outcome } = part;
  const textOptions = options.filter((option) => option.at === null);
  return html`<section class="part">
    <h2 data-name="prompt" tabindex="-1">
      ${position === "" ? nothing : html`<span class="step">${position}</span> `}${prompt}
    </h2>
    ${
      outcome === null
        ? html`<p class="muted">${howToPick(part)}</p>
            <div class="worded" data-group>
              ${textOptions.map((option) => optionView(option, part, html`${option.label}`, context))}
            </div>`
        : outcomeView(part, outcome)
    }
  </section>`;
}

function howToPick({ picks, options }: ShownQuestionPart): string {
  if (options.every(({ at }) => at === null)) return "";
  return picks === "one" ? "Click one in the table." : "Click all that apply in the table.";
}

function outcomeView(part: ShownQuestionPart, outcome: PartOutcome): TemplateResult {
  const { isRight, picked, right, why } = outcome;
  const chip = ({ id, label }: AnswerOption) => {
    const state = optionState(part, [], id);
    return html`<li class=${`chip is-${state}`}>${badgeView(state)}<span>${label}</span></li> `;
  };
  const line = (title: string, ids: readonly string[]) =>
    html`<div class="answer">
      <span class="muted">${title}</span>
      <ul>
        ${part.options.filter(({ id }) => ids.includes(id)).map(chip)}
      </ul>
    </div>`;
  return html`<div class="outcome">
      <p class=${`verdict ${isRight ? "is-right" : "is-wrong"}`} data-name="verdict" tabindex="-1">
        ${verdictText(isRight)}
      </p>
      ${line("You picked:", picked)} ${isRight ? nothing : line("Right answer:", right)}
    </div>
    <div class="why">${paragraphsView(why)}</div>`;
}

function optionView(
  option: AnswerOption,
  part: ShownQuestionPart,
  content: TemplateResult,
  context: PracticeViewContext,
): TemplateResult {
  const state = optionState(part, context.state.picked, option.id);
  const classes = `option is-${state} picks-${option.at === null ? "one" : part.picks}`;
  if (part.outcome !== null) {
    return html`<span class=${classes}
      >${badgeView(state)}${content}<span class="visually-hidden"
        >${formatOptionState(state, part)}</span
      ></span
    >`;
  }
  // The text of an entry or of an index does not say which one it is, so the label stands before it.
  return html`<button
    class=${classes}
    data-name=${`option ${option.id}`}
    data-repeats
    aria-pressed=${String(state === "picked")}
    @click=${() => pick(option, part, context)}
  >
    ${badgeView(state)}${option.at?.kind === "entry" ? html`<span class="visually-hidden">${option.label}: </span>` : nothing}${content}
  </button>`;
}

function pick(
  option: AnswerOption,
  part: ShownQuestionPart,
  { state, change }: PracticeViewContext,
): void {
  change({ picked: picksAfter(part, state.picked, option) });
}

function badgeView(state: OptionState): TemplateResult {
  const icon =
    state === "right" || state === "missed" ? "check" : state === "wrong" ? "close" : null;
  return html`<span class="badge">${icon === null ? nothing : iconView(icon)}</span>`;
}

function formatOptionState(state: OptionState, { picks }: ShownQuestionPart): string {
  switch (state) {
    case "right":
      return "(right)";
    case "wrong":
      return "(wrong)";
    case "missed":
      return picks === "one" ? "(the right answer)" : "(right, but not picked)";
    case "open":
    case "picked":
    case "left":
      return "";
    default:
      return unreachable(state);
  }
}

function onwardButtons(
  { parts, isRight, progress }: QuestionScreen,
  screen: PracticeScreen,
  context: PracticeViewContext,
): TemplateResult {
  const { send, change, state } = context;
  if (state.part < parts.length - 1) {
    const part = state.part + 1;
    return pageButton(
      { name: "continue", label: `Continue to Part ${part + 1}`, isPrimary: true },
      () => change({ part }, "prompt"),
    );
  }
  if (isRight === null) {
    const { picked } = state;
    const check = { name: "check", label: "Check", isPrimary: true, isOff: picked.length === 0 };
    return pageButton(check, () => send({ kind: "answer", picked }));
  }
  const proof = { name: "proof", label: "Show Me", icon: "play", isPrimary: !isRight };
  const isDone = progress.earned >= progress.needed;
  const isSpoiled = !isRight && parts.at(-1)?.outcome?.isRight === true;
  return html`${isSpoiled ? html`<p class="muted">${"A question counts only if all its parts are right."}</p>` : nothing}
  ${pageButton(proof, () => send({ kind: "play", film: "proof" }))}
  ${anotherQuestionButton(isRight && !isDone, context)}
  ${nextButton(screen, isRight && isDone, context)}`;
}
