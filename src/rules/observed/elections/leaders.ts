import { majorityOf, type Term } from "../../../raft/index.ts";
import { TermLeaders } from "../../checks/index.ts";
import type { Clue } from "../../finding.ts";
import { callIn, grantedBy } from "../model/calls.ts";
import { countedText, type ObservedDetector, type ObservedFinding } from "../model/detector.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";

/** A node that sends AppendEntries in a term counts as its leader. */
export const observedElectionSafety: ObservedDetector = {
  id: "election-safety",
  watch(cluster) {
    const leaders = new TermLeaders<Call>();
    return (fact, found) => {
      const call = callIn(fact, "called", "AppendEntries");
      if (call === undefined || cluster.lacksTerm(call)) return;
      const { from, request } = call;
      const before = leaders.rivalOf(from, request.term, call);
      if (before === undefined) return;
      const text = `nodes ${before.from} and ${from} both lead term ${request.term}: both send ${call.method}`;
      const because = [before.requestEvent];
      found({ about: `${request.term}`, text, call, because, node: from, clues: [senderOf(call)] });
    };
  },
};

/** The code that builds the call, at the line that reads the sender's term. */
function senderOf({ method }: Call): Clue {
  return { kind: "caller", method, mentions: ["term:", "term=rf.current", "currentTerm"] };
}

/** What has reached a candidate since it asked for votes in a term. */
interface Election {
  readonly method: string;
  readonly votes: Map<NodeNumber, Call>;
  refusals: number;
  /** Votes that it had asked for in earlier terms. */
  lateVotes: number;
}

/**
 * A vote counts if it is for this term and its reply reaches the candidate before the candidate sends its
 * first AppendEntries.
 */
export const observedLeaderElectedByQuorum: ObservedDetector = {
  id: "leader-elected-by-quorum",
  watch(cluster) {
    const elections = new Map<string, Election>();
    const leaders = new Set<string>();
    const told = new ReceivedTerms();
    let isReadable = true;
    const electionOf = ({ from, method, request }: Call): Election => {
      const about = `${from} ${request.term}`;
      const election = elections.get(about) ?? {
        method,
        votes: new Map(),
        refusals: 0,
        lateVotes: 0,
      };
      elections.set(about, election);
      return election;
    };
    return (fact, found) => {
      told.take(fact);
      const asked = callIn(fact, "called", "RequestVote");
      if (asked !== undefined) electionOf(asked);
      if (fact.kind === "returned" && fact.call.returned?.isOk === true) {
        const votes = grantedBy(fact.call, "RequestVote");
        for (const vote of votes) electionOf(vote).votes.set(vote.to, fact.call);
      }
      const heard = callIn(fact, "returned", "RequestVote");
      if (heard?.returned?.isOk === true) {
        const isGranted = heard.reply?.isGranted;
        const newest = elections.get(`${heard.from} ${cluster.termOf(heard.from)}`);
        const election = electionOf(heard);
        if (isGranted === undefined && heard.reply?.mayGrant === undefined) isReadable = false;
        if (isGranted === false) election.refusals++;
        if (isGranted === true && newest !== undefined && newest !== election) {
          // A program that has a counter for each election adds the late vote to those that came in time.
          const isWon = election.votes.size + 1 >= majorityOf(cluster.members);
          newest.lateVotes = Math.max(newest.lateVotes + 1, isWon ? election.votes.size : 0);
        }
      }
      const call = callIn(fact, "called", "AppendEntries");
      if (call !== undefined && cluster.lacksTerm(call)) {
        found(termNotSet(call, cluster));
        return;
      }
      // If no node has asked for a vote, the solution may do so by calls that we cannot read.
      if (call === undefined || !isReadable || elections.size === 0) return;
      const about = `${call.from} ${call.request.term}`;
      if (leaders.has(about)) return;
      leaders.add(about);
      const election = elections.get(about);
      const voters = [...(election?.votes.values() ?? [])];
      if (voters.length + 1 >= majorityOf(cluster.members)) return;
      const because = voters.map(({ replyEvent }) => replyEvent);
      // Where replies are messages, a vote may wait unread while its candidate begins the next election.
      const earlier = `${call.from} ${call.request.term - 1}`;
      const unused = leaders.has(earlier)
        ? []
        : [...(elections.get(earlier)?.votes.values() ?? [])];
      const waiting = unused.filter(({ reply }) => reply?.mayGrant !== undefined).length;
      if (election !== undefined) election.lateVotes = Math.max(election.lateVotes, waiting);
      const reason =
        election === undefined
          ? withoutElection(call, told, elections.get(`${call.from} ${call.request.term - 1}`))
          : unelected(call, election, cluster.members);
      found({ about, call, because, node: call.from, ...reason });
    };
  },
};

