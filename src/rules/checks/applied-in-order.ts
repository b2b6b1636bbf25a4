import type { Check } from "./check.ts";

/**
 * Figure 2: lastApplied "increases monotonically", and by one entry at a time. After a restart, a node
 * applies its log again, from the first entry after its snapshot on.
 */
export const appliedInOrder: Check = {
  id: "applied-in-order",
  needs: ["started", "applied", "restored"],
  watch(tracker) {
    return {
      applied({ node, first }, report) {
        const { before } = tracker;
        if (before === undefined || first === before.lastApplied + 1) return;
        report({
          about: node,
          text: `${node} applied entry ${first} right after entry ${before.lastApplied}.`,
          because: [before.appliedSince],
        });
      },
    };
  },
};
