import { counted } from "../../../../cluster/index.ts";
import { majorityOf, type Term } from "../../../../raft/index.ts";
import { TermLeaders } from "../../../../rules/checks/index.ts";
import type { MistakeDescription } from "../model/mistake-description.ts";
import { callInFact, requestsGrantedBy } from "../model/calls.ts";
import { callerClue, possibleCause, replyClue } from "../model/clues.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import { MaxByKey } from "../model/max-by-key.ts";
import { needsMessages } from "../model/detector-needs.ts";
import { variableWriteClue, type MissedStepDown } from "../model/node-variables.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { isFailedTest } from "../model/test-end.ts";

/** A node that sends AppendEntries in a term counts as its leader. */
export const observedElectionSafety: ObservedDetector = {
  id: "election-safety",
  needs: needsMessages({ occasions: ["leaderships"] }),
  watch(cluster) {
    const leaders = new TermLeaders<Call>();
    return (fact, found) => {
      const call = callInFact(fact, "called", "AppendEntries");
      if (call === undefined || cluster.lacksTerm(call)) return;
      const { from, request } = call;
      const before = leaders.rivalOf(from, request.term, call);
      if (before === undefined) return;
      const text = `nodes ${before.from} and ${from} both lead term ${request.term}: both send ${call.method}`;
      const because = [before.requestEvent];
      // Either node may be the wrong leader, and the code that sends is rarely to blame.
      found({ about: `${request.term}`, text, call, because, node: from, clues: [] });
    };
  },
};

/** What has reached a candidate since it asked for votes in a term. */
interface Election {
  readonly method: string;
  readonly votes: Map<NodeNumber, Call>;
  refusals: number;
  /** Votes that it had asked for in earlier terms. */
  lateVotes: number;
}

const mustStepDown = "A leader whose term changes must become a follower";

export const observedLeaderElectedByQuorum = electedByQuorum(
  "it does not check that it still leads, under the same lock with which it reads its term",
);

/** The same rule for a program that may have one thread, and then has no lock. */
export const anyLeaderElectedByQuorum = electedByQuorum(
  "it does not check that it still leads when it builds the request",
);

/**
 * Figure 2: a candidate becomes leader if it receives votes from a majority. A vote counts if it is for this
 * term and its reply reaches the candidate before the candidate sends its first AppendEntries. `unchecked` is
 * the possible cause for a former leader that sends in a newer term.
 */
function electedByQuorum(unchecked: string): ObservedDetector {
  return {
    id: "leader-elected-by-quorum",
    needs: needsMessages({
      assumptions: ["voteGranted"],
      all: ["votes"],
      occasions: ["elections", "leaderships"],
    }),
    watch(cluster) {
      const elections = new Elections(cluster);
      const received = new ReceivedTerms();
      const leaderships = new Set<string>();

      function unelectedLeader(call: Call): ObservedFinding | undefined {
        const { from: node, request } = call;
        const about = `${node} ${request.term}`;
        if (!elections.haveBegun || leaderships.has(about)) return undefined;
        leaderships.add(about);
        const election = elections.of(node, request.term);
        if (elections.isWon(election)) return undefined;
        const before = elections.of(node, request.term - 1);
        if (election === undefined) {
          const reason = withoutElection(call, received, before, unchecked);
          const missedStepDown = cluster.variables.missedStepDowns.get(node);
          if (missedStepDown?.term !== request.term) return { about, call, node, ...reason };
          const cause = reason.cause ?? "it has taken over this term, and has stayed leader";
          return {
            about,
            call,
            node,
            text: reason.text,
            cause,
            reason: reason.cause === undefined ? "stays-leader" : reason.reason,
            advice: mustStepDown,
            clues: [missedStepDown.clue],
          };
        }
        const hasLedBefore = leaderships.has(`${node} ${request.term - 1}`);
        const lateVotes = Math.max(election.lateVotes, hasLedBefore ? 0 : waitingVotesOf(before));
        const because = [...election.votes.values()].map(({ replyEvent }) => replyEvent);
        const reason = withoutMajority(
          node,
          request.term,
          { ...election, lateVotes },
          cluster.members,
        );
        return { about, call, because, node, ...reason };
      }

      return (fact, found) => {
        received.take(fact);
        elections.take(fact);
        const call = callInFact(fact, "called", "AppendEntries");
        if (call === undefined) return;
        const finding = cluster.lacksTerm(call) ? termNotSet(call, cluster) : unelectedLeader(call);
        if (finding !== undefined) found(finding);
      };
    },
  };
}

