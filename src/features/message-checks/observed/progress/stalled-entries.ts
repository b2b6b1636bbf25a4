import { majorityOf, type LogIndex, type Millis } from "../../../../raft/index.ts";
import type { PossibleCause } from "../../../../rules/index.ts";
import type { MistakeDescription } from "../model/mistake-description.ts";
import { isHeartbeat, isIndexedAppend, mayCarryEntries } from "../model/calls.ts";
import { callerClue, handlerClue, possibleCause, replyClue } from "../model/clues.ts";
import type { NodeNumber } from "../model/facts.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { sentFieldText, sentValue } from "../model/sent-value-text.ts";
import {
  exchangesOf,
  progressTimeoutMillis,
  type CalmPeriod,
  type ExchangeOf,
  type ObservedExchange,
} from "../model/recent-calls.ts";
import type { StartCallFact } from "../model/service-tracker.ts";
import { hasAcceptedEntries } from "./refusals.ts";
import {
  callsByTerm,
  durationText,
  nodesMissingLastCommand,
  observedNodesText,
  stallDetector,
  type CallsInTerm,
  type StallExplanation,
} from "./stall.ts";

type Append = ExchangeOf<"AppendEntries">;

/** One step of an entry, such as sending or applying it, takes a correct node far less than this. */
const maxStepMillis: Millis = 0.7 * progressTimeoutMillis;

/** The last index that the request vouches for; 0 if its position in the log is not known. */
function lastIndexIn({ call }: Append): LogIndex {
  return isIndexedAppend(call) ? call.request.prevLogIndex + call.request.entries.length : 0;
}

/** `Start` has accepted a command, and a follower accepts the leader's requests, but none has the entry. */
export const startedEntryIsSent = stallDetector(
  "started-entry-is-sent",
  ["success", "entries"],
  ["noAgreement"],
  (calm, cluster) =>
    cluster.services.lastStarts
      .flatMap((start) =>
        nodesMissingLastCommand(calm, cluster).map((node) => unsent(start, node, calm)),
      )
      .find(Boolean),
);

function unsent(
  start: StartCallFact,
  follower: NodeNumber,
  calm: CalmPeriod,
): ReturnType<StallExplanation> {
  const { node, term, index, command, time } = start;
  const sent = calm.exchanges.filter(({ call }) => {
    return call.from === node && call.to === follower && call.request.term === term;
  });
  const answered = exchangesOf(sent, "AppendEntries").filter((each) => {
    return each.sent >= time && each.call.reply !== undefined;
  });
  const last = answered.at(-1);
  const followerAccepts = last?.call.reply?.isGranted === true;
  const mayBeSent = sent.some((each) => mayCarry(each, index));
  if (!followerAccepts || mayBeSent) return undefined;
  const { call } = last;
  const duration = last.sent - Math.max(time, calm.from);
  // The follower may have got the entry before the calm time.
  const mayHold = time < calm.from && (call.request.prevLogIndex ?? index) >= index;
  if (mayHold || duration < maxStepMillis) return undefined;
  const why = whatIsSent(answered);
  const text = `Start on node ${node} accepts ${command} as entry ${index}, but in ${durationText(duration)} no ${call.method} to node ${follower} carries this entry`;
  const clues = [callerClue(call, ["nextIndex"])];
  return { text, ...why, call, node, at: call.requestEvent, clues };
}

function mayCarry({ call: { request } }: ObservedExchange, index: LogIndex): boolean {
  if (request.kind === "InstallSnapshot") return (request.lastIncludedIndex ?? index) >= index;
  if (request.kind !== "AppendEntries" || !mayCarryEntries(request)) return false;
  return (request.prevLogIndex ?? index) + (request.entries?.length ?? Infinity) >= index;
}

/** What the follower has accepted in place of the entry. */
function whatIsSent(appends: readonly Append[]): Pick<MistakeDescription, "details" | "advice"> {
  const last = appends.at(-1)?.call;
  if (last?.request.prevLogIndex === undefined) return {};
  if (isHeartbeat(last))
    return { details: [`the last one has ${sentFieldText(last, "prevLogIndex")}`] };
  const first = appends.find(hasAcceptedEntries)?.call ?? last;
  const [from, to] = [first, last].map((call) => sentValue(call, "prevLogIndex"));
  return from === to
    ? {
        details: [
          `PrevLogIndex stays at ${from}, although the follower accepts the entries after it`,
        ],
        advice: "A success must raise nextIndex",
      }
    : {
        details: [`PrevLogIndex only went from ${from} to ${to}`],
        advice: "A request should carry all entries from nextIndex on",
      };
}

