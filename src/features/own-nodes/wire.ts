import type { Assumption } from "../../rules/index.ts";
import type { MessageId } from "../../trace/index.ts";

/**
 * Connects the nodes of one protocol to the router. A wire knows how messages look and how they travel. It
 * decides nothing: it gives each message between two nodes to the router, and waits for its fate.
 *
 * A wire names a node by its index in `nodes`.
 */
export interface Wire {
  readonly nodes: readonly WireNode[];
  /** Missing if the protocol of the clients is unknown. Then nobody can submit or read. */
  readonly client?: WireClient;
  /** What to check if the nodes run and no message comes, in whole sentences. Never rejects. */
  readonly silenceAdvice: string | (() => Promise<string>);
  /** True if the student's script writes the entries. It may then end its node, which stands for a crash. */
  readonly isScripted?: boolean;
  /** Only if the nodes choose their own addresses: where this one listens, once it has said so. */
  addressOf?(node: number): string | undefined;
  /** Says what is wrong, if a node has printed a known error of the wire's library. */
  explain?(line: string): LibraryError | undefined;
  /** True if the wire reads the nodes' stdout itself. Otherwise its lines are node output. */
  readonly readsStdout?: boolean;
  /** The node's old process has ended, and a new one starts when this resolves. Never rejects. */
  prepareRestart?(node: number): Promise<void>;
  /** The process of the node was started, for the first time or again. */
  started(node: number, pipes: NodePipes): void;
  /** The process of the node has ended. The wire forgets its connections. */
  ended(node: number): void;
  /** Closes all ports and connections, after the processes have ended. Never rejects. */
  close(): Promise<void>;
}

export interface LibraryError {
  /** Whole sentences. */
  readonly text: string;
  /** Only if no node can run: the reason, as it stands after "because". */
  readonly prevents?: string;
  /** The node works all the same. */
  readonly isHarmless?: true;
}

export interface WireNode {
  /** The id by which the program knows the node, such as `n1` or `0002`. Users see it, too. */
  readonly id: string;
  /** Where the node listens, such as `127.0.0.1:8000`. Empty if it has no port. */
  readonly address: string;
  /** The value of `{port2}`, if the wire carries calls to that port. */
  readonly port2?: number;
  /** The addresses at which this node reaches each node, in the order of `nodes`. Its own is among them. */
  readonly reaches: readonly string[];
  /** Words that the wire's convention adds to the end of the command. */
  readonly words?: readonly string[];
  /** Variables that the wire adds to the node's environment, such as a proxy. */
  readonly environment?: Readonly<Record<string, string>>;
}

/** A bare number would be hard to read in a sentence. */
export function displayNameOfNodeId(id: string): string {
  return /^\d{1,2}$/.test(id) ? `node ${id}` : id;
}

/** The stdin and stdout of one process. */
export interface NodePipes {
  /** Writes to stdin. Returns false, and writes nothing, if the process has ended or has stopped reading. */
  write(text: string): boolean;
  /** Calls `listener` for each line of stdout. Only for a wire that has `readsStdout`. */
  onLine(listener: (line: string) => void): void;
}

/** The router, as a wire sees it. */
export interface WireRouter {
  /**
   * Takes a message from one node to another. The router calls exactly one of `deliver` and `lose`, perhaps
   * before `pass` returns. A message to everybody is passed once for each receiver.
   */
  pass(message: WireMessage): MessageId;
  /**
   * Tells the user what the wire could not carry or read, such as garbage or an unknown receiver. `node` is
   * the sender, if there is one. Each `topic` is told once for a node, so a wire may call this for each case.
   */
  warn(node: number | null, topic: string, sentence: string): void;
  /** Adds a line to the output of a node, such as a line on stdout that is no message. */
  print(node: number, line: string): void;
}

/** The topic of the warning about a node that sends in a protocol which the wire cannot carry. */
export const otherProtocolTopic = "other protocol";

/** The topic of the warning about a node that sends a request of Raft to itself. */
export const selfCallTopic = "self call";

/** The topic of the warning about a node whose handler of this call has failed. */
export function handlerFailureTopic(call: string): string {
  return `failure of ${call}`;
}

