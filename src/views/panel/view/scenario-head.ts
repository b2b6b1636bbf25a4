import { html, type TemplateResult } from "lit";
import type { LessonPicture, Picture, Why } from "../protocol.ts";
import type { Say } from "../../wording/index.ts";
import { sectionMark } from "./inspector-parts.ts";
import { predictionBox } from "./prediction-box.ts";
import type { Surroundings } from "./view.ts";

/** The name of the scenario that is played, and what the user can learn from it. */
export function scenarioHead(
  { source: { about, without }, prediction }: Picture,
  { shows, total }: LessonPicture,
  say: Say,
  { send }: Surroundings,
): TemplateResult {
  const close = say("Close the Scenario");
  // What a lesson shows is also the answer to its question.
  const isWithheld = prediction !== null && prediction.kind !== "shown";
  return html`<section class="scenario" aria-label=${say("Scenario")}>
    <div class="scenario-words">
      <h2>${about?.kind === "scenario" ? about.name : null}</h2>
      ${isWithheld ? null : html`<p>${shows}</p>`}
      ${
        prediction?.kind === "coming"
          ? html`<p class="muted">${say("Watch closely: a question is coming.")}</p>`
          : null
      }
      ${rulesLeftOut(without, say)}
      ${
        total === null
          ? null
          : html`<p class="muted">${say("Only some of its {0} events are kept.", total)}</p>`
      }
      <div class="scenario-prediction" aria-live="polite">
        ${predictionBox(prediction, { say, send, hasSkip: true })}
      </div>
    </div>
    <button
      class="tool"
      title=${close}
      aria-label=${close}
      @click=${() => send({ kind: "run", command: "closeScenario" })}
    >
      <i class="codicon codicon-close" aria-hidden="true"></i>
    </button>
  </section>`;
}

/** The rules of the paper that the nodes ignore. */
export function rulesLeftOut(without: readonly Why[], say: Say): readonly TemplateResult[] {
  return without.map(
    ({ text, section }) =>
      html`<p class="scenario-without">
        <b>${say("Left out:")}</b> <span>${text}</span> ${sectionMark(section)}
      </p>`,
  );
}
