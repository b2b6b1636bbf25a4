import type { ProblemsByFile } from "../../sources/files/index.ts";
import type { Problem } from "../../sources/text/index.ts";

/**
 * Holds back new problems while the files are changing. Files are written and read one after the other, so a
 * reading may combine a new file with an old one. Such a problem is gone at the next reading.
 */
export class ProblemDebouncer {
  readonly #maxDelayMillis: number;
  /** When each problem of the last reading may be shown, by `performance.now()`. */
  #due = new Map<string, number>();
  /** The problems that are shown. They stay shown if only their text changes. */
  #shown = new Set<string>();

  /** If the files never stop changing, a problem is shown after it has lasted for `maxDelayMillis`. */
  constructor(maxDelayMillis: number) {
    this.#maxDelayMillis = maxDelayMillis;
  }

  /** Returns the problems to show now, and whether others are held back. */
  filter(
    problems: ProblemsByFile,
    isStable: boolean,
  ): { readonly shown: ProblemsByFile; readonly isHolding: boolean } {
    const now = performance.now();
    const due = new Map<string, number>();
    const isDue = (problem: Problem): boolean => {
      const key = locationOf(problem) + problem.text;
      const isCertain = isStable || this.#shown.has(locationOf(problem));
      const time = isCertain ? now : (this.#due.get(key) ?? now + this.#maxDelayMillis);
      due.set(key, time);
      return time <= now;
    };
    const shown = new Map(Array.from(problems, ([file, all]) => [file, all.filter(isDue)]));
    this.#due = due;
    this.#shown = new Set([...shown.values()].flat().map(locationOf));
    return { shown, isHolding: [...due.values()].some((time) => time > now) };
  }
}

function locationOf({ at, rule }: Problem): string {
  return JSON.stringify([at.file, at.range.start.line, rule]);
}