export interface WireMessage {
  readonly from: number;
  readonly to: number;
  /** The program's own type, method or path. */
  readonly name: string;
  /** The fields, as plain data like that of JSON. Nobody changes them afterwards. */
  readonly values: unknown;
  /** The size on the wire. It counts towards the limits. */
  readonly bytes: number;
  /** What `pass` returned for the request, if this is a reply and the wire knows its request. */
  readonly replyTo?: MessageId;
  /**
   * Hands the message to its receiver. Returns false if that is impossible now; it then counts as lost. The
   * reply is passed only after this has returned.
   */
  deliver(id: MessageId): boolean | void;
  /** The message will not arrive. A wire with calls lets the caller's call fail. */
  lose(): void;
  /** True if a call waits for this message. On a cut link, `lose` then comes late, so that the call hangs. */
  readonly isOfCall?: boolean;
  /**
   * Hands a request that was delivered to its receiver once more, as the message `id`. A wire with calls keeps
   * the reply to itself. Missing if that is impossible, as in a stream.
   */
  readonly repeat?: ((id: MessageId) => boolean) | undefined;
}

/** The largest message that is carried. A wire stops reading a larger one, and warns. */
export const messageBytesLimit = 4 * 1024 * 1024;

/** Asks one node, as a client of the program would. Its messages do not go through the router. */
export interface WireClient {
  /** The operations that the protocol has. */
  readonly operations: readonly OperationName[];
  /** Asks once and follows no redirect. Returns `unknown` as soon as `signal` aborts. Never rejects. */
  perform(node: number, operation: ClientOperation, signal: AbortSignal): Promise<ClientOutcome>;
  /** Only for a wire on which each program has its own calls. */
  readonly learning?: ClientApiDiscovery;
}

/** Finds out by trial calls how a client asks, and what the replies mean. No checker sees these calls. */
export interface ClientApiDiscovery {
  /** True until it is known which operations there are. `perform` waits for that. */
  readonly isPending: boolean;
  /** Undefined while there is nothing to tell. */
  readonly summary: ClientApiSummary | undefined;
  /** Whether a call that we have only guessed may be why this node dies or prints an error now. */
  mayHaveHarmed(node: number): boolean;
  /** Call it once, when the nodes start. Never rejects. */
  run(view: DiscoveryClusterView, signal: AbortSignal): Promise<void>;
}

/** What the messages between the nodes have shown so far. */
export interface DiscoveryClusterView {
  leader(): number | undefined;
  /** Whether messages of this name are taken for Raft's own. */
  isRaftCall(name: string): boolean;
}

/** What we have found out about the calls of a client. It is plain data. */
export interface ClientApiSummary {
  /** The calls that were learned from the responses, in one sentence. */
  readonly learned?: string | undefined;
  /** What was not found or not understood, in whole sentences. */
  readonly problem?: string | undefined;
  /** One real reply that was not understood, on one line. */
  readonly example?: string | undefined;
  /** The lines to put into `raft-nodes.jsonc`, beginning with `"client": {`. */
  readonly lines?: readonly string[] | undefined;
}

/** `cas` is a write that has `from`. */
export type OperationName = ClientOperation["kind"] | "cas";

/** Keys and values are texts. A wire whose protocol has other types converts them, in both directions. */
export type ClientOperation =
  /** With `from`, the write happens only if the key has that value. */
  | { readonly kind: "write"; readonly key: string; readonly value: string; readonly from?: string }
  | { readonly kind: "read"; readonly key: string };

export type ClientOutcome =
  /**
   * The operation has happened. A read has its `value`, which is null if the key has none. With `guess`, the
   * reply may mean less, such as "accepted".
   */
  | { readonly kind: "ok"; readonly value?: string | null; readonly guess?: Assumption }
  /** The operation has certainly not happened. `leader` is the node that the client should ask instead. */
  | { readonly kind: "refused"; readonly leader?: number; readonly reply?: string }
  /** A write with `from` has not happened, because the key had another value. */
  | { readonly kind: "differs" }
  /** The operation may have happened, or may still happen. */
  | { readonly kind: "unknown"; readonly reply?: string };

/** A wire cannot open, or the nodes cannot start. The message tells the user why, and what to do. */
export class StartFailure extends Error {
  /** The message without the node's output. */
  readonly text: string;
  /** The last lines that the failed node has printed. */
  readonly lastLines: readonly string[];

  constructor(
    text: string,
    options: ErrorOptions & { readonly lastLines?: readonly string[] } = {},
  ) {
    const { lastLines = [] } = options;
    const output = lastLines.map((line) => `\n  ${line}`).join("");
    super(output === "" ? text : `${text} Its last lines:${output}`, options);
    this.text = text;
    this.lastLines = lastLines;
  }
}
