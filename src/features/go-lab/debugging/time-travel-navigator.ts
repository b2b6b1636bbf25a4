import { StudentBreakpoints, type BreakpointHit, type RequestedBreakpoint } from "./breakpoints.ts";
import type { DebugConsoleOutput } from "./debug-console-output.ts";
import type { DebugLocation } from "./debug-location.ts";
import { scanRunWithoutDelve, type DebugProgram } from "./debug-program.ts";
import { DebuggedRun, type RunOutcome } from "./debugged-run.ts";
import {
  findTargetLineStatement,
  lastStatementOf,
  stopRequestFor,
  stopRequestForStart,
} from "./first-stop.ts";
import type { WatchedField } from "./stop-inspector.ts";
import { foundWriteSchema, stepIntoDepth } from "./debuggee-protocol.ts";
import type { Halt, StopRequest, StudentThread } from "./debuggee-protocol.ts";

/** The program stands still here. */
export interface HaltedRun {
  readonly run: DebuggedRun;
  readonly halt: Halt;
}

/** Where a move has led. */
export type MoveResult =
  | (HaltedRun & {
      readonly kind: "stopped";
      /** As in DAP. */
      readonly reason: "entry" | "step" | "breakpoint" | "pause" | "exception" | "goto";
      /** Sentences for the console. */
      readonly note?: string | undefined;
      /** A sentence that the user must see even if the console is closed. */
      readonly warning?: string | undefined;
      /** True if the run lacks the location that was asked for. */
      readonly isAstray?: boolean;
    })
  | { readonly kind: "ended"; readonly schedule: string };

export type StepKind = "next" | "stepIn" | "stepOut";

/**
 * Moves through the run of a seed. To go back, it runs the seed again up to an earlier statement. The old run
 * stays until the new one has arrived, so a move backwards that fails or is cancelled loses nothing.
 */
export class TimeTravelNavigator {
  readonly #built: DebugProgram;
  readonly #prints: DebugConsoleOutput;
  readonly #breakpoints: StudentBreakpoints;
  readonly #runs = new Set<DebuggedRun>();
  /** The move forwards that is under way. */
  #forwards: { readonly run: DebuggedRun; goal: StopRequest; isPaused: boolean } | undefined;