function termNotSet(call: Call, cluster: ObservedCluster): ObservedFinding {
  const { from, method } = call;
  const text = `node ${from} sends ${method} with the term 0, but it is in term ${cluster.termOf(from)}: the request must carry its currentTerm`;
  const clues = [{ kind: "caller", method, mentions: ["Args{", "Request{", "term:"] }] as const;
  return { about: method, text, call, node: from, clues };
}

/** The newest term that other nodes have told each node. */
class ReceivedTerms {
  readonly #terms = new Map<NodeNumber, Term>();
  /** False once a node has got a reply whose term we cannot read. */
  isComplete = true;

  of(node: NodeNumber): Term {
    return this.#terms.get(node) ?? 0;
  }

  take(fact: ClusterFact): void {
    if (fact.kind === "arrived") this.#tell(fact.call.to, fact.call.request.term);
    if (fact.kind !== "returned" || fact.call.returned?.isOk !== true) return;
    const { from, reply } = fact.call;
    if (reply?.term === undefined) this.isComplete = false;
    else this.#tell(from, reply.term);
  }

  #tell(node: NodeNumber, term: Term): void {
    this.#terms.set(node, Math.max(this.of(node), term));
  }
}

type Reason = Pick<ObservedFinding, "text" | "clues">;

/** Says why a node leads a term in which it was no candidate. `before` is its election in the term before. */
function withoutElection(call: Call, told: ReceivedTerms, before: Election | undefined): Reason {
  const { from, method, request } = call;
  const facts = `node ${from} sends ${method} in term ${request.term}, but it has not asked for votes in this term`;
  if (told.of(from) >= request.term) {
    const text = `${facts}: it must check that it still leads, under the same lock with which it reads its term`;
    return { text, clues: [senderOf(call)] };
  }
  if (before === undefined || !told.isComplete) {
    return { text: facts, clues: [{ kind: "caller", method }] };
  }
  const text = `${facts}: it was a candidate in term ${request.term - 1} and has raised its term since, but a node may lead only the term in which it was elected`;
  return { text, clues: [{ kind: "caller", method: before.method }] };
}

/** Says why the sender of the call acts as a leader without a majority. */
function unelected({ from, request }: Call, election: Election, members: number): Reason {
  const { method, votes, refusals, lateVotes } = election;
  const needed = majorityOf(members);
  const lacking = needed - votes.size - 1;
  const facts = `node ${from} leads term ${request.term} with ${countedText(votes.size + 1, "vote")}, its own included, but a majority of ${members} nodes is ${needed}`;
  const blame = (reason: string, ...mentions: readonly string[]) => {
    return { text: `${facts}${reason}`, clues: [{ kind: "caller", method, mentions }] as const };
  };
  if (lateVotes >= lacking) {
    const late = countedText(lateVotes, "late vote");
    const advice =
      "After each call, it must check that currentTerm is still the term of the request";
    return blame(`: it seems to count ${late} of an earlier term. ${advice}`, "voteGranted", "++");
  }
  if (refusals >= lacking) {
    const replies = countedText(refusals, "refusal");
    return blame(`: it seems to count ${replies}, too`, "++", "+=", "vote", "count");
  }
  return blame("", "/2", "majority", "vote");
}