/**
 * The same rule for the variable that holds the role. Only the step to leader is checked: in some programs a
 * leader takes over a newer term first, and another goroutine changes its role a moment later.
 */
export const roleFollowsVotes: ObservedDetector = {
  id: "leader-elected-by-quorum",
  needs: { ...observedLeaderElectedByQuorum.needs, variables: ["role", "currentTerm"] },
  yieldsTo: ["leader-elected-by-quorum"],
  watch(cluster) {
    const elections = new Elections(cluster);
    return (fact, found, at) => {
      elections.take(fact);
      if (isFailedTest(fact))
        for (const each of cluster.variables.missedStepDowns) found(stayedLeader(...each));
      const step = cluster.variables.stepIn(fact);
      if (step?.now.role?.value !== "leader" || step.before.role?.value !== "candidate") return;
      const [{ node }, term] = [step, cluster.variables.termIn(step.now)];
      // Such a goroutine may also take the lead that it has won, just after the term has changed.
      const election = term === undefined ? undefined : elections.of(node, term);
      if (term === undefined || election === undefined || elections.isWon(election)) return;
      const { clues = [], ...reason } = withoutMajority(node, term, election, cluster.members);
      const because = [...election.votes.values()].map(({ replyEvent }) => replyEvent);
      const blame = { about: `${node} ${term}`, call: null, because, node };
      found({ ...blame, ...reason, clues: [variableWriteClue(step.now.role.name, at), ...clues] });
    };
  },
};

/** It is a hint, because the test may have ended just before the role would have changed. */
function stayedLeader(node: NodeNumber, { term, at, clue }: MissedStepDown): ObservedFinding {
  const text = `node ${node} adopts term ${term} and stays leader, although it was not elected in this term`;
  const blame = { about: `${node} ${term}`, call: null, node, at, clues: [clue] };
  return { ...blame, text, advice: mustStepDown, certainty: "likely" };
}

/** The elections of all candidates. */
class Elections {
  readonly #cluster: ObservedCluster;
  readonly #elections = new Map<string, Election>();

  constructor(cluster: ObservedCluster) {
    this.#cluster = cluster;
  }

  /** Until a node asks for a vote, the program may have leaders that it does not elect. */
  get haveBegun(): boolean {
    return this.#elections.size > 0;
  }

  of(candidate: NodeNumber, term: Term): Election | undefined {
    return this.#elections.get(`${candidate} ${term}`);
  }

  /** A candidate votes for itself. */
  isWon(election: Election | undefined): boolean {
    return 1 + (election?.votes.size ?? 0) >= majorityOf(this.#cluster.members);
  }

  take(fact: ClusterFact): void {
    const asked = callInFact(fact, "called", "RequestVote");
    if (asked !== undefined) this.#electionOf(asked);
    if (fact.kind !== "returned" || fact.call.returned?.isOk !== true) return;
    const { call } = fact;
    // Some candidates call themselves. Their own vote is counted anyway.
    if (call.from === call.to) return;
    for (const vote of requestsGrantedBy(call, "RequestVote"))
      this.#electionOf(vote).votes.set(vote.to, call);
    if (call.request.kind === "RequestVote") this.#noteVoteReply(call);
  }

  #noteVoteReply(call: Call): void {
    const { isGranted } = call.reply ?? {};
    const newest = this.of(call.from, this.#cluster.termOf(call.from));
    const election = this.#electionOf(call);
    if (isGranted === false) election.refusals++;
    const isLate = newest !== undefined && newest !== election;
    if (isGranted !== true || !isLate) return;
    // A program that has a counter for each election adds the late vote to those that came in time.
    const oldCount = this.isWon(election) ? election.votes.size : 0;
    newest.lateVotes = Math.max(newest.lateVotes + 1, oldCount);
  }

  #electionOf({ from, method, request }: Call): Election {
    const election = this.of(from, request.term) ?? {
      method,
      votes: new Map(),
      refusals: 0,
      lateVotes: 0,
    };
    this.#elections.set(`${from} ${request.term}`, election);
    return election;
  }
}

