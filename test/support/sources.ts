import { stoppedSource, type Source, type VerdictPicture } from "../../src/views/panel/index.ts";

// The sources of runs, as the panel knows them.

export { stoppedSource };

export const liveSource: Source = { ...stoppedSource, state: "running" };

export const pausedSource: Source = { ...stoppedSource, state: "paused" };

/** A run that is over, and on which nobody could act. */
export const watchedSource: Source = { ...stoppedSource, about: null, hasControl: false };

export function guidedSource(seed: number): Source {
  return { ...watchedSource, about: { kind: "simulation", recipe: { seed } }, isGuided: true };
}

export function recordedSource(test: string, verdict: VerdictPicture): Source {
  const state = verdict.outcome === null ? "running" : "ended";
  return { ...watchedSource, about: { kind: "recording", test }, state, isObserved: true, verdict };
}

export function playedLogsSource(name: string): Source {
  const file = { name, date: null, problem: null };
  return { ...watchedSource, about: { kind: "logs", name }, isObserved: true, file };
}
