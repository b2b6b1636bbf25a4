import { sleep } from "../../../platform/index.ts";
import { runInThread, type ThreadSpec } from "../../../platform/node/index.ts";
import type { Millis } from "../../../raft/index.ts";
import type { LabCheck } from "../lab-check/index.ts";
import { digestOfLab } from "../debugging/lab-digest.ts";
import { defaultWorkerCount, realTimeWorkerCount } from "../search/worker-count.ts";
import { randomSeedNumber } from "../search/search-seeds.ts";
import { testWorkerJob, type CheckEnvironment, type TestWorkerMessage } from "./test-worker-job.ts";
import type { CheckPlan, TestWorkerRequest } from "./check-plan.ts";
import type { Dispatcher, WorkerConnection } from "./dispatcher.ts";
import type { SharedCheck } from "./shared-check.ts";
import { checkShortTestCompatibility } from "./short-test-compatibility.ts";
import { createShortTestRunner } from "./short-test-runner.ts";
import { ShortTests } from "./short-tests.ts";

interface CheckConfig {
  readonly checkEnvironment: CheckEnvironment;
  readonly shared: SharedCheck;
  readonly plan: CheckPlan;
  readonly dispatcher: Dispatcher;
  /** With `replay`, the short tests look for no new failures. */
  readonly shortTests: "none" | "replay" | "search";
  readonly millis: Millis;
  readonly overrunMillis?: Millis | undefined;
  readonly thread: ThreadSpec | undefined;
  readonly signal: AbortSignal;
  readonly onProgress: (check: LabCheck, millis: Millis) => void;
}

const progressMillis = 500;

/** As in a search, a stopped worker must end its test before the thread of the whole check is terminated. */
const stopTimeoutMillis = 3000;

/** A failure is followed this long after the time is over. Stopping may take some more seconds on a busy machine. */
const defaultOverrunMillis: Millis = 20_000;

/** The short tests find most bugs within this time, so the course's tests wait for it. */
const headStartMillis: Millis = 5000;

/** For each second of the course's tests, the short tests get this many. Each test needs its first result soon. */
const shortShare = { inFirstRound: 0.5, later: 2 };

/**
 * Runs a check after its build: the trial of the short tests, the replays, the short tests, and then the course's
 * tests beside them. A worker stands for one core. The short tests have little to read, so they need no thread of
 * their own.
 */
export class CheckRun {
  readonly #config: CheckConfig;
  readonly #begin = performance.now();
  readonly #over = new AbortController();
  readonly #late = new AbortController();
  readonly #overdue = new AbortController();
  readonly #signal: AbortSignal;
  readonly #workerCount: number;
  readonly #errors: unknown[] = [];
  #short: ShortTests | undefined;
  #shortBudget: Millis;
  /** When all work is stopped. The time of the replays does not count. */
  #deadline = Infinity;
  #deciding = Promise.resolve();

  constructor(config: CheckConfig) {
    const { checkEnvironment, millis } = config;
    const { program } = checkEnvironment;
    this.#config = config;
    this.#signal = AbortSignal.any([config.signal, this.#over.signal, this.#overdue.signal]);
    this.#workerCount = program === null ? realTimeWorkerCount() : defaultWorkerCount();
    this.#shortBudget = this.#workerCount * Math.min(headStartMillis, millis / 4);
  }

