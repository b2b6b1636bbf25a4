import type { Millis, NodeId } from "../../../raft/index.ts";
import type { Finding } from "../../../rules/index.ts";
import type { MessageId, NodeHappening, TraceEvent } from "../../../trace/index.ts";

/** A message from one node to another, as the router has seen it. A node is named by its index. */
export interface RoutedMessage {
  readonly id: MessageId;
  readonly from: number;
  readonly to: number;
  /** The program's own type, method or path. */
  readonly name: string;
  readonly values: unknown;
  /** The id of the request, if this is a reply and the wire knows its request. */
  readonly replyTo?: MessageId | undefined;
  /** When the router means to deliver the message; null if it is lost already. */
  readonly arrival: Millis | null;
}

/** The run for which messages are read. */
export interface MessageReaderContext {
  /** The ids of the nodes in the trace. Findings call the nodes by them, too. */
  readonly nodes: readonly NodeId[];
  /** The time of the run. */
  now(): Millis;
  /** Gives a happening its number and its time, and adds it to the trace. */
  record(node: NodeId, happening: NodeHappening): TraceEvent;
  found(finding: Finding): void;
}
