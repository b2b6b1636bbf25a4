import type { LogIndex } from "../../../../raft/index.ts";
import type { TraceEvent } from "../../../../trace/index.ts";
import { BoundedMap } from "../../../../rules/checks/index.ts";
import type { MistakeDescription } from "../model/mistake-description.ts";
import { callInFact } from "../model/calls.ts";
import { possibleCause } from "../model/clues.ts";
import type { ObservedDetector, ObservedFinding, ReportFinding } from "../model/detector.ts";
import type { ClusterFact, NodeNumber, TesterComplaint } from "../model/facts.ts";
import { MaxByKey } from "../model/max-by-key.ts";
import { needsWithoutMessages } from "../model/detector-needs.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { createBoundedMap } from "../model/create-bounded-map.ts";

/** What a node has done since it started. */
interface SinceStart {
  /** What it applied last. */
  last: "nothing" | "entry" | "snapshot";
  /** The last entry that it has applied as a command; 0 if it has applied none. */
  lastEntry: LogIndex;
  /** The index of its newest snapshot before it crashed; 0 if it has never crashed. */
  readonly oldSnapshot: LogIndex;
  /** The last snapshot that InstallSnapshot has brought. */
  received?: { readonly index: LogIndex; readonly method: string };
  /** It has applied an entry from inside its snapshot, which ends at `end`, and has not got past that since. */
  fallback?: { readonly end: LogIndex; readonly finding: ObservedFinding } | undefined;
}

type Applied = Extract<ClusterFact, { readonly kind: "applied" }>;

/** We keep only so many breaks of the order. The tester ends the test at the first one that it minds. */
const maxBreaks = 200;

/**
 * Some editions of the tester let a node apply an entry again, and a service may ignore old entries. So
 * only the break about which the tester complains is reported, and a command that is skipped right after a
 * snapshot or a restart. The tester of a lab on top of Raft does not
 * see the order. If its test fails, a command that was skipped is a hint.
 */
export const observedAppliedInOrder: ObservedDetector = {
  id: "applied-in-order",
  needs: needsWithoutMessages({ occasions: ["commits"] }),
  watch(cluster) {
    const nodes = new Map<NodeNumber, SinceStart>();
    const breaks = new BoundedMap<string, { finding: ObservedFinding; isInSnapshot: boolean }>(
      maxBreaks,
    );
    let skipped: ObservedFinding | undefined;

    const commands = new AppliedIndexes();

    function noteApplied(fact: Applied, found: ReportFinding, at: TraceEvent): void {
      const { node, index, isSummary } = fact;
      const sinceStart = nodes.get(node);
      if (sinceStart === undefined) return;
      const { lastApplied } = cluster.services.of(node);
      if (index !== lastApplied + 1) {
        const about = `${node} ${index}`;
        const finding = {
          about,
          call: null,
          node,
          at,
          ...withSkippingWrite(
            breakOf(node, index, sinceStart, cluster),
            fact,
            sinceStart,
            cluster,
          ),
        };
        if (skipsFirstCommand(fact, sinceStart, commands, cluster)) found(finding);
        const isSkipping =
          skipsCommand(node, index, sinceStart, cluster) ||
          skipsSnapshot(fact, sinceStart, commands, cluster);
        if (isSummary === true && isSkipping) {
          skipped ??= { ...finding, certainty: "likely" };
        }
        const isInSnapshot = sinceStart.last !== "entry" && index <= lastApplied;
        // A tester that lets old entries pass complains only about the gap that follows them.
        const first = sinceStart.fallback?.finding;
        const details = [`it later applies entry ${index}`];
        breaks.set(about, { finding: first ? { ...first, details } : finding, isInSnapshot });
        if (isInSnapshot && sinceStart.last === "snapshot")
          sinceStart.fallback = { end: lastApplied, finding };
      }
      if (index > (sinceStart.fallback?.end ?? index)) sinceStart.fallback = undefined;
      sinceStart.last = "entry";
      sinceStart.lastEntry = index;
      commands.take(fact);
    }

    function causeOf(complaint: TesterComplaint): ObservedFinding | undefined {
      if (complaint.kind !== "applyOrder" && complaint.kind !== "otherCommand") return undefined;
      const { finding, isInSnapshot } = breaks.get(`${complaint.node} ${complaint.index}`) ?? {};
      // A node that applies an index from inside its snapshot takes the command from another position.
      return complaint.kind === "applyOrder" || isInSnapshot === true ? finding : undefined;
    }

    return (fact, found, at) => {
      if (fact.kind === "appeared") {
        const oldSnapshot = cluster.services.of(fact.node).snapshotIndex;
        nodes.set(fact.node, { last: "nothing", lastEntry: 0, oldSnapshot });
      }
      const call = callInFact(fact, "arrived", "InstallSnapshot");
      const receiver = call && nodes.get(call.to);
      if (receiver !== undefined && call?.request.lastIncludedIndex !== undefined) {
        receiver.received = { index: call.request.lastIncludedIndex, method: call.method };
      }
      if (fact.kind === "applied") noteApplied(fact, found, at);
      const restored = fact.kind === "restored" ? nodes.get(fact.node) : undefined;
      if (restored !== undefined) [restored.last, restored.fallback] = ["snapshot", undefined];
      if (fact.kind !== "testEnded") return;
      if (fact.hasFailed && skipped !== undefined) found(skipped);
      for (const cause of fact.complaints.flatMap((each) => causeOf(each) ?? [])) found(cause);
    };
  },
};

