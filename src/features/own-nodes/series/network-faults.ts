// The steps that only touch the network. Each leaves its fault in place, and the series heals it.
import type { Millis, NodeId } from "../../../raft/index.ts";
import type { SeriesContext } from "./series-context.ts";

/** A node that responds at all does so within this time. Many ignore what they must refuse. */
const replyTimeout: Millis = 500;

/** A leader may send new entries only with its next heartbeat, and that may take seconds. */
const entryTimeout: Millis = 3000;

/** The cut-off leader gets more entries than the next leader does, so they cover that leader's last index. */
const loneWrites = 4;

/**
 * Cuts off the leader. It gets a read of a value that the next leader has replaced, which shows a read without
 * a majority. Writes come only afterwards, because an open write may keep a leader from reading. They show a
 * commit without a majority. Returns the old leader, if a new one was elected.
 */
export async function cutLeader(context: SeriesContext): Promise<NodeId | undefined> {
  const { clients, messages, reached } = context;
  if (!context.canSpareNode) {
    context.remarks.add(
      "No leader was cut off, because the other running nodes are not a majority.",
    );
    return undefined;
  }
  clients.hush();
  const node = await context.workingLeader(", so no leader was cut off");
  if (node === undefined || !context.canSpareNode) return undefined;
  clients.hush(node);
  await context.begin({ kind: "cutLeader", node }, context.apart(node));
  const next = await context.awaitLeader(` after ${context.nameOf(node)} was cut off`, node);
  if (next !== undefined) reached.add("leader-replaced");
  const isThere = () => !context.isOver && context.control.isUp(node);
  if (next !== undefined && (await clients.confirm()) && clients.canRead && isThere()) {
    await context.begin({ kind: "readAtOldLeader", node });
    await context.until(clients.readAt(node), replyTimeout);
    reached.add("cut-off-reads");
  }
  if (clients.canWrite && isThere()) {
    const end = messages.sentBy(node) + loneWrites;
    await context.begin({ kind: "writeAtOldLeader", node });
    for (let count = 0; count < loneWrites; count++) clients.writeAt(node);
    await context.until(() => messages.sentBy(node) >= end, replyTimeout);
    // Only its next request shows what it has committed.
    const request = messages.expect(({ message: { kind, from } }) => {
      return kind === "AppendEntries" && from === node;
    });
    await context.until(request, entryTimeout);
    reached.add("cut-off-writes");
  }
  return next && node;
}

/**
 * Joins the old leader to the followers, and cuts off the new one. The third leader begins at the end of its
 * log, where the old leader has entries of its own. That shows a follower that does not check the previous
 * entry, or keeps a conflict.
 */
export async function provokeLogConflict(context: SeriesContext, follower: NodeId): Promise<void> {
  const { messages } = context;
  const [node, shared] = [context.control.leader(), messages.acceptedFrom(follower)];
  if (node === null || node === follower || messages.sentBy(follower) <= shared) return;
  const replaced = messages.expect(({ message }) => {
    if (message.kind !== "AppendEntriesReply" || message.from !== follower) return false;
    return message.outcome.success && message.outcome.matchIndex > shared;
  });
  await context.begin({ kind: "conflict", node, follower }, context.apart(node));
  const third = await context.awaitLeader(` after ${context.nameOf(node)} was cut off`, node);
  if (third === undefined || third === follower) return;
  await context.clients.confirm();
  if (await context.until(replaced, entryTimeout)) context.reached.add("follower-conflict");
}

/**
 * Cuts off a follower while the others go on. Then its requests get through, but it still hears nothing, so it
 * cannot catch up before it asks for votes. That shows a voter that does not compare the logs (§5.4.1).
 */
