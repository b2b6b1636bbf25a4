import type { Finding } from "../../../rules/index.ts";
import type { History } from "../../../run/history/index.ts";
import { maxEventLines, traitsOf, type EventLine, type SourceInfo } from "../../panel/index.ts";
import type { MessageId, TraceEvent } from "../../../trace/index.ts";
import {
  eventLineText,
  eventLookOf,
  isInternalEvent,
  isMinorEvent,
  isUserAction,
  overwrittenCommandsText,
  replaceIdsWithNames,
  type FormatContext,
} from "../../wording/sentences/index.ts";
import { areLinkEvents, formatLinkChanges, isSameNetworkChange } from "./link-lines.ts";
import type { ListedEvents } from "./programs/print-feed.ts";

/** How many lines the list has before the shown moment, and after it if that moment is in the past. */
const linesBefore = 60;
const linesAfter = 40;
/** How many events are searched for these lines at most. Three idle nodes make so many in about 20 minutes. */
const maxScanned = 24_000;
/** This many prints may come on top of those events, so that they do not hide the lines. */
const maxSkippedPrints = 60_000;
const scanBatchSize = 512;

/** The events around the moment that one panel shows, as lines. */
export class EventList {
  readonly #history: History;
  readonly #format: FormatContext;
  readonly #source: () => SourceInfo;
  readonly #messageOf = (id: MessageId) => this.#history.journey(id)?.message;
  /** The findings of the checks, by the `seq` of the event that showed them. */
  readonly #findingsBySeq = new Map<number, Finding>();
  #findingCount = 0;
  /** The panel has been sent the lines up to this moment. */
  #sentUpTo = 0;
  /** The moments of the lines that the panel has. */
  #moments: readonly number[] = [];

  constructor(history: History, format: FormatContext, source: () => SourceInfo) {
    this.#history = history;
    this.#format = format;
    this.#source = source;
  }

