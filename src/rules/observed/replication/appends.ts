import { majorityOf, type LogIndex, type Term } from "../../../raft/index.ts";
import type { Call, NodeNumber } from "../model/facts.ts";
import { loggedEntryText, type LogMistake } from "../model/log-mistakes.ts";
import { endOf } from "../model/rebuilt-log.ts";
import { stretchIn } from "../model/rebuilt-logs.ts";
import { remembered } from "../model/remembered.ts";
import {
  acceptedIn,
  callIn,
  countedText,
  placedAppendIn,
  type ObservedDetector,
  type ObservedFinding,
  type PlacedAppend,
  type ObservedCluster,
} from "../model/rule.ts";

export const logIsWhatWasAccepted = audited("log-is-what-was-accepted");
export const logSurvivesRestart = audited("log-survives-restart");
export const previousEntryIsChecked = audited("previous-entry-is-checked");
export const requestDescribesOwnLog = audited("request-describes-own-log");

/**
 * A program may give the fields of its messages a meaning of its own, and then seems to contradict its
 * rebuilt log. So a contradiction is only a hint, and only for a test that has failed.
 */
function audited(id: LogMistake["rule"]): ObservedDetector {
  return {
    id,
    watch: (cluster) => (fact, found) => {
      if (fact.kind !== "testEnded" || !fact.hasFailed) return;
      const { mistake } = cluster.audit;
      if (mistake?.rule !== id) return;
      const { node, text, call, clues, at } = mistake;
      const because = [call?.requestEvent];
      found({ about: "", text, call, node, clues, at, because, certainty: "likely" });
    },
  };
}

/** A follower applies an entry within this many requests after the one that has committed it. */
const recentRequests = 8;

/**
 * Many followers commit up to their last entry, which does no harm while their log is the leader's. So we
 * speak only when a follower has applied an entry that its leader lacks, and another node applies another one.
 */
export const followerCommitsWhatMatches: ObservedDetector = {
  id: "follower-commits-what-matches",
  watch(cluster) {
    const requests = new Map<NodeNumber, readonly PlacedAppend[]>();
    const applied = remembered<LogIndex, { command: string; stale: ObservedFinding | undefined }>();
    return (fact, found) => {
      const call = placedAppendIn(fact, "arrived");
      if (call !== undefined) {
        requests.set(call.to, [...(requests.get(call.to) ?? []).slice(1 - recentRequests), call]);
      }
      // A restarted node has forgotten its commitIndex, and may have lost entries.
      if (fact.kind === "crashed") requests.delete(fact.node);
      if (fact.kind !== "applied") return;
      const { node, index, command } = fact;
      const entry = cluster.logs.of(node).entryAt(index);
      const isOwn = entry?.kind === "command" && entry.command === command;
      const heard = isOwn && cluster.audit.isSound ? (requests.get(node) ?? []) : [];
      const stale = entry && staleCommit(heard, index, entry.term, cluster);
      const before = applied.get(index);
      if (before === undefined) applied.set(index, { command, stale });
      const finding = before?.command === command ? undefined : before && (before.stale ?? stale);
      if (finding !== undefined) found(finding);
    };
  },
};

/** The request that has made its receiver commit an entry that the leader lacks. */
function staleCommit(
  heard: readonly PlacedAppend[],
  index: LogIndex,
  term: Term,
  { logs }: ObservedCluster,
): ObservedFinding | undefined {
  const committing = heard.filter(({ from, request }) => {
    const isLacked = logs.of(from).ownTerm === request.term && logs.of(from).lacks(index, term);
    // An entry of a newer term came into the log only after the request.
    return isLacked && term <= request.term && (request.leaderCommit ?? 0) >= index;
  });
  const accepted = committing.filter(({ reply }) => reply?.isGranted !== false);
  const call = accepted.at(-1) ?? committing.at(-1);
  // A follower that keeps its entry although a request replaces it has made another mistake.
  if (call === undefined || accepted.some((each) => carries(each, index))) return undefined;
  const { from, to: node, method, request, reply } = call;
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  const end = prevLogIndex + entries.length;
  const name = entries.length === 0 ? "a heartbeat" : method;
  const applies = `node ${node} applies its own ${loggedEntryText({ index, term })}, which its leader lacks, after ${name} from node ${from} with LeaderCommit ${leaderCommit}`;
  const finding = (text: string, mentions: readonly string[]): ObservedFinding => {
    const clues = [{ kind: "handler", method, mentions }] as const;
    return {
      about: `${node}`,
      text,
      call,
      node,
      clues,
      at: call.replyEvent,
      because: [call.requestEvent],
    };
  };
  if (reply?.isGranted === false) {
    const text = `${applies}: it has refused this request, so it must not change its commitIndex`;
    return finding(text, ["commitIndex", "LeaderCommit"]);
  }
  if (prevLogTerm !== undefined && logs.of(node).lacks(prevLogIndex, prevLogTerm)) {
    const text = `${applies}: its log does not match PrevLogIndex ${prevLogIndex} and PrevLogTerm ${prevLogTerm}, so it must refuse this request and keep its commitIndex`;
    if (entries.length > 0) return finding(text, ["PrevLogTerm"]);
    const { clues = [], ...rest } = finding(text, ["LeaderCommit", "commitIndex"]);
    return { ...rest, clues: [{ kind: "shape", shape: "heartbeatBeforeCheck" }, ...clues] };
  }
  if (end >= index) return undefined;
  const text = `${applies}: the request shows a match only up to entry ${end}, so commitIndex must not go beyond this last new entry`;
  return finding(text, ["commitIndex", "LeaderCommit", "min("]);
}

function carries({ request }: PlacedAppend, index: LogIndex): boolean {
  return request.prevLogIndex < index && index <= request.prevLogIndex + request.entries.length;
}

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
