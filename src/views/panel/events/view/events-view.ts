import type { PanelModel } from "../../model.ts";
import { withoutDetails } from "../event-filter.ts";
import { listLines, type ListLine } from "../print-list.ts";
import { canBeDebugged, isOfOwnNodes, type Picture, type Source } from "../../protocol/protocol.ts";
import { sayIn, type Say } from "../../../wording/index.ts";
import { bareMomentTime } from "../../cluster/moment-time.ts";
import { eventRow, type EventRow } from "./event-row.ts";
import { codicon, html } from "../../drawing/view/html.ts";
import { PrintSwitch } from "./print-switch.ts";
import { keepForButton, rove, used } from "../../drawing/view/rove.ts";
import type { Send, ViewContext, View } from "../../drawing/view/view.ts";

/** The list counts as scrolled to its end if it is at most this many pixels away from it. */
const endSlack = 30;

/**
 * The list of events, with one line for each. A line between the past and the future marks the
 * shown moment.
 */
export class EventsView implements View {
  readonly element = html("div", "events");
  readonly #title = html("h2", "events-title");
  readonly #filter = html("input", "events-filter");
  readonly #details = html("button", "link-button events-details");
  readonly #toggle = html("button", "tool");
  readonly #list = html("div", "events-list is-following");
  readonly #lines = html("div");
  readonly #now = html("div", "now-line");
  readonly #reason = html("ul", "event-why");
  readonly #none = html("p", "events-none muted");
  readonly #rows = new Map<number, EventRow & { readonly line: ListLine }>();
  readonly #switch: PrintSwitch;
  readonly #send: Send;
  #drawn: {
    readonly events: Picture["events"];
    readonly seq: number;
    readonly filter: string;
    readonly event: Picture["event"];
    readonly reason: Picture["reason"];
    readonly prints: Picture["prints"];
    readonly hasDebugger: boolean;
  } | null = null;
  #last: PanelModel | null = null;
  #clicked: { readonly seq: number; readonly top: number; readonly hasFocus: boolean } | null =
    null;
  #wantsDetails = false;
  #isAtEnd = true;
  #isLive = true;
  #isSeen = false;

  constructor({ send }: ViewContext) {
    this.#send = send;
    this.#switch = new PrintSwitch(send, () => this.#redraw());
    this.#filter.type = "search";
    this.#filter.hidden = true;
    this.#details.hidden = true;
    this.#toggle.append(codicon("filter"));
    this.#now.setAttribute("aria-hidden", "true");
    this.#reason.id = "event-why";
    const head = html(
      "div",
      "events-head",
      this.#title,
      this.#switch.element,
      html("span", "grow"),
    );
    head.append(this.#details, this.#filter, this.#toggle);
    this.element.append(head, this.#list, this.#none);
    this.#list.setAttribute("role", "group");
    this.#list.append(this.#lines);
    this.#list.addEventListener("scroll", () => {
      this.#isAtEnd = this.#endIsNear();
      this.#list.classList.toggle("is-following", this.#isAtEnd);
    });
    this.#list.addEventListener("click", ({ target }) => {
      const row = target instanceof Element ? target.closest("[data-seq]") : null;
      if (row === null) return;
      const seq = Number(row.getAttribute("data-seq"));
      const hasFocus = row === document.activeElement;
      this.#clicked = { seq, top: row.getBoundingClientRect().top, hasFocus };
      send({ kind: "seek", seq });
    });
    rove(this.#list, ".event");
    this.#listenToFilter();
    this.#details.addEventListener("keydown", keepForButton);
    this.#details.addEventListener("click", () => {
      this.#wantsDetails = !this.#wantsDetails;
      this.#drawn = null;
      this.#redraw();
    });
    // The list of events gets the room that the log table leaves. This room can change without an
    // update from the host.
    const resized = new ResizeObserver((changes) => {
      this.#isSeen = this.#list.clientHeight > 0;
      if (this.#drawn === null) this.#redraw();
      else if (this.#isLive && this.#isAtEnd) this.#toEnd();
      // If only the lines grew or shrank, the list stays where the user has scrolled it.
      else if (!this.#isLive && changes.some(({ target }) => target === this.#list))
        this.#toMoment();
    });
    for (const each of [this.#list, this.#lines]) resized.observe(each);
  }

  draw(model: PanelModel): void {
    const { picture } = model;
    if (picture === null) return;
    this.#last = model;
    const { events, event, clock, reason, prints } = picture;
    const filter = this.#filter.value;
    this.#switch.draw(model, filter);
    const seq = clock.position === "past" ? clock.seq : Number.POSITIVE_INFINITY;
    const before = this.#drawn;
    const hasDebugger = canBeDebugged(picture.source);
    const isSameList =
      before?.events === events && before.prints === prints && before.hasDebugger === hasDebugger;
    const isSameMoment = before?.seq === seq && before.event === event && before.reason === reason;
    if (isSameList && isSameMoment && before.filter === filter) return;
    const say = sayIn(model.strings);
    this.#drawHead(say);
    this.#title.classList.toggle("visually-hidden", prints !== null);
    // A hidden list is drawn as soon as it becomes visible.
    if (!this.#isSeen) return;
    this.#drawn = { events, seq, filter, event, reason, prints, hasDebugger };
    // The filter searches the details, too.
    const listed = this.#wantsDetails || filter !== "" ? events : withoutDetails(picture);
    const shown = listLines({ ...picture, events: listed }, filter);
    this.#drawDetailsButton(picture, say);
    this.#list.classList.toggle("has-only-prints", prints?.choice.isAlone === true);
    // The rows get their buttons for the debugger when the run has ended.
    if (before?.hasDebugger !== hasDebugger) this.#drawRows([], picture.source, say);
    this.#drawRows(shown, picture.source, say);
    this.#drawMoment(shown, seq);
    this.#drawReason(reason);
    this.#none.hidden = shown.length > 0;
    this.#none.textContent = emptyText(picture, filter, say);
    const hasMoved = before === null || before.seq !== seq;
    const isKept = hasMoved && this.#keepClicked();
    const isOtherList = JSON.stringify(before?.prints?.choice) !== JSON.stringify(prints?.choice);
    if (isOtherList && clock.position === "live") this.#toEnd();
    this.#scroll((hasMoved && !isKept) || isOtherList, seq);
  }

  #drawHead(say: Say): void {
    if (this.#title.textContent !== "") return;
    this.#title.textContent = say("Events");
    this.#title.title = say(
      "Heartbeats and other routine events are left out. Step Back and Step Forward move through this list.",
    );
    this.#list.setAttribute("aria-label", say("Events"));
    this.#details.title = say("New terms, requests for votes, and each leader's empty entry");
    this.#filter.placeholder = say("Node or text");
    this.#filter.setAttribute("aria-label", say("Filter events by node or text"));
    this.#toggle.title = say("Filter events");
    this.#toggle.setAttribute("aria-label", this.#toggle.title);
    this.#toggle.setAttribute("aria-expanded", "false");
  }

  #drawDetailsButton({ events, prints }: Picture, say: Say): void {
    const hasDetails = prints?.choice.isAlone !== true && events.some(({ isDetail }) => isDetail);
    this.#details.hidden = !hasDetails;
    const text = this.#wantsDetails ? say("Hide Details") : say("Show Details");
    if (this.#details.textContent !== text) this.#details.textContent = text;
  }

  /** Keeps the rows that stay, so that the focus and the place of the list stay too. */
  #drawRows(shown: readonly ListLine[], source: Source, say: Say): void {
    const wanted = new Map(shown.map((line) => [line.seq, line]));
    for (const [seq, { element, line }] of this.#rows) {
      if (isSameLine(line, wanted.get(seq))) continue;
      element.remove();
      this.#rows.delete(seq);
    }
    let next: HTMLElement | null = null;
    for (const line of shown.toReversed()) {
      let row = this.#rows.get(line.seq);
      if (row === undefined) {
        row = { ...eventRow(line, source, say, this.#send), line };
        this.#rows.set(line.seq, row);
        this.#lines.insertBefore(row.element, next);
      }
      next = row.element;
    }
    const longest = bareMomentTime(source, shown.at(-1)?.time ?? 0).length;
    this.#list.style.setProperty("--time-length", String(longest));
  }

  /** The Tab key leads to this line. While the list has the focus, it stays where it is. */
  #leadTo(line: ListLine | undefined): void {
    const row = this.#rows.get(line?.seq ?? -1)?.button;
    const before = this.#list.querySelector('.event[tabindex="0"]');
    if (row === before || (before !== null && before === document.activeElement)) return;
    before?.setAttribute("tabindex", "-1");
    row?.setAttribute("tabindex", "0");
  }

  #drawMoment(shown: readonly ListLine[], seq: number): void {
    const isPast = Number.isFinite(seq);
    const last = shown.findLast((line) => line.seq <= seq);
    for (const [at, { button, extras }] of this.#rows) {
      const isNow = isPast && at === last?.seq;
      button.classList.toggle("is-future", at > seq);
      button.classList.toggle("is-now", isNow);
      if (isNow) button.setAttribute("aria-current", "true");
      else button.removeAttribute("aria-current");
      for (const extra of extras) extra.tabIndex = at === last?.seq ? 0 : -1;
    }
    this.#leadTo(last ?? shown.at(-1));
    const after = shown.find((line) => line.seq > seq);
    if (!isPast) return this.#now.remove();
    this.#lines.insertBefore(this.#now, this.#rows.get(after?.seq ?? -1)?.element ?? null);
  }

  /** Shows the explanation below its line, which is the last line before the moment. */
  #drawReason(reason: Picture["reason"]): void {
    const row = this.#rows.get(reason?.seq ?? -1);
    this.#lines.querySelector("[aria-describedby]")?.removeAttribute("aria-describedby");
    if (reason === null || row === undefined) return this.#reason.remove();
    const lines = reason.why.map(({ text, section }) =>
      html("li", "", html("span", "", text), html("span", "event-section", section)),
    );
    this.#reason.replaceChildren(...lines);
    row.button.setAttribute("aria-describedby", this.#reason.id);
    row.element.after(this.#reason);
  }

  /** Keeps the clicked line under the pointer, even if an explanation above it has disappeared. */
  #keepClicked(): boolean {
    if (this.#clicked === null) return false;
    const { seq, top, hasFocus } = this.#clicked;
    this.#clicked = null;
    const row = this.#rows.get(seq)?.button;
    if (row === undefined) return false;
    this.#list.scrollTop += row.getBoundingClientRect().top - top;
    // A fold has given way to its last print, and the focus went with it.
    if (hasFocus && document.activeElement === document.body) row.focus({ preventScroll: true });
    return true;
  }

  #scroll(hasMoved: boolean, seq: number): void {
    const wasLive = this.#isLive;
    this.#isLive = !Number.isFinite(seq);
    if (this.#isLive && !wasLive) this.#toEnd();
    // If the panel is live, an observer scrolls the list when its height changes. To ask for the
    // height here would cost a layout.
    if (!this.#isLive && hasMoved) this.#toMoment();
  }

  #toMoment(): void {
    // The moment stands at two thirds of the list's height. The last third shows later events, if
    // there are enough.
    const { clientHeight } = this.#list;
    const placeOf = (line: Element) =>
      line.getBoundingClientRect().top - this.#list.getBoundingClientRect().top;
    const [now, event] = [
      placeOf(this.#now),
      placeOf(this.#lines.querySelector(".is-now") ?? this.#now),
    ];
    if (event < 0 || now < 44 || now > clientHeight - 44) {
      // If the explanation of the event is longer than the list, the list begins with the event.
      this.#list.scrollTop += Math.min(now - clientHeight * 0.66, event);
    }
    this.#isAtEnd = this.#endIsNear();
  }

  #toEnd(): void {
    this.#list.scrollTop = this.#list.scrollHeight;
    this.#isAtEnd = true;
  }

  #endIsNear(): boolean {
    const { scrollTop, clientHeight, scrollHeight } = this.#list;
    return scrollTop + clientHeight >= scrollHeight - endSlack;
  }

  #listenToFilter(): void {
    this.#toggle.addEventListener("click", () => this.#open(this.#filter.hidden !== false));
    this.#filter.addEventListener("input", () => this.#redraw());
    // Otherwise, letters that the user types into the filter would act as keys of the panel.
    for (const kind of ["keydown", "keyup", "keypress"] as const) {
      this.#filter.addEventListener(kind, (event) => {
        if (event.key === "Escape" && kind === "keydown") {
          used(event);
          this.#open(false);
          this.#toggle.focus();
        }
        if (!event.ctrlKey && !event.metaKey) event.stopPropagation();
      });
    }
  }

  #open(isOpen: boolean): void {
    this.#filter.hidden = !isOpen;
    this.#toggle.setAttribute("aria-expanded", String(isOpen));
    if (isOpen) return this.#filter.focus();
    this.#filter.value = "";
    this.#redraw();
  }

  #redraw(): void {
    if (this.#last !== null) this.draw(this.#last);
  }
}

/** The same moment may get another line: a fold opens, or a finding about its event comes late. */
function isSameLine(one: ListLine, other: ListLine | undefined): boolean {
  const content = (line: ListLine) => ("text" in line ? line.text : line.count);
  return other !== undefined && content(one) === content(other);
}

function emptyText({ prints, source }: Picture, filter: string, say: Say): string {
  if (prints?.choice.isAlone !== true) {
    return filter === "" ? say("Nothing has happened yet.") : say("No event matches the filter.");
  }
  if (prints.count === 0) {
    if (isOfOwnNodes(source)) return say("Your nodes have printed nothing.");
    return say("Nothing was printed. Add a print and run this seed again: the run stays the same.");
  }
  return filter === "" ? say("This node printed nothing.") : say("No print matches the filter.");
}
