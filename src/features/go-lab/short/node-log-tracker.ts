import type { NodeId } from "../../../raft/index.ts";
import type { FinalNodeLog, FinalNodeLogs } from "../../../rules/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import { nodeNumberOf } from "../diagnosis/last-events.ts";

/** Follows each node's log through the trace of one short test. */
export class NodeLogTracker {
  readonly #logs = new Map<NodeId, FinalNodeLog>();
  #source: FinalNodeLogs["source"] = "messages";

  get logs(): FinalNodeLogs {
    const nodes = [...this.#logs.values()].toSorted((one, other) => one.node - other.node);
    return { source: this.#source, nodes };
  }

  take(event: TraceEvent): void {
    if (event.node === null) return;
    if (event.kind === "saved") this.#source = "saves";
    const empty = { node: nodeNumberOf(event.node), snapshotIndex: 0, entries: [] };
    this.#logs.set(event.node, logAfter(this.#logs.get(event.node) ?? empty, event));
  }
}

function logAfter(log: FinalNodeLog, event: TraceEvent): FinalNodeLog {
  const before = (end: number) => log.entries.filter(({ index }) => index < end);
  if (event.kind === "truncated") return { ...log, entries: before(event.from) };
  if (event.kind === "compacted") {
    const entries = log.entries.filter(({ index }) => index > event.index);
    return { ...log, snapshotIndex: event.index, entries };
  }
  if (event.kind !== "appended") return log;
  const added = event.entries.map((entry, at) => ({
    index: event.first + at,
    term: entry.term,
    command: entry.kind === "command" ? entry.command : null,
  }));
  return { ...log, entries: [...before(event.first), ...added] };
}
