import type { Millis } from "../../../raft/index.ts";
import {
  undecidedTests,
  withNotes,
  withRun,
  type LabCheck,
  type RunMode,
  type UndiagnosedSeed,
} from "../lab-check/index.ts";
import { parseSeed } from "../request/seed.ts";
import type { TestWorkerMessage, TestWorkerOutcome } from "./test-worker-job.ts";
import type { CheckPlan, TestWorkerRequest } from "./check-plan.ts";
import type { SharedCheck } from "./shared-check.ts";

/** The dispatcher's end of the connection to one worker. */
export interface WorkerConnection {
  /** Stops the worker when its run is no longer needed. */
  readonly signal: AbortSignal;
  report(message: TestWorkerMessage): void;
  /** Null if the worker has nothing more to do. */
  nextRequest(): TestWorkerRequest | null;
}

interface WorkerState {
  readonly stop: AbortController;
  /** The seed that has failed, and that the worker now reads. */
  failed?: UndiagnosedSeed | undefined;
}

/** The seeds that a check can run. It has no modes if only real time is used. */
interface Scope {
  readonly tests: readonly string[];
  readonly modes: readonly RunMode[];
}

/** The end of a check cuts one seed short in each worker. That is worth a note only if it has run longer than this. */
const longRunMillis: Millis = 60_000;

/**
 * Gives the workers their requests, and records what they report. It follows each failure before the plan's
 * runs and even after the time is over: a failed seed gets its diagnosis, and an excused one a run in real time.
 */
export class Dispatcher {
  readonly #shared: SharedCheck;
  readonly #plan: CheckPlan;
  readonly #workers: WorkerState[] = [];
  readonly #unread: UndiagnosedSeed[];
  /** The tests that may still get their one deciding run. */
  readonly #decidable: Set<string>;
  #isLate = false;

  constructor(shared: SharedCheck, plan: CheckPlan, { tests, modes }: Scope) {
    this.#shared = shared;
    this.#plan = plan;
    this.#unread = shared.check.unread.filter(({ test, way }) => {
      return tests.includes(test) && modes.includes(way);
    });
    this.#decidable = new Set(modes.length === 0 ? [] : tests);
  }

  /** A run in real time mostly waits, so the runs that decide excused failures get a worker of their own. */
  connect(job: "plan" | "deciding" = "plan"): WorkerConnection {
    const worker: WorkerState = { stop: new AbortController() };
    if (job === "plan") this.#workers.push(worker);
    return {
      signal: worker.stop.signal,
      report: (message) => this.#report(worker, message),
      nextRequest: () =>
        (job === "plan" ? this.#nextRequest(worker) : this.#requestToDecide()) ?? null,
    };
  }

  /** Whether a seed that has failed in an earlier check still waits for a worker. */
  get hasUndiagnosedSeeds(): boolean {
    return this.#unread.length > 0;
  }

  /** The time is over. Only the workers that follow a failure go on. */
  endTime(): void {
    this.#isLate = true;
    for (const { stop, failed } of this.#workers) {
      if (failed === undefined) stop.abort();
    }
  }

  #report(worker: WorkerState, message: TestWorkerMessage): void {
    if (message.kind === "ready") return;
    if (message.kind === "failed") {
      const failed = (worker.failed ??= message.failed);
      this.#shared.change((check) => ({
        ...check,
        unread: [...unreadBesides(failed, check), failed],
      }));
    } else {
      this.#recordOutcome(worker, message);
      worker.failed = undefined;
    }
  }

  #nextRequest(worker: WorkerState): TestWorkerRequest | undefined {
    if (worker.stop.signal.aborted) return undefined;
    return (
      this.#requestToRead(worker) ??
      (this.#isLate ? undefined : this.#plan.next(this.#shared.check))
    );
  }

  #recordOutcome(worker: WorkerState, outcome: TestWorkerOutcome): void {
    this.#plan.spend(outcome.test, outcome.millis);
    if (
      outcome.kind === "unended" &&
      outcome.millis > longRunMillis &&
      worker.failed === undefined
    ) {
      this.#shared.change((check) => withUnendedNote(check, outcome.seed));
    }
    if (outcome.kind === "void" || outcome.kind === "unended") return;
    const { failed } = worker;
    if (failed !== undefined) {
      this.#shared.change((check) => ({ ...check, unread: unreadBesides(failed, check) }));
    }
    if (outcome.kind === "ended")
      return this.#shared.change((check) =>
        withRun(withHintNote(check, outcome.hint), outcome.run),
      );
    this.#plan.leaveVirtualTime(outcome.test);
    this.#shared.change((check) => withStuckNote(check, outcome.loop, outcome.seed));
  }

  #requestToRead(worker: WorkerState): TestWorkerRequest | undefined {
    worker.failed = this.#unread.shift();
    if (worker.failed === undefined) return undefined;
    const { test, way, seed } = worker.failed;
    return { test, way, isRealTime: false, number: parseSeed(seed)?.number ?? 0, known: [] };
  }

  #requestToDecide(): TestWorkerRequest | undefined {
    const test = undecidedTests(this.#shared.check).find((name) => this.#decidable.has(name));
    if (test === undefined) return undefined;
    this.#decidable.delete(test);
    return { test, way: "real", isRealTime: true, number: 0, known: [] };
  }
}

function unreadBesides(
  { seed }: UndiagnosedSeed,
  { unread }: LabCheck,
): readonly UndiagnosedSeed[] {
  return unread.filter((each) => each.seed !== seed);
}

function withUnendedNote(check: LabCheck, seed: string): LabCheck {
  return withNotes(check, [
    `Seed ${seed} had run for more than a minute when the check ended, so it has no result. Run it alone to see whether it ends.`,
  ]);
}

function withStuckNote(check: LabCheck, loop: string, seed: string): LabCheck {
  const { notedLoops = [] } = check;
  if (notedLoops.includes(loop)) return check;
  return withNotes({ ...check, notedLoops: [...notedLoops, loop] }, [
    `Virtual time stands still in seed ${seed}, because ${loop} never waits. Each test that reaches this loop runs once in real time. Even if that passes, the loop may sometimes run forever.`,
  ]);
}

/** Each run measures another rate, and one is enough. */
function withHintNote(check: LabCheck, hint: string | undefined): LabCheck {
  if (hint === undefined || check.hasHintNote === true) return check;
  return withNotes({ ...check, hasHintNote: true }, [`A hint: ${hint}.`]);
}
