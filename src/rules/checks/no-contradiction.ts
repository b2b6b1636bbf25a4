import type { Check } from "./check.ts";

/**
 * At each step, a node checks conditions that must be true, and stops if one is not. Failures from outside,
 * such as a broken disk, are no mistakes of the algorithm.
 */
export const noContradiction: Check = {
  id: "no-contradiction",
  claim: "No node reaches an impossible state.",
  section: "Figure 2",
  otherwise:
    "A node whose state makes no sense stops, before it can mislead others. The cause is a mistake in its program, so other nodes may stop for the same reason, until too few are left.",
  needs: ["failed"],
  watch() {
    return {
      failed({ node, failure }, found) {
        if (failure.kind !== "invariant") return;
        found({
          about: failure.claim,
          text: `${node} stopped, because this did not hold of it: ${failure.claim}.`,
          because: [],
        });
      },
    };
  },
};
