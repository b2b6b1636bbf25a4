import { paperTiming, type Timing } from "../raft/index.ts";

/** The speed of a cluster that somebody watches, live or simulated. */
export interface Preset {
  readonly timing: Timing;
  /**
   * How long a node keeps a message back when it arrives. So a message that is still drawn on its way has
   * truly not been received. Null if messages are not kept back.
   */
  readonly delayMillis: { readonly min: number; readonly max: number } | null;
}

export type PresetName = "watch" | "raftos" | "paper";

export const presets: Readonly<Record<PresetName, Preset>> = {
  /**
   * Slow enough to follow with the eye. Votes are split when two nodes stand for election within the time
   * that a message takes. So the timeouts are drawn from a range that is ten times as long as this time
   * (§9.3). Then 95 of 100 clusters have their first leader within six seconds, and after a crash the next
   * one within eight (`npm run bench -- elections`).
   */
  watch: {
    timing: { electionTimeoutMillis: { min: 1000, max: 4500 }, heartbeatMillis: 500 },
    delayMillis: { min: 250, max: 450 },
  },
  /**
   * Like raftos with heartbeat_interval 0.3, step_down_missed_heartbeats 5 and election_interval_spread 3.
   */
  raftos: {
    timing: { electionTimeoutMillis: { min: 1500, max: 4500 }, heartbeatMillis: 300 },
    delayMillis: null,
  },
  paper: { timing: paperTiming, delayMillis: null },
};
