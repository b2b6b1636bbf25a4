import type { Millis } from "../../../../raft/index.ts";
import type { Clue } from "../../../../rules/index.ts";
import { isHeartbeat } from "../model/calls.ts";
import { messageClues, possibleCause } from "../model/clues.ts";
import type { NodeNumber } from "../model/facts.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { exchangesOf, type CalmPeriod, type ObservedExchange } from "../model/recent-calls.ts";
import {
  awaitedNodesIn,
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
const minElections = 3;

/** No solution has an election timeout below this, so a follower that is faster was not waiting for it. */
const minTimeoutMillis: Millis = 90;

/** Leaders are replaced again and again, because they send nothing for too long. */
export const leaderSendsHeartbeats = stallDetector(
  "leader-sends-heartbeats",
  [],
  complaints,
  (calm, cluster) => {
    const interval = heartbeatInterval(cluster);
    const elections = needlessElectionsIn(calm, cluster, (needless) =>
      isNeglected(needless, interval),
    );
    const needless = elections.find((each) => awaitedBy(each).length === 0) ?? elections[0];
    if (needless === undefined) return undefined;
    const { follower, leadership, quiet, election } = needless;
    const { call } = leadership.first;
    const awaited = awaitedBy(needless);
    const gap = `node ${leadership.node} leads term ${leadership.term}, but sends nothing to node ${follower} for ${durationText(quiet)}, until that node starts an election (this happens ${elections.length} times)`;
    const waits = elections.filter((each) => awaitedBy(each).length > 0);
    const [wait] = waits;
    const blame = { call, node: leadership.node, at: election.call.requestEvent };
    const isWaitingTheCause = awaited.length > 0 || mostlyWait(waits, elections, interval);
    if (wait !== undefined && isWaitingTheCause) {
      const text = `node ${wait.leadership.node} leads term ${wait.leadership.term}, but sends nothing to node ${wait.follower} for ${durationText(wait.quiet)}, until that node starts an election`;
      const cause = `it waits for the reply of ${observedNodesText(awaitedBy(wait))}, which the tester has cut off`;
      // Unless heartbeats come often enough at other times, the open call may be a coincidence.
      const comeOftenEnough = interval !== undefined && interval <= maxIntervalMillis;
      const why = comeOftenEnough
        ? { cause, reason: "awaits-reply" }
        : {
            possibleCauses: [possibleCause(cause), possibleCause("it sends heartbeats too rarely")],
          };
      const advice = `A leader must not wait for any reply before its next ${call.method}`;
      return {
        text,
        ...why,
        advice,
        clues: awaitedCallClues(wait),
        call,
        node: wait.leadership.node,
        at: wait.election.call.requestEvent,
      };
    }
    const advice = "A leader must repeat its heartbeat several times within an election timeout";
    const details =
      interval === undefined ? [] : [`heartbeats usually come every ${durationText(interval)}`];
    return { ...blame, text: gap, details, advice };
  },
);

/** Whether leaders do send heartbeats, and nearly all that stopped had a call that could not return. */
function mostlyWait(
  waits: readonly NeedlessElection[],
  elections: readonly NeedlessElection[],
  interval: Millis | undefined,
): boolean {
  return interval !== undefined && waits.length >= 0.75 * elections.length;
}

/** Whether the leader sent nothing to the follower in a time in which it should have. */
function isNeglected(needless: NeedlessElection, interval: Millis | undefined): boolean {
  const { follower, leadership, last, quiet, election } = needless;
  if (quiet < minTimeoutMillis || isTooEarly(needless, interval)) return false;
  return !leadership.exchanges.some(({ call, sent }) => {
    return call.to === follower && sent > last.sent && sent < election.sent;
  });
}

/** Whether the follower started its election between two heartbeats that came often enough. */
function isTooEarly({ last, quiet }: NeedlessElection, interval: Millis | undefined): boolean {
  const hasGotHeartbeat = last.call.request.kind !== "RequestVote";
  if (!hasGotHeartbeat || interval === undefined) return false;
  const comeOftenEnough = interval <= maxIntervalMillis;
  return quiet < (comeOftenEnough ? 1.1 * interval : minTimeoutMillis);
}

/** The lab allows ten heartbeats a second, and many solutions send somewhat fewer. */
const maxIntervalMillis: Millis = 140;

/** The nodes that cannot answer, and that the leader called in its last round. */
function awaitedBy({ leadership, last, election }: NeedlessElection): readonly NodeNumber[] {
  const round = leadership.exchanges.filter(({ sent }) => sent >= last.sent - sameRound);
  return awaitedNodesIn(round, election.sent - sameRound);
}

/** Points at the leader's last call to a node that it waits for. */
function awaitedCallClues(needless: NeedlessElection): readonly Clue[] {
  const { leadership, election } = needless;
  const awaited = awaitedBy(needless);
  const open = leadership.exchanges.findLast(({ call, sent }) => {
    return awaited.includes(call.to) && sent < election.sent - sameRound;
  });
  return open === undefined ? [] : messageClues("call", open.call);
}

/** The calls of one round of heartbeats are sent within this time. */
const sameRound: Millis = 10;

/** Leaders are replaced again and again, although their heartbeats arrive in time. */
export const heartbeatResetsTimer = stallDetector(
  "heartbeat-resets-timer",
  [],
  complaints,
  (calm, cluster) => {
    const interval = heartbeatInterval(cluster);
    const elections = needlessElectionsIn(calm, cluster, (needless) =>
      isTooEarly(needless, interval),
    );
    const [needless] = elections.toSorted((one, other) => one.quiet - other.quiet);
    if (needless === undefined) return undefined;
    const { follower, leadership, last, quiet, election } = needless;
    const { call } = last;
    const isRefused = elections.every((each) => each.last.call.reply?.isGranted === false);
    const text = `node ${follower} starts an election only ${durationText(quiet)} after ${call.method} of its leader, node ${leadership.node}, has arrived (this happens ${elections.length} times)`;
    const request = isRefused ? "a request whose log does not match" : "the leader's request";
    const possibleCauses = [
      possibleCause(`${request} does not reset its election timer`),
      possibleCause("its election timeout is too short"),
    ];
    const at = election.call.requestEvent;
    return { text, possibleCauses, call, node: follower, at, because: [call.requestEvent] };
  },
);

/** The elections of one kind; none if they are too few to be the cause, or were over before the calm time. */
function needlessElectionsIn(
  calm: CalmPeriod,
  cluster: ObservedCluster,
  isOfKind: (needless: NeedlessElection) => boolean,
): readonly NeedlessElection[] {
  const { exchanges } = cluster.past;
  const all = callsByTerm(exchanges, "AppendEntries", "InstallSnapshot")
    .slice(-maxLeaderships)
    .flatMap((leadership) => needlessElectionAgainst(leadership, cluster) ?? []);
  const elections = all.filter(isOfKind);
  const isCause = elections.length >= Math.max(minElections, all.length / 2);
  const lastsIntoCalm = elections.some(({ election }) => election.sent >= calm.from);
  return isCause && lastsIntoCalm ? elections : [];
}

const maxLeaderships = 40;

function needlessElectionAgainst(
  leadership: NeedlessElection["leadership"],
  cluster: ObservedCluster,
): NeedlessElection | undefined {
  const { node, term, first } = leadership;
  const { exchanges } = cluster.past;
  const election = exchangesOf(exchanges, "RequestVote").find(({ call, sent, isReachable }) => {
    const asksLeader = isReachable && call.to === node;
    return asksLeader && call.request.term === term + 1 && sent > first.sent;
  });
  if (election === undefined) return undefined;
  const follower = election.call.from;
  const ends = [node, follower].map((each) => endOfTerm(each, term, cluster));
  const wasTermOver = Math.min(...ends) < election.sent - sameRound;
  if (wasTermOver) return undefined;
  const last = exchanges.findLast(({ call, arrived = election.sent }) => {
    if (call.from !== node || call.to !== follower || call.request.term !== term) return false;
    const isReset = call.request.kind !== "RequestVote" || call.reply?.isGranted === true;
    const isStale = (call.reply?.term ?? term) > term;
    return isReset && !isStale && arrived < election.sent;
  });
  if (last?.arrived === undefined) return undefined;
  const hasTesterInterfered = last.era !== election.era;
  if (hasTesterInterfered) return undefined;
  return { follower, leadership, last, quiet: election.sent - last.arrived, election };
}

/** The usual time between two heartbeats to one follower; undefined if no leader has repeated one. */
export function heartbeatInterval(cluster: ObservedCluster): Millis | undefined {
  const gaps: Millis[] = [];
  const before = new Map<string, Millis>();
  for (const { call, sent } of exchangesOf(cluster.past.exchanges, "AppendEntries")) {
    const link = `${call.from} ${call.to} ${call.request.term}`;
    const gap = sent - (before.get(link) ?? sent);
    if (gap > sameRound && isHeartbeat(call)) gaps.push(gap);
    before.set(link, sent);
  }
  return gaps.toSorted((one, other) => one - other)[Math.floor(gaps.length / 2)];
}
