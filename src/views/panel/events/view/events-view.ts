import { newestAction, type PanelModel } from "../../model.ts";
import { withoutDetails } from "../event-filter.ts";
import {
  episodeItems,
  itemAt,
  lineItem,
  lowItems,
  rowInHeadline,
  type EventListItem,
} from "../list-items.ts";
import { listLines, type ListLine } from "../print-list.ts";
import {
  canBeDebugged,
  traitsOf,
  type PanelPicture,
  type SourceInfo,
} from "../../protocol/protocol.ts";
import { bareMomentTime } from "../../cluster/moment-time.ts";
import { drawEpisode, episodeButton } from "./episode-button.ts";
import { eventRow, type EventRow } from "./event-row.ts";
import { codicon, html } from "../../drawing/view/html.ts";
import { PrintSwitch } from "./print-switch.ts";
import {
  consumeEvent,
  enableRovingTabindex,
  isolateButtonKeys,
} from "../../drawing/view/roving-tabindex.ts";
import type { Send, ViewContext, View } from "../../drawing/view/view.ts";

/** The list counts as scrolled to its end if it is at most this many pixels away from it. */
const endSlack = 20;

const anyRow = ":is(.event,.episode)";

/**
 * The list of what has happened: episodes that open into their events, or else one line for each event. A
 * line between the past and the future marks the shown moment.
 */
