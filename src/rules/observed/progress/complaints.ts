import { majorityOf, type LogIndex, type Term } from "../../../raft/index.ts";
import type { Call, NodeNumber } from "../model/facts.ts";
import { remembered } from "../model/remembered.ts";
import {
  callIn,
  lastIndexOf,
  lastTermOf,
  type CallOf,
  type ObservedDetector,
  type ObservedCluster,
} from "../model/rule.ts";
import { complains, observedNodesText } from "./stall.ts";

// The complaints of the tester are not rules of Raft. The rules in this file explain their cause.

/** If the tester complains that the nodes did not agree on a command, says how far the command got. */
export const commandIsAgreedOn: ObservedDetector = {
  id: "command-is-agreed-on",
  watch(cluster) {
    const applied = remembered<string, Set<NodeNumber>>();
    let last: Call | undefined;
    return (fact, found) => {
      last = callIn(fact, "called", "AppendEntries") ?? last;
      if (fact.kind === "applied") {
        const nodes = applied.get(fact.command) ?? new Set<NodeNumber>();
        applied.set(fact.command, nodes.add(fact.node));
      }
      if (fact.kind !== "testEnded") return;
      const command = fact.complaints.find((each) => each.kind === "noAgreement")?.command ?? null;
      // Requests without a term show neither who leads nor what the logs hold.
      if (command === null || (last !== undefined && cluster.lacksTerm(last))) return;
      const appliers = [...(applied.get(command) ?? [])].toSorted((one, other) => one - other);
      const text = whereItStopped(command, cluster, appliers, last);
      // The mistake may be anywhere, so we point at no code.
      const blame = last && { node: last.from, clues: [] };
      found({ about: command, text, call: last ?? null, certainty: "likely", ...blame });
    };
  },
};

function whereItStopped(
  command: string,
  cluster: ObservedCluster,
  applied: readonly NodeNumber[],
  last: Call | undefined,
): string {
  const { index, holders = [] } = widestPlaceOf(command, cluster) ?? {};
  const leader =
    last === undefined
      ? "no node has led"
      : `the last leader was node ${last.from}, in term ${last.request.term}`;
  if (index === undefined) return `no log holds the command ${command}; ${leader}`;
  const place = `the command ${command} is entry ${index} on ${observedNodesText(holders)}`;
  const needed = majorityOf(cluster.members);
  if (applied.length === cluster.members)
    return `${place}, and all nodes applied it, but perhaps too late, or at another index than Start returned; ${leader}`;
  if (applied.length > 0) {
    const all = Array.from({ length: cluster.members }, (_, node) => node);
    const others = observedNodesText(all.filter((node) => !applied.includes(node)));
    return `${place}, and ${observedNodesText(applied)} applied it, but ${others} did not; ${leader}`;
  }
  if (holders.length >= needed)
    return `${place}, which are a majority, but no node applied it; ${leader}`;
  return `${place} only, but ${needed} of ${cluster.members} nodes must hold it; ${leader}`;
}

/**
 * The index at which most nodes hold the command; the highest, if several are equal. The tester submits a
 * command again and again, so it may be in a log at many indexes.
 */
function widestPlaceOf(command: string, cluster: ObservedCluster) {
  const places = new Map<LogIndex, NodeNumber[]>();
  for (let node = 0; node < cluster.members; node++) {
    const log = cluster.logOf(node);
    for (let index = log?.lastIndex ?? 0; index > 0; index--) {
      const entry = log?.entryAt(index);
      if (entry === undefined) break;
      if (entry.kind !== "command" || entry.command !== command) continue;
      places.set(index, [...(places.get(index) ?? []), node]);
    }
  }
  return [...places]
    .map(([index, holders]) => ({ index, holders }))
    .toSorted((one, other) => other.holders.length - one.holders.length || other.index - one.index)
    .at(0);
}

/** So many elections in a row are not split by chance. */
const leastSplit = 4;

/**
 * If the tester complains that no node leads, or that nothing was agreed on, says whether most elections
 * since then had several candidates. The election timeouts of the nodes are then too similar.
 */
export const electionsAreApart: ObservedDetector = {
  id: "elections-are-apart",
  watch(cluster) {
    /** The candidates of each term since a node last led. A node that is cut off is none. */
    const candidates = new Map<Term, Set<NodeNumber>>();
    let last: Call | undefined;
    return (fact, found) => {
      const asked = callIn(fact, "arrived", "RequestVote");
      if (asked !== undefined) {
        const { from, request } = asked;
        candidates.set(request.term, (candidates.get(request.term) ?? new Set()).add(from));
        last = asked;
      }
      const led = callIn(fact, "called", "AppendEntries");
      if (led !== undefined) {
        const won = cluster.lacksTerm(led) ? cluster.termOf(led.from) : led.request.term;
        for (const term of candidates.keys()) {
          if (term <= won) candidates.delete(term);
        }
      }
      if (!complains(fact, "noLeader", "noAgreement") || last === undefined) return;
      const split = [...candidates.values()].filter(({ size }) => size > 1).length;
      if (split < leastSplit || split <= candidates.size / 2) return;
      const text = `in ${split} of the last ${candidates.size} terms, several nodes asked for votes at the same time, and none got a majority: their election timeouts may be too similar`;
      const clues = [
        { kind: "caller", method: last.method, mentions: ["rand", "timeout"] },
      ] as const;
      const at = last.requestEvent;
      found({ about: "", text, call: last, at, certainty: "likely", node: last.from, clues });
    };
  },
};

