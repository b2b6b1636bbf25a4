import { html, type TemplateResult } from "lit";
import type { PanelPicture } from "../../protocol/protocol.ts";
import { renderIgnoredRules } from "./scenario-header.ts";
import type { ViewContext } from "../../drawing/view/view.ts";

/** Names the rules that simulated nodes ignore, and leads back to the tour. Null for any other simulation. */
export function simulationHeader(
  { source: { without, advice }, runs }: PanelPicture,
  { send }: ViewContext,
): TemplateResult | null {
  const origin = runs.find(({ isShown }) => isShown)?.from?.id;
  const isOfTour = runs.find(({ id }) => id === origin)?.isOfTour === true;
  if (!isOfTour && without.length === 0 && advice === undefined) return null;
  const tour = html`<button
      class="button small primary run-back"
      title="Closes this simulation"
      @click=${() => send({ kind: "run", command: "closeSimulation" })}
    >
      <i class="codicon codicon-arrow-left" aria-hidden="true"></i>${"Back to the Tour"}
    </button>
    <p>
      ${"This moment of the tour is now yours. Crash a node or submit an entry, and let it run."}
    </p>`;
  return html`<section class="scenario" aria-label="Simulation">
    <div class="scenario-words">
      ${isOfTour ? tour : null} ${renderIgnoredRules(without)}
      ${
        advice === undefined
          ? null
          : html`<p class="scenario-without"><b>Try this:</b> ${advice}</p>`
      }
    </div>
  </section>`;
}
