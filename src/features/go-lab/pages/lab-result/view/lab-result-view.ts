import { html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import { counterexampleView } from "../../../../../views/counterexample/view/index.ts";
import type { FormattedBug, FormattedLabPart, FormattedLabResult } from "../../../wording/index.ts";
import type { LabResultRequest } from "../decode-request.ts";
import type { LabResultUpdate } from "../protocol.ts";

type Send = (request: LabResultRequest) => void;

const icons = {
  holds: "pass-filled",
  passed: "pass",
  fails: "error",
  breaksRule: "warning",
  unwritten: "edit",
  waits: "circle-large",
  notTried: "circle-large",
  stillFails: "error",
  noLongerFails: "pass-filled",
  failsInAnotherWay: "warning",
  unsure: "question",
} as const;

export function labResultView(update: LabResultUpdate, send: Send): TemplateResult {
  const { name, result, isOld, isRunning, status, output, buttons } = update;
  const sentences = (result?.sentence ?? status).split(/(?<=\.) /);
  const showsAdvice = result?.last && result.bugs.length === 0 && !isOld && !isRunning;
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
                ${iconView(isRunning ? "loading codicon-modifier-spin" : "history")}${status}
              </p>`
        }
      </div>
      ${output === "" ? nothing : html`<pre class="output" tabindex="0">${output}</pre>`}
    </header>
    ${result && resultsView(result, update, send)}`;
}

function resultsView(result: FormattedLabResult, update: LabResultUpdate, send: Send) {
  const { verdicts, bugs, warnings, summary, parts, short, limits } = result;
  return html`<div class="results ${update.isOld ? "is-old" : ""}">
    ${verdicts.map((verdict) => verdictView(verdict, update))}
    ${repeat(
      bugs,
      ({ key }) => key,
      (bug) => bugView(bug, update, send),
    )}
    ${warnings.map((text) => html`<p class="warning">${iconView("info")}<span>${text}</span></p>`)}
    <details class="coverage">
      <summary>${iconView("chevron-right")}<span>${summary}</span></summary>
      <div class="parts">
        ${repeat(parts, ({ name }) => name, partView)}${short && shortTestView(short)}
      </div>
      <div class="limits">${limits.map((text) => html`<p>${text}</p>`)}</div>
    </details>
  </div>`;
}

function verdictView(
  { kind, text, fact }: FormattedLabResult["verdicts"][number],
  { labels }: LabResultUpdate,
) {
  return html`<div class="verdict is-${kind}">
    ${iconView(icons[kind])}
    <div>
      <p><b>${text}</b></p>
      <p class="text">${labels.before} ${fact}</p>
    </div>
  </div>`;
}

function partView({ name, state, text, tests }: FormattedLabPart) {
  return html`<details class="part">
    <summary class="is-${state}">
      ${iconView("chevron-right")}${iconView(icons[state])}<b>${name}</b><span>${text}</span>
    </summary>
    <ul>
      ${tests.map(
        (test) =>
          html`<li class="is-${test.state}">
            ${iconView(icons[test.state])}
            <p><span class="name">${test.name}</span> <span class="text">${test.text}</span></p>
          </li>`,
      )}
    </ul>
  </details>`;
}

function shortTestView({ name, state, text, about }: NonNullable<FormattedLabResult["short"]>) {
  return html`<details class="part">
    <summary class="is-${state}">
      ${iconView("chevron-right")}${iconView(icons[state])}<b>${name}</b><span>${text}</span>
    </summary>
    <p class="text">${about}</p>
  </details>`;
}

function bugView(bug: FormattedBug, { labels, isOld }: LabResultUpdate, send: Send) {
  const { key, heading, age, reach, whose, reasons, calls, often, doubt, seed } = bug;
  const { fact, location } = bug.isMarked ? { fact: "", location: null } : bug;
  const link = (kind: "debug" | "open" | "openMistake" | "show", label: string) =>
    html`<button class="link" @click=${() => send({ kind, bug: key })}>${label}</button>`;
  const code = location === null || location.precision === "function" ? "" : location.code;
  return html`<section class="bug reaches-${reach}">
    <h2>${heading}${age === "" ? nothing : html` <span class="age">${age}</span>`}</h2>
    ${whose === "" ? nothing : html`<p>${whose}</p>`}
    ${bug.violation && violationView(bug.violation, (label) => link("openMistake", label))}
    ${fact && html`<p class="fact">${fact}</p>`}
    ${location && html`<p>${link("open", location.text)} ${code && html`<code>${code}</code>`}</p>`}
    ${bug.earlier && html`<p>${bug.earlier}</p>`} ${bug.risk && html`<p>${bug.risk}</p>`}
    <p class="text">${doubt} ${often}</p>
    ${
      reasons.length === 0
        ? nothing
        : html`<details>
            <summary>${iconView("chevron-right")}${labels.why}</summary>
            ${reasons.map((text) => html`<p>${text}</p>`)}
          </details>`
    }
    ${calls && callsView(calls)}
    ${
      seed === null || isOld
        ? nothing
        : html`<div class="links">${link("debug", labels.debug)}${link("show", labels.show)}</div>`
    }
  </section>`;
}

function violationView(
  violation: NonNullable<FormattedBug["violation"]>,
  link: (label: string) => unknown,
) {
  return html`<p class="fact"><b>${violation.title}</b></p>
    ${counterexampleView(violation, ({ text }) => link(text))}`;
}

function callsView({ heading, histories, notes }: NonNullable<FormattedBug["calls"]>) {
  return html`<details>
    <summary>${iconView("chevron-right")}${heading}</summary>
    ${histories.map(
      ({ text, steps }) =>
        html`<p>${text}</p>
          <ul class="tries">
            ${steps.map((step) => html`<li>${step.text}</li>`)}
          </ul>`,
    )}
    ${notes.map((text) => html`<p class="text">${text}</p>`)}
  </details>`;
}

function iconView(name: string) {
  return html`<span class="codicon codicon-${name}" aria-hidden="true"></span>`;
}
