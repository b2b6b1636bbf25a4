import { entryAt } from "../../raft/index.ts";
import { logEventKinds, type Check } from "./check.ts";

/**
 * §5.4.2 and Figure 8: an entry of an earlier term may still be overwritten, even if a majority holds it.
 *
 * Only the commitIndex of a leader is checked, because followers commit what their leader has committed. A
 * leader may commit earlier entries together with an entry of its own term.
 */
export const leaderCommitsOwnTerm: Check = {
  id: "leader-commits-own-term",
  needs: [...logEventKinds, "termChanged", "roleChanged", "committed"],
  watch(tracker) {
    return {
      committed(event, report) {
        const { now } = tracker;
        if (now?.role !== "leader") return;
        const { node, index } = event;
        const { currentTerm, log, roleSince } = now;
        const entry = entryAt(log, index);
        if (entry === undefined || entry.term === currentTerm) return;
        report({
          about: index,
          text: `${node}, the leader of term ${currentTerm}, committed up to entry ${index}, which is from term ${entry.term}.`,
          because: [roleSince],
        });
      },
    };
  },
};
