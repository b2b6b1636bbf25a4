import type { Millis } from "../../../raft/index.ts";
import type { LabLog } from "./document.ts";
import { unknownDay } from "../lines/times.ts";

/** The system's journal shows no year, so `journalTime` reads its times as those of this year. */
const [start, end] = [Date.UTC(2000), Date.UTC(2001)];

function hasNoYear(time: Millis): boolean {
  return time >= start && time < end;
}

const day: Millis = 24 * 60 * 60 * 1000;

/** The first time in these logs that has a year; null if none has. */
export function firstDated(logs: readonly LabLog[]): Millis | null {
  for (const { statements } of logs) {
    const dated = statements.find(({ statement: { time } }) => time !== null && time >= end);
    if (dated !== undefined) return dated.statement.time;
  }
  return null;
}

/**
 * Gives each time without a year the year that brings it nearest to the time before it. So a log goes on at
 * New Year, and lines with and without a year can be put in order. A time without a date gets the day of the
 * time before it, or the next day after midnight.
 */
export class Years {
  #before: Millis | null;

  constructor(near: Millis | null) {
    this.#before = near;
  }

  complete(time: Millis | null): Millis | null {
    if (time === null) return null;
    const before = this.#before;
    // In a log without any year, most times are right as they are.
    if (before !== null && hasNoYear(time) && Math.abs(time - before) < day) this.#before = time;
    else if (
      before !== null &&
      before >= unknownDay &&
      time >= unknownDay &&
      time < unknownDay + day
    ) {
      const sameDay = before - (before % day) + (time - unknownDay);
      this.#before = sameDay < before - day / 2 ? sameDay + day : sameDay;
    } else if (before !== null && before >= start && hasNoYear(time)) {
      const year = new Date(before).getUTCFullYear();
      const [first = time, ...others] = [year, year - 1, year + 1].map((each) =>
        new Date(time).setUTCFullYear(each),
      );
      const distance = (each: Millis) => Math.abs(each - before);
      this.#before = others.reduce(
        (best, each) => (distance(each) < distance(best) ? each : best),
        first,
      );
    } else this.#before = time;
    return this.#before;
  }
}
