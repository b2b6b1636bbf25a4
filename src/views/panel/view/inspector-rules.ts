import { html, nothing, type TemplateResult } from "lit";
import { ruleGroups, type RuleWords } from "../figure-words.ts";
import { hint, type InspectorScene } from "./inspector-parts.ts";
import { outlookBox } from "./inspector-outlook.ts";

/** The rules of Figure 2. The rules that were followed at this moment stand out. */
export function rulesPart(scene: InspectorScene): TemplateResult {
  const { say } = scene;
  const isKnown = !scene.picture.source.isObserved;
  return html`<h2>${say("The rules of Figure 2")}</h2>
    ${
      isKnown
        ? hint(
            say(
              "The nodes follow the marked rules at this moment. Click a rule to see when it is followed next.",
            ),
          )
        : hint(
            say(
              "For a recorded program, Raft Lab does not know which of these rules the nodes follow at this moment.",
            ),
          )
    }
    ${outlookBox("cluster", scene)}
    ${ruleGroups(say).map(
      ({ title, rules }) =>
        html`<h3>${title}</h3>
          <ul class="rules" aria-label=${title}>
            ${rules.map((rule) => (isKnown ? ruleRow(rule, scene) : plainRow(rule)))}
          </ul>`,
    )}`;
}

function plainRow({ text, section }: RuleWords): TemplateResult {
  return html`<li class="rule">
    <span class="rule-sign" aria-hidden="true"></span>
    <span>${text} <span class="rule-section">${section}</span></span>
  </li>`;
}

function ruleRow({ rule, text, section }: RuleWords, scene: InspectorScene): TemplateResult {
  const { picture, say, send } = scene;
  const { followed, counts } = picture.rules;
  const isFollowed = followed.includes(rule);
  const count = counts[rule] ?? 0;
  const title =
    count === 0
      ? say("Not followed in this run yet")
      : say("Followed {0} times in this run. Go to the next time", count);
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
