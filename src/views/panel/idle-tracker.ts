import type { FlightPicture, PanelPicture, PictureChange } from "./protocol/protocol.ts";

/** After a new event, the page stays lively for this long at most. */
const livelyMillis = 3000;
/** The host sends the time often for a little longer than this after an event (`PanelPump`). */
const closeWatchMillis = 250;
/** After this long without a new event or an input, the user probably works on something else. */
const unattendedMillis = 60_000;

/**
 * Decides how often the page draws a cluster that runs. Heartbeats never end, and without a graphics card it
 * takes more than one core to draw them in every frame.
 *
 * Each `now` is real time in milliseconds, from any origin.
 */
export class IdleTracker {
  #woken = Number.NEGATIVE_INFINITY;
  #lastEventAt = Number.NEGATIVE_INFINITY;
  #hasNewsInMotion = false;
  #events: PanelPicture["events"] | undefined;

  /** Call this when the user points at the page, scrolls it or presses a key. */
  wake(now: number): void {
    this.#woken = now;
  }

  /** Call this after each update. Heartbeats add no line to the events, so they do not count as activity. */
  take(
    picture: Pick<PanelPicture, "clock" | "events" | "flights" | "facts"> | null,
    now: number,
  ): void {
    const isLive = picture?.clock.runs === true && picture.clock.position === "live";
    if (!isLive || picture.events !== this.#events) this.#woken = this.#lastEventAt = now;
    this.#events = picture?.events;
    // Without a leader, the user watches the election timers.
    this.#hasNewsInMotion =
      !isLive || picture.facts.leader === null || picture.flights.some(carriesNews);
  }

  /** True if only heartbeats and their replies move, or if nothing new has happened for a while, whatever the user does. */
  isAtRest(now: number): boolean {
    return !this.#hasNewsInMotion || now - this.#lastEventAt >= livelyMillis;
  }

  /** True if the host may send the time so seldom that the page must move it on by itself. */
  isBetweenEvents(now: number): boolean {
    return now - this.#lastEventAt >= closeWatchMillis;
  }

  isUnattended(now: number): boolean {
    return now - this.#woken >= unattendedMillis;
  }
}

function carriesNews({ kind, entries, end }: FlightPicture): boolean {
  return end === null && (kind === "AppendEntries" ? entries > 0 : kind !== "AppendEntriesReply");
}

/** Whether a change may come from heartbeats alone, so that only the ring must show it at once. */
export function isHeartbeatOnlyChange(change: PictureChange): boolean {
  return Object.keys(change).every((part) => routineParts.has(part));
}

const routineParts: ReadonlySet<string> = new Set<keyof PictureChange>([
  "clock",
  "nodes",
  "flights",
  "landed",
  "timeline",
  "rules",
  "forecast",
]);
