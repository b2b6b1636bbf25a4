import { speedRange } from "../../cluster/index.ts";
import type { Refused, SpeedSet } from "../host/command-results.ts";
import { speedArgument } from "../host/arguments.ts";
import type { CommandContext } from "../lab/command.ts";
import type { Panel } from "../lab/panel.ts";
import { pickSpeed } from "./speed-choice.ts";

const presetSpeeds: readonly number[] = [0.01, 0.02, 0.05, 0.1, 0.25, 1];

/** True if the panel plays a run on which nobody can act: a scenario, a saved run or a recorded test. */
export function showsPlaybackOnlyRun({ otherRun, guide }: Panel): boolean {
  return otherRun !== undefined && otherRun.control === undefined && guide === undefined;
}

/** Sets the speed at which the panel plays a scenario or a saved run. */
export async function setPlaybackSpeed(
  raw: unknown,
  { host, panel }: CommandContext,
): Promise<SpeedSet | Refused | undefined> {
  const { session } = panel;
  if (session === undefined) return undefined;
  const speed =
    speedArgument(raw) ?? (await pickSpeed(presetSpeeds, session.speed, [], host))?.speed;
  if (speed === undefined || speed === null) return undefined;
  const { slowest, fastest } = speedRange;
  const isInRange = speed >= slowest && speed <= fastest;
  if (!isInRange) {
    return host.refuse(`The speed must be between ${slowest} and ${fastest}.`);
  }
  session.setSpeed(speed);
  panel.refresh();
  return { speed };
}
