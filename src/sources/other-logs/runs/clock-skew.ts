import type { Millis, Term } from "../../../raft/index.ts";
import { sanitizeForDisplay } from "../../file-text/index.ts";
import { secondsText } from "../lines/statement-text.ts";
import { statementsPerStep, type NodeStatement } from "./node-statement.ts";
import { NodeTermTracker } from "./node-term-tracker.ts";
import { inferTimeZoneOffsets, quarterHour } from "./time-zones.ts";

// The logs of several hosts are put in order by their times, but the clocks of the hosts may differ. Then a node
// seems to vote before the candidate asks. As no message arrives before it is sent, the messages between two
// hosts tell how far their clocks can be apart.

type Statements = readonly NodeStatement[];

/** A node whose clock differs from those of the others. */
export interface ClockSkew {
  readonly node: string;
  /** How far the clock is ahead; negative if it is behind. */
  readonly ahead: Millis;
  /** A line of the node that shows it, if there is one. Otherwise the first line of its log. */
  readonly at: NodeStatement;
  /** Two lines about one message that seems to arrive too early. Empty if no single message shows it. */
  readonly proof: Statements;
}

/** A program may print a line a little after it has sent the message that the line is about. */
const printedLate: Millis = 10;
/** More clocks are not compared. The time for it grows with the third power of their number. */
const maxClocks = 50;
/** Messages must show a difference at least so exactly. Two of them take less, also by a clock of whole seconds. */
const maxUncertaintyMillis: Millis = 2500;

/**
 * Finds the nodes whose clocks must be wrong, in steps of a few milliseconds. `clockError` is how far the corrected
 * clocks may still be apart, as far as the lines show it. For `areWhole` and `contradiction`, see `inferTimeZoneOffsets`.
 */
export function* detectClockSkew(logs: readonly Statements[], areWhole: boolean) {
  const clocks = logs.length < 2 ? [] : linesOfNodes(logs);
  if (clocks.length < 2 || clocks.length > maxClocks || (yield* agreeAtFirst(clocks)))
    return { wrong: [], clockError: 0, contradiction: undefined };
  const { zones, contradiction } = yield* inferTimeZoneOffsets(clocks, areWhole);
  const messages = yield* messagesBetween(clocks);
  const skews = skewsOf(messages, zones);
  const ahead = zones.map((zone, clock) => zone + (skews.get(clock)?.ahead ?? 0));
  const wrong = clocks.flatMap(([first], clock): readonly ClockSkew[] => {
    const own = ahead[clock] ?? 0;
    if (first === undefined || own === 0) return [];
    const [early] = messages
      .filter(({ from, to, millis }) => millis < 0 && (from === clock || to === clock))
      .toSorted((one, other) => one.millis - other.millis);
    const proof = early === undefined ? [] : [early.sent, early.received];
    const at = proof.find(({ node }) => node === first.node) ?? first;
    return [{ node: first.node, ahead: own, at, proof }];
  });
  const clockError = messages.reduce(
    (max, message) => Math.max(max, 0 - maxDelayMillis(message, ahead)),
    Math.max(0, ...[...skews.values()].map(({ error }) => error)),
  );
  const isZoneFound = [...skews.values()].some((skew) => Math.abs(skew.ahead) >= quarterHour);
  return { wrong, clockError, contradiction: isZoneFound ? undefined : contradiction };
}

/** True for long logs whose first lines show that all clocks agree. Comparing the rest would take long. */
function* agreeAtFirst(clocks: readonly Statements[]): Generator<void, boolean> {
  if (clocks.every(({ length }) => length <= statementsPerStep)) return false;
  const messages = yield* messagesBetween(
    clocks.map((lines) => lines.slice(0, statementsPerStep / 5)),
  );
  const receivers = new Set(messages.map(({ to }) => to));
  return (
    receivers.size === clocks.length && messages.every((each) => maxDelayMillis(each, []) >= 0)
  );
}

