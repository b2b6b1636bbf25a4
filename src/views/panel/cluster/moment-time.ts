import type { Millis } from "../../../raft/index.ts";
import { bareTimeText, timeText } from "../../wording/index.ts";
import type { SourceInfo } from "../protocol/protocol.ts";

/** The lines show the run's time plus `shift`: as seconds, as a time of day, or with the day, too. Lines without times are counted. */
interface ShownClock {
  readonly from: Millis;
  readonly shift: Millis;
  readonly shows: "seconds" | "time" | "day" | "count";
}

type Clocked = Pick<SourceInfo, "logSummary">;

/**
 * The time of a moment for people to read. A played log has the clock of its lines, as its summary has:
 * `03:54:49.120`. Other runs count from their beginning. See `timeText` for `exactness`.
 */
export function momentTime(source: Clocked, time: Millis, exactness: Millis = 1): string {
  const clock = logClockAt(source, time);
  if (clock === undefined) return timeText(time, exactness);
  return `${byClock(clock, time, exactness)}${clock.shows === "seconds" ? " s" : ""}`;
}

/** The same without its unit, for a column of times. */
export function bareMomentTime(source: Clocked, time: Millis): string {
  const clock = logClockAt(source, time);
  return clock === undefined ? bareTimeText(time) : byClock(clock, time, 1);
}

/** Each run in a played log has its own clock. */
export function logClockAt({ logSummary }: Clocked, time: Millis): ShownClock | undefined {
  const clock = logSummary?.clocks?.findLast(({ from }) => from <= time) ?? logSummary?.clocks?.[0];
  if (clock === undefined) return undefined;
  const { from, first, at, length } = clock;
  if (clock.countsLines === true) return { from, shift: -at, shows: "count" };
  const isOneDay = Math.floor(first / day) === Math.floor((first + length) / day);
  return {
    from,
    shift: first - at,
    shows: first < firstDate ? "seconds" : isOneDay || first < firstDay ? "time" : "day",
  };
}

const day = 86_400_000;
/** The clock of a lab begins at 0. A time of day without a date is read as one before the year 2000. */
const [firstDate, firstDay] = [1e10, Date.UTC(2000, 0)];

function byClock({ shift, shows }: ShownClock, time: Millis, exactness: Millis): string {
  // A sum of fractions may lie just below a whole number.
  if (shows === "count") return `#${Math.max(0, Math.floor(time + shift + 1e-6) + 1)}`;
  const digits = exactness >= 1000 ? 0 : exactness >= 100 ? 1 : exactness >= 10 ? 2 : 3;
  const printed = Math.max(0, Math.round(time + shift));
  if (shows === "seconds") return (printed / 1000).toFixed(digits);
  // A clock cuts off what it does not show. The time of a damaged file may be no date at all.
  const text = new Date(Math.min(printed, lastDate)).toISOString().replace("T", " ");
  return text.slice(shows === "day" ? 5 : 11, digits === 0 ? 19 : 20 + digits);
}

const lastDate = Date.UTC(9999, 0);
