/** What the adapter and its client say to each other: the Debug Adapter Protocol (DAP), with two additions. */
import type { RunnableSeed, Seed } from "../request/seed.ts";
import type { DebugLocation } from "./debug-location.ts";

/** What is debugged. It is plain data, so it can be the task of a thread. The request `launch` adds nothing. */
export interface DebugLaunch {
  /** The folder of the package that holds the tests, such as …/src/raft. */
  readonly folder: string;
  /** The path of the program `go`. */
  readonly go: string;
  /** The path of the program `dlv`, from `findDelve`. */
  readonly delve: string;
  readonly seed: RunnableSeed & Partial<Pick<Seed, "identity" | "isRace">>;
  /** In a sharded lab, the group that the panel shows; the first one by default. */
  readonly group?: string | undefined;
  /** Environment variables for the test, in addition to those of this process. */
  readonly environment?: Readonly<Record<string, string>> | undefined;
  /** The first stop. No breakpoint counts on the way there. */
  readonly location: DebugLocation;
  /** What `digestOfLab` returned when the run was recorded. Without it, only later edits are noticed. */
  readonly digest?: string | undefined;
}

/** One session. `startDebugAdapter(launch, send)` makes it, and passes each message for the client to `send`. */
export interface DebugAdapter {
  /** Takes a message of the client. What is no request is ignored. */
  take(message: unknown): void;
  /** Ends all processes, and removes the temporary folder. The request `disconnect` does so, too. */
  close(): Promise<void>;
}

export type DapMessage = { readonly seq: number } & (DapResponse | DapEvent);

export interface DapResponse {
  readonly type: "response";
  readonly request_seq: number;
  readonly command: string;
  readonly success: boolean;
  /** Says why it has failed. */
  readonly message?: string;
  readonly body?: unknown;
}

export interface DapEvent {
  readonly type: "event";
  readonly event: string;
  readonly body?: unknown;
}

/**
 * The request for Go to the Last Write. It is answered after the event `stopped`, at the statement that has
 * changed the value last, before that statement runs. If it fails, its message says why, and nothing has moved.
 */
export const lastWriteRequest = "raftLab/lastWrite";

export interface LastWriteArguments {
  /** Such as `rf.votedFor`, `nextIndex[1]` or `rf.log[i].Term`, or the `evaluateName` of a variable. */
  readonly expression: string;
  /** The frame whose node and variables are meant; by default, the one that has stopped. */
  readonly frameId?: number;
}

/** The body of the event `terminated`, if the test has run to its end. */
export interface TerminatedEventBody {
  /** The fingerprint of the run. */
  readonly schedule: string;
}

/** This event comes before each event `stopped`, and again if a value is set. Its body is a `DebugStop`. */
export const debugStopEvent = "raftLab/stop";

export interface DebugStop {
  /** The statement that is about to run. The events with a smaller `statement` have happened. */
  readonly statement: number;
  /** Counted from 0; null if the goroutine works for no node of the group that the panel shows. */
  readonly node: number | null;
  /** Null while this is the run that was recorded. The Debug Console says so, too. */
  readonly difference: SeedDivergenceReason | null;
}

/** `otherGo`: the seed was made with another Go, system or patch. `otherRun`: the first stop was not found. */
export type SeedDivergenceReason = "valueSet" | "codeEdited" | "otherGo" | "otherRun";
