import { l10n } from "vscode";
import { speedRange } from "../../../cluster/index.ts";
import type { SpeedSet } from "../ui/api.ts";
import { speedArgument } from "../ui/arguments.ts";
import { refuse, type Refused } from "../ui/notifications.ts";
import type { Parts } from "./parts.ts";
import { pickSpeed } from "../ui/speed-choice.ts";

const usualSpeeds: readonly number[] = [0.01, 0.02, 0.05, 0.1, 0.25, 1];

/** True if the panel plays a run on which nobody can act: a scenario, a saved run or a recorded test. */
export function isPlayed({ guest, guide }: Parts["panel"]): boolean {
  return guest !== undefined && guest.control === undefined && guide === undefined;
}

/** Sets the speed at which the panel plays a scenario or a saved run. */
export async function setPlaybackSpeed(
  raw: unknown,
  { panel }: Parts,
): Promise<SpeedSet | Refused | undefined> {
  const { session } = panel;
  if (session === undefined) return undefined;
  const speed = speedArgument(raw) ?? (await pickSpeed(usualSpeeds, session.speed))?.speed;
  if (speed === undefined || speed === null) return undefined;
  const { slowest, fastest } = speedRange;
  const isInRange = speed >= slowest && speed <= fastest;
  if (!isInRange) return refuse(l10n.t("The speed must be between {0} and {1}.", slowest, fastest));
  session.setSpeed(speed);
  panel.refresh();
  return { speed };
}
