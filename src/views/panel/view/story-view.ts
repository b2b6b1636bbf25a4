import { codicon, html } from "../drawing/view/html.ts";
import { isolateButtonKeys } from "../drawing/view/roving-tabindex.ts";
import { setAttributes } from "../drawing/view/svg.ts";
import type { ViewContext, View } from "../drawing/view/view.ts";
import { EventsView } from "../events/view/events-view.ts";
import { InspectorView } from "../inspector/view/inspector-view.ts";
import type { PanelModel } from "../model.ts";
import type { PageLayout } from "../page-layout.ts";

/** The band that tells what has happened, or else what is selected. A large page has room for both. */
export class StoryView implements View {
  readonly element = html("div", "story");
  readonly #events: EventsView;
  readonly #inspector: InspectorView;
  readonly #eventsRegion: HTMLElement;
  readonly #inspectorRegion: HTMLElement;
  readonly #toggle = html("button", "tool story-toggle", codicon("chevron-up"));
  #layout: PageLayout | null = null;
  #isRaised = false;
  /** The row that had the focus when its card took the place of the rows. */
  #opener: HTMLElement | undefined;

  constructor(context: ViewContext, raise: (isRaised: boolean) => void) {
    this.#events = new EventsView(context, () => this.#layout?.story === "low" && raise(true));
    this.#inspector = new InspectorView(context, () => raise(true));
    this.#inspector.element.tabIndex = -1;
    this.#eventsRegion = html("section", "region events-region", this.#events.element);
    this.#inspectorRegion = html("aside", "region inspector-region", this.#inspector.element);
    this.#toggle.addEventListener("click", () => raise(!this.#isRaised));
    this.#toggle.addEventListener("keydown", isolateButtonKeys);
    this.element.append(this.#eventsRegion, this.#inspectorRegion, this.#toggle);
  }

  /** Whether the rows are in sight. */
  get showsEvents(): boolean {
    return this.#eventsRegion.hidden === false;
  }

  resize(layout: PageLayout): void {
    this.#layout = layout;
    this.#events.isLow = this.#inspector.isLow = layout.story === "low";
  }

  draw(model: PanelModel, time: number): void {
    if (this.#layout === null) return;
    const { arrangement, story, canRaiseStory } = this.#layout;
    const { selection, isSelectionNew, showsDetails, isStoryRaised } = model;
    const hasBoth = arrangement === "columns" || arrangement === "quarters";
    // With Details, the user follows the state of the selection from step to step.
    const staysOpen = story === "none" || (showsDetails && story === "high");
    const showsSelection = selection !== null && (isSelectionNew || staysOpen);
    const focused = document.activeElement;
    const isInRows = focused instanceof HTMLElement && this.#eventsRegion.contains(focused);
    this.#inspectorRegion.toggleAttribute("hidden", !hasBoth && !showsSelection);
    this.#eventsRegion.toggleAttribute("hidden", story === "none" || (!hasBoth && showsSelection));
    this.#passFocus(isInRows ? focused : undefined, selection === null);
    this.#toggle.toggleAttribute("hidden", !canRaiseStory);
    this.#isRaised = isStoryRaised;
    const title = isStoryRaised ? "Show Less" : "Show More";
    setAttributes(this.#toggle, {
      title,
      "aria-label": title,
      "aria-expanded": String(isStoryRaised),
    });
    this.#inspector.draw(model, time);
    this.#events.draw(model);
  }

  /** The focus goes from a row to its card, and back when the card is closed. */
  #passFocus(row: HTMLElement | undefined, isClosed: boolean): void {
    if (this.showsEvents) {
      if (isClosed) this.#opener?.focus({ preventScroll: true });
      this.#opener = undefined;
    } else if (row !== undefined) {
      this.#opener = row;
      this.#inspector.element.focus({ preventScroll: true });
    }
  }
}
