import type {
  BlockedService,
  GoroutineWait,
  HangCause,
  NodeNumber,
  ProgramLine,
} from "../../message-checks/index.ts";
import type { StackFrame, Goroutine } from "../output/goroutines.ts";
import type { StackSource } from "./stack-source.ts";

/** One life of a node. A restarted node is another one, at another address. */
export interface RecordedLife {
  readonly node: NodeNumber;
}

export interface RecordedLives<Owner> {
  /** The node whose memory has this address. */
  at(address: number): Owner | undefined;
  /** The node that was made last. */
  readonly newest: Owner | undefined;
}

/** Goroutines of one node that wait at this moment. Only later stack dumps show whether they hang. */
export interface Stall<Owner extends RecordedLife> {
  /** Undefined if the stacks do not show the node. */
  readonly life: Owner | undefined;
  readonly blockage: HangCause;
  /** Stays the same for as long as the same goroutine blocks the others in the same way. */
  readonly key: string;
  /** The goroutines that wait, each with its line. */
  readonly waiters: readonly string[];
  /** Whether the stacks and the source show that the wait cannot end. */
  readonly isCircle: boolean;
  /** The tester's call that has not returned, such as `GetState`. */
  readonly testerWaitsIn: string | undefined;
  /**
   * Only if the wait is in the service on top of Raft. A correct service may wait as long as a partition
   * lasts, even with a lock held. It is `stuck` if the network cannot be the reason.
   */
  readonly service?: "waiting" | "stuck";
}

/** A goroutine that runs the student's code. */
interface Worker<Owner> extends Goroutine {
  /** Its frames in the student's code, without functions that only wrap a lock. */
  readonly own: readonly [StackFrame, ...StackFrame[]];
  readonly life: Owner | undefined;
  /** The student's lock that it waits for. */
  readonly wanted: string | undefined;
}

/** Finds what the goroutines of each node wait for. */
export function stallsIn<Owner extends RecordedLife>(
  goroutines: readonly Goroutine[],
  code: StackSource,
  lives: RecordedLives<Owner>,
): readonly Stall<Owner>[] {
  // A paused goroutine may hold a lock, but it will go on.
  if (goroutines.some(isPaused)) return [];
  const workers = goroutines.flatMap((goroutine) => workerOf(goroutine, code, lives) ?? []);
  const queues: [Worker<Owner>, ...Worker<Owner>[]][] = [];
  for (const worker of workers.filter(({ wanted }) => wanted !== undefined)) {
    const queue = queues.find(
      ([{ life, wanted }]) => life === worker.life && wanted === worker.wanted,
    );
    if (queue === undefined) queues.push([worker]);
    else queue.push(worker);
  }
  const callers = workers.filter(
    (each) => each.wanted === undefined && (isTest(each) || isApplier(each)),
  );
  return [
    ...workers.flatMap((worker) => readerStall(worker, code) ?? []),
    ...queues.flatMap((queue) => lockStall(queue, workers, code) ?? []),
    ...callers.flatMap((caller) => channelStall(caller, workers, code) ?? []),
  ];
}

/** What a goroutine does in the student's code. */
export interface GoroutineActivity<Owner> extends Pick<Worker<Owner>, "own" | "life"> {
  readonly wait: GoroutineWait;
}

export function goroutineActivitiesIn<Owner>(
  goroutines: readonly Goroutine[],
  code: StackSource,
  lives: RecordedLives<Owner>,
): readonly GoroutineActivity<Owner>[] {
  return goroutines
    .flatMap((goroutine) => workerOf(goroutine, code, lives) ?? [])
    .map((worker) => ({ own: worker.own, life: worker.life, wait: waitOf(worker, code) }));
}

function workerOf<Owner>(
  goroutine: Goroutine,
  code: StackSource,
  lives: RecordedLives<Owner>,
): Worker<Owner> | undefined {
  const { frames } = goroutine;
  const all = code.own(frames);
  const [innermost] = all;
  if (innermost === undefined || isPaused(goroutine)) return undefined;
  const below = frames.slice(0, frames.indexOf(innermost));
  const isLocking = /Mutex\)\.R?Lock$/.test(below.at(-1)?.name ?? "") && !isAtWork(goroutine);
  const [top = innermost, ...rest] = isLocking && code.isWrapper(innermost) ? all.slice(1) : all;
  const life = [...(isLocking ? below : []), ...all]
    .map(({ receiver }) => (receiver === undefined ? undefined : lives.at(receiver)))
    .find((each) => each !== undefined);
  const wanted = isLocking ? code.lockTakenBy(innermost) : undefined;
  const isMaking = isTest(goroutine) && all.some(isMake);
  return {
    ...goroutine,
    own: [top, ...rest],
    life: life ?? (isMaking ? lives.newest : undefined),
    wanted,
  };
}

