import type { RealTime } from "../../../../src/sources/simulator/index.ts";

interface Alarm {
  readonly time: number;
  readonly act: () => void;
}

/** Real time that passes only when a test says so, and a little with each look at it. */
export class FakeClock implements RealTime {
  readonly #alarms = new Set<Alarm>();
  readonly #costOfLook: number;
  #now = 1000;
  /** The longest time for which one alarm has delayed all others. */
  longestTurn = 0;

  constructor(costOfLook = 0) {
    this.#costOfLook = costOfLook;
  }

  now(): number {
    this.#now += this.#costOfLook;
    return this.#now;
  }

  after(millis: number, act: () => void): () => void {
    const alarm = { time: this.#now + millis, act };
    this.#alarms.add(alarm);
    return () => this.#alarms.delete(alarm);
  }

  /** Lets this much time pass, or a little more. */
  pass(millis: number): void {
    const end = this.#now + millis;
    for (;;) {
      const next = [...this.#alarms].toSorted((one, other) => one.time - other.time)[0];
      if (next === undefined || next.time > end) break;
      this.#alarms.delete(next);
      this.#now = Math.max(this.#now, next.time);
      const begin = this.#now;
      next.act();
      this.longestTurn = Math.max(this.longestTurn, this.#now - begin);
    }
    this.#now = Math.max(this.#now, end);
  }
}