  get listed(): ListedEvents {
    return { moments: this.#moments, end: this.#sentUpTo };
  }

  /** All lines around the moment. Later events are included only if the moment is in the past. */
  whole(seq: number, isPast: boolean): readonly EventLine[] {
    this.#readFindings();
    const before = this.#newestLines(0, seq);
    this.#sentUpTo = this.#windowEnd(seq, isPast);
    const after = this.#history.events(seq, this.#sentUpTo).flatMap((event) => this.#line(event));
    const lines = [...before, ...after];
    this.#moments = lines.map((line) => line.seq);
    return lines;
  }

  /** The lines that are new since the last call. If there are many, only the newest of them. */
  change(seq: number, isPast: boolean): readonly EventLine[] {
    this.#readFindings();
    const from = this.#sentUpTo;
    this.#sentUpTo = Math.max(from, this.#windowEnd(seq, isPast));
    const lines = this.#newestLines(from, this.#sentUpTo);
    this.#moments = [...this.#moments, ...lines.map((line) => line.seq)].slice(-maxEventLines);
    return lines;
  }

  /** The moment of the newest line up to `seq`; undefined if many events before it have no line. */
  newest(seq: number): number | undefined {
    this.#readFindings();
    const oldest = Math.max(0, seq - maxScanned);
    for (let to = seq; to > oldest; to -= scanBatchSize) {
      const events = this.#history.events(Math.max(oldest, to - scanBatchSize), to);
      const found = events.findLast((event) => this.#hasLine(event));
      if (found !== undefined) return found.seq + 1;
    }
    return undefined;
  }

  /** The line of the event that led to a moment, even if the list leaves out events of its kind. */
  at(seq: number): EventLine | null {
    const event = this.#history.eventBefore(seq);
    if (event === undefined) return null;
    this.#readFindings();
    const [line] = this.#line(event);
    if (line !== undefined) return line;
    const text = eventLineText(event, this.#messageOf, this.#format);
    const icon = this.#isMidNetworkChange(event)
      ? "note"
      : eventLookOf(event, this.#messageOf).icon;
    return { seq, time: event.time, icon, text, section: "" };
  }

  /** The moment up to which the panel is sent lines. */
  #windowEnd(seq: number, isPast: boolean): number {
    if (!isPast) return seq;
    let left = linesAfter;
    const end = Math.min(this.#history.count, seq + this.#maxScanned);
    for (let from = seq; from < end; from += scanBatchSize) {
      for (const event of this.#history.events(from, Math.min(end, from + scanBatchSize))) {
        if (this.#hasLine(event) && --left === 0) return event.seq + 1;
      }
    }
    return end;
  }

  get #maxScanned(): number {
    return maxScanned + Math.min(this.#history.prints.all.length, maxSkippedPrints);
  }

  /** The lines of the events between two moments. If there are many, only the newest of them. */
  #newestLines(from: number, to: number): readonly EventLine[] {
    const lines: EventLine[] = [];
    let mainLines = 0;
    for (const line of this.#linesBackwards(Math.max(from, to - this.#maxScanned), to)) {
      lines.push(line);
      // Details do not count, or they would leave the list nearly empty while they are hidden.
      if (line.isDetail !== true) mainLines++;
      if (mainLines === linesBefore || lines.length === maxEventLines - linesAfter) break;
    }
    return lines.toReversed();
  }

  *#linesBackwards(from: number, to: number): Generator<EventLine> {
    for (let end = to; end > from; end -= scanBatchSize) {
      for (const event of this.#history
        .events(Math.max(from, end - scanBatchSize), end)
        .toReversed()) {
        if (this.#hasLine(event)) yield* this.#line(event);
      }
    }
  }

  #hasLine(event: TraceEvent): boolean {
    if (this.#findingsBySeq.has(event.seq)) return true;
    return eventLookOf(event, this.#messageOf).isListed && !this.#isMidNetworkChange(event);
  }

  /**
   * True if the tester cuts or heals another link right after this one. Only the last of these
   * links gets a line.
   */
  #isMidNetworkChange(event: TraceEvent): boolean {
    if (!this.#history.isObserved || !areLinkEvents([event])) return false;
    const next = this.#history.eventBefore(event.seq + 2);
    return next !== undefined && isSameNetworkChange(event, next);
  }

  /** The events, up to this one, in which the tester cut or healed links in one go. */
  #linksUpTo(event: TraceEvent): readonly TraceEvent[] {
    const links = [event];
    let before = this.#history.eventBefore(event.seq);
    while (before !== undefined && isSameNetworkChange(before, event)) {
      links.push(before);
      before = this.#history.eventBefore(before.seq);
    }
    return links;
  }

  #textOf(event: TraceEvent): string {
    if (event.kind === "roleChanged" && this.#lacksMajority(event)) {
      const { nameOf } = this.#format;
      return `${nameOf(event.node)} becomes candidate in term ${event.term}, but no majority is up`;
    }
    const links = this.#history.isObserved && areLinkEvents([event]) ? this.#linksUpTo(event) : [];
    return links.length > 1 && areLinkEvents(links)
      ? formatLinkChanges(links, this.#format)
      : eventLineText(event, this.#messageOf, this.#format);
  }

  /** A played log may not show that a node has started again. */
  #lacksMajority(event: TraceEvent): boolean {
    return (
      this.#history.annotationOf(event) === "noMajorityUp" && traitsOf(this.#source()).areRolesKnown
    );
  }

  /**
   * The line of an event, if it has one. If the event shows a finding, the line tells the
   * finding.
   */
  #line(event: TraceEvent): readonly EventLine[] {
    const at = { seq: event.seq + 1, time: event.time };
    const finding = this.#findingsBySeq.get(event.seq);
    if (finding !== undefined) {
      const text = replaceIdsWithNames(finding.text, this.#format);
      return [{ ...at, icon: "finding", text, section: finding.section }];
    }
    const { isListed, ...look } = eventLookOf(event, this.#messageOf);
    if (!isListed || this.#isMidNetworkChange(event)) return [];
    const replaced = this.#history
      .replacedBetween(event.seq, at.seq)
      .map((replacement) => overwrittenCommandsText(replacement, this.#format));
    // The line of a deletion would only repeat this, without naming the commands.
    const own = replaced.length > 0 && event.kind === "truncated" ? [] : [this.#textOf(event)];
    const text = [...replaced, ...own].join(" ");
    const isInternal = isInternalEvent(event);
    const isAction = isUserAction(event);
    const line = {
      ...at,
      ...look,
      text,
      ...(isInternal && { isInternal }),
      ...(isAction && { isAction }),
    };
    const isFolded =
      replaced.length === 0 &&
      isMinorEvent(event, this.#history) &&
      hidesMinorEvents(this.#source());
    return [isFolded ? { ...line, isDetail: true } : line];
  }

  #readFindings(): void {
    const { findings } = this.#history;
    for (const finding of findings.slice(this.#findingCount)) {
      if (!this.#findingsBySeq.has(finding.at.seq))
        this.#findingsBySeq.set(finding.at.seq, finding);
    }
    this.#findingCount = findings.length;
  }
}

/** Whether the list of events begins without its details. The tour may be about any line. */
export function hidesMinorEvents(source: SourceInfo): boolean {
  return !source.isGuided && traitsOf(source).hidesMinorEvents;
}
