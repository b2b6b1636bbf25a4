import type { Check } from "./check.ts";

/**
 * Figure 2: lastApplied "increases monotonically", and by one entry at a time. After a restart, a node
 * applies its log again, from the first entry after its snapshot on.
 */
export const appliedInOrder: Check = {
  id: "applied-in-order",
  claim: "Between two starts, a node applies each entry once and in order, without a gap.",
  section: "§5.3",
  otherwise:
    "To add 10 and then double is not the same as to double and then add 10. A node that skips, repeats or swaps an entry keeps a different result from then on.",
  needs: ["started", "applied", "restored"],
  watch(seen) {
    return {
      applied({ node, first }, found) {
        const { before } = seen;
        if (before === undefined || first === before.lastApplied + 1) return;
        found({
          about: node,
          text: `${node} applied entry ${first} next after entry ${before.lastApplied}.`,
          because: [before.appliedSince],
        });
      },
    };
  },
};
