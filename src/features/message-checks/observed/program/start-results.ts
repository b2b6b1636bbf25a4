import type { Term } from "../../../../raft/index.ts";
import { callInFact } from "../model/calls.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { NodeNumber } from "../model/facts.ts";
import { endsWithComplaint, needsMessages } from "../model/detector-needs.ts";
import { hasTesterComplaint } from "../model/test-end.ts";

/** `Start` returns a term in which its node has never led, between two requests of the term that it does lead. */
export const startReturnsTerm: ObservedDetector = {
  id: "start-returns-term",
  needs: needsMessages({ occasions: ["leaderships"], ending: endsWithComplaint("leaderChanges") }),
  watch() {
    /** Each node and term in which the node has sent AppendEntries. */
    const led = new Set<string>();
    const leads = new Map<NodeNumber, Term>();
    const suspects = new Map<NodeNumber, WrongTerm>();
    return (fact, found, at) => {
      const call = callInFact(fact, "called", "AppendEntries");
      if (call !== undefined) {
        const [node, { term }] = [call.from, call.request];
        led.add(`${node} ${term}`);
        leads.set(node, Math.max(term, leads.get(node) ?? term));
        const suspect = suspects.get(node);
        if (suspect?.own === term) suspect.leadsOn = true;
      }
      if (fact.kind === "started" && fact.isLeader) {
        const { node, term: returned } = fact;
        const own = leads.get(node);
        if (own !== undefined && own !== returned && suspects.get(node)?.leadsOn !== true) {
          const text = `Start on node ${node} returns term ${returned}, but the node leads term ${own}`;
          const advice = "Start must return currentTerm";
          const clues = [{ kind: "start" }] as const;
          const finding = { about: "", text, advice, call: null, node, at, clues };
          suspects.set(node, { returned, own, leadsOn: false, finding });
        }
      }
      if (!hasTesterComplaint(fact, "leaderChanges")) return;
      for (const [node, { returned, leadsOn, finding }] of suspects) {
        if (leadsOn && !led.has(`${node} ${returned}`)) found(finding);
      }
    };
  },
};

interface WrongTerm {
  readonly returned: Term;
  readonly own: Term;
  /** Whether the node has sent another request of its own term after `Start`. */
  leadsOn: boolean;
  readonly finding: ObservedFinding;
}

/** No leader ever accepts a command, because `Start` is not written yet, or its condition is the wrong way round. */
export const leaderAcceptsCommands: ObservedDetector = {
  id: "leader-accepts-commands",
  needs: needsMessages({ ending: endsWithComplaint("noAgreement", "wrongIndex") }),
  watch(cluster) {
    const leaders = new Set<NodeNumber>();
    /** The leader from which each node has heard since it last asked for votes. */
    const follows = new Map<NodeNumber, NodeNumber>();
    /** The nodes whose `Start` has returned true and an index. */
    const accepting = new Set<NodeNumber>();
    let unwritten: ObservedFinding | undefined;
    let inverted: ObservedFinding | undefined;
    return (fact, found, at) => {
      const sent = callInFact(fact, "called", "AppendEntries");
      if (sent !== undefined) leaders.add(sent.from);
      const heard = callInFact(fact, "answered", "AppendEntries");
      if (heard !== undefined && heard.request.term >= cluster.termOf(heard.to)) {
        follows.set(heard.to, heard.from);
      }
      const asked = callInFact(fact, "called", "RequestVote");
      if (asked !== undefined) follows.delete(asked.from);
      if (fact.kind === "started" && fact.isLeader) {
        const { node, index } = fact;
        const leader = follows.get(node);
        const blame = { about: "", call: null, node, at };
        if (index < 0) {
          const text = `Start on node ${node} returns true with index ${index}, and no call of Start returns an index`;
          const advice =
            "The leader must append the command and return its index, and any other node must return false";
          const clues = [{ kind: "start" }] as const;
          unwritten ??= { ...blame, text, advice, clues };
        } else accepting.add(node);
        if (index >= 0 && leader !== undefined) {
          const text = `Start on node ${node} returns true, although the node follows node ${leader}, and no leader accepts a command`;
          const advice = "Only the leader may return true";
          inverted ??= { ...blame, text, advice, clues: [{ kind: "start" }] };
        }
      }
      if (!hasTesterComplaint(fact, "noAgreement", "wrongIndex")) return;
      const hasLeaderAccepted = [...accepting].some((node) => leaders.has(node));
      const finding = accepting.size === 0 ? unwritten : inverted;
      if (finding !== undefined && !hasLeaderAccepted) found(finding);
    };
  },
};
