import type { LogIndex, Millis } from "../../../../raft/index.ts";

/** A fault that the program's own stacks show. Its `node` counts from 0, and is undefined if they do not show it. */
export type ProgramFault =
  | Hang
  | EndlessLoop
  | Panic
  | Exit
  | Race
  | RpcTypeMismatch
  | UnexportedFields
  | RpcWaitFault;

/** A line of the observed program. `name` is its function. */
export interface ProgramLine {
  readonly name: string;
  readonly file: string;
  readonly line: number;
}

export interface Hang {
  readonly kind: "hang";
  readonly node: number | undefined;
  readonly blockage: HangCause;
  /** False if the wait has lasted only a few seconds, and might have ended. */
  readonly isCertain: boolean;
}

/** In virtual time, a goroutine has run for seconds without a sleep, a lock or a channel. */
export interface EndlessLoop {
  readonly kind: "endlessLoop";
  readonly node: number | undefined;
  /** The head of its loop; if the source shows none, the line at which it was stopped. */
  readonly at: ProgramLine;
}

/** Why a node does not go on. `waiter` waits for the lock, which was `taken` at that line. */
export type HangCause =
  | {
      readonly kind: "held";
      readonly holder: ProgramLine;
      /** True if only some paths through the holder's code reach its line with the lock. */
      readonly isGuess: boolean;
      readonly taken: ProgramLine;
      readonly wait: GoroutineWait;
      readonly waiter: ProgramLine;
      readonly service?: BlockedService;
    }
  /** The waiter's own goroutine holds the lock. `call` leads from the function that took it to the waiter. */
  | {
      readonly kind: "twice";
      readonly taken: ProgramLine;
      readonly call: ProgramLine | undefined;
      readonly waiter: ProgramLine;
    }
  /** We have found no goroutine that holds the lock. */
  | {
      readonly kind: "abandoned";
      readonly waiter: ProgramLine;
      readonly leaks: readonly LockLeak[];
    }
  /** The lock has been held since it was `taken`, and no goroutine is on its way to release it. */
  | {
      readonly kind: "left";
      readonly taken: ProgramLine;
      /** All paths from that line that keep the lock. The function has taken one of them. */
      readonly leaks: readonly LockLeak[];
      readonly heldFor: Millis;
      readonly waiter: ProgramLine;
    }
  /** The service will read applyCh only after `call` has returned, and that call waits for the sender. */
  | { readonly kind: "unread"; readonly sender: ProgramLine; readonly call: ProgramLine }
  /** The goroutine of the service that reads applyCh waits for something else. */
  | { readonly kind: "stopped"; readonly holder: ProgramLine; readonly wait: GoroutineWait }
  /** A call of the tester waits, but not for a lock. */
  | { readonly kind: "alone"; readonly holder: ProgramLine; readonly wait: GoroutineWait };

/** Why the service on top of Raft does not read applyCh, while one of its calls waits for Raft's lock. */
export interface BlockedService {
  /** Where the goroutine that reads applyCh waits. */
  readonly reader: ProgramLine;
  /** The call, made with the lock that the reader waits for. Missing if the reader has made the call. */
  readonly caller?: ProgramLine;
}

export type GoroutineWait =
  /** `name` is the channel or the other lock. */
  | { readonly kind: "send" | "receive" | "lock"; readonly name: string }
  /** `work`: it runs, or waits for the CPU. */
  | { readonly kind: "select" | "reply" | "goroutines" | "signal" | "sleep" | "work" | "panic" };

/**
 * When the test failed, a loop of the node was waiting for goroutines that make calls. This is a fault only if the
 * node has fallen silent, too.
 */
export interface RpcWaitFault {
  readonly kind: "callWait";
  readonly node: number;
  readonly at: ProgramLine;
  readonly wait: GoroutineWait;
}

/** A path through a function that takes the lock and does not release it. */
export interface LockLeak {
  readonly taken: ProgramLine;
  readonly left: ProgramLine;
  readonly by: "return" | "continue";
}

export interface Panic {
  readonly kind: "panic";
  readonly node: number | undefined;
  readonly message: string;
  readonly at: ProgramLine;
  /** The calls that lead to `at` through short helpers, the innermost first. The last is the likeliest cause. */
  readonly callers: readonly ProgramLine[];
  /** The last entry in the node's snapshot; 0 if it has none. */
  readonly snapshot: LogIndex;
  /** Whether it has read its log at a negative position, after snapshots have shortened the logs. */
  readonly isBeforeLog: boolean;
  /** The entry at that position, if we can tell. */
  readonly missed: LogIndex | undefined;
  /** The length of its log as a list, if it has read beyond the end. */
  readonly length?: number;
  /** Says which request the goroutine was handling, with its fields. */
  readonly request?: string;
  /** A mistake in the source that does harm when a node restarts from a snapshot. */
  readonly restartFlaw?: RestartFlaw;
}

/** Fields that lose their values at a restart: the line `at` should save them, or it overwrites them. */
export interface RestartFlaw {
  readonly kind: "unsaved" | "overwritten";
  readonly fields: readonly string[];
  readonly at: ProgramLine;
}

/** The student's code has ended the program on purpose. */
interface Exit {
  readonly kind: "exit";
  readonly node?: number | undefined;
  /** Undefined if we have not found it in the output. */
  readonly message: string | undefined;
  readonly at: ProgramLine;
  /** The calls that lead to `at`, the innermost first. */
  readonly callers?: readonly ProgramLine[];
  /** A sentence about the request whose handler has ended the program. */
  readonly request?: string | undefined;
}

/** The network has ended the program, because a call has passed a value of the wrong type. */
export interface RpcTypeMismatch {
  readonly kind: "misfit";
  /** The types of the arguments; undefined if the reply is to blame, because it is no pointer. */
  readonly types: { readonly passed: string; readonly taken: string } | undefined;
  /** The call; undefined unless only one fits. */
  readonly at: ProgramLine | undefined;
}

/** A struct that is sent or saved has fields in lower case, which Go leaves out. */
export interface UnexportedFields {
  readonly kind: "hiddenFields";
  readonly type: string;
  /** Their declarations. Here `name` is the field. */
  readonly fields: readonly ProgramLine[];
  /** Whether the program has panicked, because the struct has no other fields. */
  readonly hasPanicked: boolean;
}

interface Race {
  readonly kind: "race";
  readonly accesses: readonly [RacingAccess, RacingAccess];
}

export interface RacingAccess {
  readonly at: ProgramLine;
  readonly isWrite: boolean;
  /** True if the source shows that the goroutine holds no lock there. */
  readonly lacksLock: boolean;
}
