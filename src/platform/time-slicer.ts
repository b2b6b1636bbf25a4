/** All long work together may take this long in one turn of the event loop. */
const turnMillis = 5;

/** The first slice is short, because all nodes often begin the same work in the same turn. */
const firstSliceMillis = 1;

/** How many jobs wait for their next slice. They all continue in the same turn, so they share its time. */
let waitingJobs = 0;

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
 *     if (slicer.isOver) await slicer.rest();
 */
export class TimeSlicer {
  readonly #throwIfCancelled: () => void;
  #deadline = performance.now() + firstSliceMillis;

  /** `throwIfCancelled` is called after each slice. It throws if the work is no longer needed. */
  constructor(throwIfCancelled: () => void = () => {}) {
    this.#throwIfCancelled = throwIfCancelled;
  }

  /** Whether this slice has lasted long enough. */
  get isOver(): boolean {
    return performance.now() >= this.#deadline;
  }

  /** Lets the extension host do its other work, then begins the next slice. */
  async rest(): Promise<void> {
    waitingJobs++;
    await new Promise<void>((resolve) => nextTurn(resolve));
    const sliceMillis = turnMillis / waitingJobs;
    waitingJobs--;
    this.#throwIfCancelled();
    this.#deadline = performance.now() + sliceMillis;
  }
}

/** Does all steps of some long work, in slices. Each step must be much shorter than a slice. */
export async function runInTimeSlices<T>(
  steps: Generator<void, T>,
  slicer = new TimeSlicer(),
): Promise<T> {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
    if (slicer.isOver) await slicer.rest();
  }
}
