import type { Term } from "../../../raft/index.ts";
import { TermVotes } from "../../checks/index.ts";
import { callIn, type CallOf } from "../model/calls.ts";
import { callerClue, handlerClue } from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber, PersistedState } from "../model/facts.ts";
import { loggedEntryText } from "../model/log-mistakes.ts";
import { ofMessages } from "../model/needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { savedEndOf } from "../model/placed-log.ts";
import { isNewer, type LogEnd } from "../model/rebuilt-log.ts";

const clearsVote = { kind: "shape", shape: "voteClearedInTerm" } as const;

/**
 * The call in which a node grants its vote. A request may arrive when its sender already leads the term. A
 * vote then decides nothing, and many programs grant it because they keep the leader in votedFor.
 */
function voteIn(fact: ClusterFact, cluster: ObservedCluster): CallOf<"RequestVote"> | undefined {
  const call = callIn(fact, "answered", "RequestVote");
  return call?.reply?.isGranted === true && !cluster.knowsAsLeader(call) ? call : undefined;
}

/**
 * A granted reply is a vote in the term of the request. The check of a trace takes the term of the reply, but
 * a student's reply may lack it, or carry the term that the node had before the request.
 */
export const observedOneVotePerTerm: ObservedDetector = {
  id: "one-vote-per-term",
  needs: ofMessages({ readings: ["voteGranted"], occasions: ["votes"] }),
  watch(cluster) {
    const votes = new TermVotes<Call>();
    /** The nodes that have restarted since their last vote. */
    const restarted = new Set<NodeNumber>();
    return (fact, found) => {
      if (fact.kind === "crashed") restarted.add(fact.node);
      const call = voteIn(fact, cluster);
      if (call === undefined) return;
      const { from, to, request } = call;
      const hasRestarted = restarted.delete(to);
      const before = votes.otherVoteOf(to, request.term, from, call);
      if (before === undefined) return;
      const about = `${to} ${request.term}`;
      const text = `node ${to} votes for ${before.from} and for ${from} in term ${request.term}${hasRestarted ? ": it has forgotten its vote at a restart" : ""}`;
      const mentions = ["votedFor"];
      const atRestart = [
        { kind: "restart", mentions },
        { kind: "save", mentions },
      ] as const;
      const clues = hasRestarted ? atRestart : [clearsVote, handlerClue(call, mentions)];
      const because = [before.requestEvent, before.replyEvent];
      found({ about, text, call, because, node: to, clues });
    };
  },
};

/**
 * A candidate votes for itself, so it must not vote for another node in the same term. The finding is
 * only a hint: some programs build the request late, and it may then name a term in which the node was no
 * candidate.
 */
export const candidateVotesForItself: ObservedDetector = {
  id: "candidate-votes-for-itself",
  needs: ofMessages({ readings: ["voteGranted"], occasions: ["votes"] }),
  watch(cluster) {
    const votes = new Map<string, Call>();
    const candidacies = new Map<string, Call>();
    return (fact, found) => {
      // What a node forgets at a restart is the subject of other rules.
      if (fact.kind === "crashed")
        for (const calls of [votes, candidacies]) {
          for (const key of calls.keys()) if (key.startsWith(`${fact.node} `)) calls.delete(key);
        }
      const asked = callIn(fact, "called", "RequestVote");
      const voted = voteIn(fact, cluster);
      if (asked !== undefined) candidacies.set(`${asked.from} ${asked.request.term}`, asked);
      if (voted !== undefined) votes.set(`${voted.to} ${voted.request.term}`, voted);
      const call = asked ?? voted;
      if (call === undefined) return;
      const node = asked === undefined ? call.to : call.from;
      const about = `${node} ${call.request.term}`;
      const [vote, candidacy] = [votes.get(about), candidacies.get(about)];
      if (vote === undefined || candidacy === undefined) return;
      const text = `node ${node} asks for votes in term ${call.request.term}, and votes for ${vote.from} in the same term`;
      const other = asked === undefined ? candidacy.requestEvent : vote.replyEvent;
      const clues = [
        clearsVote,
        callerClue(call, ["votedFor", "currentTerm"]),
        handlerClue(call, ["votedFor"]),
      ];
      found({ about, text, call, because: [other], certainty: "likely", node, clues });
    };
  },
};

/**
 * The numbers in a saved state have no names. But the term and the vote always have the same two places
 * among them. So we look for two places that explain every vote so far. If no two places do, a vote was
 * not saved.
 */
