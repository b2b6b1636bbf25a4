import { majorityOf, type LogIndex, type Term } from "../../../raft/index.ts";
import { acceptedIn, callIn, placedAppendIn } from "../model/calls.ts";
import { countedText, type ObservedDetector } from "../model/detector.ts";
import type { Call, NodeNumber } from "../model/facts.ts";
import { endOf } from "../model/rebuilt-log.ts";
import { stretchIn } from "../model/rebuilt-logs.ts";

/** What a follower has told the leader of one term. */
interface Answers {
  /** The last index that it has said success to, whether or not the leader got the reply. */
  accepted: LogIndex;
  /** The last call that has returned to the leader. */
  returned?: Call;
  /** The last index of all requests whose refusal the leader has got. */
  refused: LogIndex;
}

/**
 * A leader can know that an entry of its own term is stored on a follower only from a success in this term.
 * If the successes are too few, the other replies say what the leader has counted instead.
 */
export const onlySuccessIsCounted: ObservedDetector = {
  id: "only-success-is-counted",
  watch(cluster) {
    const leaders = new Map<NodeNumber, { term: Term; answers: Map<NodeNumber, Answers> }>();
    const answersTo = ({ from, to, request: { term } }: Call): Answers | undefined => {
      let leader = leaders.get(from);
      if (term > (leader?.term ?? 0)) leaders.set(from, (leader = { term, answers: new Map() }));
      if (leader?.term !== term) return undefined;
      const answers = leader.answers.get(to) ?? { accepted: 0, refused: 0 };
      leader.answers.set(to, answers);
      return answers;
    };
    return (fact, found) => {
      const answered =
        callIn(fact, "answered", "AppendEntries") ?? callIn(fact, "answered", "InstallSnapshot");
      const own = answered === undefined || answered.reply?.isGranted === false ? [] : [answered];
      for (const taken of [...own, ...acceptedIn(fact)]) {
        const answers = answersTo(taken);
        if (answers !== undefined) answers.accepted = Math.max(answers.accepted, reachOf(taken));
      }
      const returned = placedAppendIn(fact, "returned");
      const heard = returned?.returned?.isOk === true ? answersTo(returned) : undefined;
      if (returned !== undefined && heard !== undefined) {
        heard.returned = returned;
        if (returned.reply?.isGranted === false)
          heard.refused = Math.max(heard.refused, reachOf(returned));
      }
      const call = placedAppendIn(fact, "called");
      const leader = call && leaders.get(call.from);
      if (call === undefined || leader?.term !== call.request.term) return;
      const index = call.request.leaderCommit ?? 0;
      const holders = [...leader.answers.values()].filter(({ accepted }) => accepted >= index);
      const lacking = majorityOf(cluster.members) - 1 - holders.length;
      if (lacking <= 0 || !cluster.audit.isSound) return;
      if (cluster.logs.of(call.from).termAt(index) !== leader.term) return;
      const others = [...leader.answers].filter(([, answers]) => {
        return answers.accepted < index && answers.returned !== undefined;
      });
      const [node, answers] = others.find(([, { refused }]) => refused >= index) ?? others[0] ?? [];
      if (answers === undefined || others.length < lacking) return;
      const isRefused = answers.refused >= index;
      // Where replies are messages, nothing shows how the leader counts. It may simply commit alone.
      const isOpen = !isRefused && answers.returned?.reply?.mayGrant !== undefined;
      const demand = isOpen
        ? "a leader must wait until a majority has the entry"
        : "matchIndex must not go beyond PrevLogIndex + len(Entries) of the request";
      const reason = isRefused
        ? `node ${node} has refused it, and a refusal must not raise matchIndex`
        : `node ${node} has said success only up to entry ${answers.accepted}, and ${demand}`;
      const text = `node ${call.from} says that entry ${index} is committed, but only ${countedText(holders.length + 1, "node")} of ${cluster.members} had it by then: ${reason}`;
      const mentions = isRefused ? ["Success"] : ["matchIndex"];
      const caller = { kind: "caller", method: call.method, mentions } as const;
      const commit = { kind: "commit", mentions: ["commitIndex", "matchIndex"] } as const;
      const clues = isOpen ? [commit, caller] : [caller, commit];
      const because = [answers.returned?.replyEvent];
      found({ about: `${call.from} ${leader.term}`, text, call, node: call.from, clues, because });
    };
  },
};

/** The last index that a request gives to its receiver; Infinity if that is not known. */
function reachOf(call: Call): LogIndex {
  if (call.request.kind === "InstallSnapshot") return call.request.lastIncludedIndex ?? Infinity;
  const stretch = stretchIn(call);
  if (stretch !== undefined) return endOf(stretch);
  return "entries" in call.request && call.request.entries.length > 0 ? Infinity : 0;
}
