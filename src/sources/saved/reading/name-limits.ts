import type { NodeId } from "../../../raft/index.ts";
import type { Moment, TraceEvent } from "../../../trace/index.ts";
import type { TraceMetadata } from "../codec/codec.ts";

/**
 * How many different nodes, and different variables, a saved run may name. Each event copies the map of the
 * nodes and that of a node's variables, so without a limit the time would grow with the square of the file.
 */
export const maxNamesInRun = 1000;

/** Counts the names in a saved run. */
export class NameLimits {
  readonly #nodes = new Set<NodeId>();
  readonly #variables = new Set<string>();
  #about: TraceMetadata | undefined;
  #from: Moment | undefined;

  /** The kind of names of which the run has too many. */
  get exceeded(): "nodes" | "variables" | undefined {
    if (this.#nodes.size > maxNamesInRun) return "nodes";
    return this.#variables.size > maxNamesInRun ? "variables" : undefined;
  }

  /** Takes the records that come before the events. One that was taken already costs no time. */
  takeBeginning(about: TraceMetadata | undefined, from: Moment | undefined): void {
    if (about !== this.#about) for (const { id } of about?.members ?? []) this.#nodes.add(id);
    if (from !== this.#from) {
      for (const { id, variables } of from?.view.nodes.values() ?? []) {
        this.#nodes.add(id);
        for (const name of variables?.keys() ?? []) this.#variables.add(name);
      }
    }
    [this.#about, this.#from] = [about, from];
  }

  take(event: TraceEvent): void {
    if (event.node !== null) this.#nodes.add(event.node);
    if (event.kind === "nodeAdded") this.#nodes.add(event.member);
    else if (event.kind === "started" || event.kind === "appeared")
      for (const id of event.members) this.#nodes.add(id);
    else if (event.kind === "variablesChanged")
      for (const [name] of event.changes) this.#variables.add(name);
  }
}