/** Where replies are messages, a vote may wait unread while its candidate begins the next election. */
function waitingVotesOf(election: Election | undefined): number {
  const votes = [...(election?.votes.values() ?? [])];
  return votes.filter(({ reply }) => reply?.mayGrant !== undefined).length;
}

function termNotSet(call: Call, cluster: ObservedCluster): ObservedFinding {
  const { from, method } = call;
  const text = `node ${from} sends ${method} with the term 0, but it is in term ${cluster.termOf(from)}`;
  const advice = "The request must carry its currentTerm";
  const clues = [callerClue(call)];
  return { about: method, text, advice, call, node: from, clues };
}

/** The newest term that each node has got from another one, in a request or a reply. */
class ReceivedTerms {
  readonly newest = new MaxByKey<NodeNumber>();
  /** False once a node has got a reply whose term we cannot read. */
  isComplete = true;

  take(fact: ClusterFact): void {
    if (fact.kind === "arrived") this.newest.raise(fact.call.to, fact.call.request.term);
    if (fact.kind !== "returned" || fact.call.returned?.isOk !== true) return;
    const { from, reply } = fact.call;
    if (reply?.term === undefined) this.isComplete = false;
    else this.newest.raise(from, reply.term);
  }
}

/** Says why a node leads a term in which it was no candidate. `before` is its election in the term before. */
function withoutElection(
  call: Call,
  received: ReceivedTerms,
  before: Election | undefined,
  unchecked: string,
): MistakeDescription {
  const { from, method, request } = call;
  const text = `node ${from} sends ${method} in term ${request.term}, but it has not asked for votes in this term`;
  const mayHaveAdoptedTerm = received.newest.of(from) >= request.term;
  if (mayHaveAdoptedTerm) {
    const readsTerm = callerClue(call);
    const possibleCauses = [
      possibleCause(unchecked, readsTerm),
      possibleCause("it stays leader when it adopts a newer term"),
    ];
    return { text, reason: "sends-in-adopted-term", possibleCauses };
  }
  const hasRaisedTermItself = before !== undefined && received.isComplete;
  if (!hasRaisedTermItself) return { text, clues: [{ kind: "caller", method }] };
  return {
    text,
    reason: "term-raised",
    cause: `it was a candidate in term ${request.term - 1}, and has raised its term since`,
    advice: "A node may lead only the term in which it was elected",
    clues: [{ kind: "caller", method: before.method }],
  };
}

/** Says why a node acts as a leader without a majority. */
function withoutMajority(
  node: NodeNumber,
  term: Term,
  election: Election,
  members: number,
): MistakeDescription {
  const { method, votes, refusals, lateVotes } = election;
  const needed = majorityOf(members);
  const lacking = needed - votes.size - 1;
  const text = `node ${node} leads term ${term} with ${counted(votes.size + 1, "vote")}, its own included, but a majority of ${members} nodes is ${needed}`;
  const late = possibleCause(
    `it counts ${counted(lateVotes, "late vote")} of an earlier term`,
    replyClue({ method }),
  );
  const refused = possibleCause(
    `it counts ${counted(refusals, "refusal")}, too`,
    replyClue({ method }),
  );
  const miscounts = [
    ...(lateVotes >= lacking ? [late] : []),
    ...(refusals >= lacking ? [refused] : []),
  ];
  const reason = "too-few-votes";
  if (miscounts.length === 0) return { text, reason, clues: [replyClue({ method })] };
  return {
    text,
    reason,
    possibleCauses: [...miscounts, possibleCause("it becomes leader with too few votes")],
  };
}
