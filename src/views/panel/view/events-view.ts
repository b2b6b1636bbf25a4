import { filteredEvents, iconOf, withEvent } from "../event-filter.ts";
import type { Model } from "../model.ts";
import type { EventLine, Picture } from "../protocol.ts";
import { bareTimeText, sayIn, type Say } from "../../wording/index.ts";
import { codicon, html } from "./html.ts";
import { rove, used } from "./rove.ts";
import type { Surroundings, View } from "./view.ts";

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
  readonly #toggle = html("button", "tool");
  readonly #list = html("div", "events-list is-following");
  readonly #lines = html("div");
  readonly #now = html("div", "now-line");
  readonly #reason = html("ul", "event-why");
  readonly #none = html("p", "events-none muted");
  readonly #rows = new Map<number, HTMLElement>();
  #shown: readonly EventLine[] = [];
  #drawn: {
    readonly events: Picture["events"];
    readonly seq: number;
    readonly filter: string;
    readonly event: Picture["event"];
    readonly reason: Picture["reason"];
  } | null = null;
  #last: Model | null = null;
  #clicked: { readonly row: Element; readonly top: number } | null = null;
  #isAtEnd = true;
  #isLive = true;
  #isSeen = false;

  constructor({ send }: Surroundings) {
    this.#filter.type = "search";
    this.#filter.hidden = true;
    this.#toggle.append(codicon("filter"));
    this.#now.setAttribute("aria-hidden", "true");
    this.#reason.id = "event-why";
    const head = html("div", "events-head", this.#title, html("span", "grow"));
    head.append(this.#filter, this.#toggle);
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
      this.#clicked = { row, top: row.getBoundingClientRect().top };
      send({ kind: "seek", seq: Number(row.getAttribute("data-seq")) });
    });
    rove(this.#list, ".event");
    this.#listenToFilter();
    // The list of events gets the room that the ledger leaves. This room can change without an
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

  draw(model: Model): void {
    const { picture } = model;
    if (picture === null) return;
    this.#last = model;
    const { events, event, clock, members, reason } = picture;
    const filter = this.#filter.value;
    const seq = clock.position === "past" ? clock.seq : Number.POSITIVE_INFINITY;
    const before = this.#drawn;
    const isSame = before?.events === events && before.seq === seq && before.reason === reason;
    if (isSame && before.event === event && before.filter === filter) return;
    const say = sayIn(model.strings);
    this.#drawHead(say);
    // A hidden list is drawn as soon as it becomes visible.
    if (!this.#isSeen) return;
    this.#drawn = { events, seq, filter, event, reason };
    const shown = filteredEvents(withEvent(events, event), filter, members);
    this.#drawRows(shown);
    this.#drawMoment(shown, seq);
    this.#drawReason(reason);
    this.#none.hidden = shown.length > 0;
    this.#none.textContent =
      filter === "" ? say("Nothing has happened yet.") : say("No event matches the filter.");
    const hasMoved = before === null || before.seq !== seq;
    const isKept = hasMoved && this.#keepClicked();
    this.#scroll(hasMoved && !isKept, seq);
  }

  #drawHead(say: Say): void {
    if (this.#title.textContent !== "") return;
    this.#title.textContent = say("Events");
    this.#title.title = say(
      "Heartbeats and other routine events are left out. Step Back and Step Forward move through this list.",
    );
    this.#list.setAttribute("aria-label", say("Events"));
    this.#filter.placeholder = say("Node or text");
    this.#filter.setAttribute("aria-label", say("Filter events by node or text"));
    this.#toggle.title = say("Filter events");
    this.#toggle.setAttribute("aria-label", this.#toggle.title);
    this.#toggle.setAttribute("aria-expanded", "false");
  }

  /**
   * Adds new lines at the end and removes old ones. After any other change, all lines are made
   * again.
   */
  #drawRows(shown: readonly EventLine[]): void {
    const wanted = new Set(shown.map(({ seq }) => seq));
    const stays = this.#shown.filter(({ seq }) => wanted.has(seq));
    const follows = stays.every(({ seq }, at) => shown[at]?.seq === seq);
    const kept = follows ? stays.length : 0;
    if (follows) {
      for (const { seq } of this.#shown) if (!wanted.has(seq)) this.#drop(seq);
    } else {
      this.#rows.clear();
      this.#lines.replaceChildren();
    }
    for (const line of shown.slice(kept)) {
      const row = rowOf(line);
      this.#rows.set(line.seq, row);
      this.#lines.append(row);
    }
    this.#shown = shown;
    const longest = bareTimeText(shown.at(-1)?.time ?? 0).length;
    this.#list.style.setProperty("--time-length", String(longest));
  }

  /** The Tab key leads to this line. While the list has the focus, it stays where it is. */
  #leadTo(line: EventLine | undefined): void {
    const row = this.#rows.get(line?.seq ?? -1);
    const before = this.#list.querySelector('[tabindex="0"]');
    if (row === before || (before !== null && before === document.activeElement)) return;
    before?.setAttribute("tabindex", "-1");
    row?.setAttribute("tabindex", "0");
  }

  #drop(seq: number): void {
    this.#rows.get(seq)?.remove();
    this.#rows.delete(seq);
  }

  #drawMoment(shown: readonly EventLine[], seq: number): void {
    const isPast = Number.isFinite(seq);
    const now = isPast ? shown.findLast((line) => line.seq <= seq) : undefined;
    for (const line of shown) {
      const row = this.#rows.get(line.seq);
      row?.classList.toggle("is-future", line.seq > seq);
      row?.classList.toggle("is-now", line === now);
      if (line === now) row?.setAttribute("aria-current", "true");
      else row?.removeAttribute("aria-current");
    }
    this.#leadTo(now ?? shown.at(-1));
    const after = shown.find((line) => line.seq > seq);
    if (!isPast) return this.#now.remove();
    this.#lines.insertBefore(this.#now, this.#rows.get(after?.seq ?? -1) ?? null);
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
    row.setAttribute("aria-describedby", this.#reason.id);
    row.after(this.#reason);
  }

  /** Keeps the clicked line under the pointer, even if an explanation above it has disappeared. */
  #keepClicked(): boolean {
    if (this.#clicked === null) return false;
    const { row, top } = this.#clicked;
    this.#clicked = null;
    if (row.isConnected) this.#list.scrollTop += row.getBoundingClientRect().top - top;
    return row.isConnected;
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
    const { offsetTop } = this.#now;
    const { scrollTop, clientHeight } = this.#list;
    const place = offsetTop - this.#list.offsetTop;
    if (place < scrollTop + 44 || place > scrollTop + clientHeight - 44) {
      // If the explanation of the event is longer than the list, the list begins with the event.
      const event = this.#lines.querySelector<HTMLElement>(".is-now")?.offsetTop ?? offsetTop;
      const top = Math.min(offsetTop - clientHeight * 0.66, event);
      this.#list.scrollTop = top - this.#list.offsetTop;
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

function rowOf({ seq, time, icon, text, section }: EventLine): HTMLElement {
  const sign = codicon(iconOf(icon));
  const row = html(
    "div",
    `event is-${icon}`,
    html("span", "event-time", bareTimeText(time)),
    sign,
    html("span", "event-text", text),
    html("span", "event-section", section),
  );
  row.setAttribute("role", "button");
  row.setAttribute("tabindex", "-1");
  row.dataset["seq"] = String(seq);
  row.title = text;
  return row;
}
