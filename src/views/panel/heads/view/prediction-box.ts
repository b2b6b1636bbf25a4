import { html, type TemplateResult } from "lit";
import { unreachable } from "../../../../raft/index.ts";
import type { Say } from "../../../wording/index.ts";
import type { PredictionPicture } from "../../protocol/protocol.ts";
import type { Send } from "../../drawing/view/view.ts";

type Of<Kind> = Extract<PredictionPicture, { readonly kind: Kind }>;

export interface PredictionScene {
  readonly say: Say;
  readonly send: Send;
}

/** A question of the tour or of a lesson: first its choices, then the user's guess, then the answer. */
export function predictionBox(
  prediction: PredictionPicture | null,
  scene: PredictionScene,
): TemplateResult | null {
  if (prediction === null) return null;
  switch (prediction.kind) {
    case "coming":
      return null;
    case "asked":
      return question(prediction, scene);
    case "waiting":
      return guess(prediction, scene.say);
    case "shown":
      return verdict(prediction, scene.say);
    default:
      return unreachable(prediction);
  }
}

function question(asked: Of<"asked">, { say, send }: PredictionScene): TemplateResult {
  const predict = (choice: number) => () => send({ kind: "predict", choice });
  const hasNodes = asked.choices.some(({ node }) => node !== null);
  return html`<div
    class="prediction is-asked"
    role="group"
    tabindex="-1"
    aria-labelledby="prediction-question"
  >
    <i class="codicon codicon-question" aria-hidden="true"></i>
    <div>
      <p id="prediction-question">
        <b>${asked.question}</b>
        ${hasNodes ? html`<span class="muted">${say("Click a node.")}</span>` : null}
      </p>
      <div class="prediction-choices">
        ${asked.choices.map(
          ({ text }, at) =>
            html`<button class="button choice" @click=${predict(at)}>${text}</button>`,
        )}
      </div>
    </div>
  </div>`;
}

function guess(waiting: Of<"waiting">, say: Say): TemplateResult {
  return html`<div class="prediction is-waiting">
    <i class="codicon codicon-eye" aria-hidden="true"></i>
    <div>
      <p>${waiting.question}</p>
      ${waiting.guess === null ? null : html`<p><b>${say("You guessed “{0}”.", waiting.guess)}</b></p>`}
    </div>
  </div>`;
}

function verdict(shown: Of<"shown">, say: Say): TemplateResult {
  const { isRight, answer, why } = shown;
  const lead = isRight
    ? html`<b>${say("You were right: “{0}”.", answer)}</b>`
    : shown.guess === null
      ? html`${shown.question} <b>${say("The answer is “{0}”.", answer)}</b>`
      : html`${say("Not quite: you guessed “{0}”.", shown.guess)}
          <b>${say("The answer is “{0}”.", answer)}</b>`;
  return html`<div class="prediction ${isRight ? "is-right" : "is-told"}">
    <i class="codicon codicon-${isRight ? "pass-filled" : "lightbulb"}" aria-hidden="true"></i>
    <div>
      <p>${lead}</p>
      <p>${why}</p>
    </div>
  </div>`;
}
