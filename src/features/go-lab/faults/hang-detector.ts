import type { Millis } from "../../../raft/index.ts";
import type { Hang, NodeNumber, ObservedFact } from "../../message-checks/index.ts";
import { parseGoroutines, type StackFrame } from "../output/goroutines.ts";
import type { RawRecord } from "../records/records.ts";
import { stallsIn, type RecordedLife, type RecordedLives, type Stall } from "./stalls.ts";
import type { StackSource } from "./stack-source.ts";

/** A record of the watchdog. */
export type WatchdogRecord = Extract<RawRecord, { readonly kind: "made" | "stacks" }>;

interface PlacedLife extends RecordedLife {
  readonly process: number;
  /** The memory of the node, and of the service on top of it. */
  readonly memory: { readonly address: number; readonly size: number }[];
  readonly member: Extract<WatchdogRecord, { readonly kind: "made" }>["member"];
  isKilled: boolean;
  /** When it last sent or answered a call. */
  lastSign: Millis;
}

/** A life of a node, as it was when the stacks were taken. */
export interface LifeAtStackDump extends RecordedLife {
  /** False, too, for a node of another group. */
  readonly isRunning: boolean;
  /** How long it had neither sent nor answered a call. */
  readonly silentFor: Millis;
}

/** A stall that several stack dumps in a row have shown. */
interface Lasting {
  readonly process: number;
  readonly stall: Stall<PlacedLife>;
  /** The goroutines that waited at the first stack dump. If one of them has gone on, the node does not hang. */
  readonly first: readonly string[];
  readonly dumps: number;
  /** The time of the first stack dump. */
  readonly since: Millis;
}

/**
 * How many stack dumps in a row must show a stall; they are at least half a second apart. We count stack dumps and not
 * seconds, because a program that gets no CPU time dumps no stacks either.
 */
const dumpsFor = {
  /** To mention it, if the test fails anyway. */
  suspicion: 3,
  circle: 5,
  /** The tester's network holds a call for up to 7 s, and the tester waits 10 s for a command. */
  wait: 22,
  /** A goroutine that computes or sleeps with the lock held may only be slow. */
  work: 60,
};

/** The tester waits this long for a leader. */
const recentMillis: Millis = 5000;

/** Watches one test for a node that hangs. */
export class HangDetector {
  readonly #code: StackSource;
  #lives: PlacedLife[] = [];
  #lasting: readonly Lasting[] = [];
  /** The first node that hung for certain before the tester killed it. */
  #killed: Lasting | undefined;
  /** The last stall of some seconds. It may be over, and still be the reason why the tester gives up. */
  #latest: { readonly stall: Stall<PlacedLife>; readonly time: Millis } | undefined;
  #now: Millis = 0;

  constructor(code: StackSource) {
    this.#code = code;
  }

  /** The hang that has lasted longest; undefined if there is none. */
  get hang(): Hang | undefined {
    const worst = worstOf([
      ...this.#lasting,
      ...(this.#killed === undefined ? [] : [this.#killed]),
    ]);
    const isRecent = this.#now - (this.#latest?.time ?? 0) <= recentMillis;
    const { stall } = worst ?? (isRecent ? this.#latest : undefined) ?? {};
    if (stall === undefined) return undefined;
    const { life, blockage } = stall;
    return {
      kind: "hang",
      node: life?.node,
      blockage,
      isCertain: worst !== undefined && isCertain(worst),
    };
  }

  /** Whether a node hangs for certain, and the test will not end by itself. */
  get isHopeless(): boolean {
    return this.#lasting.some((each) => {
      return (
        isCertain(each) && (each.stall.testerWaitsIn !== undefined || each.dumps >= dumpsFor.wait)
      );
    });
  }

