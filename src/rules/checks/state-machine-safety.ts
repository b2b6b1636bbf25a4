import { sameEntry, type Entry, type LogIndex, type NodeId } from "../../raft/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import { LogIndexMap } from "./log-index-map.ts";
import type { Check } from "./check.ts";
import { quotedEntry } from "./entry-text.ts";

interface Applied {
  readonly entry: Entry;
  readonly node: NodeId;
  readonly event: TraceEvent;
}

/** Figure 3, State Machine Safety. */
export const stateMachineSafety: Check = {
  id: "state-machine-safety",
  needs: ["applied"],
  watch(tracker) {
    /** For each index, the entry that was applied there first. */
    const applied = new LogIndexMap<Applied>(tracker);

    return {
      applied(event, report) {
        const { node, first, entries } = event;
        let index: LogIndex = first;
        for (const entry of entries) {
          const known = applied.get(index);
          if (known === undefined) {
            applied.set(index, { entry, node, event });
          } else if (!sameEntry(known.entry, entry)) {
            report({
              about: index,
              text: `${node} applied ${quotedEntry(entry)} at index ${index}, where ${known.node} applied ${quotedEntry(known.entry)}.`,
              because: [known.event],
            });
          }
          index++;
        }
      },
    };
  },
};
