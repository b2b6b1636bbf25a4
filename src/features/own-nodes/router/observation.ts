import type { Millis } from "../../../raft/index.ts";
import type { ActionId, ClusterHappening, DropReason, MessageId } from "../../../trace/index.ts";
import type { RoutedMessage } from "../message-reading/index.ts";
import type { ClientOperation, ClientOutcome } from "../wire.ts";
import type { ObservedProcessDeath } from "./death-finding.ts";

/** Something that the router has seen or done. It becomes events later. A node is named by its index. */
export type RouterObservation =
  | {
      readonly kind: "started";
      readonly node: number;
      readonly action: ActionId | null;
    }
  | {
      readonly kind: "ended";
      readonly node: number;
      readonly action: ActionId | null;
      readonly death?: ObservedProcessDeath | undefined;
    }
  | { readonly kind: "printed"; readonly node: number; readonly line: string }
  | { readonly kind: "sent"; readonly message: RoutedMessage }
  | { readonly kind: "arrived"; readonly id: MessageId }
  | {
      readonly kind: "lost";
      readonly id: MessageId;
      readonly reason: DropReason;
      readonly action?: ActionId;
    }
  | {
      readonly kind: "delayed";
      readonly id: MessageId;
      readonly arrival: Millis;
      readonly action: ActionId;
    }
  /** A user has changed the links, or an action was refused. */
  | { readonly kind: "acted"; readonly happening: ClusterHappening }
  | { readonly kind: "asked"; readonly question: ObservedClientRequest }
  /** With `isFollowed`, the client now asks the leader that the outcome names. */
  | {
      readonly kind: "told";
      readonly question: ObservedClientRequest;
      readonly outcome: ClientOutcome;
      readonly isFollowed: boolean;
    }
  /** Messages are left out from here on, because too many wait to be read. */
  | { readonly kind: "overflowed" };

/** A client asks one node once. The requests after a redirect have the same `action`. */
export interface ObservedClientRequest {
  readonly node: number;
  readonly action: ActionId;
  readonly operation: ClientOperation;
}
