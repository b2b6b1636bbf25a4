import { html, nothing, render, type TemplateResult } from "lit";
import { closeButton } from "../../drawing/view/close-button.ts";
import { html as element } from "../../drawing/view/html.ts";
import { consumeEvent, isolateButtonKeys } from "../../drawing/view/roving-tabindex.ts";
import type { Send } from "../../drawing/view/view.ts";
import type { PanelModel } from "../../model.ts";
import type { BeatPicture } from "../../protocol/beat-picture.ts";
import type { PanelCommand } from "../../protocol/commands.ts";
import type { PanelPicture } from "../../protocol/protocol.ts";
import { lessonParts } from "../../lesson-parts.ts";
import { sketchScreenReaderLines } from "../sketch-labels.ts";
import { guessText, renderBeatCaption } from "./beat-caption.ts";
import { endPage } from "./end-page.ts";
import { SketchView } from "./sketch-view.ts";

/**
 * The player of the tour and of lessons: the chapters, the large sentence, and the buttons. The picture between
 * them is its own simple one, or the panel. It stays on the page from run to run, and so does the focus.
 */
export class BeatView {
  readonly head = element("header", "beat-head");
  /** Takes the place of the panel. */
  readonly main = element("main", "beat-main");
  readonly foot = element("section", "beat-foot");
  readonly #sketch: SketchView;
  readonly #end = element("div", "beat-end");
  readonly #heading = element("h1", "visually-hidden");
  readonly #shown = element("div", "beat-shown");
  readonly #spoken = element("div", "visually-hidden");
  readonly #send: Send;
  readonly #toggleDetails: () => void;
  #drawn = "";
  #lines: readonly string[] = [];

