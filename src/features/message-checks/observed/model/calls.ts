import type { Entry, LogIndex } from "../../../../raft/index.ts";
import type { Call, ClusterFact, Request } from "./facts.ts";

/** A call with a request of this kind. */
export type CallOf<K extends Request["kind"]> = Call & {
  readonly request: Extract<Request, { readonly kind: K }>;
};

/** The call in the fact; undefined if the fact or the request is of another kind. */
export function callInFact<K extends Request["kind"]>(
  fact: ClusterFact,
  happened: "called" | "arrived" | "answered" | "returned",
  kind: K,
): CallOf<K> | undefined {
  if (fact.kind !== happened || !("call" in fact)) return undefined;
  return isOf(fact.call, kind) ? fact.call : undefined;
}

function isOf<K extends Request["kind"]>(call: Call, kind: K): call is CallOf<K> {
  return call.request.kind === kind;
}

/** A call of AppendEntries whose entries and position in the log are known. */
export type IndexedAppend = CallOf<"AppendEntries"> & {
  readonly request: { readonly prevLogIndex: LogIndex; readonly entries: readonly Entry[] };
};

/** Like `callInFact` for AppendEntries, but also undefined if the request's position in the log is not known. */
export function indexedAppendIn(
  fact: ClusterFact,
  happened: "called" | "arrived" | "answered" | "returned",
): IndexedAppend | undefined {
  const call = callInFact(fact, happened, "AppendEntries");
  return call !== undefined && isIndexedAppend(call) ? call : undefined;
}

/** The requests of this kind to which the reply of the call says yes, or may say yes. */
export function requestsGrantedBy<K extends Request["kind"]>(
  call: Call,
  kind: K,
): readonly CallOf<K>[] {
  const calls = call.reply?.mayGrant ?? (call.reply?.isGranted === true ? [call] : []);
  return calls.filter((each) => isOf(each, kind));
}

/** The requests whose entries the node may have accepted, if the fact is its reply. */
export function acceptedAppendsIn(fact: ClusterFact): readonly IndexedAppend[] {
  return fact.kind === "answered"
    ? requestsGrantedBy(fact.call, "AppendEntries").filter(isIndexedAppend)
    : [];
}

export function isIndexedAppend(call: Call): call is IndexedAppend {
  const { request } = call;
  return (
    request.kind === "AppendEntries" &&
    request.prevLogIndex !== undefined &&
    request.entries !== undefined
  );
}

export function isHeartbeat({ request }: Call): boolean {
  return request.kind === "AppendEntries" && !mayCarryEntries(request);
}

/** Whether the request has entries, or may have some that we cannot read. */
export function mayCarryEntries(request: Request): boolean {
  return (
    request.unreadField !== undefined || ("entries" in request && request.entries?.length !== 0)
  );
}

/** The fact's call, if its request may carry entries that we cannot read. */
export function callWithUnreadEntriesIn(fact: ClusterFact): Call | undefined {
  return "call" in fact && fact.call.request.unreadField !== undefined ? fact.call : undefined;
}
