import type { Picture } from "./protocol/protocol.ts";

/** The page stays lively for this long after news or an input. */
const livelyMillis = 3000;
/** After this long without news or an input, the user probably works on something else. */
const unattendedMillis = 60_000;

/**
 * - `lively`: the page draws between the updates too, see `Frames`.
 * - `calm`: the page draws only when the host sends an update.
 * - `unattended`: as `calm`, and the host sends fewer updates.
 */
export type AttentionLevel = "lively" | "calm" | "unattended";

/**
 * Decides how often the page draws a cluster that runs. Heartbeats never end, and without a graphics card it
 * takes more than one core to draw them in every frame.
 *
 * Each `now` is real time in milliseconds, from any origin.
 */
export class Attention {
  #woken = Number.NEGATIVE_INFINITY;
  #news = Number.NEGATIVE_INFINITY;
  #events: Picture["events"] | undefined;

  /** Call this when the user points at the page, scrolls it or presses a key. */
  wake(now: number): void {
    this.#woken = now;
  }

  /** Call this after each update. Heartbeats add no line to the events, so they are no news. */
  take(picture: Pick<Picture, "clock" | "events"> | null, now: number): void {
    const isLive = picture?.clock.runs === true && picture.clock.position === "live";
    if (!isLive || picture.events !== this.#events) this.#woken = this.#news = now;
    this.#events = picture?.events;
  }

  /** True if the nodes have sent only heartbeats for a while, whatever the user does. */
  isAtRest(now: number): boolean {
    return now - this.#news >= livelyMillis;
  }

  levelAt(now: number): AttentionLevel {
    const quietMillis = now - this.#woken;
    if (quietMillis < livelyMillis) return "lively";
    return quietMillis < unattendedMillis ? "calm" : "unattended";
  }
}
