import { unreachable } from "../../../raft/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { Clue } from "../../finding.ts";
import type { Call, ClusterFact, NodeNumber } from "../model/facts.ts";
import type {
  RacingAccess,
  Blockage,
  ProgramLine,
  LockLeak,
  Panic,
  ProgramFault,
  RestartFlaw,
  Wait,
} from "../model/program-faults.ts";
import type { ObservedDetector, ObservedFinding } from "../model/rule.ts";

// These are not rules of Raft, but of every program. The source finds the faults; the rules put them into words.

export const noDeadlock: ObservedDetector = {
  id: "no-deadlock",
  watch() {
    const past = new NodePast();
    return (fact, found) => {
      past.take(fact);
      for (const { node, blockage, isCertain } of faultsIn(fact, "hang")) {
        if (!isCertain && fact.kind === "testEnded" && !fact.hasFailed) continue;
        const { text, lines } = explained(blockage, past.lastAnswerOf(node));
        found({
          about: "hang",
          text: `${nodeText(node)} ${isCertain ? "hangs" : "does not answer for seconds"}: ${text}`,
          certainty: isCertain ? "proved" : "likely",
          because: past.eventsOf(node),
          ...blamed(node, lines),
        });
      }
      for (const { node, at } of faultsIn(fact, "endlessLoop")) {
        found({
          about: "loop",
          text: `${nodeText(node)} never waits: ${named(at)} runs on and on without a sleep, a lock or a channel, so virtual time stands still`,
          // In real time, the loop may end when the clock or another goroutine has moved on.
          certainty: "likely",
          because: past.eventsOf(node),
          ...blamed(node, [at]),
        });
      }
    };
  },
};

export const snapshotEntriesAreNotRead: ObservedDetector = {
  id: "snapshot-entries-are-not-read",
  watch() {
    const past = new NodePast();
    return (fact, found) => {
      past.take(fact);
      for (const panic of faultsIn(fact, "panic")) {
        const { node, message, missed = -1, snapshot, isBeforeLog } = panic;
        if (!isBeforeLog) continue;
        // An index below 0 is no entry: the code may have subtracted the snapshot's index twice.
        const entry = missed < 0 ? "before the beginning of its log" : `entry ${missed}`;
        const replaced = snapshot === 0 ? "the first entries" : `the entries up to ${snapshot}`;
        const text = `${nodeText(node)} reads ${entry} in ${placeOf(panic)}, but its snapshot has replaced ${replaced}; it panics with "${message}"`;
        found(panicFound(panic, text, past));
      }
    };
  },
};

export const noPanic: ObservedDetector = {
  id: "no-panic",
  watch() {
    const past = new NodePast();
    return (fact, found) => {
      past.take(fact);
      for (const panic of faultsIn(fact, "panic")) {
        const { node, message, isBeforeLog } = panic;
        if (isBeforeLog) continue;
        const snapshot =
          panic.snapshot === 0 ? "" : `; its snapshot ends with entry ${panic.snapshot}`;
        const text = `${nodeText(node)} panics in ${placeOf(panic)} with "${message}"${snapshot}`;
        found(panicFound(panic, text, past));
      }
      for (const { at, message } of faultsIn(fact, "exit")) {
        const text = `${named(at)} ends the program with log.Fatal: "${message}"`;
        found({ about: named(at), text, ...blamed(undefined, [at]) });
      }
    };
  },
};

export const noDataRace: ObservedDetector = {
  id: "no-data-race",
  watch: () => (fact, found) => {
    for (const { accesses } of faultsIn(fact, "race")) {
      const [one, other] =
        accesses[1].lacksLock && !accesses[0].lacksLock ? [accesses[1], accesses[0]] : accesses;
      const text = `data race: ${accessText(one, "a variable")}, while ${accessText(other, "it")}`;
      found({ about: text, text, ...blamed(undefined, [one.at, other.at]) });
    }
  },
};

function accessText({ at, isWrite, lacksLock }: RacingAccess, what: string): string {
  return `${named(at)} ${isWrite ? "writes" : "reads"} ${what}${lacksLock ? " without the lock" : ""}`;
}

export function faultsIn<Kind extends ProgramFault["kind"]>(fact: ClusterFact, kind: Kind) {
  const faults = fact.kind === "testEnded" ? (fact.faults ?? []) : [];
  return faults.filter(
    (fault): fault is Extract<ProgramFault, { kind: Kind }> => fault.kind === kind,
  );
}

interface Explained {
  readonly text: string;
  /** The line that must change comes first. */
  readonly lines: readonly BlamedLine[];
}

interface BlamedLine extends ProgramLine {
  /** True if no stack shows the line. */
  readonly isGuess?: boolean;
}

