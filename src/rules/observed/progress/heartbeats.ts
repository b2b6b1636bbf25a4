import type { Millis } from "../../../raft/index.ts";
import type { NodeNumber } from "../model/facts.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { exchangesOf, type CalmPeriod, type ObservedExchange } from "../model/recent-past.ts";
import {
  awaitedIn,
  callsByTerm,
  durationText,
  endOfTerm,
  observedNodesText,
  stallDetector,
  type CallsInTerm,
} from "./stall.ts";

/** A follower has started an election, although its leader was running and could reach it. */
interface NeedlessElection {
  readonly follower: NodeNumber;
  readonly leadership: CallsInTerm<"AppendEntries" | "InstallSnapshot">;
  /** The last call of the leader that had to reset the follower's timer. */
  readonly last: ObservedExchange;
  /** The time from that call to the election. */
  readonly quiet: Millis;
  readonly election: ObservedExchange;
}

const complaints = ["noLeader", "noAgreement", "leaderChanges"] as const;

/** On a busy machine, a correct leader is late once in a while. */
const leastElections = 3;

/** No solution has an election timeout below this, so a follower that is faster was not waiting for it. */
const shortestTimeout: Millis = 90;

/** Leaders lose their office again and again, because they send nothing for too long. */
export const leaderSendsHeartbeats = stallDetector(
  "leader-sends-heartbeats",
  complaints,
  (calm, cluster) => {
    const interval = heartbeatInterval(cluster);
    const revolts = needlessElectionsIn(calm, cluster, (revolt) => isNeglected(revolt, interval));
    const revolt = revolts.find((each) => awaitedBy(each).length === 0) ?? revolts[0];
    if (revolt === undefined) return undefined;
    const { follower, leadership, quiet, election } = revolt;
    const { call } = leadership.first;
    const awaited = awaitedBy(revolt);
    const gap = `node ${leadership.node} leads term ${leadership.term}, but sends nothing to node ${follower} for ${durationText(quiet)}, until that node starts an election (this happens ${revolts.length} times)`;
    const waits = revolts.filter((each) => awaitedBy(each).length > 0);
    const [wait] = waits;
    const blame = { call, node: leadership.node, at: election.call.requestEvent };
    if (wait !== undefined && (awaited.length > 0 || isMostly(waits, revolts, interval))) {
      const text = `node ${wait.leadership.node} leads term ${wait.leadership.term}, but waits for the reply of ${observedNodesText(awaitedBy(wait))}, which the tester has cut off. It sends nothing to node ${wait.follower} for ${durationText(wait.quiet)}, until that node starts an election: a leader must not wait for any reply before its next ${call.method}`;
      const clues = [{ kind: "caller", method: call.method, mentions: ["Wait(", "<-"] }] as const;
      return { text, call, node: wait.leadership.node, at: wait.election.call.requestEvent, clues };
    }
    const advice =
      interval === undefined
        ? "a leader must repeat its heartbeat several times within an election timeout"
        : `heartbeats come every ${durationText(interval)}, but must come several times within an election timeout`;
    const mentions = ["heartbeat", "Sleep"];
    const clues = [{ kind: "caller", method: call.method, mentions }] as const;
    return { ...blame, text: `${gap}: ${advice}`, clues };
  },
);

/** Whether leaders do send heartbeats, and nearly all that stopped had a call that could not return. */
function isMostly(
  waits: readonly NeedlessElection[],
  revolts: readonly NeedlessElection[],
  interval: Millis | undefined,
): boolean {
  return interval !== undefined && waits.length >= 0.75 * revolts.length;
}

/** Whether the leader sent nothing to the follower in a time in which it should have. */
function isNeglected(revolt: NeedlessElection, interval: Millis | undefined): boolean {
  const { follower, leadership, last, quiet, election } = revolt;
  if (quiet < shortestTimeout || isTooEarly(revolt, interval)) return false;
  return !leadership.exchanges.some(({ call, sent }) => {
    return call.to === follower && sent > last.sent && sent < election.sent;
  });
}

/** Whether the follower started its election between two heartbeats that came often enough. */
function isTooEarly({ last, quiet }: NeedlessElection, interval: Millis | undefined): boolean {
  if (last.call.request.kind === "RequestVote" || interval === undefined) return false;
  return quiet < (interval <= longestInterval ? 1.1 * interval : shortestTimeout);
}

