import { html, nothing, render, type TemplateResult } from "lit";
import type { OutlineRow } from "../practice/index.ts";
import { icon } from "../../../hosts/web/ui/icon.ts";

export interface OutlineActions {
  readonly choose: (argument: OutlineRow["argument"]) => unknown;
  readonly download: () => unknown;
  /** Leads to the lab, if the student hands in its report. */
  readonly showLab: () => (() => unknown) | undefined;
}

/** Firefox gives each file on the disk a storage of its own. A page cannot find that out by trying. */
const isStoredByPath = location.protocol === "file:" && navigator.userAgent.includes("Firefox/");

/** The course's outline. It stands beside the practice page; on a narrow page, a button puts it in front. */
export class OutlineList {
  readonly #container: HTMLElement;
  readonly #actions: OutlineActions;
  /** The groups that are open or closed, by their keys. Each begins as its first row says. */
  readonly #isOpen = new Map<string, boolean>();
  #rows: readonly OutlineRow[] = [];
  #current: OutlineRow | undefined;
  #isInFront = false;

  constructor(container: HTMLElement, actions: OutlineActions) {
    this.#container = container;
    this.#actions = actions;
    container.addEventListener("keydown", ({ key }) => {
      if (key !== "Escape" || !this.#isInFront) return;
      this.#toFront(false);
      container.querySelector("button")?.focus();
    });
  }

  show(rows: readonly OutlineRow[]): void {
    this.#rows = rows;
    for (const { key, isOpen } of rows) if (!this.#isOpen.has(key)) this.#isOpen.set(key, isOpen);
    this.#draw();
  }

  /** Marks the row of the exercise that is shown. If `opens` and the task is done, the download comes to the front. */
  select(row: OutlineRow, opens: boolean): void {
    this.#current = row;
    const group = this.#rows.find(({ children }) => children.some(({ key }) => key === row.key));
    if (group !== undefined) this.#isOpen.set(group.key, true);
    this.#toFront(opens && group?.key === "task" && group.icon?.id === "pass-filled");
  }

  #toFront(isInFront: boolean): void {
    this.#isInFront = isInFront;
    this.#draw();
  }

  #draw(): void {
    const task = this.#rows.find(({ key }) => key === "task");
    const summary = this.#isInFront ? undefined : task;
    const view = html`<nav class="outline" aria-label="Course">
      <button
        class="outline-toggle"
        aria-expanded=${this.#isInFront}
        @click=${() => this.#toFront(!this.#isInFront)}
      >
        ${icon("list-unordered")}<span>${summary?.label ?? "Course"}</span>
        <small>${summary?.description}</small
        >${icon(this.#isInFront ? "chevron-up" : "chevron-down")}
      </button>
      <div class="outline-rows">${this.#rows.map((row) => this.#group(row))}</div>
      <div class="outline-foot">
        ${this.#handIn(task !== undefined)}
        ${isStoredByPath ? html`<p>${"Firefox forgets your answers if you move or rename this page. Download them first."}</p>` : nothing}
      </div>
    </nav>`;
    render(view, this.#container);
  }

  #handIn(hasTask: boolean): TemplateResult {
    const showLab = this.#actions.showLab();
    if (showLab !== undefined) {
      return html`<button class="button primary" @click=${() => showLab()}>Back to Your Lab</button>
        <p>Your lab report includes these exercises.</p>`;
    }
    return html`<button
        class="button ${hasTask ? "primary" : ""}"
        @click=${() => this.#actions.download()}
      >
        ${icon("desktop-download")}${"Download My Answers"}
      </button>
      ${hasTask ? html`<p>${"Hand in that file. This page sends nothing to your teacher."}</p>` : nothing}`;
  }

  #group(row: OutlineRow): TemplateResult {
    if (row.children.length === 0)
      return html`<p class="outline-mistake">${iconOf(row)}${row.description}</p>`;
    const isOpen = this.#isOpen.get(row.key) === true;
    const toggle = () => {
      this.#isOpen.set(row.key, !isOpen);
      this.#draw();
    };
    return html`<h2>
        <button aria-expanded=${isOpen} @click=${toggle}>
          ${icon(isOpen ? "chevron-down" : "chevron-right")}<span>${row.label}</span>
          <small>${row.description}</small>
        </button>
      </h2>
      <ul ?hidden=${!isOpen}>
        ${row.children.map((child) => this.#item(child))}
      </ul>`;
  }

  /** The icon tells the kind and whether it is done. A screen reader gets that in words. */
  #item(row: OutlineRow): TemplateResult {
    const isCurrent = row.argument === this.#current?.argument;
    return html`<li>
      <button
        title=${row.tooltip}
        aria-current=${isCurrent ? "step" : nothing}
        @click=${() => this.#actions.choose(row.argument)}
      >
        ${iconOf(row)}<span aria-hidden="true">${row.label}</span>
        <span class="visually-hidden">${row.accessibleLabel}</span>
      </button>
    </li>`;
  }
}

function iconOf(row: OutlineRow): TemplateResult {
  return icon(row.icon?.id ?? "blank");
}
