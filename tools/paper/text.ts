import type { Millis } from "../../src/raft/index.ts";
import { maxTrialMillis } from "./trial.ts";

/** `287 ms`, `40.8 s`. An infinite time becomes `over 100 s`, because a trial ends then. */
export function timeText(millis: Millis): string {
  if (!Number.isFinite(millis)) return `over ${maxTrialMillis / 1000} s`;
  if (millis >= 10_000) return `${(millis / 1000).toFixed(1)} s`;
  return `${thousands(millis)} ms`;
}

export function percentText(part: number): string {
  return `${Math.round(part * 100)}%`;
}

/** A number without decimals, grouped as in the paper: `10,000`. */
export function thousands(value: number): string {
  return Math.round(value).toLocaleString("en-US");
}
