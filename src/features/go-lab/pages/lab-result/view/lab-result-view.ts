import { html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import type { FormattedLabPart, FormattedLabResult } from "../../../wording/index.ts";
import type { LabResultRequest } from "../decode-request.ts";
import type { LabResultUpdate } from "../protocol.ts";
import { codiconView } from "./codicon-view.ts";
import { resultItemsView } from "./result-items-view.ts";

type Send = (request: LabResultRequest) => void;

const icons = {
  holds: "pass-filled",
  passed: "pass",
  fails: "error",
  breaksRule: "warning",
  unwritten: "edit",
  waits: "circle-large",
  notTried: "circle-large",
} as const;

export function labResultView(update: LabResultUpdate, send: Send): TemplateResult {
  const { name, result, isOld, isRunning, status, output, buttons } = update;
  const sentences = (result?.sentence ?? status).split(/(?<=\.) /);
  const showsAdvice =
    result?.last && result.items.every(({ bug }) => bug === null) && !isOld && !isRunning;
  return html`<header>
      <p class="lab">${name}</p>
      <h1 class=${isOld ? "is-old" : ""} aria-live="polite">
        ${sentences.map((each) => html`<span>${each}</span> `)}
      </h1>
      ${showsAdvice ? html`<p class="last">${result.last}</p>` : nothing}
      <div class="buttons">
        ${buttons.map(
          ({ action, label, isPrimary }) =>
            html`<button
              class="button ${isPrimary ? "primary" : ""}"
              @click=${() => send({ kind: "press", action })}
            >
              ${label}
            </button>`,
        )}
        ${
          result === null || status === ""
            ? nothing
            : html`<p class="status">
                ${codiconView(isRunning ? "loading codicon-modifier-spin" : "history")}${status}
              </p>`
        }
      </div>
      ${output === "" ? nothing : html`<pre class="output" tabindex="0">${output}</pre>`}
    </header>
    ${result && resultsView(result, update, send)}`;
}

function resultsView(result: FormattedLabResult, update: LabResultUpdate, send: Send) {
  const { items, warnings, summary, parts, short, limits } = result;
  return html`<div class="results ${update.isOld ? "is-old" : ""}">
    ${items.length === 0 ? nothing : resultItemsView(items, update, send)}
    ${warnings.map((text) => html`<p class="warning">${codiconView("info")}<span>${text}</span></p>`)}
    <details class="coverage">
      <summary>${codiconView("chevron-right")}<span>${summary}</span></summary>
      <div class="parts">
        ${repeat(parts, ({ name }) => name, partView)}${short && shortTestView(short)}
      </div>
      <div class="limits">${limits.map((text) => html`<p>${text}</p>`)}</div>
    </details>
  </div>`;
}

function partView({ name, state, text, tests }: FormattedLabPart) {
  return html`<details class="part">
    <summary class="is-${state}">
      ${codiconView("chevron-right")}${codiconView(icons[state])}<b>${name}</b><span>${text}</span>
    </summary>
    <ul>
      ${tests.map(
        (test) =>
          html`<li class="is-${test.state}">
            ${codiconView(icons[test.state])}
            <p><span class="name">${test.name}</span> <span class="text">${test.text}</span></p>
          </li>`,
      )}
    </ul>
  </details>`;
}

function shortTestView({ name, state, text, about }: NonNullable<FormattedLabResult["short"]>) {
  return html`<details class="part">
    <summary class="is-${state}">
      ${codiconView("chevron-right")}${codiconView(icons[state])}<b>${name}</b><span>${text}</span>
    </summary>
    <p class="text">${about}</p>
  </details>`;
}
