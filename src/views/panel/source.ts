import type { Millis } from "../../raft/index.ts";

/** What the panel shows. */
export type Source =
  /** A cluster that runs. */
  | { readonly kind: "live"; readonly paused: boolean; readonly simulation?: SimulationPicture }
  /** A cluster that has stopped. The user can still travel through its past. */
  | { readonly kind: "stopped"; readonly simulation?: SimulationPicture }
  /** A simulated cluster, for the guided tour. */
  | { readonly kind: "simulated"; readonly seed: number }
  /** A simulated cluster that is controlled by a scenario. */
  | {
      readonly kind: "scenario";
      readonly title: string;
      /** What the user can learn from the scenario, as a sentence. */
      readonly shows: string;
      /** The rules of the paper that its nodes ignore. */
      readonly without: readonly Why[];
      /** The number of all events, if only some of them are kept; else null. */
      readonly total: number | null;
    }
  | RecordingPicture
  | SavedRunPicture;

/**
 * A student's program, recorded while its tests ran. The user can only watch it. Values that were not
 * recorded, such as its timers, are unknown.
 */
export interface RecordingPicture {
  readonly kind: "recording";
  /** The name of the test that runs, or that ran last. */
  readonly test: string;
  /** Null while the test runs. `unfinished`: the test was stopped, or ended without a verdict. */
  readonly outcome: "passed" | "failed" | "unfinished" | null;
  /** Why the test failed, in the tester's words. */
  readonly complaint?: string;
}

/** A run that was saved to a file. */
export interface SavedRunPicture {
  readonly kind: "run";
  /** The name of the file. */
  readonly name: string;
  /** The kind of run that was saved; null if the file does not say so. */
  readonly of: RunOf | null;
  /** When the run took place, in milliseconds since 1970; null if the file does not say so. */
  readonly date: Millis | null;
  /** The rules of the paper that its nodes ignore. */
  readonly without: readonly Why[];
  /** Why the rest of the file could not be read, as a whole sentence; null if the file is complete. */
  readonly problem: string | null;
}

export type RunOf =
  | { readonly kind: "live" }
  | { readonly kind: "simulation"; readonly seed: number | null }
  | { readonly kind: "scenario"; readonly title: string }
  | { readonly kind: "recording"; readonly test: string }
  /** A run that was read from the logs of another program. */
  | { readonly kind: "logs" };

/** Whether the user can only watch the run, because it is over or a recording. */
export function isOnlyWatched({ kind }: Source): boolean {
  return kind === "scenario" || kind === "run" || kind === "recording";
}

/** Whether the run still goes on. */
export function isGoingOn(source: Source): boolean {
  return source.kind === "live" || (source.kind === "recording" && source.outcome === null);
}

/** Whether the nodes run a recorded program, so that we know only the recorded events. */
export function isObserved(source: Source): boolean {
  if (source.kind !== "run") return source.kind === "recording";
  return source.of?.kind === "recording" || source.of?.kind === "logs";
}

/** How a simulated cluster began. The user can act on this cluster. */
export interface SimulationPicture {
  /** The same seed and the same actions give the same run. */
  readonly seed: number;
  /** The rules of the paper that its nodes ignore. */
  readonly without: readonly Why[];
}

/** A sentence, and the section of the paper that says so. The section may be empty. */
export interface Why {
  readonly text: string;
  readonly section: string;
}

/** How long a lost message stays visible at the place where it was lost. */
export const lostShownMillis = 700;

/** A student's program sends much faster than ours. Its lost messages would soon cover the others. */
export function lostShownIn(source: Source): Millis {
  return isObserved(source) ? lostShownMillis / 10 : lostShownMillis;
}