/** The lab allows ten heartbeats a second, and many solutions send somewhat fewer. */
const longestInterval: Millis = 140;

/** The nodes that cannot answer, and that the leader called in its last round. */
function awaitedBy({ leadership, last, election }: NeedlessElection): readonly NodeNumber[] {
  const round = leadership.exchanges.filter(({ sent }) => sent >= last.sent - sameRound);
  return awaitedIn(round, election.sent - sameRound);
}

/** The calls of one round of heartbeats are sent within this time. */
const sameRound: Millis = 10;

/** Leaders lose their office again and again, although their heartbeats arrive in time. */
export const heartbeatResetsTimer = stallDetector(
  "heartbeat-resets-timer",
  complaints,
  (calm, cluster) => {
    const interval = heartbeatInterval(cluster);
    const revolts = needlessElectionsIn(calm, cluster, (revolt) => isTooEarly(revolt, interval));
    const [revolt] = revolts.toSorted((one, other) => one.quiet - other.quiet);
    if (revolt === undefined) return undefined;
    const { follower, leadership, last, quiet, election } = revolt;
    const { call } = last;
    const isRefused = revolts.every((each) => each.last.call.reply?.isGranted === false);
    const advice = isRefused
      ? "a request of the current leader must reset the election timer, even if the logs do not match"
      : "each request of the current leader must reset the election timer";
    const text = `node ${follower} starts an election only ${durationText(quiet)} after ${call.method} of its leader, node ${leadership.node}, has arrived (this happens ${revolts.length} times): ${advice}`;
    const mentions = ["reset", "election", "timer", "time.Now"];
    const clues = [{ kind: "handler", method: call.method, mentions }] as const;
    const at = election.call.requestEvent;
    return { text, call, node: follower, at, because: [call.requestEvent], clues };
  },
);

/** The revolts of one kind; none if they are too few to be the cause, or were over before the calm time. */
function needlessElectionsIn(
  calm: CalmPeriod,
  cluster: ObservedCluster,
  isOfKind: (revolt: NeedlessElection) => boolean,
): readonly NeedlessElection[] {
  const { exchanges } = cluster.past;
  const all = callsByTerm(exchanges, "AppendEntries", "InstallSnapshot")
    .slice(-mostLeaderships)
    .flatMap((leadership) => needlessElectionAgainst(leadership, cluster) ?? []);
  const revolts = all.filter(isOfKind);
  const isCause = revolts.length >= Math.max(leastElections, all.length / 2);
  return isCause && revolts.some(({ election }) => election.sent >= calm.from) ? revolts : [];
}

const mostLeaderships = 40;

function needlessElectionAgainst(
  leadership: NeedlessElection["leadership"],
  cluster: ObservedCluster,
): NeedlessElection | undefined {
  const { node, term, first } = leadership;
  const { exchanges } = cluster.past;
  const election = exchangesOf(exchanges, "RequestVote").find(({ call, sent, isReachable }) => {
    return isReachable && call.to === node && call.request.term === term + 1 && sent > first.sent;
  });
  if (election === undefined) return undefined;
  const follower = election.call.from;
  const ends = [node, follower].map((each) => endOfTerm(each, term, cluster));
  if (Math.min(...ends) < election.sent - sameRound) return undefined;
  const last = exchanges.findLast(({ call, arrived = election.sent }) => {
    if (call.from !== node || call.to !== follower || call.request.term !== term) return false;
    const isReset = call.request.kind !== "RequestVote" || call.reply?.isGranted === true;
    return isReset && arrived < election.sent && (call.reply?.term ?? term) <= term;
  });
  if (last?.arrived === undefined || last.era !== election.era) return undefined;
  return { follower, leadership, last, quiet: election.sent - last.arrived, election };
}

/** The usual time between two heartbeats to one follower; undefined if no leader has repeated one. */
function heartbeatInterval(cluster: ObservedCluster): Millis | undefined {
  const gaps: Millis[] = [];
  const before = new Map<string, Millis>();
  for (const { call, sent } of exchangesOf(cluster.past.exchanges, "AppendEntries")) {
    const link = `${call.from} ${call.to} ${call.request.term}`;
    const gap = sent - (before.get(link) ?? sent);
    if (gap > sameRound && call.request.entries.length === 0) gaps.push(gap);
    before.set(link, sent);
  }
  return gaps.toSorted((one, other) => one - other)[Math.floor(gaps.length / 2)];
}