  /** `isOld` if the code has changed, which ends the check. */
  async run(): Promise<{ readonly check: LabCheck; readonly isOld: boolean }> {
    const watching = this.#guard(this.#watch());
    await this.#guard(this.#prepareShortTests());
    const { millis, overrunMillis = defaultOverrunMillis } = this.#config;
    const left = millis + overrunMillis - (performance.now() - this.#begin);
    await this.#guard(this.#short?.replay(this.#workerCount));
    this.#deadline = performance.now() + left;
    this.#decideInRealTime();
    await Promise.all(
      Array.from({ length: this.#workerCount }, () => this.#guard(this.#runWorker())),
    );
    await this.#deciding;
    const wasEdited = this.#over.signal.aborted;
    this.#over.abort();
    await watching;
    const check = await this.#config.shared.close();
    if (this.#errors.length > 0) throw this.#errors[0];
    return { check, isOld: wasEdited || (await this.#hasChanged()) };
  }

  async #prepareShortTests(): Promise<void> {
    const { checkEnvironment, shared, shortTests, millis } = this.#config;
    const { program } = checkEnvironment;
    const signal = this.#signal;
    const fits = await checkShortTestCompatibility(shared, checkEnvironment, millis, signal);
    if (!fits || program === null || shortTests === "none") return;
    const runner = createShortTestRunner({ ...checkEnvironment, program }, signal, () =>
      this.#over.abort(),
    );
    const onUpdate = () => this.#showProgress();
    this.#short = new ShortTests({
      shared,
      runner,
      signal,
      onUpdate,
      firstNumber: randomSeedNumber(),
    });
  }

  /** An error ends all workers, and is thrown when the check is saved. */
  async #guard(work: Promise<void> | undefined): Promise<void> {
    try {
      await work;
    } catch (error) {
      this.#errors.push(error);
      this.#over.abort();
    }
  }

  async #watch(): Promise<void> {
    const { checkEnvironment, shared, dispatcher, millis } = this.#config;
    while (!this.#signal.aborted) {
      this.#showProgress();
      await sleep(progressMillis, this.#signal);
      await shared.save();
      if (checkEnvironment.program !== null && performance.now() - this.#begin >= millis) {
        this.#late.abort();
        dispatcher.endTime();
        if (performance.now() >= this.#deadline) this.#overdue.abort();
      }
      if (await this.#hasChanged()) this.#over.abort();
    }
  }

  #showProgress(): void {
    this.#config.onProgress(this.#config.shared.check, performance.now() - this.#begin);
  }

  async #hasChanged(): Promise<boolean> {
    const { lab, digest } = this.#config.checkEnvironment;
    return (await digestOfLab(lab)) !== digest;
  }

  async #runWorker(): Promise<void> {
    const { dispatcher, plan, shortTests } = this.#config;
    await this.#runRequests(dispatcher.connect(), async (spent) => {
      this.#decideInRealTime();
      // After a save, all verdicts come before any shrinking. So do the diagnoses that the last check has left.
      if (shortTests === "replay" || dispatcher.hasUndiagnosedSeeds) return;
      this.#shortBudget +=
        spent * (plan.isInFirstRound ? shortShare.inFirstRound : shortShare.later);
      await this.#runShortTests(() => this.#shortBudget > 0);
    });
    await this.#runShortTests(() => true);
  }

  #decideInRealTime(): void {
    const decide = () =>
      this.#guard(this.#runRequests(this.#config.dispatcher.connect("deciding")));
    this.#deciding = this.#deciding.then(decide);
  }

  /** A failure is explained even after the time is over, until the deadline. */
  async #runShortTests(hasTime: () => boolean): Promise<void> {
    const short = this.#short;
    if (short === undefined || this.#signal.aborted) return;
    const signal = AbortSignal.any([this.#signal, this.#late.signal]);
    await short.explain();
    while (
      this.#config.shortTests === "search" &&
      !signal.aborted &&
      short.maySearch &&
      hasTime()
    ) {
      const begin = performance.now();
      await short.search(signal);
      await short.explain();
      this.#shortBudget -= performance.now() - begin;
    }
  }

  /** Runs tests of the course in a worker that starts with the first one. `beforeRequest` gets the last run's time. */
  async #runRequests(
    connection: WorkerConnection,
    beforeRequest?: (spent: Millis) => Promise<void>,
  ): Promise<void> {
    const { checkEnvironment, thread } = this.#config;
    const signal = AbortSignal.any([this.#signal, connection.signal]);
    const nextRequest = async (spent: Millis) => {
      await this.#guard(beforeRequest?.(spent));
      return signal.aborted ? null : connection.nextRequest();
    };
    const first = await nextRequest(0);
    if (first === null) return;
    let send = (_request: TestWorkerRequest | null): void => {};
    let sending = Promise.resolve();
    const onMessage = (message: TestWorkerMessage): void => {
      connection.report(message);
      if (message.kind === "ready") send(first);
      else if (message.kind === "failed") this.#showProgress();
      else sending = this.#guard(nextRequest(message.millis).then(send));
    };
    const connect = (listener: typeof send) => void (send = listener);
    try {
      await (thread === undefined
        ? testWorkerJob(checkEnvironment, { signal, send: onMessage, onRequest: connect })
        : runInThread(thread, checkEnvironment, { signal, onMessage, connect, stopTimeoutMillis }));
    } catch (error) {
      if (!signal.aborted) throw error;
    } finally {
      await sending;
    }
  }
}