/** Tells by how much a clock is wrong. */
export function formatClockSkew({ node, ahead }: ClockSkew): string {
  const millis = Math.abs(ahead);
  const by = millis < 100 ? `${Math.round(millis)} ms` : secondsText(millis / 1000);
  return `the clock of ${sanitizeForDisplay(node)} is about ${by} ${ahead > 0 ? "ahead of" : "behind"} those of the other nodes`;
}

/** The statements of a log whose clock is so far ahead, with the times that a right clock would have shown. */
export function correctClockSkew(log: Statements, ahead: Millis = 0): Statements {
  if (ahead === 0) return log;
  return log.map((each) => (each.time === null ? each : { ...each, time: each.time - ahead }));
}

/** The lines of each node, from all parts of its log. Nodes that share a log share a clock, and are left out. */
function linesOfNodes(logs: readonly Statements[]): readonly Statements[] {
  const sharing = new Set<string | undefined>();
  for (const log of logs) {
    for (const { node } of log) if (node !== log[0]?.node) sharing.add(node).add(log[0]?.node);
  }
  const own = logs
    .filter(([first]) => first !== undefined && !sharing.has(first.node))
    .toSorted(([one], [other]) => (one?.time ?? 0) - (other?.time ?? 0));
  return [...Map.groupBy(own, ([first]) => first?.node).values()].map((parts) => parts.flat());
}

/** A message from one node to another. Both are named by the position of their clock. */
interface Sent {
  readonly term: Term;
  readonly from: number;
  readonly to: number;
  readonly sent: NodeStatement;
  readonly received: NodeStatement;
  /** How long the message took, by the times that the two lines show. */
  readonly millis: Millis;
}

/** How long a message took at most, if the clocks are so far ahead. The journal leaves out parts of a second. */
function maxDelayMillis({ from, to, millis, received }: Sent, ahead: readonly Millis[]): Millis {
  const leftOut = (received.time ?? 1) % 1000 === 0 ? 1000 : 0;
  return millis + leftOut + (ahead[from] ?? 0) - (ahead[to] ?? 0);
}

/**
 * Pairs the lines that send a message with those that receive it. If several lines fit, as after a restart, the
 * earliest send and the latest receipt count: such a pair proves least.
 *
 * When a cluster is created anew, its terms come again, and a message of one day would be paired with that of
 * another. So there are no pairs if a node falls to a lower term, or if one election is all that logs of different
 * times have in common.
 */
function* messagesBetween(clocks: readonly Statements[]): Generator<void, readonly Sent[]> {
  const known = new NodeTermTracker();
  const sends = new Map<string, { readonly from: number; readonly sent: NodeStatement }>();
  const receipts = new Map<string, Pick<Sent, "term" | "to" | "received"> & { what: string }>();
  for (const [clock, lines] of clocks.entries()) {
    const stood = new Set<Term>();
    for (const [position, at] of lines.entries()) {
      if (position % statementsPerStep === 0) yield;
      const { term: own, before } = known.take(at);
      const { said, time } = at;
      if (said.kind === "follows" && own < before.term) return [];
      if (said.kind === "stands") stood.add(own);
      const printed = "term" in said ? said.term : null;
      const term = printed ?? own;
      // A vote without a term may be a late one of the node's election before.
      const mayBeLate = said.kind === "counts" && printed === null && stood.has(own - 1);
      // The term of a pre-vote is not yet the node's own, so it may still name the leader of the term before.
      const mayBeOld =
        printed === null && before.stood?.at.said.context === "mayOnlyAsk" && "leader" in said;
      if (time === null || term === 0 || mayBeLate || mayBeOld) continue;
      const [sent, received] = messagesOf(at).map((what) => what && `${term} ${what}`);
      if (sent && time < (sends.get(sent)?.sent.time ?? Infinity))
        sends.set(sent, { from: clock, sent: at });
      if (received)
        receipts.set(`${clock} ${received}`, { what: received, term, to: clock, received: at });
    }
  }
  const messages = [...receipts.values()].flatMap(({ what, term, to, received }): Sent[] => {
    const { from = to, sent = received } = sends.get(what) ?? {};
    const millis = (received.time ?? 0) - (sent.time ?? 0);
    return from === to ? [] : [{ term, from, to, sent, received, millis }];
  });
  const beginsBeforeEnd = (one: number, other: number) =>
    (clocks[one]?.[0]?.time ?? 0) <= (clocks[other]?.at(-1)?.time ?? 0);
  const isOneRun =
    messages.some(({ term }) => term !== messages[0]?.term) ||
    messages.some(({ from, to }) => beginsBeforeEnd(from, to) && beginsBeforeEnd(to, from));
  return isOneRun ? messages : [];
}

