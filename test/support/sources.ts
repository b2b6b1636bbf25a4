import {
  stoppedSource,
  type SourceInfo,
  type VerdictPicture,
} from "../../src/views/panel/index.ts";

// The sources of runs, as the panel knows them.

export { stoppedSource };

export const liveSource: SourceInfo = { ...stoppedSource, state: "running" };

export const pausedSource: SourceInfo = { ...stoppedSource, state: "paused" };

/** A run that is over, and on which nobody could act. */
export const watchedSource: SourceInfo = { ...stoppedSource, about: null, hasControl: false };

export function guidedSource(seed: number): SourceInfo {
  return { ...watchedSource, about: { kind: "simulation", recipe: { seed } }, isGuided: true };
}

export function recordedSource(test: string, verdict: VerdictPicture): SourceInfo {
  const state = verdict.outcome === null ? "running" : "ended";
  return { ...watchedSource, about: { kind: "recording", test }, state, isObserved: true, verdict };
}

export function playedLogsSource(name: string): SourceInfo {
  const file = { name, date: null, problem: null };
  return { ...watchedSource, about: { kind: "logs", name }, isObserved: true, file };
}
