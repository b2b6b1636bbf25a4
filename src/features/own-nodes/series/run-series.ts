import type { Millis } from "../../../raft/index.ts";
import { listCoverageAims, type SeriesCoverageAim } from "./aims.ts";
import {
  campaignWithShortLog,
  cutLeader,
  injectLinkFaults,
  provokeLogConflict,
  redeliverOldRequest,
} from "./network-faults.ts";
import { restartAll, restartLeaderInIsolation } from "./restarts.ts";
import type { SeriesStep } from "./series-step.ts";
import { nodeStartTimeoutMillis, SeriesContext } from "./series-context.ts";
import type { SeriesControl } from "./workload.ts";

export interface SeriesOptions {
  /** Decides which follower is cut off, how bad the network gets, and what the clients ask. */
  readonly seed: number;
  /**
   * How long the series takes after the first election. A short series leaves out its last steps, and a long one
   * repeats those before the restarts. By default each step is taken once.
   */
  readonly seconds?: number | undefined;
  /** If false, only the clients work. True by default. */
  readonly hasFaults?: boolean;
  /** Is called just before each step. */
  readonly onStep?: (step: SeriesStep) => void;
}

/** How a series has ended. It is plain data. */
export interface SeriesResult {
  readonly ending: "done" | "cancelled" | "noLeader" | "nodesEnded";
  /** Sentences about elections that did not come, and about steps that were left out. */
  readonly remarks: readonly string[];
  /** What the faults were meant to bring about, in their order. Missing if there were no faults. */
  readonly aims?: readonly SeriesCoverageAim[];
}

const calmSeconds = 10;

/** Some courses prescribe election timeouts of 5 to 10 seconds, and a vote may be split. */
const electionTimeout = { min: 10_000, max: 30_000 };

/** The first commits show how a program counts its entries. A fault before them would be misread. */
const warmUp = { writes: 8, max: 5000, withoutClients: 500 };

/** The scripts of the course's lab notice after 5 seconds that they lead, and write 5 seconds later. */
const scriptTimeout: Millis = 12_000;

/** Another round begins only if the time is enough for it and for the restarts, which take this share of one. */
const restartsShare = 0.7;

/**
 * Runs the standard series. Each of its steps is there to make one known bug show, and waits for its condition
 * in the messages. The network is whole afterwards, also if `signal` aborts. Call it when the nodes have started.
 */
export async function runSeries(
  control: SeriesControl,
  { seed, seconds, hasFaults = true, onStep = () => {} }: SeriesOptions,
  signal: AbortSignal,
): Promise<SeriesResult> {
  const stopping = new AbortController();
  const { min, max } = electionTimeout;
  const context = new SeriesContext(control, {
    seed,
    timeoutMillis: Math.min(max, Math.max(min, 3000 * (seconds ?? calmSeconds))),
    onStep,
    signal: AbortSignal.any([signal, stopping.signal]),
  });
  const stopListening = control.listen((event) => context.messages.take(event));
  const hadLeader = await awaitFirstLeader(context);
  if (hadLeader) {
    const clients = context.clients.run();
    await (hasFaults ? runFaults(context, seconds) : runCalm(context, seconds ?? calmSeconds));
    stopping.abort();
    await clients;
  }
  stopListening();
  const seen = {
    remarks: [...context.remarks],
    ...(hasFaults && { aims: listCoverageAims(context.reached) }),
  };
  if (signal.aborted) return { ending: "cancelled", ...seen };
  if (context.running.length === 0) return { ending: "nodesEnded", ...seen };
  return { ending: hadLeader ? "done" : "noLeader", ...seen };
}

async function awaitFirstLeader(context: SeriesContext): Promise<boolean> {
  const { control, clients } = context;
  if (context.isOver) return false;
  if (control.leader() === null) await context.begin({ kind: "awaitLeader" });
  const elected = new AbortController();
  const knocking = clients.knock(elected.signal);
  const hasBegun = await context.until(() => control.guesses().length > 0, nodeStartTimeoutMillis);
  if (!hasBegun && !context.isOver)
    context.remarks.add(
      `Raft Lab saw no message between the nodes within ${nodeStartTimeoutMillis / 1000} s.`,
    );
  const leader = hasBegun && (await context.awaitLeader(""));
  elected.abort();
  await knocking;
  if (leader === undefined) return false;
  // A fault would spoil the trial calls, which have a limit of their own.
  await context.until(() => control.isLearningClient !== true, Infinity);
  await context.begin({ kind: "calm", leader, hasClients: clients.canWrite });
  return true;
}

async function runCalm(context: SeriesContext, seconds: number): Promise<void> {
  const { clients, control } = context;
  const first = control.leader();
  const probe = async () => (await clients.confirm()) && clients.readBack();
  await Promise.all([probe(), context.until(() => false, 1000 * seconds)]);
  if (control.isScripted !== true || first === null) return;
  // The lab is about the election after the leader's end. Randomness must not decide whether it fits into the time.
  if (control.isUp(first) || !context.hasMajority) return;
  const next = await context.awaitLeader(` after ${context.nameOf(first)} had ended`, first);
  if (next !== undefined) await context.until(() => !control.isUp(next), scriptTimeout);
}

async function runFaults(context: SeriesContext, seconds: number | undefined): Promise<void> {
  const { control, clients } = context;
  const allowed: Millis = 1000 * (seconds ?? Infinity);
  const due = control.readTime() + allowed;
  const left = () => due - control.readTime();
  let rounds = 0;
  const mayBegin = () => {
    if (context.isOver) return false;
    // A slow later round must not cost the restarts.
    if (left() > 0 || rounds > 1) return true;
    context.remarks.add(`The ${seconds} s ran out before the last steps of the test with faults.`);
    return false;
  };
  // Randomness must not decide whether a script stores its first entry before the first fault.
  const hasWritten = () => control.members.some(({ id }) => context.messages.acceptedFrom(id) > 0);
  if (control.isScripted === true)
    await context.until(hasWritten, Math.min(scriptTimeout, allowed));
  for (let isLast = false; !isLast && !context.isOver;) {
    const [before, writes] = [left(), clients.confirmed + warmUp.writes];
    const calm = clients.canWrite ? warmUp.max : warmUp.withoutClients;
    await context.until(() => clients.confirmed >= writes, Math.min(calm, allowed / 4));
    rounds++;
    await runRound(context, mayBegin);
    isLast = seconds === undefined || left() <= (1 + restartsShare) * (before - left());
  }
  if (!mayBegin()) return;
  const hasSavedState = await restartLeaderInIsolation(context);
  await context.heal();
  if (!hasSavedState || !mayBegin()) return;
  await restartAll(context);
  if (seconds !== undefined) await context.until(() => false, left());
}

/** The first step is taken however little time there is. */
async function runRound(context: SeriesContext, mayBegin: () => boolean): Promise<void> {
  const oldLeader = context.isOver ? undefined : await cutLeader(context);
  if (oldLeader !== undefined && mayBegin()) await provokeLogConflict(context, oldLeader);
  await context.heal();
  for (const step of [campaignWithShortLog, redeliverOldRequest, injectLinkFaults]) {
    if (!mayBegin()) return;
    await step(context);
    await context.heal();
  }
}
