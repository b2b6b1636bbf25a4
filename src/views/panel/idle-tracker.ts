import type { PanelPicture, PictureChange } from "./protocol/protocol.ts";

/** The page stays lively for this long after a new event. */
const livelyMillis = 3000;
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
  #events: PanelPicture["events"] | undefined;

  /** Call this when the user points at the page, scrolls it or presses a key. */
  wake(now: number): void {
    this.#woken = now;
  }

  /** Call this after each update. Heartbeats add no line to the events, so they do not count as activity. */
  take(picture: Pick<PanelPicture, "clock" | "events"> | null, now: number): void {
    const isLive = picture?.clock.runs === true && picture.clock.position === "live";
    if (!isLive || picture.events !== this.#events) this.#woken = this.#lastEventAt = now;
    this.#events = picture?.events;
  }

  /** True if the nodes have sent only heartbeats for a while, whatever the user does. */
  isAtRest(now: number): boolean {
    return now - this.#lastEventAt >= livelyMillis;
  }

  isUnattended(now: number): boolean {
    return now - this.#woken >= unattendedMillis;
  }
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
