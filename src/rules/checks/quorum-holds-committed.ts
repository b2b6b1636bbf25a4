import { entryAt, isQuorum, isVoter, membersIn } from "../../raft/index.ts";
import { logEventKinds, type Check } from "./check.ts";

/**
 * §5.3: an entry is committed when a majority of the members holds it. Only copies on disk count, because a
 * crash can remove all others.
 *
 * This is checked when the first node commits an entry. Nodes that commit it later only follow their leader.
 */
export const quorumHoldsCommitted: Check = {
  id: "quorum-holds-committed",
  needs: [...logEventKinds, "configurationChanged", "committed", "saving", "saved"],
  needsBeginning: true,
  watch(tracker) {
    return {
      committed(_event, report) {
        const { now, newCommit, committed } = tracker;
        if (now === undefined || newCommit === undefined) return;
        const { index } = newCommit;
        const term = entryAt(committed, index)?.term;

        const { configuration } = now;
        const voters = membersIn(configuration).filter((member) => isVoter(configuration, member));
        const lacking = voters
          .flatMap((member) => tracker.nodes.get(member) ?? [])
          .filter(({ durable }) => entryAt(durable.log, index)?.term !== term);
        // If the trace does not contain the start of a member, this member may hold the entry.
        if (isQuorum(configuration, (voter) => lacking.every(({ id }) => id !== voter))) return;
        report({
          about: index,
          text: `${now.id} committed entry ${index} when ${lacking.length} of ${voters.length} members had not saved it.`,
          because: lacking.map(({ durableSince }) => durableSince),
        });
      },
    };
  },
};
