import type { Millis } from "../../../raft/index.ts";
import { messageBytesLimit } from "../wire.ts";

export interface RouterLimits {
  /** A larger message is lost. */
  readonly messageBytes: number;
  /** How many messages can be delayed at a time, and how large they can be together. Further ones are lost. */
  readonly flights: number;
  readonly flightBytes: number;
  /** How much may wait to be read. Further messages arrive as usual, but are not read. */
  readonly unread: number;
  readonly unreadBytes: number;
  /** If no node has sent a message after this time, the user is told. Some wait 10 s before an election. */
  readonly silenceMillis: Millis;
  /** The same for nodes whose code shows a protocol that no wire carries. The run then ends. */
  readonly otherProtocolMillis: Millis;
  /** How long a user's submit or read waits for the node's response. */
  readonly responseTimeoutMillis: Millis;
}

export const routerLimits: RouterLimits = {
  messageBytes: messageBytesLimit,
  flights: 10_000,
  flightBytes: 64 * 2 ** 20,
  unread: 50_000,
  unreadBytes: 64 * 2 ** 20,
  silenceMillis: 15_000,
  otherProtocolMillis: 5000,
  responseTimeoutMillis: 5000,
};

export function formatMegabytes(bytes: number): string {
  return `${bytes / 2 ** 20} MB`;
}
