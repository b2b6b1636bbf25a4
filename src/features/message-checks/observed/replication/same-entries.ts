import type { Entry } from "../../../../raft/index.ts";
import { BoundedMap } from "../../../../rules/checks/index.ts";
import { indexedAppendIn } from "../model/calls.ts";
import { callerClue, handlerClue, possibleCause } from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, NodeNumber } from "../model/facts.ts";
import { isSameCommand } from "../model/log-mistakes.ts";
import { needsMessages, needsWithoutMessages } from "../model/detector-needs.ts";
import { createBoundedMap } from "../model/create-bounded-map.ts";

/** The event of a request takes 1 KB, so a finding about an older entry does not point to the first request. */
const maxEvents = 1000;

/** §5.3: two entries with the same index and term have the same command. */
export const observedLogMatching: ObservedDetector = {
  id: "log-matching",
  needs: needsMessages({ assumptions: ["entries"], occasions: ["entries"] }),
  watch() {
    /** A whole call, with its reply and its other entries, would take many times the memory. */
    const known = createBoundedMap<string, { readonly entry: Entry } & Pick<Call, "from">>();
    const events = new BoundedMap<string, Call["requestEvent"]>(maxEvents);
    /** The last entry sent at each index. Most entries are sent again, and need no second check. */
    const newest: Entry[] = [];
    return (fact, found) => {
      const call = indexedAppendIn(fact, "called");
      if (call === undefined) return;
      let index = call.request.prevLogIndex;
      for (const entry of call.request.entries) {
        index++;
        if (newest[index] === entry) continue;
        newest[index] = entry;
        const about = `${index} ${entry.term}`;
        const before = known.get(about);
        if (before === undefined) {
          known.set(about, { entry, from: call.from });
          events.set(about, call.requestEvent);
        } else if (!isSameCommand(before.entry, entry)) {
          const isSameNode = before.from === call.from;
          const text = `node ${before.from} has sent ${commandOf(before.entry)} as entry ${index} of term ${entry.term}, but ${isSameNode ? "now it" : `node ${call.from}`} sends ${commandOf(entry)} as the same entry`;
          const possibleCauses = [
            possibleCause("a request puts entries at the wrong index", callerClue(call)),
            isSameNode
              ? possibleCause("its log has changed")
              : possibleCause("a follower stores them at the wrong index", handlerClue(call)),
            ...(isSameNode ? [] : [possibleCause("that term had two leaders")]),
          ];
          found({
            about,
            text,
            possibleCauses,
            call,
            because: [events.get(about)],
            node: call.from,
          });
        }
      }
    };
  },
};

/** §5.4.3: no two nodes apply different commands at one index. */
export const observedStateMachineSafety: ObservedDetector = {
  id: "state-machine-safety",
  needs: needsWithoutMessages({ occasions: ["commits"] }),
  watch() {
    const applied = createBoundedMap<
      number,
      { readonly command: string; readonly node: NodeNumber }
    >();
    return (fact, found) => {
      if (fact.kind !== "applied") return;
      const { index, node, command } = fact;
      const before = applied.get(index);
      if (before === undefined) applied.set(index, { command, node });
      else if (before.command !== command) {
        const text = `node ${node} applies ${command} as entry ${index}, but node ${before.node} has applied ${before.command} there`;
        found({ about: `${index}`, text, call: null, node });
      }
    };
  },
};

function commandOf(entry: Entry): string {
  return entry.kind === "command" ? entry.command : "no command";
}