/**
 * If the tester complains that no node leads, or that nothing was agreed on, looks for a vote that was
 * refused without a reason since a node last led.
 */
export const refusalHasReason: ObservedDetector = {
  id: "refusal-has-reason",
  watch(cluster) {
    /** The terms in which a node stood for election or voted. */
    const used = new Set<string>();
    const voters = new Set<NodeNumber>();
    const use = (node: NodeNumber, term: Term): void => {
      used.add(`${node} ${term}`);
      voters.add(node);
    };
    /** The last answer of each node, if it was a refusal that neither its term nor its log explains. */
    const refusals = new Map<
      NodeNumber,
      { call: CallOf<"RequestVote"> } & ReturnType<typeof reasonFor>
    >();
    return (fact, found) => {
      const asked = callIn(fact, "called", "RequestVote");
      if (asked !== undefined) use(asked.from, asked.request.term);
      const answered = callIn(fact, "answered", "RequestVote");
      if (answered !== undefined) {
        const { to, request, reply } = answered;
        refusals.delete(to);
        if (reply?.isGranted === true) use(to, request.term);
        else if (isFreeToVote(answered, cluster)) {
          refusals.set(to, { call: answered, ...reasonFor(answered, voters.has(to), cluster) });
        }
      }
      const led = callIn(fact, "called", "AppendEntries");
      if (led !== undefined) {
        for (const [node, { call }] of refusals) {
          if (call.request.term <= led.request.term) refusals.delete(node);
        }
      }
      if (!complains(fact, "noLeader", "noAgreement")) return;
      const last = [...refusals.values()]
        .filter(({ call }) => !used.has(`${call.to} ${call.request.term}`))
        .toSorted((one, other) => one.call.request.term - other.call.request.term)
        .at(-1);
      if (last === undefined) return;
      const { call, advice, mentions } = last;
      const { from, to, request } = call;
      const text = `node ${to} refuses its vote to node ${from} in term ${request.term}, but it has not voted in this term, and its own log is not newer${advice}`;
      const { requestEvent, replyEvent } = call;
      found({
        about: "",
        text,
        call,
        at: replyEvent,
        because: [requestEvent],
        certainty: "likely",
        node: to,
        clues: [{ kind: "handler", method: call.method, mentions }],
      });
    };
  },
};

/** What has probably made the node refuse, and words of that line. */
function reasonFor(
  { to, request }: CallOf<"RequestVote">,
  hasVoted: boolean,
  cluster: ObservedCluster,
) {
  const [logWords, voteWords] = [["LastLogIndex", "LastLogTerm"], ["votedFor"]];
  const { lastLogIndex = 0, lastLogTerm = 0 } = request;
  const log = cluster.logOf(to);
  const index = log?.lastIndex ?? 0;
  const term = log?.entryAt(index)?.term ?? 0;
  if (index > lastLogIndex && term < lastLogTerm) {
    const ends = `it ends with entry ${index} of term ${term}, and the candidate's with entry ${lastLogIndex} of term ${lastLogTerm}`;
    const advice = `: ${ends}. The last term decides first, and the length only if the terms are equal`;
    return { advice, mentions: logWords };
  }
  if (!hasVoted) return { advice: "", mentions: [...logWords, ...voteWords] };
  const equal = index === lastLogIndex && index > 0 ? ", and an equal log is up-to-date" : "";
  const advice = `: votedFor must be reset in each new term${equal}`;
  return { advice, mentions: [...voteWords, ...logWords] };
}

/** Whether neither the term nor the log of the receiver speaks against its vote. */
function isFreeToVote(call: CallOf<"RequestVote">, cluster: ObservedCluster): boolean {
  const { to, request, reply } = call;
  const { term, lastLogIndex, lastLogTerm } = request;
  // A node that was killed replies with an empty message, so its term is 0.
  if (reply?.isGranted !== false || reply.term === undefined || reply.term === 0) return false;
  if (reply.term > term || cluster.termBefore(call) > term) return false;
  if (lastLogIndex === undefined || lastLogTerm === undefined) return false;
  const isCovered = (index: LogIndex, ofTerm: Term): boolean => {
    return lastLogTerm > ofTerm || (lastLogTerm === ofTerm && lastLogIndex >= index);
  };
  const states = cluster.statesDuring(call);
  if (states.length > 0) {
    return states.every(({ placed }) => {
      return placed !== undefined && isCovered(lastIndexOf(placed), lastTermOf(placed));
    });
  }
  const log = cluster.logOf(to);
  const last = log?.lastIndex ?? 0;
  return isCovered(last, log?.entryAt(last)?.term ?? 0);
}
