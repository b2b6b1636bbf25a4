import type { LogIndex } from "../../../../raft/index.ts";
import { isHeartbeat, mayCarryEntries } from "../model/calls.ts";
import type { ObservedCluster } from "../model/observed-cluster.ts";
import { exchangesOf, type ExchangeOf } from "../model/recent-calls.ts";

type Append = ExchangeOf<"AppendEntries">;

/** A request that the follower has refused because of its log. `index` is its prevLogIndex. */
export type RefusedAppend = Append & { readonly index: LogIndex };

/** Some followers accept every heartbeat, so only a request with entries shows that the logs match. */
export function hasAcceptedEntries({ call }: Append): boolean {
  return call.reply?.isGranted === true && mayCarryEntries(call.request);
}

/**
 * The last unbroken series of refusals that the leader has heard, among its requests to one follower. Some
 * programs refuse every heartbeat. With those, a series counts only if it has a request with entries.
 */
export function refusalsIn(
  appends: readonly Append[],
  { past }: ObservedCluster,
): readonly RefusedAppend[] {
  const all = appends.flatMap((each) => {
    const { request, reply } = each.call;
    const isRefused = reply?.isGranted === false && (reply.term ?? 0) <= request.term;
    if (!isRefused || each.heard === undefined || request.prevLogIndex === undefined) return [];
    return [{ ...each, index: request.prevLogIndex }];
  });
  const acceptsHeartbeats = exchangesOf(past.exchanges, "AppendEntries").some(({ call }) => {
    return call.reply?.isGranted === true && isHeartbeat(call);
  });
  const last = all.findLast(({ call }) => acceptsHeartbeats || !isHeartbeat(call));
  if (last === undefined) return [];
  const taken = appends.filter(hasAcceptedEntries).map(({ sent }) => sent);
  const from = taken.findLast((time) => time < last.sent) ?? Number.NEGATIVE_INFINITY;
  const until = taken.find((time) => time > last.sent) ?? Number.POSITIVE_INFINITY;
  return all.filter(({ sent }) => sent > from && sent < until);
}
