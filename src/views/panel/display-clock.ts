import type { ClockPicture } from "./protocol/protocol.ts";

/**
 * The page draws what happened this much real time ago. Updates that arrive unevenly, but within
 * this time, then still let a message move evenly.
 */
export const renderDelayMillis = 60;

/**
 * Between two events, the host sends each message at once, but the time alone only every 250 ms. So the
 * clock may then run this far ahead of the last update, in real time.
 */
export const maxAheadMillis = 400;

/** If the clock is ahead of the host, it gives up this part of its lead with each update. */
const easing = 0.2;

/**
 * The cluster's time between two updates from the host.
 *
 * Up to thirty times a second, the host sends the time up to which it knows all events. Between two
 * updates, the clock goes on at the same speed. Right after an event, it does not go beyond the time that
 * the host sent, because a node may have crashed there. While it runs, it goes back only if the user travels back.
 */
export class DisplayClock {
  #received: ClockPicture | null = null;
  /** The cluster's time at real time 0, if the cluster had always run at its present speed. */
  #offset = 0;
  #drawn = Number.NEGATIVE_INFINITY;
  #receivedAt = 0;

  /** `now` is real time in milliseconds, from any origin. */
  sync(clock: ClockPicture, now: number): void {
    const before = this.#received;
    const isJump = before !== null && clock.time < before.time;
    const goesOn =
      before !== null &&
      !isJump &&
      before.runs &&
      clock.runs &&
      before.position === clock.position &&
      before.speed === clock.speed;
    const offset = clock.time - now * clock.speed;
    if (isJump || !clock.runs) this.#drawn = Number.NEGATIVE_INFINITY;
    if (!goesOn || offset > this.#offset) {
      this.#offset = offset;
    } else {
      // The update came late, or the host fell behind. The clock slows down gently, so that
      // messages still move.
      this.#offset +=
        (offset - this.#offset) * easing * Math.min(1, 50 / (now - this.#receivedAt + 1));
    }
    this.#received = clock;
    this.#receivedAt = now;
  }

  /** The cluster's time to draw at real time `now`. */
  at(now: number, mayRunAhead = false): number {
    const received = this.#received;
    if (received === null) return 0;
    const isEven = received.runs && received.isStepped !== true;
    const time = isEven ? this.#offset + (now - renderDelayMillis) * received.speed : received.time;
    const limit = received.time + (mayRunAhead ? maxAheadMillis * received.speed : 0);
    this.#drawn = Math.max(this.#drawn, Math.min(time, limit));
    return this.#drawn;
  }
}