export const voteIsSaved: ObservedDetector = {
  id: "vote-is-saved",
  needs: ofMessages({
    readings: ["voteGranted"],
    all: ["saved", "savedVote"],
    occasions: ["votes", "saves"],
  }),
  watch(cluster) {
    let places: readonly string[] | undefined;
    /** The candidates whose votes these places explain. */
    const explained = new Set<NodeNumber>();
    return (fact, found) => {
      const call = voteIn(fact, cluster);
      if (call === undefined || !cluster.hasSaved) return;
      const { from, to, request } = call;
      const states = cluster.statesDuring(call);
      const here = new Set(states.flatMap((state) => placesOfVote(state, request.term, from)));
      const left = places?.filter((place) => here.has(place)) ?? [...here];
      if (left.length > 0) {
        places = left;
        explained.add(from);
        return;
      }
      const numbers = states.at(-1)?.numbers;
      const saved = numbers === undefined ? "nothing" : `only the numbers ${numbers.join(", ")}`;
      const text = `node ${to} votes for ${from} in term ${request.term}, but does not save this vote: it has saved ${saved}, so after a crash it may vote again`;
      // Most students save -1 if the node has voted for nobody. More than two numbers without a -1 may
      // hold the vote in another form, so the finding is then only a hint.
      const isClear = numbers === undefined || numbers.length === 2 || numbers.includes(-1);
      const arePlacesConfirmed = explained.size > 1;
      const certainty = arePlacesConfirmed || isClear ? "proved" : "likely";
      const because = [call.requestEvent];
      const clues = [
        { kind: "handler", method: call.method, mentions: ["votedFor", "CandidateId"] },
        { kind: "save", mentions: ["votedFor", "Encode"] },
      ] as const;
      found({ about: `${to} ${request.term}`, text, call, because, certainty, node: to, clues });
    };
  },
};

/** All pairs of places in the state whose numbers are this term and this candidate. */
function placesOfVote(
  { numbers }: PersistedState,
  term: Term,
  candidate: NodeNumber,
): readonly string[] {
  const placesOf = (wanted: number): readonly number[] => {
    return numbers.flatMap((number, at) => (number === wanted ? [at] : []));
  };
  return placesOf(term).flatMap((at) => {
    return placesOf(candidate).flatMap((other) => (other === at ? [] : [`${at} ${other}`]));
  });
}

/** Figure 2: a node grants its vote only if the candidate's log is at least as up-to-date as its own. */
export const voteForUpToDateLog: ObservedDetector = {
  id: "vote-for-up-to-date-log",
  needs: ofMessages({
    readings: ["voteGranted", "lastLog", "success", "entries"],
    occasions: ["votes", "entries"],
  }),
  watch(cluster) {
    return (fact, found) => {
      const call = voteIn(fact, cluster);
      if (call === undefined) return;
      const { from, to, method, request } = call;
      const theirs = cluster.logs.candidacyIn(call);
      const ends = voterEnds(call, cluster);
      const own = ends.at(-1);
      if (theirs === undefined || own === undefined) return;
      const wasNewerThroughout = ends.every((end) => end !== undefined && isNewer(end, theirs));
      if (!wasNewerThroughout) return;
      // The voter cannot know that a candidate with an empty log has named a wrong term.
      const claimsNewerTerm = (request.lastLogTerm ?? 0) > own.term;
      if (claimsNewerTerm) return;
      const isShorter = own.term === theirs.term;
      const field = isShorter ? "LastLogIndex" : "LastLogTerm";
      const reason = isShorter
        ? "with equal last terms, the longer log is newer"
        : "the last terms decide before the lengths";
      const isNamed = cluster.logs.claimIn(call) !== undefined;
      const advice = isNamed ? reason : `${method} must carry LastLogIndex and LastLogTerm`;
      const text = `node ${to} votes for ${from}, whose log ends with ${loggedEntryText(theirs)}, but its own log is newer: it ends with ${loggedEntryText(own)}; ${advice}`;
      const clues = [handlerClue(call, [field, "VoteGranted"])];
      const because = [call.requestEvent];
      found({ about: `${to} ${request.term}`, text, call, because, node: to, clues });
    };
  },
};

/** How the voter's log ended while it handled the request: by its saved states, or else by its messages. */
function voterEnds(call: Call, cluster: ObservedCluster): readonly (LogEnd | undefined)[] {
  const saved = cluster.statesDuring(call).map(({ placed }) => placed && savedEndOf(placed));
  if (saved.some((end) => end !== undefined)) return saved;
  // A voter that has lost or kept the wrong entries may compare the logs rightly. Other rules name that.
  const { hasRestarted, short, replaced } = cluster.logs.historyOf(call.to);
  const log = cluster.logs.settled(call.to, call);
  if (log === undefined || hasRestarted || !cluster.audit.isSound) return [];
  const mayKeepOldTail =
    replaced !== undefined && replaced.index + replaced.removed.length - 1 > log.least;
  if (mayKeepOldTail) return [];
  const index = Math.min(log.least, short?.index ?? Infinity);
  const term = log.termAt(index);
  return term === undefined ? [] : [{ index, term }, log.oldestEnd];
}