/** The leader has heard that a majority holds an entry of its own term, but its leaderCommit stays below. */
export const majorityCommits = stallDetector(
  "majority-commits",
  ["success", "entries", "leaderCommit"],
  ["noAgreement"],
  (calm, cluster) => {
    if (nodesMissingLastCommand(calm, cluster).length === 0) return undefined;
    const stuck = callsByTerm(calm.exchanges, "AppendEntries")
      .flatMap((leadership) => uncommittedIn(leadership, cluster) ?? [])
      .at(-1);
    if (stuck === undefined) return neverCommitted(calm, cluster);
    const { node, index, holders, duration, last } = stuck;
    const { call } = last;
    const { method } = call;
    const blame = { call, node, at: call.requestEvent };
    const stays = `its LeaderCommit stays at ${sentValue(call, "leaderCommit")} for ${durationText(duration)}`;
    if (cluster.services.of(node).lastApplied >= index) {
      const text = `node ${node} has committed and applied entry ${index}, but ${stays}`;
      const advice = `Each ${method} must carry the leader's commitIndex`;
      return { ...blame, text, advice, clues: [callerClue(call, ["commitIndex"])] };
    }
    const text = `${observedNodesText(holders)} hold entry ${index}, and their leader, node ${node}, has their replies, but ${stays}`;
    return { ...blame, text, possibleCauses: whyUncommitted(stuck, cluster) };
  },
);

/** Leaders that are soon replaced never wait long, but the variables show if none of them has committed. */
function neverCommitted(calm: CalmPeriod, cluster: ObservedCluster): ReturnType<StallExplanation> {
  if (!cluster.variables.knows("commitIndex") || cluster.variables.committed > 0) return undefined;
  const stuck = callsByTerm(calm.exchanges, "AppendEntries")
    .map((leadership) => uncommittedIn(leadership, cluster, minReactionMillis))
    .find(Boolean);
  if (stuck === undefined) return undefined;
  const {
    node,
    index,
    holders,
    last: { call },
  } = stuck;
  const text = `${observedNodesText(holders)} hold entry ${index}, and their leader, node ${node}, has their replies, but commitIndex never rises on any node`;
  return {
    text,
    call,
    node,
    at: call.requestEvent,
    possibleCauses: whyUncommitted(stuck, cluster),
  };
}

/** A leader that still sends this long after a reply has had time to count it. */
const minReactionMillis: Millis = 10;

function whyUncommitted(
  stuck: NonNullable<ReturnType<typeof uncommittedIn>>,
  cluster: ObservedCluster,
): readonly PossibleCause[] {
  const { index, holders, commit, last } = stuck;
  const uncommitted = { variable: "commitIndex", index, isReached: false } as const;
  const matched = (isReached: boolean) => [
    uncommitted,
    { variable: "matchIndex", index, isReached } as const,
  ];
  const commits = { kind: "commit", variables: ["matchIndex"] } as const;
  const commonCauses = [
    {
      ...possibleCause("a majority in matchIndex does not raise commitIndex", {
        kind: "commit",
        variables: ["matchIndex", "commitIndex"],
      }),
      reason: "commit-not-raised",
      premises: matched(true),
    },
    {
      ...possibleCause("a success does not raise matchIndex", replyClue(last.call, ["matchIndex"])),
      reason: "match-not-raised",
      premises: matched(false),
    },
  ];
  const all = Array.from({ length: cluster.members }, (_, each) => each);
  const others = all.filter((each) => !holders.includes(each));
  if (others.length === 0 || !hasOnlyCommittedWithAll(cluster, stuck)) return commonCauses;
  const withAll = [
    {
      ...possibleCause("it wants more than a majority, or does not count itself", commits),
      premises: [uncommitted],
    },
    {
      ...possibleCause(
        `it waits for the reply of ${observedNodesText(others)}`,
        replyClue(last.call, ["matchIndex"]),
      ),
      premises: [uncommitted],
    },
  ];
  // A leader that has never committed anything may fail to do so with all nodes, too.
  return commit === 0 ? [...withAll, ...commonCauses.slice(1)] : withAll;
}