/** Whether the script of a short test holds it back. */
function isPaused({ frames }: Goroutine): boolean {
  return frames.some(({ name }) => name.endsWith("(*raftlabRound).pause"));
}

function isMake({ name }: StackFrame): boolean {
  return name.endsWith(".Make");
}

function isAtWork({ state }: Goroutine): boolean {
  return ["running", "runnable", "syscall"].includes(state);
}

function isTest({ frames }: Goroutine): boolean {
  return frames.some(({ name }) => name === "testing.tRunner");
}

/** Since 2026 the tester's calls come from another process, so the name of the method must show them. */
function testersCall(worker: Worker<unknown>, code: StackSource): string | undefined {
  const outermost = worker.own.at(-1) ?? worker.own[0];
  const { name } = code.lineOf(outermost);
  const isCalled = /\.(?:GetState|Start|Kill)$/.test(outermost.name);
  return isTest(worker) || isCalled ? name : undefined;
}

function lockStall<Owner extends RecordedLife>(
  queue: readonly [Worker<Owner>, ...Worker<Owner>[]],
  workers: readonly Worker<Owner>[],
  code: StackSource,
): Stall<Owner> | undefined {
  const [{ life, wanted: lock = "" }] = queue;
  const tester = queue.find(isTest) ?? queue.find((each) => testersCall(each, code) !== undefined);
  // Such goroutines may be left over from an earlier test.
  if (life === undefined && (tester === undefined || !isTest(tester))) return undefined;
  const stall = {
    life,
    waiters: queue.map(({ id, own }) => `${id}:${own[0].line}`),
    testerWaitsIn: tester && testersCall(tester, code),
    ...(code.isInService(queue[0].own[0]) && { service: "waiting" as const }),
  };
  const twice = queue.flatMap((each) => lockedTwice(each, lock, code) ?? []).at(0);
  if (twice !== undefined) return { ...stall, blockage: twice, key: "twice", isCircle: true };
  const waiter = code.lineOf((tester ?? queue[0]).own[0]);
  const found = holderAmong(workers, life, lock, code);
  if (found === undefined) {
    const leaks = code.leaksOf(lock);
    const isCircle =
      leaks.length > 0 && !workers.some((each) => each.life === life && isAtWork(each));
    return { ...stall, blockage: { kind: "abandoned", waiter, leaks }, key: "abandoned", isCircle };
  }
  const { holder, taken, isGuess } = found;
  const wait = waitOf(holder, code);
  const unread =
    isApplying(wait) && stall.service === undefined
      ? blockedReader(queue, workers, code)
      : undefined;
  const needed = unread?.waiter ?? queue.find((each) => isNeededBy(holder, wait, each, code));
  const blockage = {
    kind: "held",
    holder:
      (wait.kind === "work" ? loopWithLock(holder.own, taken, code) : undefined) ??
      code.lineOf(holder.own[0]),
    isGuess,
    taken,
    wait,
    waiter: needed === undefined ? waiter : code.lineOf(needed.own[0]),
    ...(unread && { service: unread.service }),
  } as const;
  const key = `${holder.id} ${["work", "sleep"].includes(wait.kind) ? "" : holder.own[0].line}`;
  // A handler that waits for its command must let the service apply that command.
  const awaitsReader = wait.kind === "receive" && queue.some((each) => isReader(each, code));
  const isStuck = stall.service !== undefined && (wait.kind === "send" || awaitsReader);
  return {
    ...stall,
    blockage,
    key,
    isCircle: needed !== undefined,
    ...(isStuck && { service: "stuck" }),
  };
}

/** Whether this is the goroutine of the service that reads applyCh. */
function isReader({ own }: Worker<unknown>, code: StackSource): boolean {
  return own.some((frame) => {
    const reads = code.isInService(frame) ? channelsIn(code.bodyOf(frame)) : [];
    return reads.some(isApplyChannel);
  });
}

