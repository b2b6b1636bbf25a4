/** All long work together may take this long in one turn of the event loop. */
const turnMillis = 5;

/** The first slice is short, because all nodes often begin the same work in the same turn. */
const firstMillis = 1;

/** How many jobs wait for their next slice. They all continue in the same turn, so they share its time. */
let resting = 0;

/** Only Node has `setImmediate`, and this file must run without Node. A timer would wait a millisecond. */
declare const setImmediate: ((act: () => void) => void) | undefined;

function nextTurn(act: () => void): void {
  if (typeof setImmediate === "function") setImmediate(act);
  else setTimeout(act);
}

/**
 * Cuts long work into slices, such as reading a hundred thousand records. Between two slices, the
 * extension host can do its other work.
 *
 *     if (pace.isOver) await pace.rest();
 */
export class Pace {
  readonly #goesOn: () => void;
  #deadline = performance.now() + firstMillis;

  /** `goesOn` is called after each slice. It throws if the work is no longer needed. */
  constructor(goesOn: () => void = () => {}) {
    this.#goesOn = goesOn;
  }

  /** Whether this slice has lasted long enough. */
  get isOver(): boolean {
    return performance.now() >= this.#deadline;
  }

  /** Lets the extension host do its other work, then begins the next slice. */
  async rest(): Promise<void> {
    resting++;
    await new Promise<void>((resolve) => nextTurn(resolve));
    const sliceMillis = turnMillis / resting;
    resting--;
    this.#goesOn();
    this.#deadline = performance.now() + sliceMillis;
  }
}

/** Does all steps of some long work, in slices. Each step must be much shorter than a slice. */
export async function paced<T>(steps: Generator<void, T>, pace = new Pace()): Promise<T> {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (pace.isOver) await pace.rest();
  }
}
