import type { Millis } from "../../../raft/index.ts";

/** A time as a line shows it. `end` is the position after it. */
export interface ShownTime {
  readonly time: Millis;
  /** How many minutes the clock of the line is ahead of UTC; 0 if the line does not say it. */
  readonly offset: number;
  readonly end: number;
}

const dates =
  /^(?:(\d{4})[-/](\d\d)[-/](\d\d)|(\d\d)(\d\d)(\d\d))[T ](\d\d):(\d\d):(\d\d)(?:[.,](\d{1,9}))?(?:Z| ?([+-]\d\d):?(\d\d)(?!\d))?/;

/** Reads the date and time at the beginning of a line; null if there is none. */
export function timeAtStart(text: string): ShownTime | null {
  const found = dates.exec(text);
  if (found === null) return null;
  const [whole, year, month, day, shortYear, shortMonth, shortDay, hours, minutes, seconds] = found;
  const time = Date.UTC(
    year === undefined ? 2000 + Number(shortYear) : Number(year),
    Number(month ?? shortMonth) - 1,
    Number(day ?? shortDay),
    Number(hours),
    Number(minutes),
    Number(seconds),
  );
  const [ahead = "+00", minutesAhead] = [found[11], found[12]];
  const sign = ahead.startsWith("-") ? -1 : 1;
  const offset = Number(ahead) * 60 + sign * Number(minutesAhead ?? 0);
  return { time: time + fraction(found[10]) - offset * 60_000, offset, end: whole.length };
}

const months = "JanFebMarAprMayJunJulAugSepOctNovDec";
const journals = /^([A-Z][a-z]{2}) {1,2}(\d{1,2}) (\d\d):(\d\d):(\d\d)(?:\.(\d{1,9}))? /;

/**
 * Reads the time at the beginning of a line of the system's journal, which has no year; null if there is
 * none.
 */
export function journalTime(text: string): ShownTime | null {
  const found = journals.exec(text);
  if (found === null) return null;
  const [whole, month = "", day, hours, minutes, seconds] = found;
  const at = months.indexOf(month);
  if (at === -1) return null;
  const numbers = [day, hours, minutes, seconds].map(Number);
  const [date = 1, hour = 0, minute = 0, second = 0] = numbers;
  const time = Date.UTC(2000, at / 3, date, hour, minute, second) + fraction(found[6]);
  return { time, offset: 0, end: whole.length };
}

function fraction(digits: string | undefined): Millis {
  return digits === undefined ? 0 : Number(`0.${digits}`) * 1000;
}
