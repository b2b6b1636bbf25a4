import type { Check } from "./check.ts";

/** Figure 2: commitIndex "increases monotonically". After a restart it begins at 0 again. */
export const commitNeverGoesBack: Check = {
  id: "commit-never-goes-back",
  needs: ["started", "committed"],
  watch(tracker) {
    return {
      committed(event, report) {
        const { before } = tracker;
        if (before === undefined) return;
        const { node, index } = event;
        const { commitIndex, commitSince } = before;
        if (index >= commitIndex) return;
        report({
          about: node,
          text: `${node} lowered its commitIndex from ${commitIndex} to ${index}.`,
          because: [commitSince],
        });
      },
    };
  },
};
