import { html, nothing, type TemplateResult } from "lit";
import { roundedMillis } from "../../cluster/node-status.ts";
import { hasDiagnosis, type ForecastPicture } from "../../protocol/protocol.ts";
import type { ForecastSentence } from "../../../wording/index.ts";
import { paperSectionBadge } from "../../drawing/view/paper-section-badge.ts";
import type { InspectorContext } from "../../drawing/view/inspector-context.ts";

/**
 * What must happen before something changes. Empty while the host's response is still about another
 * selection.
 */
export function forecastBox(
  about: ForecastPicture["about"],
  context: InspectorContext,
): TemplateResult | typeof nothing {
  const { picture } = context;
  const { forecast } = picture;
  // Beside a diagnosis, a forecast would read like a second one.
  if (hasDiagnosis(picture.source)) return nothing;
  if (forecast.about !== about || forecast.lines.length === 0) return nothing;
  const title = about === "cluster" ? "What happens next in the cluster" : "What happens next";
  return html`<section class="outlook" aria-label=${title}>
    <h3>${title}</h3>
    <ul>
      ${forecast.lines.map((line) => forecastLine(line, context))}
    </ul>
  </section>`;
}

function forecastLine(line: ForecastSentence, context: InspectorContext): TemplateResult {
  return html`<li>${timeMark(line, context)} ${line.text} ${paperSectionBadge(line.section)}</li>`;
}

/**
 * How long it will take. In the past, this is a button that travels there, so that the user sees
 * whether it happened.
 */
function timeMark(
  { at }: ForecastSentence,
  { picture, time, send }: InspectorContext,
): TemplateResult | typeof nothing {
  if (at === null) return nothing;
  const text = `In ${roundedMillis(Math.max(0, at - time))}:`;
  const { position, end } = picture.clock;
  if (position === "live" || at > end) return html`<b class="mono">${text}</b>`;
  return html`<button
    class="link-button mono"
    title="Go to that moment"
    @click=${() => send({ kind: "seekTime", time: at })}
  >
    ${text}
  </button>`;
}
