import { presets, speedRange, type PresetName } from "../../cluster/index.ts";
import { paperOnly, rules, type RuleId } from "../../raft/index.ts";
import { weatherForPreset, type SimulatorOptions } from "../../sources/simulator/index.ts";
import { clusterSizes, pickSize, type SizeItem } from "../host/sizes.ts";
import type { SimulationArgument } from "../host/arguments.ts";
import type { Host } from "../host/host.ts";
import { omittedRuleExperiments } from "./experiments.ts";
import { isTiming, timingNames } from "./timings.ts";

/** The options of a simulation, and its speed. */
export interface SimulationChoice {
  readonly options: SimulatorOptions;
  readonly speed: number;
}

/** The greatest seed. */
export const maxSeed = 2 ** 32 - 1;
/** An unreliable network loses this share of the messages. */
const loss = 0.1;

/**
 * Takes the given options, and the defaults for the rest. If the size is not given, asks the user for it,
 * and for more options if they want. Returns undefined if the user cancels, and a text if a given option is
 * wrong.
 */
export async function resolveSimulationOptions(
  given: SimulationArgument,
  host: Host,
): Promise<SimulationChoice | string | undefined> {
  const wrong = problemIn(given);
  if (wrong !== undefined) return wrong;
  const { size } = given;
  if (size !== null) return choiceOf({ ...given, size });
  const answer = await askSize(host);
  if (answer === undefined) return undefined;
  if (!answer.wantsMore) return choiceOf({ ...given, size: answer.size });
  const more = await askMore(host);
  return more && choiceOf({ ...given, ...more, size: answer.size });
}

function problemIn({ size, seed, speed, timing, without }: SimulationArgument): string | undefined {
  if (size !== null && !clusterSizes.includes(size)) return "A cluster has 1 to 9 nodes.";
  if (seed !== null && !isSeed(seed)) {
    return `A seed is a whole number from 0 to ${maxSeed}.`;
  }
  const { slowest, fastest } = speedRange;
  if (speed !== null && !(speed >= slowest && speed <= fastest)) {
    return `The speed must be between ${slowest} and ${fastest}.`;
  }
  if (timing !== null && !isTiming(timing)) {
    return `The timing must be one of these: ${timingNames.join(", ")}.`;
  }
  const unknown = without.find((id) => !isRule(id));
  return unknown === undefined ? undefined : `There is no rule ${unknown}.`;
}

function choiceOf(given: SimulationArgument & { readonly size: number }): SimulationChoice {
  const { size, seed, speed, timing, isUnreliable, without } = given;
  const name: PresetName = isTiming(timing) ? timing : "watch";
  const preset = presets[name];
  const weather = weatherForPreset(preset);
  return {
    options: {
      seed: seed ?? newRandomSeed(),
      size,
      timing: preset.timing,
      extensions: paperOnly,
      weather: isUnreliable ? { ...weather, loss } : weather,
      ignoring: without.filter(isRule),
    },
    speed: speed ?? 1,
  };
}

/** The argument that gives these options. */
export function toSimulationArgument(options: SimulatorOptions): SimulationArgument {
  const { size, seed, weather, ignoring = [] } = options;
  const timing = timingNames
    .filter(isTiming)
    .find((name) => presets[name].timing === options.timing);
  const isUnreliable = weather.loss > 0;
  return { size, seed, speed: null, timing: timing ?? null, isUnreliable, without: ignoring };
}

async function askSize(
  host: Host,
): Promise<{ readonly size: number; readonly wantsMore: boolean } | undefined> {
  const more: SizeItem = {
    label: "5 nodes, with more options…",
    description: "choose the seed, the network, and rules to leave out",
    size: 5,
  };
  const texts = { title: "Start Simulation", placeholder: "How many nodes?" };
  const chosen = await pickSize({ ...texts, preferred: 5, extras: [more] }, host);
  return chosen && { size: chosen.size, wantsMore: chosen === more };
}

/** Asks for the seed first, because users who want to repeat a run need it most. */
async function askMore(
  host: Host,
): Promise<Pick<SimulationArgument, "isUnreliable" | "seed" | "without"> | undefined> {
  const title = "Start Simulation";
  const seed = await host.askText({
    title,
    prompt: "The same seed and the same actions reproduce the run.",
    placeholder: "A whole number",
    value: String(newRandomSeed()),
    validate: (text) => ({ isAcceptable: isSeed(numberIn(text)), message: undefined }),
    button: null,
  });
  if (seed === undefined) return undefined;
  const networks = [
    { label: "Reliable", description: "every message arrives", isUnreliable: false },
    { label: "Unreliable", description: "one message in ten is lost", isUnreliable: true },
  ];
  const placeholder = "How reliable is the network?";
  const network = await host.pickOne({ title, placeholder, items: networks, active: networks[0] });
  if (network === undefined) return undefined;
  const all = omittedRuleExperiments();
  const left = await host.pickSome({
    title,
    placeholder: "Select any rules that the nodes should ignore, or press Enter to keep them all.",
    items: rules.map(({ id, section }) => ({ label: all[id].name, description: section, id })),
  });
  if (left === undefined) return undefined;
  const without = left.map(({ id }) => id);
  return { seed: numberIn(seed.text), isUnreliable: network.isUnreliable, without };
}

/** A seed for a new run. It is short, so that a user can type it again. */
export function newRandomSeed(): number {
  return Math.floor(Math.random() * 1000);
}

function numberIn(text: string): number {
  return /^\d+$/.test(text.trim()) ? Number(text) : Number.NaN;
}

function isSeed(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0 && value <= maxSeed;
}

export function isRule(id: string): id is RuleId {
  return rules.some((rule) => rule.id === id);
}
