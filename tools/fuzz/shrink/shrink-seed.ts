import { paperOnly, type RuleId } from "../../../src/raft/index.ts";
import type { Finding } from "../../../src/rules/index.ts";
import type { TraceEvent } from "../../../src/trace/index.ts";
import { randomFuzzConfig, type FaultProfile } from "../fuzz-config.ts";
import { runSeed } from "../run-seed.ts";
import { ScheduleShrinker, type Progress } from "./schedule-shrinker.ts";
import { FindingWatcher } from "./finding-watcher.ts";
import { extractStimuli } from "./extract-stimuli.ts";
import type { WorldSettings } from "./schedule.ts";
import { writeScenario, type WrittenScenario } from "./write-scenario.ts";

/** The failure that is to be shortened to a scenario. */
export interface FailingSeed {
  readonly seed: number;
  readonly profile: FaultProfile;
  /** The rules that all nodes ignore. */
  readonly ignoring: readonly RuleId[];
  /** The check that must find something; null for the first one that does. */
  readonly check: string | null;
}

/** Functions that `shrinkSeed` calls while it works. */
export interface ShrinkOptions {
  /** A further condition that the text of the scenario must meet. */
  readonly isFit?: (text: string) => boolean;
  readonly onProgress?: (progress: Progress) => void;
}

export type ShrinkResult =
  | (WrittenScenario & {
      readonly kind: "scenario";
      readonly nodes: number;
      /** How many events the seed needed to reach the finding. */
      readonly events: number;
    })
  /** No check finds anything. `failures` are the other problems of the run. */
  | { readonly kind: "unbroken"; readonly failures: readonly string[] }
  /**
   * The finding does not appear if the run is played by hand, or only with settings that no
   * scenario can express.
   */
  | { readonly kind: "unplayable"; readonly finding: Finding };

/**
 * Runs a seed until a check finds something. Then shortens the run to a scenario with the same
 * finding.
 */
export function shrinkSeed(
  failing: FailingSeed,
  { isFit = () => true, onProgress = () => {} }: ShrinkOptions = {},
): ShrinkResult {
  const { seed, profile } = failing;
  const { trace, finding, failures } = traceOf(failing);
  if (finding === null) return { kind: "unbroken", failures };
  const stimuli = extractStimuli(trace);
  const origin = `Cut down from seed ${seed}${profile === "mixed" ? "" : ` of the profile ${profile}`}.`;
  for (const world of worldsOf(failing)) {
    const schedule = new ScheduleShrinker({ world, stimuli }, finding, onProgress).cut();
    const written = schedule && writeScenario(schedule, finding, origin, isFit);
    if (schedule === null || written === null) continue;
    return { kind: "scenario", ...written, nodes: schedule.world.size, events: trace.length };
  }
  return { kind: "unplayable", finding };
}

/**
 * A bug may make nodes send messages for ever, so the run ends here. Without a bug no seed has
 * nearly as many events.
 */
const maxEvents = 200_000;

interface Traced {
  /** The events up to the finding. */
  readonly trace: readonly TraceEvent[];
  readonly finding: Finding | null;
  readonly failures: readonly string[];
}

function traceOf({ seed, profile, ignoring, check }: FailingSeed): Traced {
  const trace: TraceEvent[] = [];
  const watcher = new FindingWatcher(check);
  const isEnough = (): boolean => watcher.found !== null || trace.length >= maxEvents;
  const take = (event: TraceEvent): void => {
    trace.push(event);
    watcher.take(event);
    // Only an exception can end a run early.
    if (isEnough()) throw new Error("this is enough");
  };
  try {
    const { failures } = runSeed(seed, take, { profile, ignoring });
    return { trace, finding: null, failures };
  } catch (error) {
    if (!isEnough()) throw error;
    return { trace, finding: watcher.found, failures: ["it has no end"] };
  }
}

/**
 * The worlds to try, in this order. Played by hand, nodes draw other election timeouts than in the
 * seed. If one node has to wait for a long timeout, time passes for all others, too. So the first
 * world has only the shortest timeout.
 */
function worldsOf({ seed, profile, ignoring }: FailingSeed): readonly WorldSettings[] {
  const { weather: _, extensions = paperOnly, ...drawn } = randomFuzzConfig(seed, profile).options;
  const world = { ...drawn, extensions, ignoring };
  const { min } = world.timing.electionTimeoutMillis;
  const timing = { ...world.timing, electionTimeoutMillis: { min, max: min } };
  return [{ ...world, timing }, world];
}
