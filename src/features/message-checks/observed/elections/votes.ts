import { counted } from "../../../../cluster/index.ts";
import type { Term } from "../../../../raft/index.ts";
import { TermVotes } from "../../../../rules/checks/index.ts";
import type { MistakeDescription } from "../model/mistake-description.ts";
import { callInFact, type CallOf } from "../model/calls.ts";
import { callerClue, handlerClue, possibleCause } from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber, PersistedState } from "../model/facts.ts";
import { needsMessages } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { savedLogEnd } from "../model/indexed-log.ts";
import { sentFieldText } from "../model/sent-value-text.ts";
import { isMoreUpToDate, type LogEnd } from "../model/rebuilt-log.ts";

/**
 * The call in which a node grants its vote. A request may arrive when its sender already leads the term. A
 * vote then decides nothing, and many programs grant it because they keep the leader in votedFor.
 */
function voteIn(fact: ClusterFact, cluster: ObservedCluster): CallOf<"RequestVote"> | undefined {
  const call = callInFact(fact, "answered", "RequestVote");
  return call?.reply?.isGranted === true && !cluster.knowsAsLeader(call) ? call : undefined;
}

/**
 * A granted reply is a vote in the term of the request. The check of a trace takes the term of the reply, but
 * a student's reply may lack it, or carry the term that the node had before the request.
 */
export const observedOneVotePerTerm: ObservedDetector = {
  id: "one-vote-per-term",
  needs: needsMessages({ assumptions: ["voteGranted"], occasions: ["votes"] }),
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
      const text = `node ${to} votes for node ${before.from} and for node ${from} in term ${request.term}`;
      const blame = { about, call, because: [before.requestEvent, before.replyEvent], node: to };
      if (!hasRestarted) return found({ ...blame, text, clues: [handlerClue(call)] });
      const possibleCauses = [
        possibleCause("it does not read its vote back", { kind: "restart" }),
        possibleCause("it had not saved its vote", { kind: "save" }),
        possibleCause("it votes twice even without a restart"),
      ];
      found({ ...blame, text: `${text}, with a restart in between`, possibleCauses });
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
  needs: needsMessages({ assumptions: ["voteGranted"], occasions: ["votes"] }),
  watch(cluster) {
    const votes = new Map<string, Call>();
    const candidacies = new Map<string, Call>();
    return (fact, found) => {
      // What a node forgets at a restart is the subject of other rules.
      if (fact.kind === "crashed")
        for (const calls of [votes, candidacies]) {
          for (const key of calls.keys()) if (key.startsWith(`${fact.node} `)) calls.delete(key);
        }
      const asked = callInFact(fact, "called", "RequestVote");
      const voted = voteIn(fact, cluster);
      if (asked !== undefined) candidacies.set(`${asked.from} ${asked.request.term}`, asked);
      // Some candidates call themselves like any other node.
      if (voted !== undefined && voted.from !== voted.to)
        votes.set(`${voted.to} ${voted.request.term}`, voted);
      const call = asked ?? voted;
      if (call === undefined) return;
      const node = asked === undefined ? call.to : call.from;
      const about = `${node} ${call.request.term}`;
      const [vote, candidacy] = [votes.get(about), candidacies.get(about)];
      if (vote === undefined || candidacy === undefined) return;
      const text = `node ${node} asks for votes in term ${call.request.term}, and votes for node ${vote.from} in the same term`;
      const other = asked === undefined ? candidacy.requestEvent : vote.replyEvent;
      const clues = [callerClue(call), handlerClue(call)];
      found({ about, text, call, because: [other], certainty: "likely", node, clues });
    };
  },
};

/**
 * The numbers in a saved state have no names. But the term and the vote always have the same two positions
 * among them. So we look for two positions that explain every vote so far. If no two positions do, a vote was
 * not saved.
 */