function explained(blockage: Blockage, lastAnswer: string | undefined): Explained {
  switch (blockage.kind) {
    case "held": {
      const { holder, isGuess, taken, wait, waiter, service } = blockage;
      const isOwn = taken.name === holder.name;
      const held = isOwn ? "with the lock held" : `with the lock that ${named(taken)} has taken`;
      const text = `${named(holder)} ${waitText(wait)}${isGuess ? ", probably" : ""} ${held}, while ${named(waiter)} waits for it`;
      const lines = [holder, waiter, ...(isOwn ? [] : [taken])];
      if (service === undefined) return { text, lines };
      const { reader, caller } = service;
      const why =
        caller === undefined
          ? "has made this call"
          : `waits for the lock that ${named(caller)} holds during this call`;
      return {
        text: `${text}; the service cannot read applyCh, because ${named(reader)} ${why}`,
        lines: [...lines, ...(caller === undefined ? [] : [caller]), reader],
      };
    }
    case "twice": {
      const { taken, call, waiter } = blockage;
      if (call === undefined) {
        return {
          text: `${named(waiter)} takes the lock, which it has held since ${lineText(taken)}`,
          lines: [waiter, taken],
        };
      }
      const text = `${named(call)} holds the lock, and its call leads to ${named(waiter)}, which takes the lock again`;
      return { text, lines: [call, waiter] };
    }
    case "abandoned":
      return abandoned(blockage.waiter, blockage.leaks, lastAnswer);
    case "unread": {
      const { sender, call } = blockage;
      const text = `${named(sender)} sends on applyCh, but the service reads applyCh only after ${named(call)} has returned, which waits for this send`;
      return { text, lines: [sender, call] };
    }
    case "stopped": {
      const { holder, wait } = blockage;
      const text = `${named(holder)} ${waitText(wait)}, but nobody receives, so the service no longer reads applyCh`;
      return { text, lines: [holder] };
    }
    case "alone": {
      const { holder, wait } = blockage;
      return {
        text: `${named(holder)} ${waitText(wait)}, so the tester's call does not return`,
        lines: [holder],
      };
    }
    default:
      return unreachable(blockage);
  }
}

const mostLeaks = 3;

function abandoned(
  waiter: ProgramLine,
  leaks: readonly LockLeak[],
  lastAnswer: string | undefined,
): Explained {
  if (leaks.length === 0) {
    const last =
      lastAnswer === undefined ? "" : `; the last handler that returned was ${lastAnswer}`;
    return {
      text: `${named(waiter)} waits for the lock, and Raft Lab cannot tell which function has taken it${last}`,
      lines: [waiter],
    };
  }
  // A handler that keeps the lock is the last one that its node finishes.
  const isLast = ({ taken }: LockLeak) => Number(taken.name === lastAnswer);
  const likeliest = leaks.toSorted((one, other) => isLast(other) - isLast(one)).slice(0, mostLeaks);
  const ways = likeliest.map(({ taken, left, by }) => {
    const leaves = by === "return" ? "returns" : "continues its loop";
    return `${named(taken)} takes the lock and ${leaves} at ${lineText(left)} without Unlock`;
  });
  const text = `${ways.join(", or ")}, so ${named(waiter)} waits for a lock that nobody will release`;
  return { text, lines: [...likeliest.map(({ left }) => ({ ...left, isGuess: true })), waiter] };
}

function waitText(wait: Wait): string {
  switch (wait.kind) {
    case "send":
      return `sends on ${wait.name}`;
    case "receive":
      return `waits to receive from ${wait.name}`;
    case "lock":
      return `waits for the second lock ${wait.name}`;
    case "select":
      return "waits in a select";
    case "reply":
      return "waits for the reply to a call";
    case "goroutines":
      return "waits for a WaitGroup";
    case "sleep":
      return "sleeps";
    case "work":
      return "keeps running";
    case "panic":
      return "has panicked";
    default:
      return unreachable(wait);
  }
}

/** Adds to the facts of a panic its cause if the source shows one, and otherwise the node's last events. */
function panicFound(panic: Panic, facts: string, past: NodePast): ObservedFinding {
  const { node, snapshot, restartFlaw } = panic;
  const flaw = snapshot > 0 && past.hasJustRestarted(node) ? restartFlaw : undefined;
  return {
    about: named(panic.at),
    text: facts + (flaw === undefined ? past.textOf(node) : flawText(flaw)),
    because: past.eventsOf(node),
    ...blamed(node, [...(flaw === undefined ? [] : [flaw.at]), ...linesOf(panic)]),
  };
}

