import type { Millis } from "../../raft/index.ts";

/**
 * A time of the cluster for people to read: `12.4 s`, and from one minute on `1:02.4` or `1:00:43.8`.
 * `exactness` is the distance between the times that are shown: the greater it is, the fewer digits the
 * text has.
 */
export function timeText(time: Millis, exactness: Millis = 1): string {
  const text = bareTimeText(time, exactness);
  return text.includes(":") ? text : `${text} s`;
}

/** The same without its unit, for a column of times: `12.480`, `1:02.480`. */
export function bareTimeText(time: Millis, exactness: Millis = 1): string {
  const digits = exactness >= 1000 ? 0 : exactness >= 100 ? 1 : exactness >= 10 ? 2 : 3;
  // We round before we split off the minutes. Otherwise 59.96 s would become 0:60.0 and not 1:00.0.
  const shown = 10 ** digits;
  const all = Math.round((Math.max(0, time) / 1000) * shown);
  const seconds = ((all % (60 * shown)) / shown).toFixed(digits);
  const minutes = Math.floor(all / (60 * shown));
  if (minutes === 0) return seconds;
  const padded = (part: string, whole: number) => part.padStart(whole, "0");
  const [hours, rest] = [Math.floor(minutes / 60), String(minutes % 60)];
  const clock = hours === 0 ? rest : `${hours}:${padded(rest, 2)}`;
  return `${clock}:${padded(seconds, digits === 0 ? 2 : digits + 3)}`;
}

/** `0:07`, `12:30`. It rounds the hundredths that a report shows, so 2.50 s there is always 0:03 here. */
export function minutesText(time: Millis): string {
  const seconds = Math.round(Math.round(time / 10) / 100);
  return seconds < 60
    ? `0:${String(seconds).padStart(2, "0")}`
    : bareTimeText(seconds * 1000, 1000);
}