export class EventsView implements View {
  readonly element = html("div", "events");
  readonly #head = html("div", "events-head");
  readonly #title = html("h2", "events-title");
  readonly #filter = html("input", "events-filter");
  readonly #all = html("button", "link-button events-details");
  readonly #toggle = html("button", "tool");
  readonly #list = html("div", "events-list is-following");
  readonly #lines = html("div", "events-lines");
  readonly #now = html("div", "now-line");
  readonly #reason = html("ul", "event-why");
  readonly #none = html("p", "events-none muted");
  readonly #rows = new Map<string, EventRow & { readonly item: EventListItem }>();
  readonly #switch: PrintSwitch;
  readonly #send: Send;
  #drawn: {
    readonly events: PanelPicture["events"];
    readonly episodes: PanelPicture["episodes"];
    readonly showsDetails: boolean;
    readonly seq: number;
    readonly filter: string;
    readonly event: PanelPicture["event"];
    readonly reason: PanelPicture["reason"];
    readonly prints: PanelPicture["prints"];
    readonly hasDebugger: boolean;
    readonly isLow: boolean;
    readonly inHeadline: number | undefined;
    readonly origin: string | undefined;
  } | null = null;
  #last: PanelModel | null = null;
  #clicked: { readonly key: string; readonly top: number; readonly hasFocus: boolean } | null =
    null;
  /** The episode that the user has opened or closed, until the host has answered. */
  #toggled: { readonly key: string; readonly isOpen: boolean } | null = null;
  #wantsAll = false;
  #actedAt = 0;
  #isAtEnd = true;
  #isLive = true;
  #isSeen = false;
  /** There is room for only three lines. */
  isLow = false;

  /** `onPress` is called when the user opens a row, or goes to its moment. */
  constructor({ send }: ViewContext, onPress: () => void) {
    this.#send = send;
    this.#switch = new PrintSwitch(send, () => this.#redraw());
    this.#filter.type = "search";
    this.#filter.hidden = true;
    this.#all.hidden = true;
    this.#toggle.append(codicon("filter"));
    this.#now.setAttribute("aria-hidden", "true");
    this.#reason.id = "event-why";
    this.#head.append(this.#title, this.#switch.element, html("span", "grow"));
    this.#head.append(this.#all, this.#filter, this.#toggle);
    this.element.append(this.#head, html("div", "events-body", this.#list, this.#none));
    this.#list.setAttribute("role", "group");
    this.#list.append(this.#lines);
    this.#list.addEventListener("scroll", () => this.#noteEnd());
    this.#list.addEventListener("click", ({ target }) => {
      const button = target instanceof Element ? target.closest(anyRow) : null;
      const row = [...this.#rows.values()].find((each) => each.button === button);
      if (row === undefined) return;
      onPress();
      this.#press(row.item, row.button);
    });
    enableRovingTabindex(this.#list, anyRow);
    this.#listenToFilter();
    this.#all.addEventListener("keydown", isolateButtonKeys);
    this.#all.addEventListener("click", () => {
      this.#wantsAll = !this.#wantsAll;
      this.#drawn = null;
      this.#redraw();
    });
    // The list of events gets the room that the log table leaves. This room can change without an
    // update from the host.
    const resized = new ResizeObserver((changes) => {
      this.#isSeen = this.#list.clientHeight > 0;
      this.#redraw();
      if (this.#isLive && this.#isAtEnd) this.#toEnd();
      // If only the lines grew or shrank, the list stays where the user has scrolled it.
      else if (!this.#isLive && changes.some(({ target }) => target === this.#list))
        this.#toMoment();
    });
    for (const each of [this.#list, this.#lines]) resized.observe(each);
  }

  draw(model: PanelModel): void {
    if (model === this.#last && this.isLow === this.#drawn?.isLow) return;
    this.#last = model;
    this.#drawModel(model);
  }

  #drawModel(model: PanelModel): void {
    const { picture, showsDetails } = model;
    if (picture === null) return;
    const { events, episodes, event, clock, reason, prints } = picture;
    if (clock.position === "live") this.#followActions(picture);
    // The head is the only way to the prints.
    const { isLow } = this;
    const hasHead = !isLow && (showsDetails || prints !== null);
    const inHeadline = rowInHeadline(picture)?.seq;
    const filter = hasHead ? this.#filter.value : "";
    this.#switch.draw(model, filter);
    const seq = clock.position === "past" ? clock.seq : Number.POSITIVE_INFINITY;
    const before = this.#drawn;
    const hasDebugger = canBeDebugged(picture.source);
    const isSameList =
      before?.events === events &&
      before.episodes === episodes &&
      before.prints === prints &&
      before.hasDebugger === hasDebugger &&
      before.isLow === isLow &&
      before.inHeadline === inHeadline;
    const isSameMoment = before?.seq === seq && before.event === event && before.reason === reason;
    if (
      isSameList &&
      isSameMoment &&
      before.filter === filter &&
      before.showsDetails === showsDetails
    )
      return;
    this.#drawHead();
    this.#head.toggleAttribute("hidden", !hasHead);
    this.#title.classList.toggle("visually-hidden", prints !== null);
    // A hidden list is drawn as soon as it becomes visible.
    if (!this.#isSeen) return;
    this.#drawn = {
      events,
      episodes,
      showsDetails,
      seq,
      filter,
      event,
      reason,
      prints,
      hasDebugger,
      isLow,
      inHeadline,
      origin: picture.entryTally?.last?.origin,
    };
    // The filter searches all events.
    const listsAll = (hasHead && this.#wantsAll) || filter !== "";
    const all = itemsOf(picture, listsAll, filter);
    const shown = isLow ? lowItems(all, seq, inHeadline) : all;
    this.#list.classList.toggle("has-episodes", episodes !== null && !listsAll);
    this.#drawAllButton(picture);
    this.#list.classList.toggle("has-only-prints", prints?.choice.isAlone === true);
    // The rows get their buttons for the debugger when the run has ended.
    if (before?.hasDebugger !== hasDebugger) this.#drawRows([], picture.source);
    this.#drawRows(shown, picture.source);
    this.#drawMoment(shown, seq);
    this.#drawReason(shown, isLow ? null : reason);
    this.#revealToggled();
    this.#none.hidden = shown.length > 0;
    this.#none.textContent = emptyText(picture, filter);
    const hasMoved = before === null || before.seq !== seq;
    const isKept = hasMoved && this.#keepClicked();
    const isOtherList = JSON.stringify(before?.prints?.choice) !== JSON.stringify(prints?.choice);
    if (isLow || (isOtherList && clock.position === "live")) this.#toEnd();
    if (isLow) return void (this.#isLive = true);
    this.#scroll((hasMoved && !isKept) || isOtherList, seq);
  }

  /** An opened row or a scroll stops the list. After a new action, the user wants to see its effect. */
  #followActions(picture: PanelPicture): void {
    const actedAt = newestActionMoment(picture);
    if (actedAt <= this.#actedAt) return;
    this.#actedAt = actedAt;
    if (!this.#isAtEnd) this.#toEnd();
  }

  #press(item: EventListItem, button: HTMLElement): void {
    const { key, seq } = item;
    if (item.kind === "episode" && item.episode.opensMessage === true)
      return this.#send({ kind: "explain", seq, travels: false });
    if (item.kind === "episode" && item.episode.seq >= 0) {
      const isOpen = button.ariaExpanded !== "true";
      this.#toggled = { key, isOpen };
      return this.#send({ kind: "openEpisode", seq: item.episode.seq, isOpen });
    }
    const hasFocus = button === document.activeElement;
    this.#clicked = { key, top: button.getBoundingClientRect().top, hasFocus };
    this.#send(
      item.kind === "line" && "icon" in item.line
        ? { kind: "explain", seq, travels: true }
        : { kind: "seek", seq },
    );
  }

  /** An opened row stays under the pointer, unless none of its events would be in sight. */
  #revealToggled(): void {
    if (this.#toggled === null) return;
    const { key, isOpen } = this.#toggled;
    const button = this.#rows.get(key)?.button;
    if (button?.ariaExpanded !== String(isOpen)) return;
    this.#toggled = null;
    const [row, list] = [button.getBoundingClientRect(), this.#list.getBoundingClientRect()];
    if (isOpen && row.bottom + row.height / 2 > list.bottom)
      this.#list.scrollTop += row.top - list.top;
    this.#noteEnd();
  }

  #noteEnd(): void {
    this.#isAtEnd = this.#endIsNear();
    this.#list.classList.toggle("is-following", this.#isAtEnd);
  }

  #drawHead(): void {
    if (this.#title.textContent !== "") return;
    this.#title.textContent = "Events";
    this.#title.title =
      "Heartbeats and other routine events are left out. Click an event to go to its moment.";
    this.#list.setAttribute("aria-label", "Events");
    this.#all.title = "One line for each event, in the order of time";
    this.#filter.placeholder = "Node or text";
    this.#filter.setAttribute("aria-label", "Filter events by node or text");
    this.#toggle.title = "Filter events";
    this.#toggle.setAttribute("aria-label", this.#toggle.title);
    this.#toggle.setAttribute("aria-expanded", "false");
  }

  #drawAllButton({ events, episodes, prints }: PanelPicture): void {
    const hasMore = episodes !== null || events.some(({ isDetail }) => isDetail);
    this.#all.hidden = !hasMore || prints?.choice.isAlone === true;
    const text = this.#wantsAll ? "Show Fewer" : "Show All";
    if (this.#all.textContent !== text) this.#all.textContent = text;
  }

  /** Keeps the rows that stay, so that the focus and the scroll position of the list stay too. */
  #drawRows(shown: readonly EventListItem[], source: SourceInfo): void {
    const wanted = new Map(shown.map((item) => [item.key, item]));
    for (const [key, { element, item }] of this.#rows) {
      if (isSameRow(item, wanted.get(key))) continue;
      element.remove();
      this.#rows.delete(key);
    }
    let next: HTMLElement | null = null;
    for (const item of shown.toReversed()) {
      const row = { ...(this.#rows.get(item.key) ?? this.#newRow(item, source)), item };
      this.#rows.set(item.key, row);
      if (!this.#isBefore(row.element, next)) this.#lines.insertBefore(row.element, next);
      if (item.kind === "episode")
        drawEpisode(
          row.button,
          item.episode,
          item.episode.seq === this.#drawn?.inHeadline ? this.#drawn.origin : undefined,
        );
      next = row.element;
    }
    const longest = bareMomentTime(source, shown.at(-1)?.time ?? 0).length;
    this.#list.style.setProperty("--time-length", String(longest));
  }

  #isBefore(row: Element, next: Element | null): boolean {
    let after = row.nextElementSibling;
    while (after === this.#reason || after === this.#now) after = after.nextElementSibling;
    return row.parentNode !== null && after === next;
  }

  #newRow(item: EventListItem, source: SourceInfo): EventRow {
    if (item.kind === "line") return eventRow(item.line, source, this.#send);
    const button = episodeButton(item.episode);
    return { element: button, button, extras: [] };
  }

  /** The Tab key leads to this row. While the list has the focus, it stays where it is. */
  #leadTo(item: EventListItem | undefined): void {
    const row = this.#rows.get(item?.key ?? "")?.button;
    const before = this.#list.querySelector(`${anyRow}[tabindex="0"]`);
    if (row === before || (before !== null && before === document.activeElement)) return;
    before?.setAttribute("tabindex", "-1");
    row?.setAttribute("tabindex", "0");
  }

  #drawMoment(shown: readonly EventListItem[], seq: number): void {
    const isPast = Number.isFinite(seq);
    const last = isPast ? itemAt(shown, seq) : shown.at(-1);
    for (const [key, { button, extras, item }] of this.#rows) {
      const isNow = isPast && key === last?.key;
      button.classList.toggle("is-future", item.seq > seq);
      button.classList.toggle("is-now", isNow);
      if (isNow) button.setAttribute("aria-current", "true");
      else button.removeAttribute("aria-current");
      for (const extra of extras) extra.tabIndex = key === last?.key ? 0 : -1;
    }
    this.#leadTo(last ?? shown.at(-1));
    const after = shown[last === undefined ? 0 : shown.indexOf(last) + 1];
    if (!isPast) return this.#now.remove();
    this.#lines.insertBefore(this.#now, this.#rows.get(after?.key ?? "")?.element ?? null);
  }

  /** Shows the explanation below its line, which is the last line before the moment. */
  #drawReason(shown: readonly EventListItem[], reason: PanelPicture["reason"]): void {
    const row = this.#rows.get(shown.findLast(({ seq }) => seq === reason?.seq)?.key ?? "");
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
    const { key, top, hasFocus } = this.#clicked;
    this.#clicked = null;
    const row = this.#rows.get(key)?.button;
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
    const positionOf = (line: Element) =>
      line.getBoundingClientRect().top - this.#list.getBoundingClientRect().top;
    const [now, event] = [
      positionOf(this.#now),
      positionOf(this.#lines.querySelector(".is-now") ?? this.#now),
    ];
    if (event < 0 || now < 44 || now > clientHeight - 44) {
      // If the explanation of the event is longer than the list, the list begins with the event.
      const top = this.#list.scrollTop + Math.min(now - clientHeight * 0.66, event);
      const line = Number.parseFloat(getComputedStyle(this.#list).lineHeight);
      this.#list.scrollTop = Math.round(top / line) * line;
    }
    this.#isAtEnd = this.#endIsNear();
  }

  #toEnd(): void {
    this.#list.classList.toggle("is-following", true);
    this.#list.scrollTo(this.#list.scrollWidth, this.#list.scrollHeight);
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
          consumeEvent(event);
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
    if (this.#last !== null) this.#drawModel(this.#last);
  }
}

function newestActionMoment(picture: PanelPicture): number {
  const { clock } = picture;
  // In a paused cluster, every event follows from an action, such as a Step.
  return clock.runs ? newestAction(picture) : clock.seq;
}

function itemsOf(
  picture: PanelPicture,
  listsAll: boolean,
  filter: string,
): readonly EventListItem[] {
  if (picture.episodes !== null && !listsAll) return episodeItems(picture.episodes, picture);
  const events = listsAll ? picture.events : withoutDetails(picture);
  return listLines({ ...picture, events }, filter).map((line) => lineItem(line));
}

/** The same moment may get another line: a fold opens, or a finding about its event comes late. */
function isSameRow(one: EventListItem, other: EventListItem | undefined): boolean {
  if (one.kind === "episode") return other !== undefined;
  const content = (line: ListLine) => ("text" in line ? line.text : line.count);
  return other?.kind === "line" && content(one.line) === content(other.line);
}

function emptyText({ prints, source }: PanelPicture, filter: string): string {
  if (prints?.choice.isAlone !== true) {
    return filter === "" ? "Nothing has happened yet." : "No event matches the filter.";
  }
  if (prints.count === 0) {
    if (traitsOf(source).isOwnProject) return "Your nodes have printed nothing.";
    return "Nothing was printed. Add a print and run this seed again: the run stays the same.";
  }
  return filter === "" ? "This node printed nothing." : "No print matches the filter.";
}