/** The indexes at which the nodes have applied commands, in any of their lives. */
class AppliedIndexes {
  readonly byAnyNode = createBoundedMap<LogIndex, true>();
  readonly highest = new MaxByKey<NodeNumber>();

  take({ node, index }: Applied): void {
    this.byAnyNode.set(index, true);
    this.highest.raise(node, index);
  }
}

/** Whether the service surely lacks the command that follows its snapshot, or the first one after a restart. */
function skipsFirstCommand(
  { node, index, isSummary }: Applied,
  { last, oldSnapshot, received }: SinceStart,
  commands: AppliedIndexes,
  cluster: ObservedCluster,
): boolean {
  const { lastApplied } = cluster.services.of(node);
  const next = lastApplied + 1;
  // A service may get its snapshot in a form that we do not see.
  if (last === "entry" || index <= next || isSummary === true) return false;
  const skipped = index - 1;
  const mayBeEmptyEntry = commands.byAnyNode.get(skipped) === undefined;
  const mayBeInSnapshot = Math.max(oldSnapshot, received?.index ?? 0) >= skipped;
  // Some testers let a node go on where it was, after an old snapshot or after a restart without a snapshot.
  const startsFromSnapshot = last === "nothing" && lastApplied > 0;
  const hasAppliedItBefore = !startsFromSnapshot && commands.highest.of(node) >= skipped;
  return !mayBeEmptyEntry && !mayBeInSnapshot && !hasAppliedItBefore;
}

/** Adds the write that has moved lastApplied from before the node's snapshot to an entry that it never sends. */
function withSkippingWrite(
  description: MistakeDescription,
  { node, index }: Applied,
  { last }: SinceStart,
  { services, variables }: ObservedCluster,
): MistakeDescription {
  const { lastApplied } = services.of(node);
  const jump = variables.jumpsOf(node).findLast(({ from, to }) => {
    // A write that begins at the last applied entry may take a batch, which another goroutine then overtakes.
    return from < lastApplied && lastApplied < to && to === index - 1;
  });
  if (last !== "snapshot" || jump === undefined) return description;
  const advice = "With a snapshot, lastApplied must become the last index of that snapshot";
  return {
    text: description.text,
    reason: "last-applied-jumps",
    cause: `it has set ${jump.text}`,
    advice,
    clues: [jump.clue],
  };
}

/** Until 2020, a snapshot goes to the service in a form of the student's own, which we do not see. */
function skipsCommand(
  node: NodeNumber,
  index: LogIndex,
  sinceStart: SinceStart,
  cluster: ObservedCluster,
): boolean {
  const next = cluster.services.of(node).lastApplied + 1;
  const leavesGap = sinceStart.last === "entry" && index > next;
  const snapshotMayFillGap = (sinceStart.received?.index ?? 0) >= next;
  if (!leavesGap || snapshotMayFillGap) return false;
  return cluster.logOf(node)?.entryAt(next)?.kind === "command";
}

/** Whether the service lacks commands that the node has got in a snapshot, but has not passed on. */
function skipsSnapshot(
  { node, index, showsSnapshots = false }: Applied,
  { last, received }: SinceStart,
  commands: AppliedIndexes,
  cluster: ObservedCluster,
): boolean {
  const next = cluster.services.of(node).lastApplied + 1;
  // After a restart, we may not know the index of the snapshot that the service has read itself.
  const leavesGap = last !== "nothing" && index > next;
  const isInSnapshot = (received?.index ?? 0) >= next;
  return showsSnapshots && leavesGap && isInSnapshot && commands.byAnyNode.get(next) === true;
}

const applies = { kind: "apply", variables: ["lastApplied"] } as const;
const overtakes = {
  ...possibleCause("several goroutines send on applyCh"),
  reason: "several-senders",
};
const skips = possibleCause(
  "its loop does not send every entry from lastApplied + 1 to commitIndex",
  {
    kind: "apply",
    variables: ["lastApplied", "commitIndex"],
  },
);