  constructor(built: DebugProgram, prints: DebugConsoleOutput) {
    [this.#built, this.#prints] = [built, prints];
    this.#breakpoints = new StudentBreakpoints(built);
  }

  async setBreakpoints(path: string, wanted: readonly RequestedBreakpoint[]) {
    const responses = await this.#breakpoints.set(path, wanted);
    await this.#forwards?.run.sendRequest({ ...this.#forwards.goal, ...this.#breakpoints.sites });
    return responses;
  }

  async begin(location: DebugLocation, signal: AbortSignal): Promise<MoveResult> {
    const request = await stopRequestFor(location, this.#built, signal);
    const found = request && (await this.#runAgain(request, signal));
    if (found === undefined) {
      const note = "The run does not reach that moment, so the debugger has stopped at its start.";
      return { ...(await this.#backTo(1, signal)), reason: "entry", note, isAstray: true };
    }
    const node = location.kind === "start" ? null : location.node;
    const isAstray = node !== null && found.halt.thread.node !== node;
    const stop = { kind: "stopped", ...found, reason: "entry", isAstray } as const;
    if (isAstray) return stop;
    const { statement, warning } = await findTargetLineStatement(
      location,
      found.halt,
      this.#built,
      signal,
    );
    if (statement === found.halt.statement) return { ...stop, warning };
    if (statement < found.halt.statement) {
      const note =
        "This is the last time that this line runs before the step that shows the mistake.";
      return { ...(await this.#backTo(statement, signal)), reason: "entry", note };
    }
    const outcome = await found.run.go({ statement });
    if (outcome.kind !== "halted") return this.#afterEnd(found, outcome, signal);
    return { ...stop, halt: outcome.halt };
  }

  continue(from: HaltedRun, signal: AbortSignal): Promise<MoveResult> {
    return this.#goForwards(from, {}, signal);
  }

  async step(from: HaltedRun, thread: StudentThread, kind: StepKind, signal: AbortSignal) {
    const { serial, node, group } = thread;
    const hasLeft = from.halt.isLeaving && serial === from.halt.thread.serial;
    const depth = { next: thread.depth, stepIn: stepIntoDepth, stepOut: thread.depth - 1 }[kind];
    const goal = hasLeft ? { next: { node, group } } : { follow: { serial, depth } };
    const result = await this.#goForwards(from, goal, signal);
    if (result.kind === "stopped") {
      if (!hasLeft || result.reason !== "step") return result;
      return {
        ...result,
        note: `That goroutine has left your code. This is what ${node === null ? "runs" : "its node does"} next.`,
      };
    }
    if (from.run.alteredAt !== undefined) return result;
    const note = "The test ends before that step does, so the debugger has come back.";
    return { ...(await this.#backTo(from.halt.statement, signal)), note };
  }

  /** Ends a move forwards at the next statement. False if none is under way. */
  pause(): boolean {
    const forwards = this.#forwards;
    if (forwards === undefined) return false;
    [forwards.goal, forwards.isPaused] = [{ statement: 1 }, true];
    void forwards.run.sendRequest(forwards.goal);
    forwards.run.insist();
    return true;
  }

  /** The reverse of Step Over. Before its first statement, a goroutine has the one that has started it. */
  async stepBack(from: HaltedRun, thread: StudentThread, signal: AbortSignal): Promise<MoveResult> {
    if (thread.back === 0) {
      const note =
        "This goroutine enters your code here. Reverse Continue and Go to the Last Write go further back.";
      return { kind: "stopped", ...from, reason: "step", note };
    }
    const result = await this.#backTo(Math.min(thread.back, endOfSameRun(from)), signal);
    if (result.halt.thread.serial === thread.serial || from.run.alteredAt !== undefined)
      return result;
    return {
      ...result,
      note: "That was the first statement of its goroutine, which began from here.",
    };
  }

  async reverseContinue(from: HaltedRun, signal: AbortSignal): Promise<MoveResult> {
    // The hits of a run that was altered are not those of the seed.
    const { halt } = from.run.alteredAt === undefined ? from : await this.#peek(from, signal);
    const lastOf = (sites: readonly number[]) =>
      Math.max(0, ...sites.map((at) => halt.hits[at] ?? 0));
    const { breakpoints, conditional } = this.#breakpoints.sites;
    const [sure, latest] = [lastOf(breakpoints), lastOf(conditional)];
    // Each hit of a condition takes milliseconds, and the one that is wanted is mostly near.
    const near = Math.floor(latest - (latest - sure) / 10);
    const hit =
      (await this.#lastHitBetween(near, latest, signal)) ??
      (await this.#lastHitBetween(sure, near, signal));
    const statement = hit?.statement ?? sure;
    if (statement > 0) {
      return { ...(await this.#backTo(statement, signal)), reason: "breakpoint", note: hit?.note };
    }
    const note = "No breakpoint is hit earlier, so this is the start of the run.";
    const start = await this.#backTo(halt.statement, signal, stopRequestForStart(this.#built));
    return { ...start, reason: "entry", note };
  }

  async lastWrite(from: HaltedRun, field: WatchedField, signal: AbortSignal): Promise<MoveResult> {
    const { name, life, path } = field;
    const request = { watch: { life, path }, end: endOfSameRun(from) };
    const write = await scanRunWithoutDelve(this.#built, request, foundWriteSchema, signal);
    if (write === undefined) throw new Error(`Nothing has written ${name} before this statement.`);
    const { statement, isFirst, before, after } = write;
    if (isFirst && after === "") throw new Error(`This node has no ${name}, and has never had it.`);
    const change =
      before === ""
        ? `gives ${name} its first value, ${after}`
        : after === ""
          ? `removes ${name}`
          : `changes ${name}${before === after ? "" : ` from ${before} to ${after}`}`;
    const note = `This statement ${change}. It has not run yet.`;
    return { ...(await this.#backTo(statement, signal)), reason: "goto", note };
  }

  /** Ends all runs but this one. */
  async keepOnly(kept?: DebuggedRun): Promise<void> {
    const others = [...this.#runs].filter((run) => run !== kept);
    await Promise.all(others.map((run) => run.close()));
    for (const run of others) this.#runs.delete(run);
  }

  async #goForwards(from: HaltedRun, goal: StopRequest, signal: AbortSignal): Promise<MoveResult> {
    const { run } = from;
    const forwards = { run, goal, isPaused: false };
    this.#forwards = forwards;
    let outcome: RunOutcome;
    let hit: BreakpointHit | undefined;
    try {
      outcome = await run.go({ ...goal, ...this.#breakpoints.sites });
      while (outcome.kind === "halted" && !outcome.halt.hasArrived) {
        hit = await this.#breakpoints.hitAt(run, outcome.halt);
        if (hit !== undefined) break;
        outcome = await run.go();
      }
    } finally {
      this.#forwards = undefined;
    }
    if (hit !== undefined) outcome = await run.go({ stays: true });
    if (outcome.kind !== "halted") return this.#afterEnd(from, outcome, signal);
    const reason = hit ? "breakpoint" : forwards.isPaused ? "pause" : "step";
    return { kind: "stopped", run, halt: outcome.halt, reason, note: hit?.note };
  }

  /** The program cannot stop where it is. After a panic or in an endless loop, a new run stops just before. */
  async #afterEnd(
    from: HaltedRun,
    outcome: Exclude<RunOutcome, { readonly kind: "halted" }>,
    signal: AbortSignal,
  ): Promise<MoveResult> {
    const { run, halt } = from;
    if (outcome.kind === "stuck") {
      await run.close();
      const last = Math.min(outcome.statement, run.alteredAt ?? Infinity);
      return { ...(await this.#backTo(last, signal)), reason: "pause" };
    }
    // Go prints the panic only now.
    if (outcome.kind === "panicked") await run.go({});
    const schedule = await run.schedule();
    await run.close();
    if (outcome.kind === "ended" || outcome.frame === undefined || run.alteredAt !== undefined) {
      return { kind: "ended", schedule };
    }
    const work = { kind: "line", file: outcome.frame.file, line: outcome.frame.line } as const;
    const statement = await lastStatementOf(this.#built, { node: null, until: null, work }, signal);
    if (statement === undefined || statement === halt.statement) return { kind: "ended", schedule };
    const note = `This statement panics: ${outcome.text}. It has not run yet.`;
    return { ...(await this.#backTo(statement, signal)), reason: "exception", note };
  }

  /** The last statement after `after`, up to `last`, at which a breakpoint's condition holds. */
  async #lastHitBetween(after: number, last: number, signal: AbortSignal) {
    if (last <= after) return undefined;
    const { conditional } = this.#breakpoints.sites;
    return this.#withNewRun(signal, async (run) => {
      let found: (BreakpointHit & { readonly statement: number }) | undefined;
      let outcome = await run.go({ after, conditional, statement: last });
      while (outcome.kind === "halted") {
        const { halt } = outcome;
        const hit = await this.#breakpoints.hitAt(run, halt);
        if (hit !== undefined) found = { ...hit, statement: halt.statement };
        if (halt.hasArrived) break;
        outcome = await run.go();
      }
      await run.close();
      return found;
    });
  }

  #peek(from: HaltedRun, signal: AbortSignal): Promise<HaltedRun> {
    return this.#backTo(endOfSameRun(from), signal);
  }

  /** The run stops before `statement` if it fulfils the request `earlier`. */
  async #backTo(statement: number, signal: AbortSignal, earlier: StopRequest = {}) {
    const found = await this.#runAgain({ statement, ...earlier }, signal);
    if (found === undefined) {
      const { test } = this.#built.launch.seed;
      throw new Error(`${test} has ended before the statement at which it should stop.`);
    }
    return { kind: "stopped", ...found, reason: "step" } as const;
  }

  #runAgain(request: StopRequest, signal: AbortSignal): Promise<HaltedRun | undefined> {
    return this.#withNewRun(signal, async (run) => {
      const outcome = await run.go(request);
      return outcome.kind === "halted" ? { run, halt: outcome.halt } : undefined;
    });
  }

  async #withNewRun<Result>(signal: AbortSignal, work: (run: DebuggedRun) => Promise<Result>) {
    signal.throwIfAborted();
    const run = new DebuggedRun(this.#built);
    this.#runs.add(run);
    // `keepOnly` waits for the same end, and reports its error.
    const cancel = () => void run.close().catch(() => {});
    signal.addEventListener("abort", cancel);
    try {
      await run.start(this.#prints);
      const result = await work(run);
      signal.throwIfAborted();
      return result;
    } finally {
      signal.removeEventListener("abort", cancel);
    }
  }
}

/** The first statement that has not run, or from which on a value set by hand may have changed the run. */
function endOfSameRun({ run, halt }: HaltedRun): number {
  return run.alteredAt ?? halt.statement + (halt.isLeaving ? 1 : 0);
}
