import { logEventKinds, type Check } from "./check.ts";

/**
 * Figure 3, Leader Append-Only. A leader that learns of a newer term becomes a follower before it removes
 * entries.
 */
export const leaderAppendOnly: Check = {
  id: "leader-append-only",
  needs: [...logEventKinds, "termChanged", "roleChanged"],
  watch(tracker) {
    return {
      truncated(event, report) {
        const { now } = tracker;
        if (now?.role !== "leader") return;
        const { currentTerm, roleSince } = now;
        report({
          about: `${event.node} ${currentTerm}`,
          text: `${event.node} removed its entries from index ${event.from} on while it was the leader of term ${currentTerm}.`,
          because: [roleSince],
        });
      },
    };
  },
};
