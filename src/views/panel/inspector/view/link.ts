import { html, type TemplateResult } from "lit";
import {
  formatLinkConditions,
  linkConditionsOf,
  type LinkEnds,
} from "../../cluster/link-status.ts";
import { nodeLink, renderFields } from "./widgets.ts";
import type { InspectorContext } from "../../drawing/view/inspector-context.ts";

/** A link between two nodes, and what happens to messages in each direction. */
export function renderLinkDetails(ends: LinkEnds, context: InspectorContext): TemplateResult {
  const { picture, nameOf } = context;
  const back = { from: ends.to, to: ends.from };
  const [from, to] = [nameOf(ends.from), nameOf(ends.to)];
  return html`<h2>Link</h2>
    <p class="lead">${nodeLink(ends.from, context)} – ${nodeLink(ends.to, context)}</p>
    <h3>Messages</h3>
    ${renderFields([
      {
        name: `${from} → ${to}`,
        value: formatLinkConditions(linkConditionsOf(picture, ends)),
        isCode: false,
      },
      {
        name: `${to} → ${from}`,
        value: formatLinkConditions(linkConditionsOf(picture, back)),
        isCode: false,
      },
    ])}`;
}