/** The message that the node sends with this line, and the one that must have arrived before. Empty for none. */
function messagesOf({ node, said }: NodeStatement): readonly [sent: string, received: string] {
  switch (said.kind) {
    case "stands":
      return [`request of ${node}`, ""];
    case "votes":
      return [`vote of ${node} for ${said.candidate}`, `request of ${said.candidate}`];
    case "counts":
      return ["", said.voter === null ? "" : `vote of ${said.voter} for ${node}`];
    case "leads":
      return [`heartbeat of ${node}`, ""];
    case "knowsLeader":
    case "follows":
      return ["", said.leader == null ? "" : `heartbeat of ${said.leader}`];
    default:
      return ["", ""];
  }
}

/**
 * How far clocks are ahead beside their zones, so that all messages fit. The clock that agrees with most others
 * counts as right. If the messages contradict each other, a clock was set meanwhile, and none is corrected.
 */
function skewsOf(messages: readonly Sent[], zones: readonly Millis[]) {
  const skews = new Map<number, { readonly ahead: Millis; readonly error: Millis }>();
  const clocks = [...zones.keys()];
  /** For two clocks: how far the second can be ahead of the first, also by messages over other nodes. */
  const maxAhead = clocks.map((from) => clocks.map((to) => (from === to ? 0 : Infinity)));
  const at = (from: number, to: number): Millis => maxAhead[from]?.[to] ?? Infinity;
  const limit = (from: number, to: number, millis: Millis) =>
    maxAhead[from]?.splice(to, 1, Math.min(millis, at(from, to)));
  for (const each of messages) limit(each.from, each.to, maxDelayMillis(each, zones) + printedLate);
  for (const over of clocks) {
    for (const from of clocks)
      for (const to of clocks) limit(from, to, at(from, over) + at(over, to));
  }
  if (clocks.some((clock) => at(clock, clock) < 0)) return skews;
  const agreeing = clocks.map((clock) => {
    const gaps = clocks.map((other) => Math.min(at(clock, other), at(other, clock)));
    return gaps.filter((gap) => gap >= 0 && gap < maxUncertaintyMillis).length;
  });
  skews.set(agreeing.indexOf(Math.max(...agreeing)), { ahead: 0, error: 0 });
  for (const clock of clocks.filter((each) => !skews.has(each))) {
    const lowest = Math.max(...[...skews].map(([other, by]) => by.ahead - at(clock, other)));
    const highest = Math.min(...[...skews].map(([other, by]) => by.ahead + at(other, clock)));
    const [middle, error] = [(lowest + highest) / 2, highest - lowest];
    const zone = Math.round(middle / quarterHour) * quarterHour;
    if (lowest <= 0 && highest >= 0) skews.set(clock, { ahead: 0, error: 0 });
    else if (error >= maxUncertaintyMillis) continue;
    else if (lowest <= zone && zone <= highest) skews.set(clock, { ahead: zone, error: 0 });
    else skews.set(clock, { ahead: middle, error });
  }
  return skews;
}
