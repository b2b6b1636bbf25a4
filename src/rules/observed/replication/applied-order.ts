import type { LogIndex } from "../../../raft/index.ts";
import { callIn } from "../model/calls.ts";
import type { ObservedDetector, ObservedFinding } from "../model/detector.ts";
import type { NodeNumber } from "../model/facts.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";

/** What a node has done since it started. */
interface SinceStart {
  /** What it applied last. */
  last: "nothing" | "entry" | "snapshot";
  /** The index of its newest snapshot before it crashed; 0 if it has never crashed. */
  readonly oldSnapshot: LogIndex;
  /** The last snapshot that InstallSnapshot has brought. */
  received?: { readonly index: LogIndex; readonly method: string };
}

type Break = Pick<ObservedFinding, "text" | "clues">;

/** We keep only so many breaks of the order. The tester ends the test at the first one that it minds. */
const mostBreaks = 200;

/**
 * Some editions of the tester let a node apply an entry again, and a service may ignore old entries. So
 * only the break about which the tester complains is reported. The tester of a lab on top of Raft does not
 * see the order. If its test fails, a command that was skipped is a hint.
 */
export const observedAppliedInOrder: ObservedDetector = {
  id: "applied-in-order",
  watch(cluster) {
    const sinceStarts = new Map<NodeNumber, SinceStart>();
    const breaks = new Map<string, { finding: ObservedFinding; isInSnapshot: boolean }>();
    let skipped: ObservedFinding | undefined;
    return (fact, found, at) => {
      if (fact.kind === "appeared") {
        const oldSnapshot = cluster.services.of(fact.node).snapshotIndex;
        sinceStarts.set(fact.node, { last: "nothing", oldSnapshot });
      }
      const call = callIn(fact, "arrived", "InstallSnapshot");
      const receiver = call && sinceStarts.get(call.to);
      if (receiver !== undefined && call?.request.lastIncludedIndex !== undefined) {
        receiver.received = { index: call.request.lastIncludedIndex, method: call.method };
      }
      if (fact.kind === "applied" || fact.kind === "restored") {
        const { node, index } = fact;
        const sinceStart = sinceStarts.get(node);
        if (sinceStart === undefined) return;
        const { lastApplied } = cluster.services.of(node);
        if (fact.kind === "applied" && index !== lastApplied + 1) {
          const about = `${node} ${index}`;
          const finding = {
            about,
            call: null,
            node,
            at,
            ...breakOf(node, index, sinceStart, cluster),
          };
          if (fact.isSummary === true && skipsCommand(node, index, sinceStart, cluster)) {
            skipped ??= { ...finding, certainty: "likely" };
          }
          breaks.set(about, {
            finding,
            isInSnapshot: sinceStart.last !== "entry" && index <= lastApplied,
          });
          const [oldest = ""] = breaks.keys();
          if (breaks.size > mostBreaks) breaks.delete(oldest);
        }
        sinceStart.last = fact.kind === "applied" ? "entry" : "snapshot";
      }
      if (fact.kind !== "testEnded") return;
      if (fact.hasFailed && skipped !== undefined) found(skipped);
      for (const complaint of fact.complaints) {
        if (complaint.kind !== "applyOrder" && complaint.kind !== "otherCommand") continue;
        const { finding, isInSnapshot } = breaks.get(`${complaint.node} ${complaint.index}`) ?? {};
        // A node that applies an index from inside its snapshot takes the command from another place.
        const isCause = complaint.kind === "applyOrder" || isInSnapshot === true;
        if (finding !== undefined && isCause) found(finding);
      }
    };
  },
};

/** Until 2020, a snapshot goes to the service in a form of the student's own, which we do not see. */
function skipsCommand(
  node: NodeNumber,
  index: LogIndex,
  sinceStart: SinceStart,
  cluster: ObservedCluster,
): boolean {
  const next = cluster.services.of(node).lastApplied + 1;
  if (sinceStart.last !== "entry" || index <= next || (sinceStart.received?.index ?? 0) >= next)
    return false;
  return cluster.logOf(node)?.entryAt(next)?.kind === "command";
}

const applies = { kind: "apply", mentions: ["lastApplied"] } as const;
const overtakes = [
  { kind: "shape", shape: "goroutineForEntries" },
  { kind: "apply", mentions: ["go rf.", "lastApplied", "CommandIndex"] },
] as const;
const everyEntry =
  "one goroutine alone must send on applyCh, and it must send every entry from lastApplied + 1 to commitIndex";

function breakOf(
  node: NodeNumber,
  index: LogIndex,
  sinceStart: SinceStart,
  cluster: ObservedCluster,
): Break {
  const { lastApplied } = cluster.services.of(node);
  const { last, received } = sinceStart;
  if (received !== undefined && received.index > lastApplied && received.index === index - 1) {
    const text = `node ${node} applies entry ${index} before the snapshot up to entry ${received.index} that it has received: the snapshot must go to applyCh first, with SnapshotValid set`;
    const mentions = ["SnapshotValid", "lastApplied"];
    return { text, clues: [{ kind: "handler", method: received.method, mentions }, applies] };
  }
  if (last === "nothing") return firstBreakOf(node, index, lastApplied, sinceStart);
  if (last === "snapshot") {
    const text = `node ${node} applies entry ${index} right after the snapshot up to entry ${lastApplied}: the snapshot must set lastApplied to ${lastApplied}, and no entry from before it may still be on the way to applyCh`;
    const method = received?.method ?? "InstallSnapshot";
    const handles = { kind: "handler", method, mentions: ["lastApplied"] } as const;
    return { text, clues: [applies, handles] };
  }
  const after = `node ${node} applies entry ${index} right after entry ${lastApplied}`;
  if (index <= lastApplied) {
    const text = `${after}, so for the second time: lastApplied goes back, or two goroutines send on applyCh`;
    return { text, clues: [applies] };
  }
  const text =
    cluster.logOf(node)?.entryAt(lastApplied + 1)?.kind === "noOp"
      ? `${after}, and leaves out the empty entry ${lastApplied + 1}: the tester expects every index`
      : `${after}, without entry ${lastApplied + 1}: ${everyEntry}`;
  return { text, clues: overtakes };
}

/** `saved` is the last index of the snapshot with which the node has started. */
function firstBreakOf(
  node: NodeNumber,
  index: LogIndex,
  saved: LogIndex,
  sinceStart: SinceStart,
): Break {
  if (sinceStart.oldSnapshot > saved && index > saved) {
    const disk = saved === 0 ? "no snapshot" : `only the snapshot up to entry ${saved}`;
    const text = `after its restart, node ${node} applies entry ${index} first, but its disk has ${disk}: the snapshot up to entry ${sinceStart.oldSnapshot} must be saved together with the trimmed log`;
    return { text, clues: [{ kind: "save", mentions: ["snapshot", "Save"] }] };
  }
  if (saved > 0) {
    const text = `node ${node} restarts from a snapshot up to entry ${saved}, but applies entry ${index} first: after a restart, lastApplied and commitIndex must begin at ${saved}`;
    return { text, clues: [{ kind: "restart", mentions: ["lastApplied", "lastIncluded"] }] };
  }
  const text = `node ${node} applies entry ${index} first, but must begin with entry 1: ${everyEntry}`;
  return { text, clues: [...overtakes, { kind: "restart", mentions: ["lastApplied"] }] };
}
