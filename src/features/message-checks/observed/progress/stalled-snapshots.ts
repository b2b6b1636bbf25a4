import type { NodeNumber } from "../model/facts.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { sentFieldText } from "../model/sent-value-text.ts";
import { exchangesOf, progressTimeoutMillis, type CalmPeriod } from "../model/recent-calls.ts";
import { hasAcceptedEntries, refusalsIn } from "./refusals.ts";
import {
  durationText,
  nodesMissingLastCommand,
  stallDetector,
  type StallExplanation,
} from "./stall.ts";

/** A leader may repeat a snapshot a few times, until it hears the reply. */
const minRepeats = 5;

/** A follower needs entries that the leader has replaced by a snapshot, and does not get past them. */
export const snapshotReachesFollower = stallDetector(
  "snapshot-reaches-follower",
  ["success", "entries", "lastIncluded"],
  ["noAgreement"],
  (calm, cluster) =>
    nodesMissingLastCommand(calm, cluster)
      .map((follower) => repeated(follower, calm, cluster) ?? neverSent(follower, calm, cluster))
      .find(Boolean),
);

function repeated(
  follower: NodeNumber,
  { exchanges }: CalmPeriod,
  cluster: ObservedCluster,
): ReturnType<StallExplanation> {
  const received = exchanges.filter(({ call }) => call.to === follower);
  const snapshots = exchangesOf(received, "InstallSnapshot").filter(({ call, heard }) => {
    return heard !== undefined && (call.reply?.term ?? 0) <= call.request.term;
  });
  const last = snapshots.at(-1);
  const index = last?.call.request.lastIncludedIndex;
  const same = snapshots.filter(({ call }) => call.request.lastIncludedIndex === index);
  const [first] = same;
  if (last === undefined || index === undefined || first?.heard === undefined) return undefined;
  const since = first.heard + progressTimeoutMillis / 10;
  const later = exchangesOf(received, "AppendEntries").filter(({ sent }) => sent > since);
  const duration = last.sent - first.sent;
  const isRepeatedForLong = same.length >= minRepeats && duration >= progressTimeoutMillis;
  const getsPastSnapshot = later.some(hasAcceptedEntries);
  if (!isRepeatedForLong || getsPastSnapshot) return undefined;
  const { call } = first;
  const { from, method } = call;
  const again = `node ${follower} gets the snapshot up to entry ${index} ${same.length} times in ${durationText(duration)}`;
  const claim = exchangesOf(exchanges, "RequestVote").find(({ call: asked, sent }) => {
    const endsBeforeSnapshot = (asked.request.lastLogIndex ?? index) < index;
    return asked.from === follower && sent > since && endsBeforeSnapshot;
  })?.call;
  const refused = refusalsIn(later, cluster).find((refusal) => refusal.index === index)?.call;
  const blame = { call, at: call.replyEvent };
  const sign = refused
    ? `refuses ${sentFieldText(refused, "prevLogIndex")}`
    : claim && `asks for votes with ${sentFieldText(claim, "lastLogIndex")}`;
  if (sign !== undefined) {
    const text = `${again}, but still ${sign}`;
    const advice = `${method} must make the log continue after entry ${index}, with the index and the term of the snapshot`;
    return { ...blame, text, advice, node: follower, clues: [{ kind: "handler", method }] };
  }
  const text = `${again}, but never the entries after it`;
  const advice = `After the reply, node ${from} must continue with entry ${index + 1}`;
  const clues = [{ kind: "reply", method, variables: ["nextIndex", "matchIndex"] }] as const;
  return { ...blame, text, advice, node: from, clues };
}

function neverSent(
  follower: NodeNumber,
  calm: CalmPeriod,
  cluster: ObservedCluster,
): ReturnType<StallExplanation> {
  const led = exchangesOf(calm.exchanges, "AppendEntries").filter(
    ({ call }) => call.from !== follower,
  );
  const [first, last] = [led[0], led.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const isLedForLong = last.sent - first.sent >= progressTimeoutMillis;
  const received = calm.exchanges.filter(({ call }) => call.to === follower);
  const appends = exchangesOf(received, "AppendEntries");
  const getsSnapshot = exchangesOf(received, "InstallSnapshot").length > 0;
  if (!isLedForLong || getsSnapshot || appends.some(hasAcceptedEntries)) return undefined;
  const refusals = refusalsIn(appends, cluster);
  const { call } = refusals.at(-1) ?? last;
  const { from: leader, method } = call;
  const { snapshotIndex } = cluster.services.of(leader);
  const { lastApplied } = cluster.services.of(follower);
  const mayNeedSnapshot = lastApplied < snapshotIndex;
  if (!mayNeedSnapshot) return undefined;
  // The leader has gone back as far as its log reaches. It is then refused there, or it sends nothing more.
  const isAtStart = refusals.filter(({ index }) => index <= snapshotIndex).length >= minRepeats;
  const isSilent = last.sent - (appends.at(-1) ?? first).sent >= progressTimeoutMillis;
  if (!isAtStart && !isSilent) return undefined;
  const applied = lastApplied === 0 ? "nothing" : `only up to entry ${lastApplied}`;
  const text = `node ${follower} has applied ${applied}, and its leader, node ${leader}, has replaced the entries up to ${snapshotIndex} by a snapshot. But in ${durationText(last.sent - first.sent)} no InstallSnapshot is sent to node ${follower}`;
  const clues = [{ kind: "caller", method, variables: ["nextIndex"] }] as const;
  return { text, call, node: leader, at: call.requestEvent, clues };
}
