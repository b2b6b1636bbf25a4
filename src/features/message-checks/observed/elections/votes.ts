import { counted } from "../../../../cluster/index.ts";
import { TermVotes } from "../../../../rules/checks/index.ts";
import type { MistakeDescription } from "../model/mistake-description.ts";
import { callInFact, type CallOf } from "../model/calls.ts";
import {
  callerClue,
  handlerClue,
  messageClues,
  possibleCause,
  unreadStateCause,
} from "../model/clues.ts";
import type { ObservedDetector } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber, PersistedState } from "../model/facts.ts";
import { needsMessages } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { MaxByKey } from "../model/max-by-key.ts";
import { savedLogEnd } from "../model/indexed-log.ts";
import { sentFieldText } from "../model/sent-value-text.ts";
import { isMoreUpToDate, type LogEnd } from "../model/rebuilt-log.ts";
import { VotePositions } from "./vote-positions.ts";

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
    const unnotedVotes = new WeakMap<Call, MistakeDescription | undefined>();
    return (fact, found) => {
      if (fact.kind === "crashed") restarted.add(fact.node);
      const call = voteIn(fact, cluster);
      if (call === undefined) return;
      const { from, to, request } = call;
      const hasRestarted = restarted.delete(to);
      unnotedVotes.set(call, unnotedVoteIn(call, cluster));
      const before = votes.otherVoteOf(to, request.term, from, call);
      if (before === undefined) return;
      const about = `${to} ${request.term}`;
      const text = `node ${to} votes for node ${before.from} and for node ${from} in term ${request.term}`;
      const blame = { about, call, because: [before.requestEvent, before.replyEvent], node: to };
      const unnoted = unnotedVotes.get(before);
      if (unnoted !== undefined) {
        const cause = `it grants the first vote, and ${unnoted.text}`;
        return found({ ...blame, ...unnoted, text, reason: "vote-not-noted", cause });
      }
      if (!hasRestarted) return found({ ...blame, text, clues: [handlerClue(call)] });
      found({
        ...blame,
        text: `${text}, with a restart in between`,
        possibleCauses: causesOfLostVote,
      });
    };
  },
};

const causesOfLostVote = [
  unreadStateCause("it does not read its vote back"),
  possibleCause("it had not saved its vote", { kind: "save" }),
  possibleCause("it votes twice even without a restart"),
];

/** A program may keep its vote in another variable. So this only explains a finding, and never makes one. */
function unnotedVoteIn(call: Call, { variables }: ObservedCluster): MistakeDescription | undefined {
  const vote = variables.unsetVoteOf(call.to, call.request.term);
  if (vote === undefined) return undefined;
  return {
    text: `its ${vote.name} stays ${vote.value}`,
    advice: `A node must set ${vote.name} when it grants a vote, or it may vote again in the same term`,
    clues: [handlerClue(call), ...messageClues("grant", call)],
  };
}

/**
 * The same rule for a node's vote for itself, across a restart. Only the winner of an election has surely used that
 * vote: a correct candidate may ask for votes while it still saves its own.
 */
export const ownVoteSurvivesRestart: ObservedDetector = {
  id: "one-vote-per-term",
  needs: observedOneVotePerTerm.needs,
  watch(cluster) {
    const positions = new VotePositions();
    const candidacies = new Map<NodeNumber, Call>();
    const ledTerms = new MaxByKey<NodeNumber>();
    const crashedWinners = new Map<NodeNumber, { candidacy: Call; saved: PersistedState }>();

    function noteCrash(node: NodeNumber): void {
      const candidacy = candidacies.get(node);
      candidacies.delete(node);
      // A program that saves nothing yet need not keep its vote.
      if (candidacy === undefined || !cluster.hasSaved) return;
      const { term } = candidacy.request;
      const hasWon =
        term > 0 && (ledTerms.of(node) === term || cluster.variables.hasLed(node, term));
      if (!hasWon || cluster.termOf(node) > term) return;
      crashedWinners.set(node, { candidacy, saved: cluster.savedBy(node) ?? { numbers: [] } });
    }

    return (fact, found) => {
      if (fact.kind === "crashed") noteCrash(fact.node);
      const asked = callInFact(fact, "called", "RequestVote");
      if (asked !== undefined) candidacies.set(asked.from, asked);
      const led = callInFact(fact, "called", "AppendEntries");
      if (led !== undefined) ledTerms.raise(led.from, led.request.term);
      const call = voteIn(fact, cluster);
      if (call === undefined || call.from === call.to) return;
      const [{ from, to }, { term }] = [call, call.request];
      const areVotesReadable = positions.learn(cluster.statesDuring(call), term, from);
      const winner = crashedWinners.get(to);
      const acceptsOldTerm = (call.reply?.term ?? 0) > term;
      if (winner?.candidacy.request.term !== term || acceptsOldTerm) return;
      const { candidacy, saved } = winner;
      const text = `node ${to} has won term ${term}, but after its restart it votes for node ${from} in that term`;
      const blame = { about: `${to} ${term}`, call, because: [candidacy.requestEvent], node: to };
      const isUnsaved = areVotesReadable && positions.showing(saved, term, to).length === 0;
      if (!isUnsaved) return found({ ...blame, text, possibleCauses: causesOfLostVote });
      found({
        ...blame,
        text,
        reason: "own-vote-not-saved",
        cause: "its vote for itself was not in its saved state when it crashed",
        advice: "A candidate must save its own vote, and keep it for the whole term",
        clues: [{ kind: "save" }, ...messageClues("ownVote", candidacy)],
      });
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

/** Figure 2: votedFor is saved before the node replies. */
export const voteIsSaved: ObservedDetector = {
  id: "vote-is-saved",
  needs: needsMessages({
    assumptions: ["voteGranted", "savedVote"],
    all: ["saved", "savedVote"],
    occasions: ["votes", "saves"],
  }),
  watch(cluster) {
    const positions = new VotePositions();
    return (fact, found) => {
      const call = voteIn(fact, cluster);
      if (call === undefined || !cluster.hasSaved) return;
      const { from, to, request } = call;
      const states = cluster.statesDuring(call);
      if (positions.learn(states, request.term, from)) return;
      const numbers = states.at(-1)?.numbers;
      const saved =
        numbers === undefined
          ? "it has saved nothing"
          : `the numbers that it has saved (${numbers.join(", ")}) do not show this vote`;
      const unnoted = unnotedVoteIn(call, cluster);
      const text = `node ${to} votes for node ${from} in term ${request.term}, but ${unnoted?.text ?? saved}`;
      const advice =
        "A node must save its vote before it replies, or it may vote again after a crash";
      // Most students save -1 if the node has voted for nobody. More than two numbers without a -1 may
      // hold the vote in another form, so the finding is then only a hint.
      const isClear = numbers === undefined || numbers.length === 2 || numbers.includes(-1);
      const certainty = positions.areConfirmed || isClear ? "proved" : "likely";
      const because = [call.requestEvent];
      const clues = [handlerClue(call)];
      const blame = { about: `${to} ${request.term}`, call, because, node: to };
      found({ ...blame, ...(unnoted ?? { advice, clues }), text, certainty });
    };
  },
};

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
    ? [unreadStateCause("it has not read its log back after its restart")]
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
