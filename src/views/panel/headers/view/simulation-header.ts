import { html, type TemplateResult } from "lit";
import type { PanelPicture, RunPicture, SourceInfo } from "../../protocol/protocol.ts";
import { timeText, type Translate } from "../../../wording/index.ts";
import { closeButton } from "../../drawing/view/close-button.ts";
import { differenceLine } from "./run-switcher.ts";
import { renderIgnoredRules } from "./scenario-header.ts";
import type { ViewContext } from "../../drawing/view/view.ts";

/** Says that the user acts on a simulated cluster, and on which one. */
export function simulationHeader(
  { without, advice, state }: SourceInfo,
  seed: number,
  runs: PanelPicture["runs"],
  t: Translate,
  context: ViewContext,
): TemplateResult {
  const branch = runs.find(({ isShown, from }) => isShown && from !== null);
  const close = branch === undefined ? t("Close the Simulation") : t("Close the Branch");
  const isPlain = runs.length < 2 && without.length === 0 && state !== "ended";
  return html`<section
    class=${isPlain ? "scenario is-plain" : "scenario"}
    aria-label=${branch?.name ?? t("Simulation")}
  >
    <div class="scenario-words">
      ${
        branch === undefined
          ? html`<h2>${t("Simulation")}</h2>
              <p>
                ${t("It uses no files or ports. Seed {0} and the same actions always reproduce this run.", seed)}
              </p>`
          : html`<p>${branchText(branch, runs, t)}</p>
              ${differenceLine(runs, t, context)}`
      }
      ${renderIgnoredRules(without, t)}
      ${
        advice === undefined
          ? null
          : html`<p class="scenario-without"><b>${t("Try this:")}</b> ${advice}</p>`
      }
    </div>
    ${closeButton(close, () => context.send({ kind: "run", command: "closeSimulation" }))}
  </section>`;
}

/** Says from which run a branch continues. The name of the branch is on the tab above. */
function branchText({ from }: RunPicture, runs: PanelPicture["runs"], t: Translate): string {
  const { name: origin = t("another run"), isOfTour } =
    runs.find(({ id }) => id === from?.id) ?? {};
  if (isOfTour === true) {
    return t(
      "This moment of the tour is now yours. Crash a node or submit an entry, and let it run.",
    );
  }
  return t(
    "A simulation that branched from {0} at {1}. Nothing you do here changes that run.",
    origin,
    timeText(from?.time ?? 0, 1),
  );
}