  constructor(send: Send, changed: () => void, toggleDetails: () => void) {
    this.#toggleDetails = toggleDetails;
    this.#send = send;
    this.#sketch = new SketchView(send, changed);
    this.#spoken.role = "status";
    this.main.append(this.#heading, this.#sketch.element, this.#end);
    this.foot.append(this.#shown, this.#spoken);
    this.foot.tabIndex = -1;
    for (const part of [this.head, this.main, this.foot]) part.hidden = true;
    for (const part of [this.head, this.#end, this.#shown])
      part.addEventListener("keydown", keepOwnKeys);
  }

  /** True if the page shows the simple picture or the end page, and not the panel. */
  get hasPicture(): boolean {
    return this.main.hidden === false;
  }

  draw(model: PanelModel, time: number): void {
    const { picture, showsDetails } = model;
    const beat = picture?.beat ?? null;
    const { sketch = null, end = null } = beat ?? {};
    const hadFocus = [this.main, this.foot].some((part) => part.contains(document.activeElement));
    setHidden(this.main, sketch === null && end === null);
    setHidden(this.#sketch.element, end !== null);
    setHidden(this.#end, end === null);
    setHidden(this.foot, beat === null);
    setHidden(this.head, beat === null || !hasHead(beat));
    if (picture === null || beat === null) return;
    if (end === null) this.#sketch.draw(model, time);
    this.#drawCaption(beat, picture, showsDetails);
    // A choice or a part of the picture has gone with its beat. The keys must still reach the page.
    if (hadFocus && document.activeElement === document.body)
      this.foot.focus({ preventScroll: true });
  }

  drawMessages(model: PanelModel, time: number): void {
    this.#sketch.drawMessages(model, time);
  }

  #drawCaption(beat: BeatPicture, picture: PanelPicture, showsDetails: boolean): void {
    const key = JSON.stringify({ ...beat, sketch: beat.sketch !== null, showsDetails });
    if (key === this.#drawn) return;
    this.#drawn = key;
    const { about } = picture.source;
    const title = about?.kind === "scenario" ? about.name : "The same in the paper's words";
    this.#heading.textContent = beat.of === "door" ? "Raft cluster" : title;
    this.foot.ariaLabel = beat.of === "tour" ? "Guided tour" : "Explanation";
    const isUnderPicture = this.hasPicture || lessonParts({ picture, showsDetails }) !== undefined;
    this.foot.className = `beat-foot of-${beat.of}${isUnderPicture ? " under-picture" : ""}`;
    const send = this.#send;
    render(this.#chapters(beat, title), this.head);
    render(beat.end && endPage(beat.text, beat.end, picture.source, send), this.#end);
    render(
      [
        renderBeatCaption(beat, send),
        beat.of === "door" ? nothing : this.#buttons(beat, showsDetails),
      ],
      this.#shown,
    );
    if (beat.isThere) this.#speak(beat, picture);
  }

  /** A screen reader gets the sentence, and what has changed in the picture since the last beat. */
  #speak(beat: BeatPicture, picture: PanelPicture): void {
    const lines =
      beat.sketch === null || beat.end !== null
        ? []
        : sketchScreenReaderLines(beat.sketch, picture);
    const changedLines = lines
      .filter((line) => !this.#lines.includes(line))
      .map((line) => `${line}.`);
    this.#lines = lines;
    const choices = beat.choices.map(({ text }) => text).join(", ");
    const announcement = [
      guessText(beat),
      beat.text.replaceAll("**", ""),
      choices,
      ...beat.paragraphs,
      ...changedLines,
    ];
    this.#spoken.textContent = announcement.filter((text) => text !== "").join(" ");
  }

  #chapters({ chapters, at, count, of }: BeatPicture, title: string): TemplateResult {
    const items = chapters.map(({ title: name, first }, index) => {
      const next = chapters[index + 1]?.first ?? count;
      const done = Math.max(0, Math.min(1, (at + 1 - first) / (next - first)));
      return html`<button
        aria-current=${first <= at && at < next ? "step" : nothing}
        .style=${`--done: ${100 * done}%`}
        @click=${() => this.#visit(first)}
      >
        <span>${name}</span>
      </button>`;
    });
    const close = of === "tour" ? "Close the Tour" : "Close the Lesson";
    return html`${items.length === 0 ? html`<b>${title}</b>` : html`<nav aria-label="Chapters">${items}</nav>`}
    ${this.hasPicture || of === "paper" ? closeButton(close, this.#run(of === "lesson" ? "closeScenario" : "endTour")) : nothing}`;
  }

  #visit(beat: number): void {
    this.#send({ kind: "visit", beat });
    // Otherwise the space bar would open the chapter again.
    this.foot.focus({ preventScroll: true });
  }

  #buttons(beat: BeatPicture, showsDetails: boolean): TemplateResult {
    const { at, count, isThere, choices } = beat;
    // After a click on Next or Back, the space bar must still go on or pause.
    const space = (event: KeyboardEvent) => {
      if (event.key !== " ") return;
      consumeEvent(event);
      if (event.type === "keydown") this.#run("playOrPause")();
    };
    const isLast = at === count - 1;
    return html`<div class="beat-buttons">
      <div>${this.#wayToPanel(beat, showsDetails)}</div>
      <div @keydown=${space} @keyup=${space}>
        <button
          class="button beat-back"
          aria-disabled=${at < (isThere ? 1 : 0)}
          @click=${this.#run("tourBack")}
        >
          <i class="codicon codicon-arrow-left" aria-hidden="true"></i>${"Back"}
        </button>
        <button
          class="button beat-next ${choices.length > 0 || isLast ? "" : "primary"}"
          aria-disabled=${isLast}
          @click=${this.#run("tourNext")}
        >
          ${"Next"}<i class="codicon codicon-arrow-right" aria-hidden="true"></i>
        </button>
      </div>
      <div>
        <span class="beat-count">${at < 0 ? "" : `${at + 1} of ${count}`}</span>
      </div>
    </div>`;
  }

  /** The button that leads from a picture to the whole panel. */
  #wayToPanel({ of, sketch, end }: BeatPicture, showsDetails: boolean) {
    if (end !== null) return nothing;
    if (sketch !== null) {
      return html`<button
        class="link-button beat-try"
        title="Opens this moment on the whole panel (H)"
        @click=${this.#run("goOnFromHere")}
      >
        ${"Try it yourself"}
      </button>`;
    }
    if (of !== "lesson") return nothing;
    return html`<button
      class="tool wordy details"
      aria-pressed=${showsDetails}
      title="Show the controls, the events and the timeline"
      @click=${this.#toggleDetails}
    >
      ${"Details"}
    </button>`;
  }

  #run(command: PanelCommand): () => void {
    return () => this.#send({ kind: "run", command });
  }
}

/** A lesson on the panel has its title and its way out in the panel's own head. */
function hasHead({ of, sketch, chapters }: BeatPicture): boolean {
  return of === "lesson" ? sketch !== null || chapters.length > 0 : of !== "door";
}

/** A button keeps the keys that press it, and a text that is too long keeps those that scroll it. */
function keepOwnKeys(event: KeyboardEvent): void {
  const { target, key } = event;
  if (target instanceof HTMLButtonElement) return isolateButtonKeys(event);
  const scrolls = target instanceof HTMLElement && target.scrollHeight > target.clientHeight;
  if (scrolls && (key === "ArrowDown" || key === "ArrowUp")) event.stopPropagation();
}

/** Each change of the attribute costs a new layout, even one to the same value. */
function setHidden(part: HTMLElement, isHidden: boolean): void {
  if (part.hidden !== isHidden) part.hidden = isHidden;
}