export const voteIsSaved: ObservedDetector = {
  id: "vote-is-saved",
  needs: needsMessages({
    assumptions: ["voteGranted", "savedVote"],
    all: ["saved", "savedVote"],
    occasions: ["votes", "saves"],
  }),
  watch(cluster) {
    let positions: readonly string[] | undefined;
    /** The candidates whose votes these positions explain. */
    const explained = new Set<NodeNumber>();
    return (fact, found) => {
      const call = voteIn(fact, cluster);
      if (call === undefined || !cluster.hasSaved) return;
      const { from, to, request } = call;
      const states = cluster.statesDuring(call);
      const here = new Set(states.flatMap((state) => positionsOfVote(state, request.term, from)));
      const left = positions?.filter((position) => here.has(position)) ?? [...here];
      if (left.length > 0) {
        positions = left;
        explained.add(from);
        return;
      }
      const numbers = states.at(-1)?.numbers;
      const saved =
        numbers === undefined
          ? "it has saved nothing"
          : `the numbers that it has saved (${numbers.join(", ")}) do not show this vote`;
      const text = `node ${to} votes for node ${from} in term ${request.term}, but ${saved}`;
      const advice =
        "A node must save its vote before it replies, or it may vote again after a crash";
      // Most students save -1 if the node has voted for nobody. More than two numbers without a -1 may
      // hold the vote in another form, so the finding is then only a hint.
      const isClear = numbers === undefined || numbers.length === 2 || numbers.includes(-1);
      const arePositionsConfirmed = explained.size > 1;
      const certainty = arePositionsConfirmed || isClear ? "proved" : "likely";
      const because = [call.requestEvent];
      const clues = [handlerClue(call)];
      found({
        about: `${to} ${request.term}`,
        text,
        advice,
        call,
        because,
        certainty,
        node: to,
        clues,
      });
    };
  },
};

/** All pairs of positions in the state whose numbers are this term and this candidate. */
function positionsOfVote(
  { numbers }: PersistedState,
  term: Term,
  candidate: NodeNumber,
): readonly string[] {
  const positionsOf = (wanted: number): readonly number[] => {
    return numbers.flatMap((number, at) => (number === wanted ? [at] : []));
  };
  return positionsOf(term).flatMap((at) => {
    // Some programs add 1 to the candidate, so that Go's zero means no vote.
    return [0, 1].flatMap((added) => {
      const others = positionsOf(candidate + added).filter((other) => other !== at);
      return others.map((other) => `${at} ${other} ${added}`);
    });
  });
}

/** Figure 2: a node grants its vote only if the candidate's log is at least as up-to-date as its own. */
export const voteForUpToDateLog: ObservedDetector = {
  id: "vote-for-up-to-date-log",
  needs: needsMessages({
    assumptions: ["voteGranted", "lastLog", "success", "entries"],
    occasions: ["votes", "entries"],
  }),
  watch(cluster) {
    return (fact, found) => {
      const call = voteIn(fact, cluster);
      if (call === undefined) return;
      const { from, to, request } = call;
      const theirs = cluster.logs.candidacyIn(call);
      const ends = voterEnds(call, cluster);
      const own = ends.at(-1);
      if (theirs === undefined || own === undefined) return;
      const wasNewerThroughout = ends.every(
        (end) => end !== undefined && isMoreUpToDate(end, theirs),
      );
      if (!wasNewerThroughout) return;
      // The voter cannot know that a candidate with an empty log has named a wrong term.
      const claimsNewerTerm = (request.lastLogTerm ?? 0) > own.term;
      if (claimsNewerTerm) return;
      const text = `node ${to} votes for node ${from}, although ${comparison(call, theirs, own, cluster)}`;
      const why = whyGranted(call, theirs, own, cluster);
      found({
        about: `${to} ${request.term}`,
        text,
        ...why,
        call,
        because: [call.requestEvent],
        node: to,
      });
    };
  },
};

