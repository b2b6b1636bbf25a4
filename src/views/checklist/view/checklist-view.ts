import { html, nothing, type TemplateResult } from "lit";
import { repeat } from "lit/directives/repeat.js";
import type { Button, Checklist, Item, Project } from "../protocol.ts";

type Press = (key: string) => void;

const icons = { done: "pass-filled", open: "circle-large", broken: "error" } as const;

export function checklistView({ lead, note, items }: Checklist, press: Press): TemplateResult {
  return html`<h1 class="visually-hidden">${document.title}</h1>
    ${lead?.projects.map((project) => projectView(project, press))}
    ${lead && html`<h2>${lead.heading}</h2>`}
    ${
      note === null
        ? nothing
        : html`<div class="note ${note.isProblem ? "is-problem" : ""}">
            <p>${note.text}</p>
            ${buttonView(note.button, press)}
          </div>`
    }
    <ol>
      ${repeat(
        items,
        ({ id }) => id,
        (item) => itemView(item, press),
      )}
    </ol>`;
}

function projectView({ title, text, buttons }: Project, press: Press) {
  return html`<section class="project">
    <h2>${title}</h2>
    <p class="text">${text}</p>
    <div class="buttons">
      ${repeat(
        buttons,
        ({ key }) => key,
        (button) => buttonView(button, press),
      )}
    </div>
  </section>`;
}

function itemView({ id, title, state, stateText, text, button }: Item, press: Press) {
  return html`<li data-item=${id} class="is-${state}">
    <span class="codicon codicon-${icons[state]}" aria-hidden="true"></span>
    <div>
      <p class="title" aria-live="polite" aria-atomic="true">
        ${title}<span class="visually-hidden">: ${stateText}</span>
      </p>
      ${text === "" ? nothing : html`<p class="text">${text}</p>`} ${buttonView(button, press)}
    </div>
  </li>`;
}

function buttonView(button: Button | null, press: Press) {
  if (button === null) return nothing;
  const { key, label, isPrimary } = button;
  return html`<button class=${isPrimary ? "button primary" : "link"} @click=${() => press(key)}>
    ${label}
  </button>`;
}
