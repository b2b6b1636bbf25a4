import type { Millis, NodeId } from "../../../raft/index.ts";
import type { UnknownSpan, UnsureEnd } from "../../../trace/index.ts";
import type { ClusterAccount } from "../answer/account.ts";
import { historyGapText } from "../answer/gap-text.ts";
import { ChangeSigns } from "../answer/signs.ts";
import type { LoggedCluster } from "../runs/clusters.ts";
import type { LinesAhead } from "./lines-ahead.ts";

/** From this time of the trace on, nothing shows that the node leads, or that it runs. Null is every node. */
export interface RoleDoubt {
  readonly time: Millis;
  readonly node: NodeId | null;
  readonly that: "leads" | "runs";
}

/**
 * What the lines leave open, at the times of the trace. `times` has the time of each statement there, and
 * `shift` is what the trace subtracts from a time of the log.
 */
export function unknownSpansOf(
  cluster: LoggedCluster,
  account: ClusterAccount | undefined,
  { times, shift, ahead }: { times: readonly Millis[]; shift: Millis; ahead: LinesAhead },
) {
  const { gaps: told = [], leaderships = [] } = account?.history ?? {};
  const gaps = told.map((gap): UnknownSpan => {
    const [from = 0, to = 0] = gap.places.map((place) => times[place]);
    return { from, to, text: historyGapText(gap) };
  });
  const doubts = gaps.map(({ from }): RoleDoubt => ({ time: from, node: null, that: "leads" }));
  const ends: UnsureEnd[] = [];
  for (const [row, { leader: node, term, from }] of leaderships.entries()) {
    const ending = account?.endings[row];
    const isPrinted = ending?.kind === "stopped" || ending?.kind === "steppedDown";
    if (ending == null || from === null || isPrinted) continue;
    const earliest = Math.max(from, ending.earliest ?? from);
    const latest = Math.min(ending.latest, leaderships[row + 1]?.from ?? Infinity);
    ends.push({
      node,
      term: term ?? 0,
      from: Math.max(0, earliest - shift),
      to: Math.max(0, latest - shift),
    });
    // Without a sign of life after its win, the leader would never be seen on the ring.
    if (earliest - from >= shortestSeen)
      doubts.push({ time: earliest - shift, node, that: "leads" });
    doubts.push({ time: latest - shift, node, that: "leads" });
  }
  const signs = new ChangeSigns(cluster);
  for (const [at, start] of ahead.lastLines) {
    const { node, time } = cluster.statements[at] ?? { node: "", time: null };
    if (time === null) continue;
    // A healthy follower prints nothing for days. Only a closed connection or a new start shows that it ended.
    const lost = signs.lossOf(node, time, start?.time ?? Infinity) ?? (start && time);
    if (lost !== null) doubts.push({ time: lost - shift, node, that: "runs" });
  }
  gaps.sort((one, other) => one.from - other.from);
  return { gaps, ends, doubts: doubts.toSorted((one, other) => one.time - other.time) };
}

const shortestSeen: Millis = 1000;
