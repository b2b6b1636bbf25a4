import { html, nothing, type TemplateResult } from "lit";
import { termColourStyle } from "../../../frame/view/index.ts";
import { filterAvailableButtons } from "../../cluster/available-commands.ts";
import type { PanelAction } from "../../cluster/panel-action.ts";
import type { CommandTarget, Could } from "../../protocol/protocol.ts";
import type { CitedSentence } from "../../../wording/index.ts";
import { paperSectionBadge } from "../../drawing/view/paper-section-badge.ts";
import { withCould } from "../../drawing/view/could.ts";
import type { InspectorContext } from "../../drawing/view/inspector-context.ts";

/**
 * The number of a term, in the term's colour. The page may not use `style` attributes, so a class
 * sets the colour.
 */
export function termChip(term: number): TemplateResult {
  return html`<span class="term-chip" .style=${termColourStyle(term)}>t${term}</span>`;
}

/** Sentences that build on one another. The sentence `deciding` stands out, if there is one. */
export function renderReasons(
  why: readonly (CitedSentence & { readonly could?: Could })[],
  deciding = -1,
): TemplateResult {
  const steps = why.filter(({ isAside }) => !isAside);
  const asides = why.filter(({ isAside }) => isAside);
  return html`<ol class="why">
      ${steps.map(
        ({ text, section, could }, at) =>
          html`<li class=${at === deciding ? "is-deciding" : ""}>
            <span class="why-number" aria-hidden="true">${at + 1}</span>${withCould(text, could)}
            ${paperSectionBadge(section)}
          </li>`,
      )}
    </ol>
    ${asides.map(({ text, section }) => html`<p class="hint muted">${text} ${paperSectionBadge(section)}</p>`)}`;
}

export interface InspectorField {
  readonly name: string;
  readonly value: unknown;
  /** The name is written in the code font, like the names in the paper. */
  readonly isCode?: boolean;
}

export function renderFields(facts: readonly InspectorField[]): TemplateResult {
  return html`<dl class="facts">
    ${facts.map(
      ({ name, value, isCode = true }) =>
        html`<div class="fact">
          <dt class=${isCode ? "mono" : ""}>${name}</dt>
          <dd>${value}</dd>
        </div>`,
    )}
  </dl>`;
}

export function actionButtons(
  all: readonly PanelAction[],
  target: CommandTarget,
  { picture, send }: InspectorContext,
): TemplateResult | typeof nothing {
  const actions = filterAvailableButtons(picture.source, all);
  if (actions.length === 0) return nothing;
  return html`<div class="buttons">
    ${actions.map(
      ({ command, icon, text, isEnabled, key, target: own = target }) =>
        html`<button
          class="button small"
          data-command=${command}
          title=${key === undefined ? nothing : `${text} (${key})`}
          ?disabled=${!isEnabled}
          @click=${() => send({ kind: "run", command, ...own })}
        >
          <i class=${`codicon codicon-${icon}`} aria-hidden="true"></i>${text}
        </button>`,
    )}
  </div>`;
}

/** The action that opens a method of the student's program. */
export function goToCodeAction(): PanelAction {
  return { command: "goToCode", icon: "go-to-file", text: "Go to Code", isEnabled: true };
}

/** The name of a node, as a button that selects the node. */
export function nodeLink(id: string, { nameOf, select }: InspectorContext): TemplateResult {
  return html`<button class="link-button" @click=${() => select({ kind: "node", node: id })}>
    ${nameOf(id)}
  </button>`;
}

export function hint(text: string): TemplateResult {
  return html`<p class="hint muted">${text}</p>`;
}