export async function campaignWithShortLog(context: SeriesContext): Promise<void> {
  const { messages } = context;
  if (!context.canSpareNode) return;
  const leader = await context.workingLeader(", so no follower was cut off");
  if (leader === undefined) return;
  // An old leader that has not heard of the new term would never ask for votes.
  const others = context.running.filter((id) => id !== leader);
  const follows = (id: NodeId) => !messages.mayLead(id);
  await context.until(() => others.every(follows), entryTimeout);
  const node = context.random.pick(others.filter(follows));
  if (node === undefined || context.isOver) return;
  await context.begin({ kind: "cutFollower", node }, context.apart(node));
  // A program may count its entries in its own way, so one entry more would prove nothing.
  const ahead = messages.sentBy(leader) + 3;
  const isAhead = () => messages.acceptedFrom(leader) >= ahead;
  await context.until(isAhead, context.clients.canWrite ? entryTimeout : 0);
  if (context.isOver) return;
  const asked = messages.expect(({ message, arrival }) => {
    if (message.from !== node || arrival === null || !("lastLogIndex" in message)) return false;
    return { isShort: message.lastLogIndex < messages.acceptedFrom(leader) };
  });
  const voters = context.running.filter((id) => id !== node);
  const replies = voters.map((voter) =>
    messages.expect(({ message }) => "voteGranted" in message && message.from === voter),
  );
  const links = voters.map((to) => ({ kind: "healLink", from: node, to }) as const);
  await context.begin({ kind: "letAsk", node }, ...links);
  const request = await context.until(asked, context.timeoutMillis);
  if (request?.isShort === true) context.reached.add("short-log-candidate");
  await context.until(() => replies.every((reply) => reply()), replyTimeout);
}

/**
 * Gives a follower an old request again, after it has accepted newer entries. That shows a follower that cuts
 * its log although no entry conflicts, or appends what it already has (§5.3).
 */
export async function redeliverOldRequest(context: SeriesContext): Promise<void> {
  const { control, clients, messages } = context;
  const leader = await context.workingLeader(", so no request was repeated");
  if (leader === undefined) return;
  const kept = messages.expect(({ id, message }) => {
    if (message.kind !== "AppendEntries" || message.from !== leader) return false;
    const repeat = message.entries.length > 0 && control.keep(id);
    return repeat && { ...message, repeat };
  });
  const old = await context.until(kept, clients.canWrite ? entryTimeout : replyTimeout);
  if (old === undefined) return;
  const { to: node, term, prevLogIndex, entries } = old;
  const overtaken = messages.expect(({ message }) => {
    if (message.kind !== "AppendEntriesReply" || message.from !== node) return false;
    const { outcome } = message;
    return outcome.success && outcome.matchIndex > prevLogIndex + entries.length + 1;
  });
  if (!(await context.until(overtaken, entryTimeout)) || control.leader() !== leader) return;
  await context.begin({ kind: "repeat", node });
  if (!old.repeat()) return;
  context.reached.add("late-request");
  // The follower's responses to the next entries show what is left of its log.
  const end = messages.sentBy(leader);
  const goesOn = messages.expect(({ message }) => {
    if (message.kind !== "AppendEntriesReply" || message.from !== node) return false;
    return message.term > term || (message.outcome.success && message.outcome.matchIndex > end);
  });
  await context.until(goesOn, entryTimeout);
}

/** So many messages meet the bad network. */
const messagesUnderFaults = { wanted: 100, min: 10 };

/** Loses messages, and lets the others overtake each other. That shows a leader that misreads a late reply. */
export async function injectLinkFaults(context: SeriesContext): Promise<void> {
  const { random, messages } = context;
  if ((await context.awaitLeader(", so no message was lost")) === undefined) return;
  const [lossPercent, max] = [10 + 5 * random.below(3), 20 + 10 * random.below(4)];
  await context.begin(
    { kind: "disturb", lossPercent, delay: max },
    { kind: "disturb", from: null, to: null, loss: lossPercent / 100, delay: { min: 0, max } },
  );
  const before = messages.count;
  await context.until(() => messages.count - before >= messagesUnderFaults.wanted, entryTimeout);
  if (messages.count - before >= messagesUnderFaults.min) context.reached.add("lossy-network");
}
