import { termAt, type Log } from "../../../raft/index.ts";
import type { NodeView, TraceEvent } from "../../../trace/index.ts";
import { createEventGroup, withEventAdded, type Episode, type RestartEpisode } from "./episode.ts";

/** `furthest` is the node that has committed most. */
export function createRestartEpisode(
  event: TraceEvent,
  node: NodeView,
  furthest: NodeView,
): RestartEpisode {
  const index = furthest.commitIndex;
  const target = { index, term: termAt(furthest.log, index) ?? 0 };
  const log = holdsCommitted(node.log, target) ? "complete" : "behind";
  return {
    ...createEventGroup(event),
    kind: "restart",
    node: node.id,
    target,
    log,
    isOver: node.lastApplied >= index,
  };
}

/** Adds an event to the restart of its node, if that node still catches up. */
export function episodesAfterCatchUp(
  episodes: readonly Episode[],
  event: TraceEvent,
  node: NodeView,
): readonly Episode[] {
  const at = episodes.findLastIndex((each) => each.kind === "restart" && each.node === node.id);
  const restart = episodes[at];
  if (restart?.kind !== "restart" || restart.isOver) return episodes;
  if (node.life.kind !== "running") return episodes.with(at, { ...restart, isOver: true });
  const hasCaughtUp = restart.log === "behind" && holdsCommitted(node.log, restart.target);
  return episodes.with(at, {
    ...withEventAdded(restart, event),
    log: hasCaughtUp ? "caughtUp" : restart.log,
    isOver: node.lastApplied >= restart.target.index,
  });
}

/** Whether a log, or the snapshot before it, has an entry that is committed. */
export function holdsCommitted(log: Log, { index, term }: RestartEpisode["target"]): boolean {
  return index <= log.start || termAt(log, index) === term;
}
