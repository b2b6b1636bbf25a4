import type { Action, Member } from "../../cluster/index.ts";
import type { NodeId } from "../../raft/index.ts";
import type { OwnNodesProgress } from "../../rules/index.ts";
import type { ClientsSummary } from "../../rules/linearizability/index.ts";
import type { Coverage } from "../message-checks/index.ts";
import type { ActionOutcome, RunControl, RunSource } from "../../run/index.ts";
import type { MessageId, TraceEvent } from "../../trace/index.ts";
import type { MessageGuess } from "./message-reading/index.ts";
import type { ClientApiSummary, ClientOperation, ClientOutcome, OperationName } from "./wire.ts";

/**
 * A run of a student's own nodes. `feed` starts the processes, and ends them when its signal aborts. It
 * rejects with a `StartFailure` if they cannot start.
 */
export interface OwnNodesSource extends RunSource<OwnNodesResult> {
  /** In the order of the wire's nodes. `feed` names them again if the nodes choose their own addresses. */
  readonly members: readonly Member[];
  readonly control: OwnNodesControl;
}

export interface OwnNodesControl extends RunControl {
  readonly members: readonly Member[];
  /** What clients can ask. Empty if their protocol is unknown. It may shrink while `isLearningClient`. */
  readonly operations: readonly OperationName[];
  /** True until the trial calls, which begin with the first leader, have shown how a client asks. */
  readonly isLearningClient?: boolean;
  /** True if the student's program writes the entries, and no client can. */
  readonly isScripted?: boolean;
  /** True if no message can come, such as from plain sockets. Waiting is then of no use. */
  readonly cannotStart?: boolean;
  /** The running node that has led the newest term, as its messages show. */
  leader(): NodeId | null;
  isUp(node: NodeId): boolean;
  /** What the names of the messages so far are taken to mean. */
  guesses(): readonly MessageGuess[];
  /** Whether a node was seen to lack its term or its log after a restart. No rule is checked from there on. */
  hasForgotten(): boolean;
  /** Gives `listener` each event from now on, until the result is called. */
  listen(listener: (event: TraceEvent) => void): () => void;
  /**
   * Keeps a request that was just delivered. The result delivers it again, and returns whether it has arrived.
   * Undefined if the request cannot be repeated.
   */
  keep(id: MessageId): (() => boolean) | undefined;
  /** Does what `act` does, and returns the outcome. Never rejects. */
  perform(action: Action): Promise<ActionOutcome>;
  /**
   * Asks a node as a client, and follows its redirects. The request and the response are checked with the run.
   * The outcome is `unknown` if `signal` aborts first. Never rejects.
   */
  ask(node: NodeId, operation: ClientOperation, signal: AbortSignal): Promise<ClientOutcome>;
}

/** Something that the user should know at once. It is plain data. */
export interface OwnNodesWarning {
  /**
   * `exited`: a node has ended by itself. `silent`: the nodes run, but send no message. `forgetful`: a node
   * has restarted without its term. `limit`: something was too large or too much. `wire`: the wire could
   * not carry or read something. `traceback`: a node has printed an error with its stack, and lives on.
   */
  readonly kind: "exited" | "silent" | "forgetful" | "limit" | "wire" | "traceback";
  readonly node: NodeId | null;
  /** Whole sentences. */
  readonly text: string;
  /** The last lines of the node's output, if they may explain it. */
  readonly lastLines: readonly string[];
  /** The node has ended with an error, so a finding is about the same end. */
  readonly hasDied?: true;
  /** The student's script has ended its node on purpose. */
  readonly isPlanned?: true;
}

export interface OwnNodesOptions {
  /** The title of the run, such as the name of the project's folder. */
  readonly name: string;
  /** Decides which messages a link fault loses, and how long it delays them. */
  readonly seed: number;
  readonly onWarning?: (warning: OwnNodesWarning) => void;
  /** Gets the path of the run's folder, when the nodes have written their first file. */
  readonly onFolder?: (folder: string) => void;
}

/** What the nodes wrote. It is plain data. */
export interface SavedNodeFiles {
  /** The path of the run's folder from the project; null if nothing could be kept. */
  readonly folder: string | null;
  readonly files: number;
  /** Sentences about what was not kept. */
  readonly problems: readonly string[];
}

/** What is known when the nodes have ended. The findings and diagnoses are in the run. It is plain data. */
export interface OwnNodesResult {
  /** How many messages the nodes have sent to each other. */
  readonly messages: number;
  readonly warnings: readonly OwnNodesWarning[];
  /** Sentences about what could not be read or checked. */
  readonly missing: readonly string[];
  /** Those of `missing` that only say that no leader or no entry was seen. */
  readonly idle: readonly string[];
  /** The longest time without a leader while a majority could talk, if it was long. */
  readonly leaderlessSeconds?: number | undefined;
  readonly guesses: readonly MessageGuess[];
  readonly clients: ClientsSummary;
  /** Missing if the wire's own protocol says how a client asks, and every reply was understood. */
  readonly clientReading?: ClientApiSummary | undefined;
  readonly coverage: Coverage;
  readonly progress: OwnNodesProgress;
  /** The nodes that have never sent a message. */
  readonly silent: readonly NodeId[];
  /** Why no message could come, in whole sentences. `isOfProgram` is false if the limit is Raft Lab's. */
  readonly obstacle?: { readonly text: string; readonly isOfProgram: boolean } | undefined;
  /** Whether a leader has confirmed writes, and has then kept sending heartbeats with an empty log. */
  readonly hasUnsentWrites: boolean;
  /** Whether each reply that confirmed a write may only mean "accepted". */
  readonly hasOnlyGuessedWrites: boolean;
  /** Quotes the first error with which a node has answered a call of Raft. */
  readonly handlerFailure?: string | undefined;
  /** Names the first request of Raft that a node has sent to itself. */
  readonly selfCall?: string | undefined;
  /** Whether a node has restarted without its term. */
  readonly hasLostTerm: boolean;
  /** Missing if the nodes wrote no file that is kept. */
  readonly kept?: SavedNodeFiles | undefined;
  /** How many files of an earlier run were left out of the nodes' copies. */
  readonly oldFiles?: number | undefined;
}
