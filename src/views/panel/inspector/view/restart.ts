import { html, nothing, type TemplateResult } from "lit";
import { hint, renderFields, renderReasons } from "./widgets.ts";
import type { InspectorContext } from "../../drawing/view/inspector-context.ts";

/** What the disk of a restarted node has kept, and what its crash has lost. */
export function renderRestartDetails({
  picture: { detail },
  nameOf,
}: InspectorContext): TemplateResult {
  if (detail?.kind !== "restart") return hint("This restart is not before the moment shown.");
  const part = (title: string, fields: typeof detail.kept) =>
    fields.length === 0
      ? nothing
      : html`<h3>${title}</h3>
          ${renderFields(fields.map(([name, value]) => ({ name, value })))}`;
  return html`<h2>${`${nameOf(detail.node)} restarts`}</h2>
    ${renderReasons(detail.why)} ${part("Kept on disk", detail.kept)}
    ${part("Lost in the crash", detail.lost)}`;
}
