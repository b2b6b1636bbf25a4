import { compacted, type NodeId } from "../../raft/index.ts";
import {
  changesLogs,
  initialMoment,
  ReplacementTracker,
  viewAfter,
  type ClusterView,
  type Moment,
  type NodeEvent,
  type Replacement,
} from "../../trace/index.ts";

/** The fate of the commands that one node has deleted, as far as the node's own events show it. */
export class NodeReplacementTracker {
  readonly #replacements: ReplacementTracker;
  #view: ClusterView;

  /** `from` is the moment before the node's first event. */
  constructor(self: NodeId, { view, states }: Moment = initialMoment) {
    this.#view = { ...view, nodes: new Map([...view.nodes].filter(([id]) => id === self)) };
    this.#replacements = new ReplacementTracker({ view: this.#view, states });
  }

  take(event: NodeEvent): readonly Replacement[] {
    if (!changesLogs(event)) return [];
    const before = this.#view;
    // Without its start we do not know the node's log.
    if (before.nodes.size === 0 && event.kind !== "started") return [];
    this.#view = withoutCompacted(viewAfter(before, event), event.node);
    return this.#replacements.take(event, before, this.#view);
  }
}

/** A view keeps entries that a snapshot has replaced. Here they would only stay in memory. */
function withoutCompacted(view: ClusterView, id: NodeId): ClusterView {
  const node = view.nodes.get(id);
  if (node === undefined || node.logStart <= node.log.start) return view;
  return { ...view, nodes: new Map([[id, { ...node, log: compacted(node.log, node.logStart) }]]) };
}
