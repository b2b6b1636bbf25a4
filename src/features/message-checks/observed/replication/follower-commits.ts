import type { LogIndex } from "../../../../raft/index.ts";
import { indexedAppendIn, isHeartbeat, type IndexedAppend } from "../model/calls.ts";
import { handlerClue } from "../model/clues.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { NodeNumber } from "../model/facts.ts";
import { hasCommand } from "../model/log-mistakes.ts";
import { needsMessages } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { loggedEntryText, sentFieldText, sentPreviousText } from "../model/sent-value-text.ts";
import { lastIndexOfSlice, type LogEnd } from "../model/rebuilt-log.ts";
import { createBoundedMap } from "../model/create-bounded-map.ts";

/** A follower applies an entry within this many requests after the one that has committed it. */
const recentRequests = 8;

/**
 * Many followers commit up to their last entry, which does no harm while their log is the leader's. So we
 * speak only when a follower has applied an entry that its leader lacks, and another node applies another one.
 */
export const followerCommitsWhatMatches: ObservedDetector = {
  id: "follower-commits-what-matches",
  needs: needsMessages({
    assumptions: ["success", "entries", "leaderCommit"],
    occasions: ["commits"],
  }),
  watch(cluster) {
    const requests = new Map<NodeNumber, readonly IndexedAppend[]>();
    const applied = createBoundedMap<
      LogIndex,
      { command: string; stale: ObservedFinding | undefined }
    >();

    function staleCommitOf(
      node: NodeNumber,
      index: LogIndex,
      command: string,
    ): ObservedFinding | undefined {
      const entry = cluster.logs.of(node).entryAt(index);
      if (entry === undefined || !hasCommand(entry, command) || !cluster.audit.isSound)
        return undefined;
      const own = { index, term: entry.term };
      const call = committingRequest(requests.get(node) ?? [], own, cluster);
      return call && staleCommit(call, own, cluster);
    }

    return (fact, found) => {
      const call = indexedAppendIn(fact, "arrived");
      if (call !== undefined) {
        requests.set(call.to, [...(requests.get(call.to) ?? []).slice(1 - recentRequests), call]);
      }
      // A restarted node has forgotten its commitIndex, and may have lost entries.
      if (fact.kind === "crashed") requests.delete(fact.node);
      if (fact.kind !== "applied") return;
      const { node, index, command } = fact;
      const stale = staleCommitOf(node, index, command);
      const first = applied.get(index);
      if (first === undefined) applied.set(index, { command, stale });
      if (first === undefined || first.command === command) return;
      const finding = first.stale ?? stale;
      if (finding !== undefined) found(finding);
    };
  },
};

/** The request that has made its receiver commit an entry that the leader lacks. */
function committingRequest(
  heard: readonly IndexedAppend[],
  { index, term }: LogEnd,
  { logs }: ObservedCluster,
): IndexedAppend | undefined {
  const committing = heard.filter(({ from, request }) => {
    const commitsIndex = (request.leaderCommit ?? 0) >= index;
    const leaderLacksEntry =
      logs.of(from).ownTerm === request.term && logs.of(from).lacks(index, term);
    const isEntryNewerThanRequest = term > request.term;
    return commitsIndex && leaderLacksEntry && !isEntryNewerThanRequest;
  });
  const accepted = committing.filter(({ reply }) => reply?.isGranted !== false);
  // A follower that keeps its entry although a request replaces it has made another mistake.
  if (accepted.some((each) => carries(each, index))) return undefined;
  return accepted.at(-1) ?? committing.at(-1);
}

/** Says which step of AppendEntries in Figure 2 forbids the commit; undefined if none does. */
function staleCommit(
  call: IndexedAppend,
  { index, term }: LogEnd,
  { logs }: ObservedCluster,
): ObservedFinding | undefined {
  const { from, to: node, method, request, reply } = call;
  const { prevLogIndex, prevLogTerm } = request;
  const end = lastIndexOfSlice(request);
  const name = isHeartbeat(call) ? "a heartbeat" : method;
  const applies = `node ${node} applies its own ${loggedEntryText({ index, term })}, which its leader lacks, after ${name} from node ${from} with ${sentFieldText(call, "leaderCommit")}`;
  const finding = (advice: string): ObservedFinding => {
    const [at, because] = [call.replyEvent, [call.requestEvent]];
    return {
      about: `${node}`,
      text: applies,
      advice,
      call,
      node,
      clues: [handlerClue(call, ["commitIndex"])],
      at,
      because,
    };
  };
  if (reply?.isGranted === false) {
    const advice = "It has refused this request, so it must not change its commitIndex";
    return finding(advice);
  }
  const lacksPrevious = prevLogTerm !== undefined && logs.of(node).lacks(prevLogIndex, prevLogTerm);
  if (lacksPrevious) {
    const advice = `Its log does not match ${sentPreviousText(call)}, so it must refuse this request and keep its commitIndex`;
    return finding(advice);
  }
  if (end >= index) return undefined;
  const advice = `The request shows a match only up to entry ${end}, so commitIndex must not go beyond this last new entry`;
  return finding(advice);
}

function carries({ request }: IndexedAppend, index: LogIndex): boolean {
  return request.prevLogIndex < index && index <= lastIndexOfSlice(request);
}
