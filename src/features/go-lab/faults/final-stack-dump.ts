import type { Millis } from "../../../raft/index.ts";
import type { GoroutineWait, Hang, ProgramLine, RpcWaitFault } from "../../message-checks/index.ts";
import { parseGoroutines, type StackFrame } from "../output/goroutines.ts";
import type { RawRecord } from "../records/records.ts";
import type { LifeAtStackDump } from "./hang-detector.ts";
import { numberedNodesText, type TestEndObservation } from "./test-end-observation.ts";
import type { StackSource } from "./stack-source.ts";
import {
  goroutineActivitiesIn,
  stallsIn,
  type GoroutineActivity,
  type RecordedLives,
} from "./stalls.ts";

/** The stacks of one moment, with the nodes as they were then. */
export interface StackDump {
  readonly record: Extract<RawRecord, { readonly kind: "stacks" }>;
  readonly lives: RecordedLives<LifeAtStackDump>;
}

interface HeldLock {
  readonly life: LifeAtStackDump;
  readonly heldFor: Millis;
  /** The line that has taken the lock, and the call that has led there. */
  readonly taker: StackFrame;
  readonly caller: StackFrame | undefined;
}

/** A function may hand its lock to another goroutine. That goroutine has released it long before this. */
const maxHandOverMillis: Millis = 250;

const maxLocations = 6;

/** What the locks and the goroutines of the running nodes show at the end of a failed test. */
export class FinalStackDump {
  /** The stack of the call of `Fatal` that has caused this dump; empty if the watchdog has taken it. */
  readonly fatal: readonly StackFrame[];
  readonly #code: StackSource;
  readonly #stalls;
  readonly #workers: readonly GoroutineActivity<LifeAtStackDump>[];
  readonly #locks: readonly HeldLock[];

