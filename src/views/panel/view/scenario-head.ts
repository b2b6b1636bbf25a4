import { html, type TemplateResult } from "lit";
import type { LessonPicture, Picture, Why } from "../protocol.ts";
import type { Say } from "../../wording/index.ts";
import { sectionMark } from "./inspector-parts.ts";
import { predictionBox } from "./prediction-box.ts";
import type { Send, Surroundings } from "./view.ts";

/** The name of the scenario that is played, and what the user can learn from it. */
export function scenarioHead(
  { source: { about, without }, prediction, clock, findings }: Picture,
  { shows, total }: LessonPicture,
  say: Say,
  { send }: Surroundings,
): TemplateResult {
  const close = say("Close the Scenario");
  // What a lesson shows is also the answer to its question.
  const isWithheld = prediction !== null && prediction.kind !== "shown";
  // If a line has failed, the user is writing the scenario, and wants to mend it.
  const isOver = clock.seq === clock.count && findings.every(({ check }) => check !== "scenario");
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
      ${isOver ? practiseButton(say, send) : null}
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

function practiseButton(say: Say, send: Send): TemplateResult {
  return html`<button
    class="link-button scenario-practise"
    @click=${() => send({ kind: "run", command: "practise" })}
  >
    ${say("Practise with Questions and Puzzles")}
    <i class="codicon codicon-arrow-right" aria-hidden="true"></i>
  </button>`;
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