/** A call of the service that waits for Raft's lock, and keeps the service from reading applyCh meanwhile. */
function blockedReader<Owner>(
  queue: readonly [Worker<Owner>, ...Worker<Owner>[]],
  workers: readonly Worker<Owner>[],
  code: StackSource,
): { readonly waiter: Worker<Owner>; readonly service: BlockedService } | undefined {
  const lineIn = ({ own }: Worker<Owner>) =>
    code.lineOf(own.find((frame) => code.isInService(frame)) ?? own[0]);
  const readers = workers.filter((each) => each.life === queue[0].life && isReader(each, code));
  for (const reader of readers) {
    const { wanted } = reader;
    if (queue.includes(reader)) return { waiter: reader, service: { reader: lineIn(reader) } };
    const waiter = queue.find(
      ({ own }) => wanted !== undefined && code.holding(own, wanted).kind !== "free",
    );
    if (waiter !== undefined)
      return { waiter, service: { reader: lineIn(reader), caller: lineIn(waiter) } };
  }
  return undefined;
}

/** The service's reader of applyCh sends a result to a handler, which may have given up. */
function readerStall<Owner extends RecordedLife>(
  reader: Worker<Owner>,
  code: StackSource,
): Stall<Owner> | undefined {
  const { life, own, id, state } = reader;
  if (state !== "chan send" || !code.isInService(own[0]) || !isReader(reader, code))
    return undefined;
  const holder = code.lineOf(own[0]);
  return {
    life,
    blockage: { kind: "stopped", holder, wait: waitOf(reader, code) },
    key: `stopped ${id}`,
    waiters: [`${id}:${holder.line}`],
    isCircle: false,
    testerWaitsIn: undefined,
    service: "stuck",
  };
}

function lockedTwice(
  worker: Worker<unknown>,
  lock: string,
  code: StackSource,
): HangCause | undefined {
  const holding = code.holding(worker.own, lock);
  if (holding.kind !== "surely") return undefined;
  // A panic first runs the deferred calls. If one of them waits for the lock, the panic is never printed.
  const panic = worker.frames.findIndex(({ name }) => name === "panic");
  const [panicked] = panic === -1 ? [] : code.own(worker.frames.slice(panic));
  const waiter = code.lineOf(worker.own[0]);
  if (panicked !== undefined) {
    return {
      kind: "held",
      holder: code.lineOf(panicked),
      isGuess: false,
      taken: holding.taken,
      wait: { kind: "panic" },
      waiter,
    };
  }
  const call = worker.own
    .slice(1)
    .map((frame) => code.lineOf(frame))
    .find(({ name }) => name === holding.taken.name);
  return { kind: "twice", taken: holding.taken, call, waiter };
}

/** The goroutine that holds the lock. The stack of a function literal does not show its node. */
function holderAmong<Owner>(
  workers: readonly Worker<Owner>[],
  life: Owner | undefined,
  lock: string,
  code: StackSource,
):
  | { readonly holder: Worker<Owner>; readonly taken: ProgramLine; readonly isGuess: boolean }
  | undefined {
  const holders = workers.flatMap((holder) => {
    if (holder.life !== life && holder.life !== undefined && life !== undefined) return [];
    // Cond.Wait releases the lock.
    const isWaiting =
      holder.wanted === lock || holder.frames.some(({ name }) => name.endsWith("Cond).Wait"));
    const holding = code.holding(holder.own, lock);
    if (isWaiting || holding.kind === "free") return [];
    const isGuess = holding.kind === "perhaps";
    const doubts = Number(isGuess) + 2 * Number(holder.life !== life);
    return [{ holder, taken: holding.taken, isGuess, doubts }];
  });
  return holders.toSorted(
    (one, other) => one.doubts - other.doubts || other.holder.id - one.holder.id,
  )[0];
}

function waitOf(
  { frames, own: [top], state, wanted }: Worker<unknown>,
  code: StackSource,
): GoroutineWait {
  const below = frames.slice(0, frames.indexOf(top)).map(({ name }) => name);
  if (below.some((name) => name.endsWith("ClientEnd).Call"))) return { kind: "reply" };
  if (below.some((name) => name.endsWith("WaitGroup).Wait"))) return { kind: "goroutines" };
  if (below.some((name) => name.endsWith("Cond).Wait"))) return { kind: "signal" };
  if (below.includes("time.Sleep")) return { kind: "sleep" };
  if (wanted !== undefined) return { kind: "lock", name: wanted };
  const [left = "", right = ""] = code.statementOf(top).split("<-");
  if (below.some((name) => !name.startsWith("runtime."))) return { kind: "work" };
  if (state === "chan send")
    return { kind: "send", name: channelIn(left.replace(/^\s*case /, "")) };
  if (state === "chan receive") {
    return { kind: "receive", name: channelIn(right || (left.split("range ")[1] ?? "")) };
  }
  return { kind: state === "select" ? "select" : "work" };
}