  constructor({ record, lives }: StackDump, code: StackSource) {
    const goroutines = parseGoroutines(record.text);
    const frames = goroutines[0]?.frames ?? [];
    const witness = frames.findIndex(({ name }) => name.endsWith(".RaftLabFatal"));
    this.fatal = witness === -1 ? [] : frames.slice(witness + 1);
    this.#code = code;
    this.#stalls = stallsIn(goroutines, code, lives);
    this.#workers = goroutineActivitiesIn(goroutines, code, lives).filter(({ life, own }) => {
      return life === undefined ? !own.some(isOfEarlierTest) : life.isRunning;
    });
    this.#locks = (record.locks ?? [])
      .flatMap(({ address, heldFor, callers }) => {
        const [life, own] = [lives.at(address), code.own(callers)];
        const [taker, caller] = own[0] && code.isWrapper(own[0]) ? own.slice(1) : own;
        return life?.isRunning === true && taker ? [{ life, heldFor, taker, caller }] : [];
      })
      .toSorted((one, other) => one.life.node - other.life.node);
  }

  /** A lock that a function has taken and never released; the oldest, if several nodes have one. */
  get leftLock(): Hang | undefined {
    const oldest = this.#locks.toSorted((one, other) => other.heldFor - one.heldFor);
    return oldest.flatMap((lock) => this.#leftLock(lock)).at(0);
  }

  /** A goroutine waits for the lock that it has taken itself. The watchdog would need seconds to be sure. */
  get doubleLock(): Hang | undefined {
    for (const lock of this.#locks.toSorted((one, other) => other.heldFor - one.heldFor)) {
      const { blockage } = this.#stalls.find(({ life }) => life === lock.life) ?? {};
      if (blockage?.kind !== "twice") continue;
      // The source alone may miss an Unlock, so the recorded Lock must confirm it.
      if (!isSameLine(this.#code.lineOf(lock.taker), blockage.taken)) continue;
      const isOnlyTaker = blockage.call !== undefined && !this.#isBusyIn(lock.taker, lock.life);
      const isCertain = isOnlyTaker || lock.heldFor >= maxHandOverMillis;
      return { kind: "hang", node: lock.life.node, blockage, isCertain };
    }
    return undefined;
  }

  /** The loops that cannot go on before goroutines have returned from their calls. */
  get callWaits(): readonly RpcWaitFault[] {
    const calling = this.#workers.filter(({ wait }) => wait.kind === "reply");
    const frames = new Map(calling.flatMap(({ own }) => own.map((each) => [each.name, each])));
    const callers = [...frames.values()].map((frame) => this.#denseCodeOf(frame));
    return this.#workers.flatMap((worker) => {
      const { life, own, wait } = worker;
      if (life === undefined || !this.#awaits(worker, callers)) return [];
      return [{ kind: "callWait", node: life.node, at: this.#code.lineOf(own[0]), wait }];
    });
  }

  /** The locks that are held, and then the lines at which goroutines wait, the most unusual first. */
  get facts(): readonly TestEndObservation[] {
    const locations = Map.groupBy(this.#workers, ({ own: [top], wait }) => {
      return `${top.file}:${top.line} ${wait.kind}`;
    });
    const waits = [...locations.values()]
      .flatMap((workers) => this.#waitOf(workers))
      .toSorted((one, other) => one.rank - other.rank || one.at.line - other.at.line);
    const more = waits.length - maxLocations;
    return [
      ...this.#locks.map((lock) => this.#lockFact(lock)),
      ...waits.slice(0, more > 1 ? maxLocations : undefined).map(({ text, at }) => ({ text, at })),
      ...(more > 1 ? [{ text: `other goroutines wait at ${more} more lines` }] : []),
    ];
  }

  #leftLock({ life, heldFor, taker, caller }: HeldLock): readonly Hang[] {
    // A node that works on may use this lock as a gate.
    const isStuck = Math.min(heldFor, life.silentFor) >= maxHandOverMillis;
    const mayBeLeftToCaller = caller !== undefined && this.#isBusyIn(caller, life);
    if (!isStuck || mayBeLeftToCaller) return [];
    const taken = this.#code.lineOf(taker);
    return this.#stalls.flatMap((stall) => {
      if (stall.life !== life || stall.blockage.kind !== "abandoned") return [];
      const { waiter } = stall.blockage;
      const leaks = stall.blockage.leaks.filter((leak) => isSameLine(leak.taken, taken));
      const blockage = { kind: "left", taken, leaks, heldFor, waiter } as const;
      return leaks.length === 0
        ? []
        : [{ kind: "hang", node: life.node, blockage, isCertain: true }];
    });
  }

  /** Whether a goroutine that may be the node's is in the frame's function, and does not wait for a lock. */
  #isBusyIn({ name }: StackFrame, node: LifeAtStackDump): boolean {
    return this.#workers.some(({ life = node, own, wait }) => {
      return life === node && wait.kind !== "lock" && own.some((frame) => frame.name === name);
    });
  }

  /** `callers` has the code of each function that waits for a reply. */
  #awaits({ own, wait }: GoroutineActivity<LifeAtStackDump>, callers: readonly string[]): boolean {
    const [inner = 0, ...outer] = own.map((frame) => {
      return this.#code.loopsOf(frame).filter(({ head, lastLine, isCounted }) => {
        return !isCounted && head.line <= frame.line && frame.line <= lastLine;
      }).length;
    });
    const isCalledByLoop = outer.some((loops) => loops > 0);
    if (wait.kind === "goroutines") {
      return (isCalledByLoop || inner > 0) && callers.some((code) => code.includes(".Done()"));
    }
    if (wait.kind !== "receive") return false;
    // An idle applier waits on a channel, too, but that one is a field. One loop only collects the replies.
    const isLocal = this.#denseCodeOf(own[0]).includes(`${wait.name}:=make(chan`);
    const isSentByCaller = callers.some((code) => code.includes(`${wait.name}<-`));
    return (isCalledByLoop || inner > 1) && isLocal && isSentByCaller;
  }

  #denseCodeOf(frame: StackFrame): string {
    return this.#code.functionOf(frame).replaceAll(" ", "");
  }

  #lockFact({ life, heldFor, taker }: HeldLock): TestEndObservation {
    const ago = `${(heldFor / 1000).toFixed(2)} s earlier`;
    // We do not see every way to take a lock, such as TryLock.
    const text = this.#isBusyIn(taker, life)
      ? `node ${life.node} holds its lock, which it took ${ago}`
      : `node ${life.node} holds its lock, and the last Lock that was recorded ran ${ago}`;
    return { text, at: this.#code.lineOf(taker) };
  }

  #waitOf(workers: readonly GoroutineActivity<LifeAtStackDump>[]) {
    const [first] = workers;
    if (first === undefined) return [];
    const { wait, own } = first;
    const nodes = new Set(workers.flatMap(({ life }) => life?.node ?? []));
    const count = workers.length === 1 ? "1 goroutine" : `${workers.length} goroutines`;
    // The stack of a function literal does not show its node.
    const areKnown = workers.every(({ life }) => life !== undefined);
    const names = numberedNodesText(nodes);
    const who = nodes.size === workers.length ? names : areKnown ? `${count} of ${names}` : count;
    const [verb, rest] = waitWords[wait.kind];
    const words = [who, workers.length === 1 ? `${verb}s` : verb, rest];
    const text = [...words, "name" in wait && wait.kind !== "lock" ? wait.name : ""]
      .filter((word) => word !== "")
      .join(" ");
    const rank = Object.keys(waitWords).indexOf(wait.kind);
    return [{ text, at: this.#code.lineOf(own[0]), rank }];
  }
}

/** The last ones are those of an idle node. */
const waitWords: Readonly<Record<GoroutineWait["kind"], readonly [verb: string, rest: string]>> = {
  panic: ["panic", ""],
  lock: ["wait", "for a lock"],
  goroutines: ["wait", "for a WaitGroup"],
  send: ["wait", "to send on"],
  work: ["run", ""],
  reply: ["wait", "for the reply to a call"],
  receive: ["wait", "to receive from"],
  select: ["wait", "in a select"],
  signal: ["wait", "for a signal"],
  sleep: ["sleep", ""],
};

/** Whether the frame is of a method of a node, given that no node of this test has its address. */
function isOfEarlierTest({ name, receiver }: StackFrame): boolean {
  return receiver !== undefined && /\(\*Raft\)\.\w{1,100}$/.test(name);
}

function isSameLine(one: ProgramLine, other: ProgramLine): boolean {
  return one.file === other.file && one.line === other.line;
}
