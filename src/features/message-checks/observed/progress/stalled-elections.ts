import { counted } from "../../../../cluster/index.ts";
import { majorityOf, type Millis } from "../../../../raft/index.ts";
import { callerClue, possibleCause, replyClue } from "../model/clues.ts";
import type { NodeNumber } from "../model/facts.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { isMoreUpToDate } from "../model/rebuilt-log.ts";
import {
  exchangesOf,
  progressTimeoutMillis,
  type CalmPeriod,
  type ExchangeOf,
  type ObservedExchange,
} from "../model/recent-calls.ts";
import { heartbeatInterval } from "./heartbeats.ts";
import {
  awaitedNodesIn,
  awaitedReplyCause,
  callsByTerm,
  durationText,
  endOfTerm,
  findPendingCall,
  observedNodesText,
  stallDetector,
  type CallsInTerm,
} from "./stall.ts";

/** A new leader may send its first heartbeat only at its next tick, which comes within this time. */
const maxTickMillis: Millis = 120;

/** A candidate gets the votes of a majority, and has time to lead, but never sends AppendEntries. */
export const majorityMakesLeader = stallDetector(
  "majority-makes-leader",
  ["voteGranted"],
  ["noLeader", "noAgreement"],
  (calm, cluster, complaints) => {
    const wins = callsByTerm(calm.exchanges, "RequestVote").flatMap((candidacy) => {
      return unusedWin(candidacy, calm, cluster) ?? [];
    });
    // If a candidate did not lead although all its calls had returned, it does not wait for any node.
    const win = wins.find(({ awaited }) => awaited.length === 0) ?? wins[0];
    if (win === undefined || mayBeChance(wins.length, win.idle)) return undefined;
    if (win.awaited.length === 0 && hasLeader(calm)) return undefined;
    const { node, term, votes, awaited, idle, last } = win;
    const { call } = last;
    const has = `node ${node} has ${votes} of ${cluster.members} votes in term ${term}, its own included`;
    // The tester has found a leader, and this node's Start has accepted a command.
    const isLeader =
      !complaints.some(({ kind }) => kind === "noLeader") &&
      cluster.services.lastStarts.some((start) => start.node === node && start.time >= calm.from);
    const blame = { call, node, at: call.replyEvent };
    if (isLeader || cluster.variables.hasLed(node, term)) {
      const text = `${has}, but sends no AppendEntries for ${durationText(idle)}`;
      const advice = "A new leader must send heartbeats at once";
      return { ...blame, text, advice, clues: [callerClue(call)] };
    }
    const text = `${has}, which is a majority, but does not become leader in the next ${durationText(idle)}`;
    const counts = replyClue(call);
    if (awaited.length === 0) return { ...blame, text, clues: [counts] };
    const possibleCauses = [
      possibleCause(
        `it still waits for ${observedNodesText(awaited)}, which it cannot reach`,
        replyClue(call),
      ),
      possibleCause("it wants more votes than a majority", counts),
    ];
    return {
      ...blame,
      text,
      possibleCauses,
      advice: "A candidate must count each vote when it arrives",
    };
  },
);

/** On a busy machine, a correct node may be late once, for a short time. */
function mayBeChance(times: number, delay: Millis): boolean {
  return times === 1 && delay < progressTimeoutMillis;
}

function unusedWin(
  { node, term, exchanges }: CallsInTerm<"RequestVote">,
  calm: CalmPeriod,
  cluster: ObservedCluster,
) {
  const end = Math.min(endOfTerm(node, term, cluster), calm.until);
  // Some candidates call themselves. Their own vote is counted anyway.
  const granted = exchanges
    .filter(
      ({ call, heard = end }) => call.to !== node && call.reply?.isGranted === true && heard < end,
    )
    .toSorted((one, other) => (one.heard ?? 0) - (other.heard ?? 0));
  const voters = [...new Set(granted.map(({ call }) => call.to))];
  const last = granted.find(({ call }) => call.to === voters[majorityOf(cluster.members) - 2]);
  if (last?.heard === undefined) return undefined;
  const hadTimeToLead = end - last.heard >= maxTickMillis;
  const hasLed = exchangesOf(calm.exchanges, "AppendEntries", "InstallSnapshot").some(
    ({ call }) => call.from === node && call.request.term === term,
  );
  if (hasLed || !hadTimeToLead) return undefined;
  const awaited = awaitedNodesIn(exchanges, end - maxTickMillis);
  return { node, term, last, awaited, votes: voters.length + 1, idle: end - last.heard };
}

