import { html, nothing, type TemplateResult } from "lit";
import { ruleGroups, type FormattedRule } from "../figure-2-rules.ts";
import { hint } from "./widgets.ts";
import { forecastBox } from "./forecast.ts";
import type { InspectorContext } from "../../drawing/view/inspector-context.ts";

/** The rules of Figure 2. The rules that were followed at this moment stand out. */
export function renderFigure2Rules(context: InspectorContext): TemplateResult {
  const isKnown = !context.picture.source.isObserved;
  return html`<h2>The rules of Figure 2</h2>
    ${
      isKnown
        ? hint(
            "The highlighted rules apply at this moment. Click a rule to go to the next time it applies.",
          )
        : hint(
            "For a recorded program, Raft Lab cannot tell which of these rules apply at this moment.",
          )
    }
    ${forecastBox("cluster", context)}
    ${ruleGroups().map(
      ({ title, rules }) =>
        html`<h3>${title}</h3>
          <ul class="rules" aria-label=${title}>
            ${rules.map((rule) => (isKnown ? ruleRow(rule, context) : plainRow(rule)))}
          </ul>`,
    )}
    ${hint("Section numbers are those of the paper's extended version.")}`;
}

function plainRow({ text, section }: FormattedRule): TemplateResult {
  return html`<li class="rule">
    <span class="rule-sign" aria-hidden="true"></span>
    <span>${text} <span class="rule-section">${section}</span></span>
  </li>`;
}

function ruleRow(
  { rule, text, section }: FormattedRule,
  context: InspectorContext,
): TemplateResult {
  const { picture, send } = context;
  const { followed, counts } = picture.rules;
  const isFollowed = followed.includes(rule);
  const count = counts[rule] ?? 0;
  const title =
    count === 0
      ? "Not used in this run yet"
      : `Uses in this run: ${count}. Click to go to the next one`;
  return html`<li>
    <button
      class=${`rule${isFollowed ? " is-followed" : ""}`}
      data-rule=${rule}
      title=${title}
      aria-current=${isFollowed ? "true" : nothing}
      ?disabled=${count === 0}
      @click=${() => send({ kind: "toRule", rule })}
    >
      <span class="rule-sign" aria-hidden="true"></span>
      <span>${text} <span class="rule-section">${section}</span></span>
      <span class="rule-count mono" aria-hidden="true">${count === 0 ? "" : count}</span>
    </button>
  </li>`;
}
