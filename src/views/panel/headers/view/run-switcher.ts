import { html, type TemplateResult } from "lit";
import type { PanelPicture, RunPicture } from "../../protocol/protocol.ts";
import { timeText, type Translate } from "../../../wording/index.ts";
import type { ViewContext } from "../../drawing/view/view.ts";

/** The runs that can be shown, as a list of buttons; null if there is only one. */
export function runSwitcher(
  runs: PanelPicture["runs"],
  t: Translate,
  context: ViewContext,
): TemplateResult | null {
  const origin = runs.find(({ isShown }) => isShown)?.from?.id;
  const listed = runs.filter(({ id, isOfTour }) => isOfTour !== true || id === origin);
  if (listed.length < 2) return null;
  const { send } = context;
  const isBranch = runs.some(({ isShown, from }) => isShown && from !== null);
  const item = (run: RunPicture): TemplateResult => {
    const { id, name, isShown, from, isOfTour } = run;
    if (isOfTour === true) {
      return html`<li class="run-back">
        <button
          class="button primary"
          title=${t("Closes this branch")}
          @click=${() => send({ kind: "run", command: "closeSimulation" })}
        >
          <i class="codicon codicon-arrow-left" aria-hidden="true"></i>${t("Back to the Tour")}
        </button>
      </li>`;
    }
    const since = from === null ? "" : t("from {0}", timeText(from.time, 100));
    const icon = from === null ? "pulse" : "git-branch";
    return html`<li>
      <button
        class="run"
        aria-current=${isShown ? "true" : "false"}
        @click=${() => send({ kind: "showRun", id })}
      >
        <i class=${`codicon codicon-${icon}`} aria-hidden="true"></i><b>${name}</b
        ><span class="muted">${since}</span>
      </button>
    </li>`;
  };
  return html`<nav class="runs" aria-label=${t("Runs")}>
    <ul>
      ${listed.map(item)}
    </ul>
    ${isBranch ? null : differenceLine(runs, t, context)}
  </nav>`;
}

/** Says where the shown run first differs from the run that it continues, or from its newest branch. */
export function differenceLine(
  runs: PanelPicture["runs"],
  t: Translate,
  { send }: ViewContext,
): TemplateResult | null {
  const shown = runs.find(({ isShown }) => isShown);
  const differing = runs.filter(({ difference }) => difference !== null);
  const other = differing.find(({ id }) => id === shown?.from?.id) ?? differing.at(-1);
  const difference = other?.difference;
  if (other === undefined || difference === undefined || difference === null) return null;
  const { seq, time, here, there } = difference;
  return html`<p class="difference">
    <button class="link-button" @click=${() => send({ kind: "seek", seq })}>
      ${t("Diverges from {0} at {1}", other.name, timeText(time, 1))}</button
    >: ${t("in this run, {0}; in that one, {1}.", here, there)}
  </p>`;
}
