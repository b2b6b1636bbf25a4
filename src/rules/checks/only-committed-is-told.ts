import type { Check } from "./check.ts";

/**
 * Figure 2: leaderCommit is the leader's commitIndex. Followers commit up to this index without checking it.
 */
export const onlyCommittedIsTold: Check = {
  id: "only-committed-is-told",
  needs: ["started", "committed", "sent"],
  watch(tracker) {
    return {
      sent({ node, message }, report) {
        if (message.kind !== "AppendEntries") return;
        const { now } = tracker;
        if (now === undefined || message.leaderCommit <= now.commitIndex) return;
        const { to, term, leaderCommit } = message;
        report({
          about: `${node} ${term}`,
          text: `${node} told ${to} that the commit index is ${leaderCommit}, but it has committed only up to ${now.commitIndex}.`,
          because: [now.commitSince],
        });
      },
    };
  },
};