/** Whether a leader was still sending at the end. */
function hasLeader({ exchanges, until }: CalmPeriod): boolean {
  return exchangesOf(exchanges, "AppendEntries").some(
    ({ sent }) => until - sent < progressTimeoutMillis,
  );
}

/** A candidate asks one node after the other, and so never gets past a node that cannot answer. */
export const votesAreAskedAtOnce = stallDetector(
  "votes-are-asked-at-once",
  [],
  ["noLeader", "noAgreement"],
  (calm, cluster) => {
    const blocked = callsByTerm(calm.exchanges, "RequestVote").flatMap(
      ({ node, term, exchanges }) => {
        const end = Math.min(endOfTerm(node, term, cluster), calm.until);
        const last = exchanges.findLast(({ sent }) => sent < end);
        if (last === undefined || last.isReachable) return [];
        const waited = Math.min(last.ended ?? end, end) - last.sent;
        const asked = exchanges.filter(({ sent }) => sent < end).map(({ call }) => call.to);
        const left = calm.nodes.filter((other) => other !== node && !asked.includes(other));
        return left.length > 0 && waited >= maxTickMillis ? [{ ...last, left, waited }] : [];
      },
    );
    const [first] = blocked;
    if (first === undefined || mayBeChance(blocked.length, first.waited)) return undefined;
    const { call, left, waited } = first;
    const text = `in term ${call.request.term}, node ${call.from} waits ${durationText(waited)} for the vote of node ${call.to}, which the tester has cut off, and does not ask ${observedNodesText(left)} meanwhile`;
    const advice = `Each call of ${call.method} needs its own goroutine`;
    return { text, advice, call, node: call.from, at: call.requestEvent };
  },
);

/** The other nodes time out so often while a node refuses them, before we call its own timer too late. */
const minRefusals = 4;

/** A node refuses one candidate after the other, and its own election timeout never comes. */
export const refusalKeepsTimer = stallDetector(
  "refusal-keeps-timer",
  ["voteGranted"],
  ["noLeader", "noAgreement"],
  (calm, cluster) => {
    const passive = calm.nodes.flatMap((node) => {
      const refused = longestRefusing(node, calm);
      const terms = new Set(refused.map(({ call }) => call.request.term));
      const duration = (refused.at(-1)?.sent ?? 0) - (refused[0]?.sent ?? 0);
      const isLong = duration >= Math.max(progressTimeoutMillis, (calm.until - calm.from) / 3);
      if (terms.size < minRefusals || !isLong) return [];
      const from = refused[0]?.sent ?? 0;
      const open = findPendingCall(node, from, from + duration, cluster);
      return [{ node, refused, duration, open }];
    });
    const first = passive.find(
      ({ open }) => open === undefined || !hasSilencedLeader(open, cluster),
    );
    const call = first?.refused[0]?.call;
    if (first === undefined || call === undefined) return undefined;
    const { node, refused, duration, open } = first;
    const isAhead = refused.every((each) => hasNewerLog(each, cluster));
    const who = isAhead
      ? `only ${observedNodesText(passive.map((each) => each.node))} can win, because the other logs are older, but node ${node} never starts an election`
      : `no node leads, but node ${node} never starts an election`;
    const text = `${who}, while it refuses ${counted(refused.length, "request")} for its vote in ${durationText(duration)}`;
    const possibleCauses = [
      possibleCause(
        "each request or its newer term resets the election timer, which only a granted vote may do",
      ),
      open === undefined
        ? possibleCause("its election timer does not run")
        : awaitedReplyCause(open),
    ];
    return { text, possibleCauses, call, node, at: call.replyEvent };
  },
);

/** A leader that had stopped its heartbeats before it lost its term was stuck before any refusal. */
function hasSilencedLeader(
  { call: { from, request } }: ObservedExchange,
  cluster: ObservedCluster,
): boolean {
  const last = exchangesOf(cluster.past.exchanges, "AppendEntries").findLast(({ call }) => {
    return call.from === from && call.request.term === request.term;
  });
  if (last === undefined) return false;
  const silence = endOfTerm(from, request.term, cluster) - last.sent;
  return silence > 2 * (heartbeatInterval(cluster) ?? maxTickMillis);
}

