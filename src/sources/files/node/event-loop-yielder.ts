import { setImmediate } from "node:timers/promises";

/** Long work pauses after this many milliseconds, so that the process can do other work. */
const sliceMillis = 10;

/** Does all steps of a long piece of work, with pauses in which the process can do other work. */
export async function runStepsWithPauses<Result>(steps: Generator<void, Result>): Promise<Result> {
  const yielder = new EventLoopYielder();
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    await yielder.rest();
  }
}

/**
 * Pauses long work, so that the process can do other work. Call `rest` after each step: it pauses only when
 * the work has gone on for `sliceMillis`.
 */
export class EventLoopYielder {
  #began = performance.now();

  async rest(): Promise<void> {
    if (performance.now() - this.#began < sliceMillis) return;
    await setImmediate();
    this.#began = performance.now();
  }
}
