import type { LogIndex, Millis, Term } from "../../../raft/index.ts";

/** What the clients of a service on top of Raft have asked in one test. Times count from the test's beginning. */
export interface ServiceHistory {
  /** In the order of their calls. */
  readonly requests: readonly ServiceRequest[];
  /** When the test failed. What comes later is only its shutdown. */
  readonly end: Millis;
  /** False if the recording has no call of `Start`. Then we cannot tell that an attempt became no entry. */
  readonly hasStarts: boolean;
}

/** One call of a clerk, such as a Put, with all its attempts. */
export interface ServiceRequest {
  /** Counted from 1; 0 if the test or another server makes the call without a clerk. */
  readonly clerk: number;
  readonly method: string;
  readonly values: readonly string[];
  readonly time: Millis;
  /** Orders all calls and responses, also within one microsecond. */
  readonly order: number;
  /** Go's number of the goroutine that has made the call; 0 if it is not known. */
  readonly goroutine: number;
  readonly attempts: RequestAttempt[];
  /** How many more attempts it had. A clerk may try thousands of times. */
  omitted: number;
  response?: {
    readonly time: Millis;
    readonly order: number;
    readonly values: readonly string[];
    readonly exit: ReturnLocation;
  };
}

/** The line at which a function has returned. */
export interface ReturnLocation {
  readonly file: string;
  readonly line: number;
  /** Only in virtual time: the number of the last statement that had begun. */
  readonly statement: number | undefined;
}

/** One call of a server for a request. */
export interface RequestAttempt {
  readonly id: number;
  /** Counted from 1. */
  number: number;
  readonly group: ServiceGroup;
  readonly node: number;
  readonly time: Millis;
  /** The fields that were sent. */
  readonly fields: () => string;
  /** The life of the node in which its handler has begun; undefined if the call has not arrived. */
  life?: ServerLife;
  goroutine?: number;
  readonly entries: ProposedEntry[];
  /** Another goroutine has called `Start` meanwhile, perhaps for this attempt. */
  mayHaveEntry?: true;
  /** The handler has returned. */
  reply?: { readonly time: Millis; readonly fields: string };
  /** The first function that has returned for this attempt: `Submit`, or else the handler. */
  exit?: ReturnLocation;
  /** The caller has got the reply, or has learnt that none will come. */
  returned?: { readonly time: Millis; readonly isOk: boolean };
  /** Its last event in the trace, as a number of events. The trace has only one group. */
  seq?: number;
}

/** A leader's `Start` has accepted a command. */
export interface ProposedEntry {
  readonly index: LogIndex;
  readonly term: Term;
  /** As a service gets it from `applyCh`, but without its maps and slices. */
  readonly command: string;
  readonly request: ServiceRequest | undefined;
  /** True if the attempt's own goroutine has called `Start`, and false if only the key and the value fit. */
  readonly isSure: boolean;
}

export interface ServiceGroup {
  /** Empty unless the lab is sharded. */
  readonly name: string;
  readonly proposed: Map<LogIndex, ProposedEntry[]>;
  /** The command that was applied first at each index. */
  readonly committed: Map<LogIndex, string>;
  /** The last indexes of the snapshots that its services have made. */
  readonly snapshots: Set<LogIndex>;
  /** When a node has moved to a newer term, or has changed its role. */
  readonly turns: ServerRoleChange[];
}

export interface ServerRoleChange {
  readonly node: number;
  readonly time: Millis;
  readonly term: Term;
  readonly isLeader: boolean;
}

/** A node from its start to its crash. */
export interface ServerLife {
  readonly since: Millis;
  until?: Millis;
  /** When its service got each entry from `applyCh`. */
  readonly applied: Map<LogIndex, Millis>;
  /** The snapshots that have replaced its service's state, at its start or from a leader. */
  readonly loads: { readonly time: Millis; readonly index: LogIndex }[];
}