/** The longest series of votes that the node refused while nothing else could reset its election timer. */
function longestRefusing(node: NodeNumber, calm: CalmPeriod): readonly ExchangeOf<"RequestVote">[] {
  let [longest, series]: [ObservedExchange[], ObservedExchange[]] = [[], []];
  for (const exchange of calm.exchanges) {
    const { from, to, request, reply } = exchange.call;
    const isOwn = from === node;
    const hasAnswered = to === node && reply !== undefined && request.kind !== "PreVote";
    if (!isOwn && !hasAnswered) continue;
    const isRefusedVote = !isOwn && request.kind === "RequestVote" && reply?.isGranted === false;
    if (isRefusedVote) {
      series.push(exchange);
      if (series.length > longest.length) longest = series;
    } else series = [];
  }
  return exchangesOf(longest, "RequestVote");
}

function hasNewerLog({ call }: ExchangeOf<"RequestVote">, { logs }: ObservedCluster): boolean {
  const [own, theirs] = [logs.of(call.to).oldestEnd, logs.candidacyIn(call)];
  return own !== undefined && theirs !== undefined && isMoreUpToDate(own, theirs);
}

/** The connected nodes send nothing for a long time: no leader is heard, and no election begins. */
export const timeoutStartsElection = stallDetector(
  "timeout-starts-election",
  [],
  ["noLeader", "noAgreement"],
  (calm, cluster) => {
    const last = calm.exchanges.at(-1);
    const silence = calm.until - (last?.sent ?? calm.from);
    const isLong = silence >= Math.max(1.5 * progressTimeoutMillis, (calm.until - calm.from) / 3);
    if (!isLong) return undefined;
    const long = durationText(silence);
    /** A node that waits for a call does not look at its timer, however right the timer is. */
    const whySilent = (nodes: readonly NodeNumber[]) => {
      const open = nodes.map((node) =>
        findPendingCall(node, calm.until - silence, calm.until, cluster),
      );
      const [first] = open;
      if (first === undefined || open.includes(undefined)) return {};
      return {
        possibleCauses: [awaitedReplyCause(first), possibleCause("the timeout starts no election")],
      };
    };
    if (last?.call.request.kind === "RequestVote") {
      const { call } = last;
      const text = `node ${call.from} asks for votes in term ${call.request.term}, and then no node sends anything for ${long}`;
      const advice =
        "A candidate that has not won must start a new election when its timeout passes again";
      return {
        text,
        advice,
        call,
        node: call.from,
        at: call.requestEvent,
        ...whySilent([call.from]),
      };
    }
    const nodes = calm.nodes.filter((node) => node !== last?.call.from);
    const text = `${observedNodesText(nodes)} ${nodes.length === 1 ? "hears" : "hear"} from no leader for ${long}, but no node starts an election`;
    return { text, call: null, node: nodes[0] ?? 0, ...whySilent(nodes) };
  },
);

/** One node sends heartbeats all the time, but tells the tester that it does not lead. */
export const leaderSaysSo = stallDetector(
  "leader-says-so",
  [],
  ["noLeader", "noAgreement"],
  (calm, { services }, complaints) => {
    const leadership = callsByTerm(calm.exchanges, "AppendEntries").at(-1);
    const last = leadership?.exchanges.findLast(({ call }) => call.reply?.term === leadership.term);
    if (leadership === undefined || last === undefined) return undefined;
    const { node, term, first } = leadership;
    const duration = last.sent - first.sent;
    const hasLedForLong = duration >= 1.5 * progressTimeoutMillis;
    const leadsToTheEnd = calm.until - last.sent <= progressTimeoutMillis / 2;
    if (!hasLedForLong || !leadsToTheEnd) return undefined;
    const leads = `node ${node} has sent ${last.call.method} in term ${term} for ${durationText(duration)}`;
    const blame = { call: null, node, at: last.call.requestEvent };
    if (complaints.some(({ kind }) => kind === "noLeader")) {
      const text = `${leads}, but its GetState does not say that it is the leader`;
      return { ...blame, text };
    }
    const { refused = 0 } = services.of(node);
    const hasAccepted = services.lastStarts.some(({ time }) => time > first.sent);
    const refusesWhileLeading =
      first.sent + progressTimeoutMillis <= refused &&
      refused <= last.sent + progressTimeoutMillis / 2;
    if (hasAccepted || !refusesWhileLeading) return undefined;
    const text = `${leads}, but its Start says that it is not the leader`;
    return { ...blame, text };
  },
);
