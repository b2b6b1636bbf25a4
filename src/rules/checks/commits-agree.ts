import { entryAt, lastIndex, sameEntry, type LogIndex } from "../../raft/index.ts";
import { logEventKinds, type Check } from "./check.ts";
import { quotedEntry } from "./entry-text.ts";
import { lastAgreedIndex } from "./agreement.ts";

/**
 * Figure 3 says this about applied entries. But nodes apply only what they have committed. So this check
 * notices a mistake earlier, even if a node never applies the entry.
 */
export const commitsAgree: Check = {
  id: "commits-agree",
  needs: [...logEventKinds, "committed"],
  watch(tracker) {
    return {
      committed({ node, index }, report) {
        const { now, committed, newEntries } = tracker;
        if (now === undefined) return;
        // The entries after this index are new to the cluster. They were taken from this node's log, so they
        // cannot differ from it.
        const known = Math.min(index, lastIndex(committed) - newEntries.length);
        if (agreeAt(known)) return;
        const first = Math.min(lastAgreedIndex(now.log, committed) + 1, known);
        const [ours, theirs] = [entryAt(now.log, first), entryAt(committed, first)];
        const commit = tracker.commitOf(first);
        if (ours === undefined || theirs === undefined || commit === undefined) return;
        report({
          about: first,
          text: `${node} committed ${quotedEntry(ours)} at index ${first}, where ${commit.node} committed ${quotedEntry(theirs)}.`,
          because: [commit.event],
        });
      },
    };

    /**
     * Whether the current node holds the committed entry at `index`. True if one of the two logs has
     * forgotten the entry.
     */
    function agreeAt(index: LogIndex): boolean {
      const [ours, theirs] = [
        tracker.now && entryAt(tracker.now.log, index),
        entryAt(tracker.committed, index),
      ];
      return ours === undefined || theirs === undefined || sameEntry(ours, theirs);
    }
  },
};