  /** The node that a stack works for, if one of its methods shows that. */
  nodeIn(frames: readonly StackFrame[]): NodeNumber | undefined {
    // Nodes in processes of their own may have the same address. The one that has crashed is silent.
    const lives = frames.flatMap(({ receiver }) =>
      this.#lives.filter((life) => isAt(life, receiver) && isInGroup(life)),
    );
    const running = lives.filter(({ isKilled }) => !isKilled);
    return (running.toSorted((one, other) => one.lastSign - other.lastSign)[0] ?? lives[0])?.node;
  }

  /** The lives in a process as they are now. Later facts do not change the result. */
  livesIn(process: number): RecordedLives<LifeAtStackDump> {
    const lives = this.#lives
      .filter((life) => life.process === process)
      .map((life) => {
        const isRunning = !life.isKilled && isInGroup(life);
        return { ...life, isRunning, silentFor: this.#now - life.lastSign };
      });
    return { at: (address) => lives.findLast((life) => isAt(life, address)), newest: lives.at(-1) };
  }

  see(record: WatchdogRecord): void {
    const { process } = record;
    if (record.kind === "made") {
      const { node, address, size, member } = record;
      const known = member && this.#lives.findLast((old) => old.member?.life === member.life);
      const life: PlacedLife = known ?? {
        process,
        node,
        member,
        memory: [],
        isKilled: false,
        lastSign: 0,
      };
      life.memory.push({ address, size });
      // Go reuses the memory of a node that is gone.
      const others = this.#lives.filter(
        (old) => old !== life && (old.process !== process || !isAt(old, address)),
      );
      this.#lives = [...others.slice(-maxLives), life];
      return;
    }
    const own = this.#lives.filter((life) => life.process === process);
    const at = (address: number) => own.findLast((life) => isAt(life, address));
    const stalls = stallsIn(parseGoroutines(record.text), this.#code, { at, newest: own.at(-1) })
      // In a lab on top of Raft, a goroutine without a node is a client, which may wait as long as it likes.
      .filter(({ life }) => (life === undefined ? own[0]?.member === undefined : isInGroup(life)))
      // The tester takes a node off the network before it calls Kill, and that call may hang.
      .filter(({ life, testerWaitsIn }) => life?.isKilled !== true || testerWaitsIn === "Kill");
    this.#lasting = [
      ...this.#lasting.filter((each) => each.process !== process),
      ...stalls.map((stall) => this.#continued(process, stall)),
    ];
    const long = worstOf(this.#lasting.filter(({ dumps }) => dumps >= dumpsFor.circle));
    if (long !== undefined) this.#latest = { stall: long.stall, time: this.#now };
  }

  #continued(process: number, stall: Stall<PlacedLife>): Lasting {
    const waiters = new Set(stall.waiters);
    const before = this.#lasting.find((each) => {
      const isSame =
        each.process === process && each.stall.life === stall.life && each.stall.key === stall.key;
      return isSame && each.first.every((waiter) => waiters.has(waiter));
    });
    return {
      process,
      stall,
      first: before?.first ?? stall.waiters,
      dumps: (before?.dumps ?? 0) + 1,
      since: before?.since ?? this.#now,
    };
  }

  take(fact: ObservedFact): void {
    this.#now = fact.time;
    if (fact.kind === "crashed") this.#kill(fact.node);
    if (fact.kind === "saved" || fact.kind === "applied" || fact.kind === "restored") {
      // Raft goes on saving while the service on top of it hangs, or while a call of the tester loops.
      const isOfRaft = (stall: Stall<PlacedLife>) => stall.service === undefined && !isLoop(stall);
      this.#forget(fact.node, (stall) => fact.kind !== "saved" || isOfRaft(stall));
    }
    if (fact.kind === "started") this.#forget(fact.node, isLoop);
    if (fact.kind !== "called" && fact.kind !== "answered") return;
    const node = fact.kind === "called" ? fact.call.from : fact.call.to;
    const life = this.#lives.findLast((each) => each.node === node && isInGroup(each));
    if (life !== undefined) life.lastSign = fact.time;
    // A node that makes one call after the other with the lock held is slow, but it does not hang.
    if (fact.kind === "called") {
      this.#forget(
        node,
        ({ blockage }) => blockage.kind === "held" && blockage.wait.kind === "reply",
      );
    }
  }

  /** The node has made progress, so these stalls are no hang. */
  #forget(node: NodeNumber, isOver: (stall: Stall<PlacedLife>) => boolean): void {
    if (this.#lasting.length === 0) return;
    this.#lasting = this.#lasting.filter(
      ({ stall }) => (stall.life?.node ?? node) !== node || !isOver(stall),
    );
  }

  #kill(node: NodeNumber): void {
    const own = this.#lasting.filter(({ stall }) => stall.life?.node === node);
    this.#killed ??= own.find(isCertain);
    this.#forget(node, () => true);
    for (const life of this.#lives) life.isKilled ||= life.node === node;
  }
}

