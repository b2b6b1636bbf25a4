import type { LogIndex, Term } from "../../../raft/index.ts";
import { placedAppendIn, type PlacedAppend } from "../model/calls.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { NodeNumber } from "../model/facts.ts";
import { loggedEntryText } from "../model/log-mistakes.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { remembered } from "../model/remembered.ts";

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