function breakOf(
  node: NodeNumber,
  index: LogIndex,
  sinceStart: SinceStart,
  cluster: ObservedCluster,
): MistakeDescription {
  const { lastApplied } = cluster.services.of(node);
  const { last, received } = sinceStart;
  const isSnapshotPending = received !== undefined && received.index > lastApplied;
  if (isSnapshotPending && index === received.index + 1) {
    const text = `node ${node} applies entry ${index} before the snapshot up to entry ${received.index} that it has received`;
    const advice = "The snapshot must go to applyCh first, with SnapshotValid set";
    return {
      text,
      advice,
      clues: [applies, { kind: "handler", method: received.method }],
    };
  }
  if (last === "nothing") return firstBreakOf(node, index, lastApplied, sinceStart);
  if (last === "snapshot") return breakAfterSnapshot(node, index, sinceStart, cluster);
  const after = `node ${node} applies entry ${index} right after entry ${lastApplied}`;
  if (index <= lastApplied) {
    return {
      text: after,
      possibleCauses: [
        possibleCause("lastApplied decreases or does not advance", applies),
        overtakes,
      ],
    };
  }
  if (cluster.logOf(node)?.entryAt(lastApplied + 1)?.kind === "noOp") {
    const text = `${after}, and leaves out the empty entry ${lastApplied + 1}`;
    return { text, advice: "The tester expects every index", clues: [applies] };
  }
  return { text: `${after}, without entry ${lastApplied + 1}`, possibleCauses: [overtakes, skips] };
}

function breakAfterSnapshot(
  node: NodeNumber,
  index: LogIndex,
  { lastEntry, received }: SinceStart,
  { services, variables }: ObservedCluster,
): MistakeDescription {
  const { lastApplied: end } = services.of(node);
  const text = `node ${node} applies entry ${index} right after the snapshot up to entry ${end}`;
  const handler = { kind: "handler", method: received?.method ?? "InstallSnapshot" } as const;
  const stays = possibleCause("the snapshot does not set lastApplied to its index", {
    ...handler,
    variables: ["lastApplied"],
  });
  const wrongTail = possibleCause("its log keeps the wrong entries after the snapshot", {
    ...handler,
    log: "set",
  });
  const lastApplied = variables.lastAppliedOf(node) ?? 0;
  // The node has counted on from the snapshot, and has found an entry with another index there.
  const hasCountedOn = lastApplied > end && lastApplied !== index;
  const inHandler = hasCountedOn ? wrongTail : stays;
  // Only an entry that the snapshot holds can be from before it.
  if (index > end) return { text, possibleCauses: [inHandler, skips] };
  const wasWaiting = {
    ...possibleCause("the entry was already on its way to applyCh", applies),
    reason: "entry-overtaken",
  };
  const sentLater = { ...inHandler, premises: [{ variable: "applyCh" }] } as const;
  if (!hasCountedOn) return { text, possibleCauses: [wasWaiting, sentLater] };
  const isRepeated = index <= lastEntry;
  return { text, possibleCauses: isRepeated ? [wrongTail] : [sentLater, wasWaiting] };
}

/** `saved` is the last index of the snapshot with which the node has started. */
function firstBreakOf(
  node: NodeNumber,
  index: LogIndex,
  saved: LogIndex,
  sinceStart: SinceStart,
): MistakeDescription {
  const hasLostSnapshot = sinceStart.oldSnapshot > saved;
  if (hasLostSnapshot && index > saved) {
    const disk = saved === 0 ? "no snapshot" : `only the snapshot up to entry ${saved}`;
    const text = `after its restart, node ${node} applies entry ${index} first, but its disk has ${disk}`;
    const advice = `The snapshot up to entry ${sinceStart.oldSnapshot} must be saved together with the trimmed log`;
    return { text, advice, clues: [{ kind: "trim" }] };
  }
  if (saved > 0) {
    const text = `node ${node} restarts from a snapshot up to entry ${saved}, but applies entry ${index} first`;
    const possibleCauses = [
      possibleCause("lastApplied does not begin at the snapshot's index", {
        kind: "restart",
        variables: ["lastApplied"],
      }),
      possibleCause("it has not read that index back"),
    ];
    return { text, possibleCauses, advice: `It must continue with entry ${saved + 1}` };
  }
  const text = `node ${node} applies entry ${index} first, but must begin with entry 1`;
  const begins = possibleCause("lastApplied begins at another value", {
    kind: "restart",
    variables: ["lastApplied"],
  });
  // No other goroutine can have overtaken an entry before the first one.
  return { text, possibleCauses: [...(index > 1 ? [overtakes] : []), skips, begins] };
}