/** Names only the difference that makes the voter's log the newer one. */
function comparison(call: Call, theirs: LogEnd, own: LogEnd, cluster: ObservedCluster): string {
  const candidate = `node ${call.from}`;
  const log = cluster.logs.of(call.to);
  // Unless the messages show the same, we know only the saved log, and the one in memory may differ.
  const isOnlySaved = log.oldestEnd === undefined || isMoreUpToDate(own, log.oldestEnd);
  const ownLog = isOnlySaved ? "its own saved log" : "its own";
  const ownEntries = `${!isOnlySaved && log.maxLastIndex > own.index ? "at least " : ""}${counted(own.index, "entry", "entries")}`;
  if (theirs.index === 0) return `${candidate}'s log is empty and ${ownLog} has ${ownEntries}`;
  if (theirs.term === 0) {
    return `${candidate} sends ${sentFieldText(call, "lastLogTerm")} and ${isOnlySaved ? ownLog : "its own log"} ends in term ${own.term}`;
  }
  if (theirs.term < own.term) {
    return `${candidate}'s log ends in term ${theirs.term} and ${ownLog} in term ${own.term}`;
  }
  return `both logs end in term ${own.term}, and ${candidate}'s has ${counted(theirs.index, "entry", "entries")} and ${ownLog} has ${ownEntries}`;
}

function whyGranted(
  call: Call,
  theirs: LogEnd,
  own: LogEnd,
  { logs }: ObservedCluster,
): Omit<MistakeDescription, "text"> {
  if (logs.claimIn(call) === undefined) {
    const advice = `${call.method} must carry LastLogIndex and LastLogTerm`;
    return { advice, clues: [{ kind: "handler", method: call.method }] };
  }
  const compares = handlerClue(call);
  const skips = possibleCause("it grants this vote without comparing the logs", handlerClue(call));
  const restarts = logs.historyOf(call.to).hasRestarted
    ? [possibleCause("it has not read its log back after its restart", { kind: "restart" })]
    : [];
  const isLongEnough = theirs.index >= own.index;
  const commonCauses = isLongEnough
    ? [possibleCause("it compares the lengths before the last terms", compares), skips]
    : [skips, possibleCause("it compares them wrongly", compares)];
  return { possibleCauses: [...commonCauses, ...restarts] };
}

/** How the voter's log ended while it handled the request: by its saved states, or else by its messages. */
function voterEnds(call: Call, cluster: ObservedCluster): readonly (LogEnd | undefined)[] {
  // All nodes run the same code. If a restart has changed one log, a restarted voter's may not be its saved one.
  const areLogsLostAtRestart = cluster.audit.mistake?.rule === "log-survives-restart";
  if (areLogsLostAtRestart && cluster.logs.historyOf(call.to).hasRestarted) return [];
  const states = cluster.statesDuring(call);
  // A placeholder alone may stand for a snapshot. If we have seen none, a bug may as well have emptied the log.
  const { snapshotIndex } = cluster.services.of(call.to);
  if (states.some(({ placed }) => placed?.entries.length === 0 && placed.start > snapshotIndex))
    return [];
  const saved = states.map(({ placed }) => placed && savedLogEnd(placed));
  if (saved.some((end) => end !== undefined)) return saved;
  // A voter that has lost or kept the wrong entries may compare the logs rightly. Other rules name that.
  const { hasRestarted, mayBeEmptied, short, replaced } = cluster.logs.historyOf(call.to);
  const log = cluster.logs.settled(call.to, call);
  if (log === undefined || hasRestarted || mayBeEmptied || !cluster.audit.isSound) return [];
  const mayKeepOldTail =
    replaced !== undefined && replaced.index + replaced.removed.length - 1 > log.minLastIndex;
  if (mayKeepOldTail) return [];
  const index = Math.min(log.minLastIndex, short?.index ?? Infinity);
  const term = log.termAt(index);
  return term === undefined ? [] : [{ index, term }, log.oldestEnd];
}
