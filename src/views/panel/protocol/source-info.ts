import type { Millis, NodeId, Timing } from "../../../raft/index.ts";
import type { Diagnosis, OwnNodesSummary } from "../../../rules/index.ts";
import { lostShownMillis, type LogSummary, type RunOrigin } from "../../../trace/index.ts";
import type { CitedSentence } from "../../wording/index.ts";
import { hostSupports, type HostLimits } from "./commands.ts";
import { traitsOf } from "./run-traits.ts";

/** What the panel knows about the source of its run. `traitsOf` tells what follows from its kind. */
export interface SourceInfo extends HostLimits {
  /** Null if a saved run does not say so. */
  readonly about: RunOrigin | null;
  /** The user can still travel through the past of a run that has ended. */
  readonly state: "running" | "paused" | "ended";
  /** The cluster runs only until the user's step ends. */
  readonly isStepping?: true;
  /** The cluster follows the plan of a future, which may be paused. */
  readonly isPlayingFuture?: true;
  /** The user's entries that wait for a leader now. `first` is the oldest one, as a user types it. */
  readonly waitingEntries?: { readonly first: string; readonly count: number };
  /** Whether the user acts on the nodes, as long as the run goes on. */
  readonly hasControl: boolean;
  /** Whether the guided tour plays the run. */
  readonly isGuided: boolean;
  /** Whether the nodes run another program, so that we know only the recorded events and no timers. */
  readonly isObserved: boolean;
  /** The rules of the paper that the nodes ignore. */
  readonly without: readonly CitedSentence[];
  /** What the user should try, to see what goes wrong when they are ignored. */
  readonly advice?: string;
  readonly file?: FilePicture;
  readonly lesson?: LessonPicture;
  /** The user's own cluster, if it still runs behind this lesson or the tour. `id` is that of its run. */
  readonly hiddenCluster?: { readonly id: number; readonly isPaused: boolean };
  /** The run to which a simulation or an earlier run leads back: the user's own cluster, or else the one from which it has branched. */
  readonly wayBack?: {
    readonly id: number;
    readonly label: string;
    readonly isOwnCluster: boolean;
  };
  readonly verdict?: VerdictPicture;
  /** In a recording of a sharded lab, the group that is shown. */
  readonly group?: string;
  /** One for each failed test of a recording. */
  readonly diagnoses?: readonly Diagnosis[];
  /** How to take the result of a seed, in whole sentences. */
  readonly remarks?: readonly string[];
  /** How the messages of a student's own nodes are read. */
  readonly guesses?: readonly GuessedMessageKind[];
  /** What could not be read or checked, in whole sentences. */
  readonly missing?: readonly string[];
  /** The result of an ended run, what was exercised and what was not checked. It takes the place of `missing`. */
  readonly summary?: OwnNodesSummary;
  /** The summary and the gaps of a played log. */
  readonly logSummary?: LogSummary;
  /** The logs whose lines `goToCode` opens. A saved run has none. */
  readonly logFiles?: readonly string[];
  /** What went wrong with a student's own nodes, oldest first. */
  readonly warnings?: readonly WarningPicture[];
  /** The names of the nodes' files that the user has changed. */
  readonly edited?: readonly string[];
  /** Only while a debugger runs the seed of this run. */
  readonly debugging?: DebuggingPicture;
}

/** The last stop of the debugger. */
export interface DebuggingPicture {
  /** Counts the stops. The page selects the node at each new one, and then leaves the choice to the user. */
  readonly stop: number;
  /** Null in the tester's code. */
  readonly node: NodeId | null;
  /** Why the debugger's run is no longer this run, in whole sentences; null while it is. */
  readonly departure: string | null;
}

/** `name` is the program's own name of a message, and `kind` the message of the paper that we take it for. */
export interface GuessedMessageKind {
  readonly name: string;
  readonly kind: string;
  /** True if the user has said so, and we have not guessed. */
  readonly isCorrected: boolean;
}

