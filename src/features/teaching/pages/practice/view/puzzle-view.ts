import { html, nothing, type TemplateResult } from "lit";
import type { CitedSentence } from "../../../../../views/wording/index.ts";
import type { PuzzleScreen, PracticeScreen } from "../protocol.ts";
import { iconView, nextButton, pageButton, paragraphsView, sentenceView } from "./controls.ts";
import type { PracticeViewContext } from "./context.ts";
import { isPhone, playView } from "./play-view.ts";

export function puzzleView(
  puzzle: PuzzleScreen,
  screen: PracticeScreen,
  context: PracticeViewContext,
): TemplateResult {
  const { title, frame, offers, made, win, hasWideMoves } = puzzle;
  const hasGoalBar = win === null && context.page.width < 600 && isPhone(context.page);
  return html`
    <div class="title">
      <h1 data-name="title" tabindex="-1">${title}</h1>
      ${toolsView(puzzle, hasGoalBar, context)}
    </div>
    ${win === null ? briefView(puzzle, hasGoalBar, context) : winView(win, puzzle, screen, context)}
    ${hasGoalBar ? goalBarView(puzzle, context) : nothing}
    ${playView({ frame, offers, hasWideMoves, numbers: context.state.numbers, moves: made.length, isFilm: false, isWon: win !== null }, context)}
  `;
}

function briefView(
  puzzle: PuzzleScreen,
  hasGoalBar: boolean,
  context: PracticeViewContext,
): TemplateResult {
  const { goal, without, deadEnd } = puzzle;
  const task = html`<div class="task">
    ${hasGoalBar ? nothing : goalView(goal)}
    <p class="rule">
      ${without === null ? "The nodes follow every rule." : html`<b>${"A rule is left out."}</b> ${sentenceView(without)}`}
    </p>
  </div>`;
  return html`<div class="brief">
    ${storyView(puzzle, context)}
    ${deadEnd === null || hasGoalBar ? task : deadEndView(deadEnd, context)}
  </div>`;
}

function goalView(goal: string): TemplateResult {
  return html`<p class="goal">${`Goal: ${goal}`}</p>`;
}

/** An upright phone scrolls to the board. This bar stays at the top meanwhile. */
function goalBarView(puzzle: PuzzleScreen, context: PracticeViewContext): TemplateResult {
  const { goal, deadEnd } = puzzle;
  return html`<div class="goal-bar">
    ${goalView(goal)} ${undoButton(puzzle, deadEnd !== null, context)}
    ${deadEnd === null ? nothing : html`<p class="goal-warning">${iconView("warning")} <b>${"Dead end"}</b> ${deadEnd}</p>`}
  </div>`;
}

function deadEndView(text: string, { send }: PracticeViewContext): TemplateResult {
  const undo = { name: "undoDeadEnd", label: "Undo", icon: "discard", isPrimary: true };
  return html`<div class="task dead-end">
    <p class="goal">
      ${iconView("warning")}${"Dead end"} ${pageButton(undo, () => send({ kind: "undo" }))}
    </p>
    <p class="rule">${text}</p>
  </div>`;
}

function undoButton(
  { made }: PuzzleScreen,
  isPrimary: boolean,
  { send }: PracticeViewContext,
): TemplateResult {
  const undo = {
    name: "undo",
    label: "Undo",
    icon: "discard",
    shortcut: "Control+Z",
    isOff: made.length === 0,
    isPrimary,
    repeats: true,
  };
  return pageButton(undo, () => send({ kind: "undo" }));
}

function toolsView(
  puzzle: PuzzleScreen,
  hasGoalBar: boolean,
  context: PracticeViewContext,
): TemplateResult {
  const { made, hints, hintsLeft, win } = puzzle;
  const { send } = context;
  const isOff = made.length === 0;
  const startOver = { name: "startOver", label: "Start Over", icon: "debug-restart", isOff };
  const hint = {
    name: "hint",
    label: "Hint",
    tip: `Hints left: ${hintsLeft}`,
    icon: "lightbulb",
    isOff: hintsLeft === 0 || win !== null,
  };
  return html`<div class="buttons">
    <span class="tally" title=${made.join("\n")}
      >${made.length === 1 ? "1 move" : `${made.length} moves`}</span
    >
    ${hasGoalBar ? nothing : undoButton(puzzle, false, context)}
    ${pageButton(startOver, () => send({ kind: "startOver" }))}
    ${hints.length + hintsLeft === 0 ? nothing : pageButton(hint, () => send({ kind: "hint" }))}
  </div>`;
}

/** The story and the hints share one place, so that the board keeps its room. */
function storyView(
  { story, hints }: PuzzleScreen,
  { state, change }: PracticeViewContext,
): TemplateResult {
  const texts = [story, ...hints];
  const tab = (at: number) =>
    html`<button
      class="tab"
      data-name=${`text ${at}`}
      data-repeats
      aria-pressed=${String(at === state.hint)}
      @click=${() => change({ hint: at })}
    >
      ${at === 0 ? "Story" : `Hint ${at}`}
    </button>`;
  return html`<div class="story">
    ${hints.length === 0 ? nothing : html`<div class="tabs" data-group>${texts.map((_, at) => tab(at))}</div>`}
    <div class="texts">
      ${texts.map((text, at) => html`<p class=${at === state.hint ? "" : "is-behind"}>${text}</p>`)}
    </div>
  </div>`;
}

function winView(
  win: readonly CitedSentence[],
  { made, shortest, without }: PuzzleScreen,
  screen: PracticeScreen,
  context: PracticeViewContext,
): TemplateResult {
  const { send } = context;
  const ruleBack = {
    name: "ruleBack",
    label: "Replay with the Rule Back In",
    icon: "play",
    isPrimary: !screen.offersDownload,
  };
  const solution = { name: "solution", label: "Our Solution", icon: "play" };
  return html`<section class="ending is-win" aria-labelledby="win">
    <div class="ending-head">
      <h2 id="win" data-name="win" tabindex="-1">${iconView("pass-filled")}${"Goal reached"}</h2>
      ${shortest === 0 ? nothing : html`<p class="muted">${`Your moves: ${made.length}. Our shortest: ${shortest}.`}</p>`}
    </div>
    <div class="ending-words">${paragraphsView(win)}</div>
    <div class="buttons">
      ${without === null ? nothing : pageButton(ruleBack, () => send({ kind: "play", film: "ruleBack" }))}
      ${shortest === 0 ? nothing : pageButton(solution, () => send({ kind: "play", film: "solution" }))}
      ${nextButton(screen, without === null, context)}
    </div>
  </section>`;
}
