import { html, nothing, type TemplateResult } from "lit";
import { formatSourceLocation } from "../../../wording/index.ts";
import { traitsOf, type FindingLine } from "../../protocol/protocol.ts";
import { paperSectionBadge } from "../../drawing/view/paper-section-badge.ts";
import { actionButtons, goToCodeAction, hint } from "./widgets.ts";
import type { InspectorContext } from "../../drawing/view/inspector-context.ts";

/** The findings of the checks, with buttons that lead to the moments that prove them. */
export function renderFindings(chosen: number | null, context: InspectorContext): TemplateResult {
  const { picture } = context;
  if (picture.findings.length === 0 && picture.source.isObserved) {
    return html`<h2>No findings</h2>
      ${hint("The recorded events break no rule of the paper. Raft Lab cannot check events that were not recorded.")}`;
  }
  if (picture.findings.length === 0) {
    return html`<h2>No findings</h2>
      ${hint("Every event is checked against the rules of Raft, those of Figure 3 first. None has been broken so far.")}`;
  }
  return html`<ul class="findings">
    ${picture.findings.map((finding) => findingItem(finding, finding.seq === chosen, context))}
  </ul>`;
}

function findingItem(
  finding: FindingLine,
  isChosen: boolean,
  context: InspectorContext,
): TemplateResult {
  const { send, select } = context;
  const { check, text, details, section, seq, because, isHint = false, method, location } = finding;
  // Only the handlers of a lab in Go can be looked up.
  const handler =
    method === undefined || traitsOf(context.picture.source).isOwnProject ? undefined : { method };
  const code = location === undefined ? handler : { file: location.file, line: location.line };
  const go = () => {
    select({ kind: "finding", seq, check });
    send({ kind: "seek", seq });
  };
  return html`<li class=${`finding${isChosen ? " is-chosen" : ""}`}>
    <h2>
      <i class=${`codicon codicon-${isHint ? "warning" : "error"}`} aria-hidden="true"></i>${text}
    </h2>
    <p class="lead">
      ${isHint ? html`<b>likely, not certain</b>` : nothing}
      <span class="mono">${check}</span> ${paperSectionBadge(section)}
    </p>
    ${location === undefined ? nothing : html`<p>${formatSourceLocation(location)}</p>`}
    ${details === "" ? nothing : html`<p>${details}</p>`}
    ${
      because.length === 0
        ? nothing
        : html`<ol class="why">
            ${because.map(
              (event, at) =>
                html`<li>
                  <span class="why-number" aria-hidden="true">${at + 1}</span>
                  <button
                    class="link-button"
                    @click=${() => send({ kind: "seek", seq: event.seq })}
                  >
                    ${event.text}
                  </button>
                </li>`,
            )}
          </ol>`
    }
    <div class="buttons">
      <button class="button small" @click=${go}>
        <i class="codicon codicon-history" aria-hidden="true"></i>${"Go to That Moment"}
      </button>
      ${code === undefined ? nothing : actionButtons([goToCodeAction()], code, context)}
    </div>
  </li>`;
}
