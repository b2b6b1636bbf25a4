const maxCrashes = 4;
const windowMillis = 3 * 60_000;

/** Counts the crashes of a process, to tell bad luck from a process that always crashes. */
export class CrashCounter {
  #times: readonly number[] = [];

  /** Adds a crash. Returns true if this is the fifth within three minutes, which is too many. */
  add(now: number): boolean {
    this.#times = [...this.#times.filter((time) => now - time <= windowMillis), now];
    return this.#times.length > maxCrashes;
  }
}
