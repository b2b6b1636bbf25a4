import type { LogIndex, NodeId, Role, Term } from "../raft/index.ts";

/** What a line of another program's log says about a node. A term is null if the line shows none. */
export type LoggedFact =
  | { readonly kind: "term"; readonly term: Term }
  | { readonly kind: "role"; readonly role: Role["kind"]; readonly term: Term | null }
  /** The node may have lost its role, and no line says what it is now. */
  | { readonly kind: "roleUnknown" }
  | { readonly kind: "vote"; readonly candidate: NodeId; readonly term: Term | null }
  | { readonly kind: "logEnd"; readonly index: LogIndex; readonly term: Term | null }
  | { readonly kind: "commitIndex" | "lastApplied"; readonly index: LogIndex }
  /** `runs`: the node had stopped and runs again, but no line shows its start. */
  | { readonly kind: "starts" | "stops" | "runs" };

/**
 * What the lines of a played log have said about a node so far. Each value is the last one that a line gave,
 * or null if none did. The node's term is unknown while it is 0, and so is its vote while it is null.
 */
export interface LoggedNode {
  /** We do not have the node's own log. Only other nodes' lines tell of it. */
  readonly isHearsay: boolean;
  readonly hasRole: boolean;
  readonly logEnd: { readonly index: LogIndex; readonly term: Term | null } | null;
  readonly commitIndex: LogIndex | null;
  readonly lastApplied: LogIndex | null;
}

/** A node of which no line has said anything yet. */
export function emptyLoggedNode(isHearsay: boolean): LoggedNode {
  return { isHearsay, hasRole: false, logEnd: null, commitIndex: null, lastApplied: null };
}