/** A long test restarts its nodes hundreds of times. The goroutines of very old lives have no node. */
const maxLives = 1000;

function isAt({ memory }: PlacedLife, at: number | undefined): boolean {
  return (
    at !== undefined && memory.some(({ address, size }) => at >= address && at < address + size)
  );
}

/** Each group of a sharded lab has a watch of its own. */
function isInGroup({ member }: PlacedLife): boolean {
  return member?.isForeign !== true;
}

/** Whether the node may only lack CPU time. */
function mayBeStarved(stall: Stall<PlacedLife>): boolean {
  const { blockage, isCircle } = stall;
  if (blockage.kind === "abandoned") return !isCircle;
  return isLoop(stall) || (blockage.kind === "held" && blockage.wait.kind === "work");
}

/** Whether a call of the tester computes, and nobody waits for its lock. */
function isLoop({ blockage }: Stall<PlacedLife>): boolean {
  return blockage.kind === "alone" && blockage.wait.kind === "work";
}

/**
 * Whether the node works on while the goroutines wait. A program may use a lock as a gate, at which a
 * goroutine waits until its node leads.
 */
function mayBeGate({ stall, since }: Lasting): boolean {
  const { blockage, isCircle, life, testerWaitsIn } = stall;
  const mayOpen = blockage.kind === "abandoned" || (blockage.kind === "held" && !isCircle);
  return mayOpen && testerWaitsIn === undefined && life !== undefined && life.lastSign > since;
}

function isCertain(lasting: Lasting): boolean {
  const { stall, dumps } = lasting;
  if (stall.service !== undefined) {
    // Raft's signs of life say nothing about the service, so only time shows that its lock is no gate.
    if (stall.isCircle && stall.blockage.kind !== "abandoned") return dumps >= dumpsFor.circle;
    return (stall.isCircle || stall.service === "stuck") && dumps >= dumpsFor.wait;
  }
  if (mayBeGate(lasting)) return false;
  if (stall.isCircle) return dumps >= dumpsFor.circle;
  const isAsleep = stall.blockage.kind === "held" && stall.blockage.wait.kind === "sleep";
  return dumps >= (isAsleep || mayBeStarved(stall) ? dumpsFor.work : dumpsFor.wait);
}

/**
 * A circle is the cause of other stalls, such as that of a node that calls the hanging one. A service that is
 * stuck is the cause of a Raft that waits for it.
 */
function worstOf(all: readonly Lasting[]): Lasting | undefined {
  const rank = (each: Lasting) => {
    const { isCircle, blockage, service } = each.stall;
    const isOfLock = blockage.kind !== "alone" && blockage.kind !== "stopped";
    return (
      8 * Number(isCertain(each)) +
      4 * Number(isCircle) +
      2 * Number(service === "stuck") +
      Number(isOfLock)
    );
  };
  return all
    .filter(
      ({ stall, dumps }) => dumps >= (mayBeStarved(stall) ? dumpsFor.wait : dumpsFor.suspicion),
    )
    .toSorted((one, other) => rank(other) - rank(one) || other.dumps - one.dumps)[0];
}
