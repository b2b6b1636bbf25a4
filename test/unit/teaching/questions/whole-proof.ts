import type { Question } from "../../../../src/teaching/questions/index.ts";
import type { Film } from "../../../../src/views/practice/index.ts";

/** Plays all steps of a question's proof at once. */
export function wholeProof({ proof }: Question): Film {
  const steps = proof();
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
