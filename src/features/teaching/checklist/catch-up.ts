import { isSubmitted } from "../../../cluster/index.ts";
import type { LogIndex, NodeId } from "../../../raft/index.ts";
import type { OpenedRun } from "../../../sources/saved/index.ts";

/** Whether a node has received an entry that was submitted while it was down. */
export type CatchUp =
  | { readonly kind: "untried" | "done" }
  /** The node has missed the entry at `index`, and does not have it yet. */
  | { readonly kind: "due"; readonly node: string; readonly index: LogIndex };

/** `runs` are those of one cluster, oldest first. */
export function findCatchUp(runs: readonly Extract<OpenedRun, { kind: "run" }>[]): CatchUp {
  const down = new Set<NodeId>();
  /** For each submitted entry, the nodes that were down when its leader appended it. */
  const missedBy = new Map<string, readonly NodeId[]>();
  const due = new Map<NodeId, LogIndex>();
  const names = new Map<NodeId, string>();
  for (const { history, members } of runs) {
    for (const { id, name } of members) names.set(id, name);
    for (const event of history.events(history.start.seq, history.count)) {
      if (event.kind === "nodeAdded") names.set(event.member, event.name);
      if (event.kind === "nodeRemoved") names.delete(event.member);
      if (event.kind === "crashed" || event.kind === "failed") down.add(event.node);
      if (event.kind === "started") down.delete(event.node);
      if (event.kind === "restored" && due.has(event.node)) return { kind: "done" };
      // The node follows a leader again. If it has not got the entry by now, that entry may be lost.
      if (event.kind === "committed") due.delete(event.node);
      if (event.kind !== "appended") continue;
      for (const [at, entry] of event.entries.entries()) {
        const index = event.first + at;
        const key = `${index} ${entry.term}`;
        if (missedBy.get(key)?.includes(event.node)) return { kind: "done" };
        if (missedBy.has(key) || !isSubmitted(entry)) continue;
        missedBy.set(key, [...down]);
        for (const node of down) due.set(node, index);
      }
    }
  }
  for (const [id, index] of due) {
    const node = names.get(id);
    if (node !== undefined) return { kind: "due", node, index };
  }
  return { kind: "untried" };
}
