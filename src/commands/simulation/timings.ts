import type { PresetName } from "../../cluster/index.ts";

const timings: Readonly<Record<PresetName, true>> = { watch: true, raftos: true, paper: true };

/** Every value of the setting `raftLab.timing`. */
export const timingNames: readonly string[] = Object.keys(timings);

export function isTiming(value: unknown): value is PresetName {
  return typeof value === "string" && timingNames.includes(value);
}
