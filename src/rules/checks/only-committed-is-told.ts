import type { Check } from "./check.ts";

/**
 * Figure 2: leaderCommit is the leader's commitIndex. Followers commit up to this index without checking it.
 */
export const onlyCommittedIsTold: Check = {
  id: "only-committed-is-told",
  claim: "A leader tells others to commit only what it has committed itself.",
  section: "§5.3",
  otherwise:
    "Followers apply every entry that their leader calls committed. If the leader says so too early, they apply an entry that may never be committed.",
  needs: ["started", "committed", "sent"],
  watch(seen) {
    return {
      sent({ node, message }, found) {
        if (message.kind !== "AppendEntries") return;
        const { now } = seen;
        if (now === undefined || message.leaderCommit <= now.commitIndex) return;
        const { to, term, leaderCommit } = message;
        found({
          about: `${node} ${term}`,
          text: `${node} told ${to} that all up to entry ${leaderCommit} is committed, but it has committed only up to ${now.commitIndex}.`,
          because: [now.commitSince],
        });
      },
    };
  },
};
