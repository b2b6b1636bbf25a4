import { html, nothing, type TemplateResult } from "lit";
import { icon } from "../ui/icon.ts";
import { moveInList } from "../ui/pick-list.ts";

/** A button of the bar, or an item of its menu. */
export interface BarItem {
  /** The sections stand beside the name, and the actions beside the menu. A phone shows only an action's icon. */
  readonly area: "sections" | "actions" | "menu";
  readonly label: string;
  /** The name of a codicon. */
  readonly icon: string;
  readonly press: () => unknown;
  /** True while the page shows this section. */
  readonly isCurrent?: () => boolean;
  /** False hides the item. */
  readonly isOffered?: () => boolean;
}

export function topBar(items: readonly BarItem[]): TemplateResult {
  const buttons = (area: BarItem["area"]) =>
    items.filter((item) => item.area === area && item.isOffered?.() !== false).map(button);
  return html`<div class="bar">
    <h1>${logo}<span>Raft Lab</span></h1>
    <nav aria-label="Sections">${buttons("sections")}</nav>
    ${buttons("actions")}
    <div @keydown=${moveInMenu}>
      <button class="plain" popovertarget="more" aria-label="More" title="More">
        ${icon("menu")}
      </button>
      <div id="more" popover @click=${closeMenu}>
        ${buttons("menu")}
        <p>${extensionHintText()}</p>
      </div>
    </div>
  </div>`;
}

export function extensionHintText(): string {
  return "To run real nodes with real files, or to test your own Raft, use Raft Lab in VS Code.";
}

/** The same picture as media/icon.svg. */
const logo = html`<svg viewBox="0 0 24 24" aria-hidden="true">
  <path d="M4 13.25h16M3 16.75h18M4 20.25h16M7.5 12v9.5M16.5 12v9.5" />
  <path class="crown" d="M8 9.5 7 4.25l3 2.25 2-3.75 2 3.75 3-2.25-1 5.25z" />
</svg>`;

function button({ area, label, icon: name, press, isCurrent }: BarItem): TemplateResult {
  return html`<button
    class=${area === "menu" ? "row" : `plain ${area}`}
    aria-current=${isCurrent?.() === true ? "page" : nothing}
    @click=${() => press()}
  >
    ${icon(name)}<span>${label}</span>
  </button>`;
}

export function hideMenu(): void {
  document.querySelector<HTMLElement>("#more:popover-open")?.hidePopover();
}

/** The menu closes first, so that a dialog gives the focus back to the menu's button. */
const closeMenu = { capture: true, handleEvent: hideMenu };

function moveInMenu(event: KeyboardEvent): void {
  if (document.querySelector("#more:popover-open") !== null) moveInList(event);
}
