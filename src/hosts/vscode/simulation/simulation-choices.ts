import { l10n } from "vscode";
import { presets, speedRange, type PresetName } from "../../../cluster/index.ts";
import { paperOnly, rules, type RuleId } from "../../../raft/index.ts";
import { weatherOf, type SimulatorOptions } from "../../../sources/simulator/index.ts";
import type { SimulationArgument } from "../ui/arguments.ts";
import { askText, pickOne, pickSome } from "../ui/ask.ts";
import { isTiming, timingNames } from "../ui/manifest.ts";
import { nodesText } from "../ui/nodes-text.ts";
import { crashesText, sizes } from "../ui/size-choices.ts";
import { experiments } from "./experiments.ts";

/** The options of a simulation, and its speed. */
export interface SimulationChoice {
  readonly options: SimulatorOptions;
  readonly speed: number;
}

/** The greatest seed. */
const mostSeed = 2 ** 32 - 1;
/** An unreliable network loses this share of the messages. */
const loss = 0.1;

/**
 * Takes the given options, and the usual ones for the rest. If the size is not given, asks the user for it,
 * and for more options if they want. Answers undefined if the user cancels, and a text if a given option is
 * wrong.
 */
export async function chosenSimulation(
  given: SimulationArgument,
): Promise<SimulationChoice | string | undefined> {
  const wrong = problemIn(given);
  if (wrong !== undefined) return wrong;
  const { size } = given;
  if (size !== null) return choiceOf({ ...given, size });
  const answer = await askSize();
  if (answer === undefined) return undefined;
  if (!answer.wantsMore) return choiceOf({ ...given, size: answer.size });
  const more = await askMore();
  return more && choiceOf({ ...given, ...more, size: answer.size });
}

function problemIn({ size, seed, speed, timing, without }: SimulationArgument): string | undefined {
  if (size !== null && !sizes.includes(size)) return l10n.t("A cluster has 1 to 9 nodes.");
  if (seed !== null && !isSeed(seed)) {
    return l10n.t("A seed is a whole number from 0 to {0}.", mostSeed);
  }
  const { slowest, fastest } = speedRange;
  if (speed !== null && !(speed >= slowest && speed <= fastest)) {
    return l10n.t("The speed must be between {0} and {1}.", slowest, fastest);
  }
  if (timing !== null && !isTiming(timing)) {
    return l10n.t("The timing must be one of these: {0}.", timingNames.join(", "));
  }
  const unknown = without.find((id) => !isRule(id));
  return unknown === undefined ? undefined : l10n.t("There is no rule {0}.", unknown);
}

function choiceOf(given: SimulationArgument & { readonly size: number }): SimulationChoice {
  const { size, seed, speed, timing, isUnreliable, without } = given;
  const name: PresetName = isTiming(timing) ? timing : "watch";
  const preset = presets[name];
  const weather = weatherOf(preset);
  return {
    options: {
      seed: seed ?? drawnSeed(),
      size,
      timing: preset.timing,
      extensions: paperOnly,
      weather: isUnreliable ? { ...weather, loss } : weather,
      ignoring: without.filter(isRule),
    },
    speed: speed ?? 1,
  };
}

interface SizeItem {
  readonly label: string;
  readonly description: string;
  readonly size: number;
  readonly wantsMore: boolean;
}

function askSize(): Promise<SizeItem | undefined> {
  const items = sizes.map((size): SizeItem => {
    return { label: nodesText(size), description: crashesText(size), size, wantsMore: false };
  });
  const more: SizeItem = {
    label: l10n.t("5 nodes, with more options…"),
    description: l10n.t("choose the seed, the network, and rules to leave out"),
    size: 5,
    wantsMore: true,
  };
  return pickOne({
    title: l10n.t("Start Simulation"),
    placeholder: l10n.t("How many nodes?"),
    items: [...items, more],
    active: items.find(({ size }) => size === 5),
  });
}

/** Asks for the seed first, because users who want to repeat a run need it most. */
async function askMore(): Promise<
  Pick<SimulationArgument, "isUnreliable" | "seed" | "without"> | undefined
> {
  const title = l10n.t("Start Simulation");
  const seed = await askText({
    title,
    prompt: l10n.t("The same seed and the same actions give the same run."),
    placeholder: l10n.t("A whole number"),
    value: String(drawnSeed()),
    judge: (text) => ({ isAcceptable: isSeed(numberIn(text)), message: undefined }),
    button: null,
  });
  if (seed === undefined) return undefined;
  const networks = [
    {
      label: l10n.t("Reliable"),
      description: l10n.t("every message arrives"),
      isUnreliable: false,
    },
    {
      label: l10n.t("Unreliable"),
      description: l10n.t("one message in ten is lost"),
      isUnreliable: true,
    },
  ];
  const placeholder = l10n.t("How reliable is the network?");
  const network = await pickOne({ title, placeholder, items: networks, active: networks[0] });
  if (network === undefined) return undefined;
  const all = experiments();
  const left = await pickSome({
    title,
    placeholder: l10n.t(
      "Select any rules that the nodes should ignore, or press Enter to keep them all.",
    ),
    items: rules.map(({ id, section }) => ({ label: all[id].name, description: section, id })),
  });
  if (left === undefined) return undefined;
  const without = left.map(({ id }) => id);
  return { seed: numberIn(seed.text), isUnreliable: network.isUnreliable, without };
}

/** A seed for a new run. It is short, so that a user can type it again. */
export function drawnSeed(): number {
  return Math.floor(Math.random() * 1000);
}

function numberIn(text: string): number {
  return /^\d+$/.test(text.trim()) ? Number(text) : Number.NaN;
}

function isSeed(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 0 && value <= mostSeed;
}

export function isRule(id: string): id is RuleId {
  return rules.some((rule) => rule.id === id);
}
