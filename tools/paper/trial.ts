import {
  invariant,
  leaderOf,
  logOf,
  type Millis,
  type NodeId,
  type Persistent,
  type Timing,
} from "../../src/raft/index.ts";
import {
  fairWeather,
  RandomGenerator,
  Simulator,
  type MessageDelayRule,
  type TimeRange,
  type Weather,
} from "../../src/sources/simulator/index.ts";

/** An election timeout is drawn from [min, max). */
export type Timeouts = Timing["electionTimeoutMillis"];

/** Conditions that the paper does not tell, or does not vary. */
export interface Conditions {
  /** How long a message is under way, in milliseconds. */
  readonly delay: TimeRange;
  /** How long a write to the disk takes, in milliseconds. */
  readonly write: TimeRange;
  /** With logs of different lengths, two of the four remaining servers cannot become leader. */
  readonly logs: "different" | "same";
}

/** A trial ends after this time at the latest. */
export const maxTrialMillis = 100_000;

/**
 * The simulator counts time in whole units of any length. Here a unit is a microsecond, because in
 * whole milliseconds all timeouts from 150 to 151 ms would be the same.
 */
const unitsPerMilli = 1000;

const crashing = "n1";
const others: readonly NodeId[] = ["n2", "n3", "n4", "n5"];

const atOnce: Weather = {
  ...fairWeather,
  delay: { min: 0, max: 0 },
  disk: { min: 0, max: 0 },
};

/**
 * The first leader gets no replies to its heartbeats, so it does not bring the other logs up to
 * date.
 */
const unanswered: MessageDelayRule = {
  kinds: ["AppendEntriesReply"],
  from: others,
  to: [crashing],
  probability: 1,
  more: { min: Number.MAX_SAFE_INTEGER / 2, max: Number.MAX_SAFE_INTEGER / 2 },
};

/**
 * One trial of §9.3: crashes the leader of five servers, and returns for how many milliseconds the
 * others have no leader. Null if they find none within `maxTrialMillis`.
 *
 * The time ends when all remaining servers have heard from the new leader (dissertation, §9.4).
 */
export function timeWithoutLeader(
  seed: number,
  timeouts: Timeouts,
  { delay, write, logs }: Conditions,
): Millis | null {
  // For all lines of the figure the heartbeat interval is half of the shortest timeout.
  const heartbeatMillis = inUnits(timeouts.min / 2);
  const timing: Timing = { electionTimeoutMillis: rangeInUnits(timeouts), heartbeatMillis };
  const simulator = clusterWithLeader(seed, timing, logs);

  // The next heartbeats leave together, so that the timers of the other servers start together. The
  // leader crashes at a random moment between these heartbeats and the ones that would follow.
  simulator.weather = { ...fairWeather, delay: rangeInUnits(delay), disk: rangeInUnits(write) };
  const crash =
    simulator.now + heartbeatMillis + new RandomGenerator(seed ^ 0xc4a54).below(heartbeatMillis);
  simulator.runUntil(crash);
  invariant(leads(simulator, crashing), "who crashes has led until then");
  simulator.act("crash", { kind: "crash", node: crashing });

  simulator.runUntil(crash + inUnits(maxTrialMillis), () => isLedAnew(simulator));
  return isLedAnew(simulator) ? (simulator.now - crash) / unitsPerMilli : null;
}

/**
 * A cluster that `crashing` leads. Its first timeout is so short that no other server stands for
 * election.
 */
function clusterWithLeader(seed: number, timing: Timing, logs: Conditions["logs"]): Simulator {
  const simulator = new Simulator({
    seed,
    size: 1 + others.length,
    timing,
    timings: new Map([[crashing, { ...timing, electionTimeoutMillis: { min: 1, max: 1 } }]]),
    weather: atOnce,
    saved: savedLogs(logs),
  });
  simulator.slowness = [unanswered];
  simulator.runUntil(1);
  invariant(leads(simulator, crashing), "who stands first, and has the longest log, is elected");
  return simulator;
}

function leads(simulator: Simulator, id: NodeId): boolean {
  return simulator.stateOf(id)?.role.kind === "leader";
}

/** Whether all remaining servers follow the same new leader. */
function isLedAnew(simulator: Simulator): boolean {
  const [first, ...rest] = others.map((id) => {
    const state = simulator.stateOf(id);
    return state === undefined ? null : leaderOf(state);
  });
  return first !== null && first !== crashing && rest.every((leader) => leader === first);
}

/**
 * The logs on the servers' disks, with entries of one term. All have different lengths, unless
 * `logs` is `same`.
 */
function savedLogs(logs: Conditions["logs"]): ReadonlyMap<NodeId, Persistent> {
  const all = [crashing, ...others];
  return new Map(
    all.map((id, position) => {
      const length = logs === "same" ? 1 : all.length - position;
      const entries = Array.from({ length }, () => ({ kind: "noOp", term: 1 }) as const);
      return [id, { currentTerm: 1, votedFor: null, log: logOf(entries) }];
    }),
  );
}

function inUnits(millis: Millis): number {
  return Math.round(millis * unitsPerMilli);
}

function rangeInUnits({ min, max }: TimeRange): TimeRange {
  return { min: inUnits(min), max: inUnits(max) };
}
