import type { Question } from "../../../../../src/features/teaching/questions/index.ts";
import type { Film } from "../../../../../src/features/teaching/pages/practice/index.ts";

/** Plays all steps of a question's proof at once. */
export function wholeProof({ proof }: Question): Film {
  const steps = proof();
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}