/** `applyCh` for `rf.applyCh`, `wake` for `rf.wake[peer]`, and `timer.C` for `rf.timer.C`. */
function channelIn(expression: string): string {
  const parts = /^[\w.]*/.exec(expression.trim())?.[0].split(".") ?? [];
  return parts.slice(parts.at(-1) === "C" ? -2 : -1).join(".") || "a channel";
}

/** The innermost loop without a counter that has begun since the lock was taken. Its helpers are not to blame. */
function loopWithLock(
  frames: readonly StackFrame[],
  taken: ProgramLine,
  code: StackSource,
): ProgramLine | undefined {
  const taker = frames.findIndex((frame) => code.lineOf(frame).name === taken.name);
  return frames
    .slice(0, taker + 1)
    .flatMap((frame, depth) => {
      const since = depth === taker ? taken.line : 0;
      return code
        .loopsOf(frame)
        .filter(({ head, lastLine }) => {
          return since < head.line && head.line <= frame.line && frame.line <= lastLine;
        })
        .toReversed();
    })
    .find(({ isCounted }) => !isCounted)?.head;
}

/** Whether the holder of the lock cannot go on before this goroutine has got the lock. */
function isNeededBy(
  holder: Worker<unknown>,
  wait: GoroutineWait,
  waiter: Worker<unknown>,
  code: StackSource,
): boolean {
  if (wait.kind === "lock") return code.holding(waiter.own, wait.name).kind === "surely";
  if (wait.kind !== "send") return false;
  if (isApplying(wait) && (isApplier(waiter) || isApplier(holder))) return true;
  return waiter.own.some((frame) => channelsIn(code.functionOf(frame)).includes(wait.name));
}

/** The channels that a piece of code reads. */
function channelsIn(code: string): readonly string[] {
  const reads = code.matchAll(/(?:<-|\brange)[ ]?([\w.]+)/g);
  return [...reads].map(([, channel = ""]) => channelIn(channel));
}

/** Services also have names such as `applyResult`, for what they send to their handlers. */
function isApplyChannel(name: string): boolean {
  return /^apply(?:ch|chan|channel)?$/i.test(name);
}

function isApplying(wait: GoroutineWait): boolean {
  return wait.kind === "send" && /apply/i.test(wait.name);
}

/** The service calls these methods between two reads of applyCh. */
function isApplier({ own }: Worker<unknown>): boolean {
  return /Raft\)\.(?:CondInstall)?Snapshot$/.test(own.at(-1)?.name ?? "");
}

/** A call of the tester loops, or waits for a channel. Nodes that have an event loop in place of a lock hang so. */
function channelStall<Owner extends RecordedLife>(
  caller: Worker<Owner>,
  workers: readonly Worker<Owner>[],
  code: StackSource,
): Stall<Owner> | undefined {
  const { life, own, id } = caller;
  const wait = waitOf(caller, code);
  const isLooping = isTest(caller) && isAtWork(caller) && wait.kind === "work";
  if (!isLooping && !["send", "receive", "select"].includes(wait.kind)) return undefined;
  if (life === undefined && !isTest(caller)) return undefined;
  const waiter = code.lineOf(own[0]);
  const isOfNode = (each: Worker<Owner>) => each.life === life;
  const tester = isTest(caller) ? caller : workers.find((each) => isOfNode(each) && isTest(each));
  const stall = {
    life,
    // A goroutine that loops is at another line in each stack dump.
    waiters: [`${id}:${isLooping ? own.at(-1)?.name : waiter.line}`],
    testerWaitsIn: tester && testersCall(tester, code),
  };
  const sender = isApplier(caller)
    ? workers.find((each) => isOfNode(each) && isApplying(waitOf(each, code)))
    : undefined;
  const isMaking = isTest(caller) && own.some(isMake) && isApplying(wait);
  if (sender === undefined && !isMaking) {
    return {
      ...stall,
      blockage: { kind: "alone", holder: waiter, wait },
      key: "alone",
      isCircle: false,
    };
  }
  const blockage = {
    kind: "unread",
    sender: code.lineOf((sender ?? caller).own[0]),
    call: code.lineOf(own.findLast(isMake) ?? own.at(-1) ?? own[0]),
  } as const;
  // Snapshot may also wait for another goroutine than the sender, and that one may only be slow.
  return { ...stall, blockage, key: `unread ${sender?.id}`, isCircle: isMaking };
}
