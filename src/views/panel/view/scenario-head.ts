import { html, type TemplateResult } from "lit";
import type { LessonPicture, Source, Why } from "../protocol.ts";
import type { Say } from "../../wording/index.ts";
import { sectionMark } from "./inspector-parts.ts";
import type { Surroundings } from "./view.ts";

/** The name of the scenario that is played, and what the user can learn from it. */
export function scenarioHead(
  { about, without }: Source,
  { shows, total }: LessonPicture,
  say: Say,
  { send }: Surroundings,
): TemplateResult {
  const close = say("Close the Scenario");
  return html`<section class="scenario" aria-label=${say("Scenario")}>
    <div class="scenario-words">
      <h2>${about?.kind === "scenario" ? about.name : null}</h2>
      <p>${shows}</p>
      ${rulesLeftOut(without, say)}
      ${
        total === null
          ? null
          : html`<p class="muted">${say("Only some of its {0} events are kept.", total)}</p>`
      }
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
