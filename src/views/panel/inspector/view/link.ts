import { html, type TemplateResult } from "lit";
import { linkFaults } from "../../cluster/fault-actions.ts";
import { wayOf, wayText, type Ends } from "../../cluster/link-look.ts";
import { actionButtons, factList, hint, nodeLink, type InspectorScene } from "./parts.ts";

/** A link between two nodes, and what happens to messages in each direction. */
export function linkPart(ends: Ends, scene: InspectorScene): TemplateResult {
  const { picture, nameOf, say } = scene;
  const back = { from: ends.to, to: ends.from };
  const [from, to] = [nameOf(ends.from), nameOf(ends.to)];
  return html`<h2>${say("Link")}</h2>
    <p class="lead">${nodeLink(ends.from, scene)} – ${nodeLink(ends.to, scene)}</p>
    ${actionButtons(linkFaults(ends, picture, nameOf, say), {}, scene)}
    <h3>${say("Messages")}</h3>
    ${factList([
      { name: `${from} → ${to}`, value: wayText(wayOf(picture, ends), say), isCode: false },
      { name: `${to} → ${from}`, value: wayText(wayOf(picture, back), say), isCode: false },
    ])}
    ${hint(say("A message is lost if the link is cut at the time it would arrive."))}`;
}
