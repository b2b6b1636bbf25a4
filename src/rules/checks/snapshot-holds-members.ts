import {
  membersIn,
  sameConfiguration,
  simpleConfiguration,
  type LogIndex,
  type PlacedConfiguration,
} from "../../raft/index.ts";
import { logEventKinds, type Check } from "./check.ts";

/**
 * §7: a snapshot contains the configuration that was valid at its last entry, because the entry with this
 * configuration is gone from the log. A later configuration must not be in it, because it may never be
 * committed.
 *
 * The first members of the cluster are in no entry. A node that joins later does not know them. It learns the
 * members from the first change that reaches it, so its earlier snapshots name no members.
 */
export const snapshotHoldsMembers: Check = {
  id: "snapshot-holds-members",
  needs: [...logEventKinds, "committed", "saving"],
  needsBeginning: true,
  watch(tracker) {
    /** The committed configurations, in order. The first one also counts for all entries before it. */
    let configurations: readonly PlacedConfiguration[] = [];
    /** The committed configurations are known up to this index. */
    let known: LogIndex = 0;

    return {
      started({ members, saved: { snapshot } }) {
        if (snapshot !== undefined && snapshot.index > known) {
          // The trace begins after this snapshot.
          known = snapshot.index;
          if (hasMembers(snapshot)) configurations = [snapshot];
        } else if (configurations.length === 0 && members.length > 0) {
          configurations = [{ index: 0, configuration: simpleConfiguration(members) }];
        }
      },

      committed() {
        const { newCommit, newEntries } = tracker;
        if (newCommit === undefined) return;
        known = newCommit.index;
        let index = known - newEntries.length;
        for (const entry of newEntries) {
          index++;
          if (entry.kind !== "configuration") continue;
          configurations = [...configurations, { index, configuration: entry.configuration }];
        }
      },

      saving({ node, changes }, report) {
        for (const { snapshot: change } of changes) {
          if (change === undefined || change.snapshot.index > known) continue;
          const { index, configuration } = change.snapshot;
          const expected = configurations.findLast((each) => each.index <= index);
          if (expected === undefined || sameConfiguration(expected.configuration, configuration))
            continue;
          if (expected === configurations[0] && !hasMembers(change.snapshot)) continue;
          const commit = expected.index === 0 ? undefined : tracker.commitOf(expected.index);
          report({
            about: `${node} ${index}`,
            text: `${node} has a snapshot up to entry ${index} whose configuration is not the one at that entry.`,
            because: commit === undefined ? [] : [commit.event],
          });
        }
      },
    };
  },
};

function hasMembers({ configuration }: Pick<PlacedConfiguration, "configuration">): boolean {
  return membersIn(configuration).length > 0;
}
