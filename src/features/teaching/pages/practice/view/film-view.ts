import { html, nothing, type TemplateResult } from "lit";
import { filmPositionText, sentencesAtFilmStop } from "../announcement.ts";
import type { Film } from "../board.ts";
import { messageNumbersInFrame, nextStopIn, playbackStateAt } from "../page-state.ts";
import type { PracticeScreen } from "../protocol.ts";
import { anotherQuestionButton, nextButton, pageButton, paragraphsView } from "./controls.ts";
import type { PracticeViewContext } from "./context.ts";
import { playView } from "./play-view.ts";

export function filmView(
  film: Film,
  screen: PracticeScreen,
  context: PracticeViewContext,
): TemplateResult {
  const { send, state } = context;
  const frame = film.frames[state.frame];
  const isOver = state.frame >= film.frames.length - 1;
  const label = screen.exercise.kind === "puzzle" ? "Back to the Puzzle" : "Back to the Question";
  const back = { name: "back", label, icon: "arrow-left", shortcut: "Escape" };
  const numbers = messageNumbersInFrame(film, state.frame);
  return html`
    <div class="title">
      <h1 data-name="title" tabindex="-1">${film.title}</h1>
      ${pageButton(back, () => send({ kind: "closeFilm" }))}
    </div>
    ${playerView(film, isOver, context)} ${stopView(film, isOver, screen, context)}
    ${frame === undefined ? nothing : playView({ frame, numbers, offers: [], moves: state.frame, isFilm: true }, context)}
  `;
}

function playerView(
  film: Film,
  isOver: boolean,
  { state, change }: PracticeViewContext,
): TemplateResult {
  const { frames } = film;
  const { frame, isPlaying } = state;
  const last = frames.length - 1;
  const go = (to: number) => change({ frame: to, isPlaying: false });
  const step = { isIconOnly: true, repeats: true };
  const earlier = {
    ...step,
    name: "earlier",
    label: "Previous Move",
    icon: "chevron-left",
    shortcut: "ArrowLeft",
    isOff: frame === 0,
  };
  const later = {
    ...step,
    name: "later",
    label: "Next Move",
    icon: "chevron-right",
    shortcut: "ArrowRight",
    isOff: isOver,
  };
  const play = isOver
    ? { label: "Play Again", icon: "debug-restart" }
    : isPlaying
      ? { label: "Pause", icon: "debug-pause" }
      : { label: "Play", icon: "play" };
  const stop = nextStopIn(film, frame);
  const skip = {
    name: "skip",
    label: stop < last ? "Skip to the Rule" : "Skip to the End",
    icon: "debug-continue",
    isOff: isOver,
  };
  const position = filmPositionText(frame, frames.length);
  return html`<div class="player">
    ${pageButton({ ...earlier, tip: earlier.label }, () => go(frame - 1))}
    ${pageButton({ ...play, name: "play" }, () => change(isOver ? playbackStateAt(film, 0) : { isPlaying: !isPlaying }))}
    ${pageButton({ ...later, tip: later.label }, () => go(frame + 1))}
    <input
      type="range"
      data-name="place"
      min="0"
      max=${last}
      .value=${String(frame)}
      aria-label="Position in the run"
      aria-valuetext=${position}
      @input=${({ target }: Event) => target instanceof HTMLInputElement && go(target.valueAsNumber)}
    />
    <span class="tally">${position}</span>
    ${pageButton(skip, () => go(stop))}
  </div>`;
}

function stopView(
  film: Film,
  isOver: boolean,
  screen: PracticeScreen,
  context: PracticeViewContext,
): TemplateResult | typeof nothing {
  const { state, change } = context;
  const sentences = sentencesAtFilmStop(film, state.frame);
  if (sentences.length === 0) return nothing;
  const playOn = { name: "playOn", label: "Play On", icon: "play", isPrimary: true };
  const onward = isOver
    ? onwardButtons(screen, context)
    : pageButton(playOn, () => change(playbackStateAt(film, state.frame + 1), "play"));
  return html`<section class="ending" aria-labelledby="conclusion">
    <div class="ending-head">
      <h2 id="conclusion">${isOver ? "What this shows" : "Here the rule takes effect"}</h2>
      <div class="buttons">${onward}</div>
    </div>
    <div class="ending-words" tabindex="0">${paragraphsView(sentences)}</div>
  </section>`;
}

/** The main button leaves the exercise only when it is done. */
function onwardButtons(
  screen: PracticeScreen,
  context: PracticeViewContext,
): TemplateResult | typeof nothing {
  const { exercise } = screen;
  if (exercise.kind === "puzzle") return nextButton(screen, exercise.win !== null, context);
  const { earned, needed } = exercise.progress;
  return earned < needed ? anotherQuestionButton(true, context) : nextButton(screen, true, context);
}
