import { html, type TemplateResult } from "lit";
import { filmPlaceText } from "../announcement.ts";
import type { Film } from "../board.ts";
import { numbersInFilm } from "../page-state.ts";
import type { PracticeScreen } from "../protocol.ts";
import { nextButton, pageButton, paragraphsView } from "./controls.ts";
import type { Desk } from "./desk.ts";
import { playView } from "./play-view.ts";

export function filmView(film: Film, screen: PracticeScreen, desk: Desk): TemplateResult {
  const { say, send, state } = desk;
  const frame = film.frames[state.frame];
  const isOver = state.frame >= film.frames.length - 1;
  const label =
    screen.exercise.kind === "puzzle" ? say("Back to the Puzzle") : say("Back to the Question");
  const back = { name: "back", label, icon: "arrow-left", shortcut: "Escape" };
  const numbers = numbersInFilm(film, state.frame);
  const ending = isOver && film.conclusion.length > 0 ? conclusionView(film, screen, desk) : null;
  return html`
    <div class="title">
      <h1 data-name="title" tabindex="-1">${film.title}</h1>
      ${pageButton(back, () => send({ kind: "closeFilm" }))}
    </div>
    ${playerView(film, isOver, desk)}
    ${frame === undefined ? ending : playView({ frame, numbers, offers: [], isFilm: true }, ending, desk)}
  `;
}

function playerView(
  { frames }: Film,
  isOver: boolean,
  { say, state, change }: Desk,
): TemplateResult {
  const { frame, isPlaying } = state;
  const last = frames.length - 1;
  const go = (to: number) => change({ frame: to, isPlaying: false });
  const step = { isIconOnly: true, repeats: true };
  const earlier = {
    ...step,
    name: "earlier",
    label: say("Previous Move"),
    icon: "chevron-left",
    shortcut: "ArrowLeft",
    isOff: frame === 0,
  };
  const later = {
    ...step,
    name: "later",
    label: say("Next Move"),
    icon: "chevron-right",
    shortcut: "ArrowRight",
    isOff: isOver,
  };
  const play = isOver
    ? { label: say("Play Again"), icon: "debug-restart" }
    : isPlaying
      ? { label: say("Pause"), icon: "debug-pause" }
      : { label: say("Play"), icon: "play" };
  const place = filmPlaceText(frame, frames.length, say);
  return html`<div class="player">
    ${pageButton({ ...earlier, tip: earlier.label }, () => go(frame - 1))}
    ${pageButton({ ...play, name: "play" }, () => change(isOver ? { frame: 0, isPlaying: true } : { isPlaying: !isPlaying }))}
    ${pageButton({ ...later, tip: later.label }, () => go(frame + 1))}
    <input
      type="range"
      data-name="place"
      min="0"
      max=${last}
      .value=${String(frame)}
      aria-label=${say("Place in the run")}
      aria-valuetext=${place}
      @input=${({ target }: Event) => target instanceof HTMLInputElement && go(target.valueAsNumber)}
    />
    <span class="tally">${place}</span>
  </div>`;
}

function conclusionView({ conclusion }: Film, screen: PracticeScreen, desk: Desk): TemplateResult {
  const { say } = desk;
  return html`<section class="ending" aria-labelledby="conclusion">
    <div class="ending-head">
      <h2 id="conclusion">${say("What this shows")}</h2>
      ${nextButton(screen, true, desk)}
    </div>
    <div class="ending-words" tabindex="0">${paragraphsView(conclusion)}</div>
  </section>`;
}