function uncommittedIn(
  { node, term, exchanges }: CallsInTerm<"AppendEntries">,
  cluster: ObservedCluster,
  waitMillis = maxStepMillis,
) {
  const commits = exchanges.map(({ call }) => call.request.leaderCommit);
  const last = exchanges.at(-1);
  if (last === undefined || commits.includes(undefined)) return undefined;
  const commit = Math.max(...commits.map((each) => each ?? 0));
  const accepted = exchanges.filter((each) => {
    const { request, reply } = each.call;
    const isOwn = request.entries?.at(-1)?.term === term && lastIndexIn(each) > commit;
    const isHeardLongAgo = (each.heard ?? Infinity) <= last.sent - waitMillis;
    return isOwn && reply?.isGranted === true && isHeardLongAgo;
  });
  const index = Math.min(...accepted.map(lastIndexIn));
  const holders = [...new Set([node, ...accepted.map(({ call }) => call.to)])];
  const needed = holders[majorityOf(cluster.members) - 1];
  const heard = accepted.find(({ call }) => call.to === needed)?.heard;
  if (heard === undefined) return undefined;
  const sorted = holders.toSorted((one, other) => one - other);
  return { node, index, commit, holders: sorted, duration: last.sent - heard, last };
}

/** Whether leaders have committed entries in this test, but none while as few nodes were answering. */
function hasOnlyCommittedWithAll(
  cluster: ObservedCluster,
  { commit, holders }: { readonly commit: LogIndex; readonly holders: readonly NodeNumber[] },
): boolean {
  const carriers = exchangesOf(cluster.past.exchanges, "AppendEntries").filter((each) => {
    return hasAcceptedEntries(each) && lastIndexIn(each) >= commit;
  });
  const nodes = new Set(carriers.flatMap(({ call }) => [call.from, call.to]));
  return commit === 0 || nodes.size > holders.length;
}

/** A node knows that an entry is committed, and holds it, but does not apply it. */
export const committedIsApplied = stallDetector(
  "committed-is-applied",
  ["success", "entries", "leaderCommit"],
  ["noAgreement"],
  (calm, cluster) => {
    const { services } = cluster;
    const wanted = Math.min(...services.lastStarts.map(({ index }) => index));
    const appends = exchangesOf(calm.exchanges, "AppendEntries");
    const idle = nodesMissingLastCommand(calm, cluster).flatMap((node) => {
      const { lastApplied } = services.of(node);
      const minIndex = Math.max(lastApplied + 1, Number.isFinite(wanted) ? wanted : 0);
      const committing = appends.filter((each) => commitKnownTo(node, each) >= minIndex);
      const [first] = committing;
      if (first === undefined || calm.until - first.sent < maxStepMillis) return [];
      return [{ node, lastApplied, first, committing }];
    });
    // If the leader does not apply either, the cause is not in the follower's handler.
    const stuck = idle.find(({ node, first }) => first.call.from === node) ?? idle[0];
    if (stuck === undefined) return undefined;
    const { node, lastApplied, first, committing } = stuck;
    const { call } = first;
    const index = commitKnownTo(node, first);
    const nothing =
      call.from === node
        ? "it sends no entry on applyCh with CommandValid set"
        : "it applies nothing";
    const applied = lastApplied === 0 ? nothing : `it applies nothing after entry ${lastApplied}`;
    const but = `but in ${durationText(calm.until - first.sent)} ${applied}`;
    const applies = { kind: "apply", variables: ["lastApplied", "commitIndex"] } as const;
    if (call.from === node) {
      const text = `node ${node} leads, and sends ${sentFieldText(call, "leaderCommit")}, ${but}`;
      return { text, call: null, node, at: call.requestEvent, clues: [applies] };
    }
    const areHeartbeats = committing.every((each) => isHeartbeat(each.call));
    const text = `node ${node} holds entry ${index}, and accepts ${call.method} with ${sentFieldText(call, "leaderCommit")}, ${but}`;
    const committed = (isReached: boolean) => [
      { variable: "commitIndex", index, isReached } as const,
    ];
    const request = areHeartbeats ? "a request without entries" : "the request";
    const possibleCauses = [
      {
        ...possibleCause(
          `${request} does not raise its commitIndex`,
          handlerClue(call, ["commitIndex"]),
        ),
        reason: "commit-not-raised",
        premises: committed(false),
      },
      {
        ...possibleCause("it does not apply what it has committed", applies),
        reason: "not-applied",
        premises: committed(true),
      },
    ];
    return { text, possibleCauses, call, node, at: call.replyEvent };
  },
);

/** Up to which index the call proves to the node that its entries are committed. */
function commitKnownTo(node: NodeNumber, append: Append): LogIndex {
  const { from, to, request, reply } = append.call;
  const { leaderCommit = 0 } = request;
  if (from === node) return leaderCommit;
  return to === node && reply?.isGranted === true ? Math.min(leaderCommit, lastIndexIn(append)) : 0;
}
