import { html, nothing, type TemplateResult } from "lit";
import { paperSectionBadge } from "../../drawing/view/paper-section-badge.ts";
import type { Send } from "../../drawing/view/view.ts";
import type { BeatPicture } from "../../protocol/beat-picture.ts";

/** A longer text gets smaller type. */
const longText = 112;

/** The large sentence, with the choices of a question or the verdict on a guess. */
export function renderBeatCaption(beat: BeatPicture, send: Send): TemplateResult | typeof nothing {
  const { text, isThere, paragraphs, section, choices, guess, end } = beat;
  if (end !== null) return nothing;
  const caption = text === "" ? "Watch closely." : text;
  const pieces = caption
    .split("**")
    .map((piece, index) => (index % 2 === 1 ? html`<b>${piece}</b>` : piece));
  const isRight = guess?.answer != null && guess.chosen === guess.answer;
  const predict = (choice: number) => () => send({ kind: "predict", choice });
  return html`<div
    class="beat-words ${isThere ? "" : "is-passing"}"
    tabindex=${paragraphs.length > 0 ? 0 : nothing}
  >
    <p class="beat-text ${caption.length > longText ? "is-long" : ""}">${pieces}</p>
    <div class="beat-choices">
      ${choices.map(({ text: choice }, index) => html`<button class="button" @click=${predict(index)}>${choice}</button>`)}
      ${
        guess === null
          ? nothing
          : html`<p class="beat-guess ${isRight ? "is-right" : ""}">
              ${isRight ? html`<i class="codicon codicon-pass-filled" aria-hidden="true"></i>` : nothing}${guessText(beat)}
            </p>`
      }
    </div>
    ${paragraphs.map((paragraph, index) => html`<p class="beat-more">${paragraph} ${index === paragraphs.length - 1 ? paperSectionBadge(section) : nothing}</p>`)}
  </div>`;
}

export function guessText({ guess }: BeatPicture): string {
  if (guess === null) return "";
  const { chosen, answer } = guess;
  if (answer === null) return `You guessed “${chosen ?? ""}”. Let us see.`;
  if (chosen === answer) return `You were right: “${answer}”.`;
  const answerText = `The answer is “${answer}”.`;
  return chosen === null ? answerText : `You guessed “${chosen}”. ${answerText}`;
}