function flawText({ kind, fields, at }: RestartFlaw): string {
  const names = fields.join(" and ");
  const mistake =
    kind === "unsaved"
      ? `does not save ${names}: the last index and term of the snapshot must be saved and restored with the log`
      : `overwrites the restored ${names}: it must set first values before it reads the saved state`;
  return `. The node has just restarted, and ${named(at)} ${mistake}`;
}

function placeOf({ at, callers }: Panic): string {
  return [at, ...callers].map((line) => named(line)).join(", called by ");
}

function linesOf({ at, callers }: Panic): readonly ProgramLine[] {
  return [at, ...callers].toReversed();
}

export function blamed(node: NodeNumber | undefined, lines: readonly BlamedLine[]) {
  const clues = lines.map(({ file, line, isGuess = false }): Clue => ({
    kind: "line",
    file,
    line,
    isGuess,
  }));
  return { call: null, clues, ...(node !== undefined && { node }) };
}

function nodeText(node: NodeNumber | undefined): string {
  return node === undefined ? "a node" : `node ${node}`;
}

function named(line: ProgramLine): string {
  return `${line.name} (${lineText(line)})`;
}

function lineText({ file, line }: ProgramLine): string {
  return `${file.split(/[\\/]/).at(-1)}:${line}`;
}

function methodOf(fact: ClusterFact): string | undefined {
  return "call" in fact ? fact.call.method : undefined;
}

const mostEvents = 3;

/** What each node did last. */
class NodePast {
  readonly #facts = new Map<NodeNumber, ClusterFact[]>();
  readonly #answers = new Map<NodeNumber, string>();
  /** The nodes that have applied no entry since they crashed. */
  readonly #restarted = new Set<NodeNumber>();

  take(fact: ClusterFact): void {
    if (fact.kind === "crashed") this.#restarted.add(fact.node);
    if (fact.kind === "applied") this.#restarted.delete(fact.node);
    if (fact.kind === "answered") this.#answers.set(fact.call.to, fact.call.method);
    const node = nodeOf(fact);
    if (node === undefined) return;
    // Only the newest of each kind stays. Otherwise heartbeats would push out all other events.
    const method = methodOf(fact);
    const kept = this.#of(node).filter((old) => old.kind !== fact.kind || methodOf(old) !== method);
    if (kept.push(fact) > mostEvents) kept.shift();
    this.#facts.set(node, kept);
  }

  hasJustRestarted(node: NodeNumber | undefined): boolean {
    return node !== undefined && this.#restarted.has(node);
  }

  /** The handler that the node has finished last. */
  lastAnswerOf(node: NodeNumber | undefined): string | undefined {
    return node === undefined ? undefined : this.#answers.get(node);
  }

  eventsOf(node: NodeNumber | undefined): readonly (TraceEvent | undefined)[] {
    return this.#of(node).map((fact) => {
      if (!("call" in fact)) return undefined;
      return fact.kind === "arrived" ? fact.call.requestEvent : fact.call.replyEvent;
    });
  }

  /** The end of a sentence about the node; empty if it has done nothing. */
  textOf(node: NodeNumber | undefined): string {
    const events = this.#of(node).map((fact) => eventText(fact));
    return events.length === 0 ? "" : `; before that, it ${events.join(", then ")}`;
  }

  #of(node: NodeNumber | undefined): readonly ClusterFact[] {
    return node === undefined ? [] : (this.#facts.get(node) ?? []);
  }
}

function nodeOf(fact: ClusterFact): NodeNumber | undefined {
  if (fact.kind === "arrived") return fact.call.to;
  if (fact.kind === "returned")
    return fact.call.returned?.isOk === true ? fact.call.from : undefined;
  const isOwn = fact.kind === "appeared" || fact.kind === "applied" || fact.kind === "restored";
  return isOwn ? fact.node : undefined;
}

function eventText(fact: ClusterFact): string {
  if (fact.kind === "applied") return `applied entry ${fact.index}`;
  if (fact.kind === "restored") return `applied a snapshot up to entry ${fact.index}`;
  if (!("call" in fact)) return "started";
  const { from, to, reply } = fact.call;
  if (fact.kind === "arrived") return `got ${callText(fact.call)} from node ${from}`;
  return `got node ${to}'s ${reply?.isGranted === false ? "refusal of" : "reply to"} ${callText(fact.call)}`;
}

function callText({ method, request }: Call): string {
  if (request.kind === "InstallSnapshot")
    return `${method} up to entry ${request.lastIncludedIndex}`;
  const index = request.kind === "AppendEntries" ? request.prevLogIndex : undefined;
  return index === undefined ? method : `${method} with PrevLogIndex ${index}`;
}
