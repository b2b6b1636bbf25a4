import { addToGroup, getOrInsert } from "../../platform/index.ts";
import type { Millis, NodeId } from "../../raft/index.ts";
import type { ClusterView, TraceEvent, VariableWrite } from "../../trace/index.ts";
import { firstIndexAfter } from "./sliding-list.ts";

/** A variable of a recorded node gets another value. Null stands for no value. */
export interface VariableAssignment {
  /** The first moment with the new value. */
  readonly seq: number;
  readonly time: Millis;
  readonly value: string | null;
  readonly before: string | null;
  /** The statements that have made it, in their order; none if they are not known. */
  readonly writes: readonly VariableWrite[];
}

/** When each variable of each recorded node changed. The values of one moment are in that moment's view. */
export class AssignmentHistory {
  readonly #byNode = new Map<NodeId, Map<string, VariableAssignment[]>>();

  /** `view` is the cluster before the event. */
  take(event: TraceEvent, view: ClusterView): void {
    if (event.kind !== "variablesChanged") return;
    const { node, seq, time, changes } = event;
    const known = view.nodes.get(node)?.variables;
    const byName = getOrInsert(this.#byNode, node, () => new Map());
    const writesByName = Map.groupBy(event.writes ?? [], (write) => write.name);
    for (const [name, value] of changes) {
      const writes = writesByName.get(name) ?? [];
      const assignment = { seq: seq + 1, time, value, before: known?.get(name) ?? null, writes };
      addToGroup(byName, name, assignment);
    }
  }

  /** The assignments to one variable, oldest first. The list changes with the run. */
  of(node: NodeId, name: string): readonly VariableAssignment[] {
    return this.#byNode.get(node)?.get(name) ?? [];
  }

  /** A copy with the assignments up to the moment `seq`. */
  upTo(seq: number): AssignmentHistory {
    const copy = new AssignmentHistory();
    for (const [node, byName] of this.#byNode) {
      const lists = [...byName].map(
        ([name, list]) => [name, list.slice(0, countAssignmentsUpTo(list, seq))] as const,
      );
      copy.#byNode.set(node, new Map(lists));
    }
    return copy;
  }

  forgetBefore(seq: number): void {
    for (const byName of this.#byNode.values()) {
      for (const [name, list] of byName) {
        list.splice(0, countAssignmentsUpTo(list, seq));
        if (list.length === 0) byName.delete(name);
      }
    }
  }
}

/** How many of these assignments had happened at the moment `seq`. */
export function countAssignmentsUpTo(
  assignments: readonly VariableAssignment[],
  seq: number,
): number {
  return firstIndexAfter(assignments, (assignment) => assignment.seq > seq);
}