export interface WarningPicture {
  readonly text: string;
  /** The last lines of the node's output, if they may explain it. */
  readonly lastLines: readonly string[];
}

/** The file from which a run was read. */
export interface FilePicture {
  readonly name: string;
  /** When the run took place, in milliseconds since 1970; null if the file does not say so. */
  readonly date: Millis | null;
  /** Why the rest of the file could not be read, as a whole sentence; null if the file is complete. */
  readonly problem: string | null;
  /** From this time on, today's nodes would act differently than the recorded ones. Missing if they never would. */
  readonly differsFrom?: Millis;
}

export interface LessonPicture {
  /** What the user can learn from the run, as a sentence. */
  readonly shows: string;
  /** The number of all events, if only some of them are kept; else null. */
  readonly total: number | null;
  readonly isByHand?: true;
}

/** The result of a recorded test. */
export interface VerdictPicture {
  /** Null while the test runs. `unfinished`: the test was stopped, or ended without a verdict. */
  readonly outcome: "passed" | "failed" | "unfinished" | null;
  /** Why the test failed, in the tester's words. */
  readonly complaint?: string;
}

/** For pictures on paper: a cluster of ours that has stopped. */
export const stoppedSource: SourceInfo = {
  about: { kind: "live" },
  state: "ended",
  hasControl: true,
  isGuided: false,
  isObserved: false,
  without: [],
};

/** Whether the user can act on the nodes now. */
export function isLive(source: SourceInfo): boolean {
  return source.hasControl && isRunInProgress(source);
}

/** Whether the run is shown in place of the user's own cluster, and has the way back to it. */
export function hidesOwnCluster({ wayBack }: SourceInfo): boolean {
  return wayBack?.isOwnCluster === true;
}

/** Whether the user plays the run like a film. The guided tour has its own way through its run. */
export function isWatchOnly({ hasControl, isGuided }: SourceInfo): boolean {
  return !hasControl && !isGuided;
}

/**
 * Whether the run opens with Details; undefined if the user's preference decides. The tour in the paper's words
 * explains the details, and the user needs them to debug another program.
 */
export function opensWithDetails({
  lesson,
  isGuided,
  hasControl,
  isObserved,
}: SourceInfo): boolean | undefined {
  if ((isGuided && !hasControl) || isObserved) return true;
  return lesson === undefined ? undefined : false;
}

/** Whether a script decides what happens next. The timers of the nodes mean nothing then. */
export function isScriptDriven({ lesson }: SourceInfo): boolean {
  return lesson?.isByHand === true;
}

/** The seed of a test that ran in virtual time; undefined for all other runs. */
export function virtualSeedOf(about: RunOrigin | null): string | undefined {
  return about?.kind === "recording" ? about.seed : undefined;
}

/** Whether the panel offers `debugMoment`, for a `diagnosis`, a `message` or a `seq`. */
export function canBeDebugged(source: SourceInfo): boolean {
  const isEndedSeed = traitsOf(source).isDebuggable && !isRunInProgress(source);
  return isEndedSeed && hostSupports(source, "debugMoment");
}

/** Whether the run has a diagnosis. */
export function hasDiagnosis({ diagnoses = [] }: SourceInfo): boolean {
  return diagnoses.length > 0;
}

/** Whether the user looks for a bug in their program, and reads its prints and its variables together. */
export function isDebuggingLayout(source: SourceInfo): boolean {
  return hasDiagnosis(source) || traitsOf(source).isDebuggable;
}

/** Whether the run still goes on. */
export function isRunInProgress({ state }: SourceInfo): boolean {
  return state !== "ended";
}

/**
 * Lost messages must not cover the others. A student's program sends much faster than ours. A scenario plays
 * so slowly that the time between two heartbeats takes a second.
 */
export function lostMessageFadeMillis(source: SourceInfo, { heartbeatMillis }: Timing): Millis {
  if (source.lesson !== undefined) return Math.min(lostShownMillis, heartbeatMillis);
  return source.isObserved ? lostShownMillis / 10 : lostShownMillis;
}
