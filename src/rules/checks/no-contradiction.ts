import type { Check } from "./check.ts";

/**
 * At each step, a node checks conditions that must be true, and stops if one is not. Failures from outside,
 * such as a broken disk, are no mistakes of the algorithm.
 */
export const noContradiction: Check = {
  id: "no-contradiction",
  needs: ["failed"],
  watch() {
    return {
      failed({ node, failure }, report) {
        if (failure.kind !== "invariant") return;
        report({
          about: failure.claim,
          text: `${node} stopped because it violated an invariant: ${failure.claim}.`,
          because: [],
        });
      },
    };
  },
};
