import { html, render } from "lit";
import { PageFrame } from "../../../../hosts/web/ui/page-frame.ts";
import {
  decodeChecklistRequest,
  type Checklist,
  type ChecklistRequest,
} from "../../pages/checklist/index.ts";

/** What stands beside the list. */
export type LabTab = "cluster" | "files" | "output" | "report";

const tabs = [
  ["cluster", "Cluster"],
  ["files", "Files"],
  ["output", "Output"],
  ["report", "Report"],
] as const;

interface ListListeners {
  readonly onRequest: (request: ChecklistRequest) => void;
  readonly onTab: (tab: LabTab) => void;
}

/** The list of VS Code's side bar in a frame, with its title and the tabs. */
export class LabList {
  readonly #head = Object.assign(document.createElement("div"), { className: "list-head" });
  readonly #foot = Object.assign(document.createElement("nav"), {
    className: "list-tabs",
    ariaLabel: "Your Lab",
  });
  readonly #frame: PageFrame;
  readonly #onTab: ListListeners["onTab"];
  /** The last update of the page, as JSON. */
  #posted: string | undefined;

  constructor(container: HTMLElement, { onRequest, onTab }: ListListeners) {
    this.#onTab = onTab;
    const onMessage = (raw: unknown) => {
      const request = decodeChecklistRequest(raw);
      // The page may have changed itself, as it does when it disables a pressed button.
      this.#posted = undefined;
      if (request !== undefined) onRequest(request);
    };
    this.#frame = new PageFrame({ name: "checklist", title: "Your Lab", onMessage });
    const steps = Object.assign(document.createElement("div"), { className: "place" });
    steps.append(this.#frame.element);
    container.append(this.#head, steps, this.#foot);
  }

  show(checklist: Checklist, summary: string, current: LabTab): void {
    render(
      html`<h2>Your Lab</h2>
        <span>${summary}</span>`,
      this.#head,
    );
    const buttons = tabs.map(([tab, label]) => {
      return html`<button
        class="plain"
        aria-pressed=${tab === current}
        @click=${() => this.#onTab(tab)}
      >
        ${label}
      </button>`;
    });
    render(buttons, this.#foot);
    const json = JSON.stringify(checklist);
    if (json !== this.#posted) this.#frame.post(checklist);
    this.#posted = json;
  }
}
