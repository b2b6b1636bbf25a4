import type { NodeId } from "../../../../raft/index.ts";
import { scriptEndAction, type ClusterView, type TraceEvent } from "../../../../trace/index.ts";
import type { SubmissionLocation } from "../marked-submission.ts";
import {
  requirementMet,
  requirementMissed,
  requirementPartlyMet,
  type RequirementEvidence,
} from "./requirement-evidence.ts";

/** The leaders of a cluster's runs. A field is null if there was no such leader. */
export interface RunLeaders {
  readonly first: NodeId | null;
  /** Another node that became leader later. */
  readonly other: NodeId | null;
  /** The leader that crashed, and the next leader after it. */
  readonly crashed: NodeId | null;
  readonly next: NodeId | null;
  /** The raftos lab takes its leader down by ending the script, so that earns the points of a crash. */
  readonly isScriptEnd?: boolean;
  /** The files that show the first leader, and the crash. */
  readonly ledIn?: string;
  readonly crashedIn?: string;
}

const noLeaders: RunLeaders = { first: null, other: null, crashed: null, next: null };

/** Follows the leaders until one has crashed, and another node has been elected. */
export class FailoverFinder {
  #found = noLeaders;
  #file = "";
  readonly #leading = new Set<NodeId>();

  get found(): RunLeaders {
    return this.#found;
  }

  /** `view` is the cluster before the first event that is taken from `file`. */
  begin(file: string, view: ClusterView): void {
    this.#file = file;
    this.#leading.clear();
    for (const { id, role, life } of view.nodes.values()) {
      if (role === "leader" && life.kind === "running") this.#lead(id);
    }
  }

  take(event: TraceEvent): void {
    if (this.#found.next !== null) return;
    if (event.kind === "testBegan") {
      // Each test has a new cluster.
      this.#leading.clear();
      this.#found = noLeaders;
    } else if (event.kind === "roleChanged" && event.role === "leader") {
      const { node } = event;
      this.#lead(node);
      const { first, crashed } = this.#found;
      if (node !== first) this.#found = { ...this.#found, other: node };
      if (crashed !== null && node !== crashed) this.#found = { ...this.#found, next: node };
    } else if (event.kind === "roleChanged") this.#leading.delete(event.node);
    else if (event.kind === "crashed" || event.kind === "failed") {
      const isScriptEnd = event.action === scriptEndAction;
      if (this.#leading.delete(event.node))
        this.#found = { ...this.#found, crashed: event.node, isScriptEnd, crashedIn: this.#file };
    }
  }

  #lead(node: NodeId): void {
    this.#leading.add(node);
    if (this.#found.first === null)
      this.#found = { ...this.#found, first: node, ledIn: this.#file };
  }
}

/** Whether a leader crashed in the runs, and another node became leader after it. */
export function checkFailoverInRuns(
  { first, other, crashed, next, isScriptEnd }: RunLeaders,
  named: (node: NodeId) => string,
  place: SubmissionLocation,
): RequirementEvidence {
  if (crashed !== null) {
    const how = isScriptEnd === true ? "finished its script" : "crashed";
    const begins = `${named(crashed)} ${how} as leader in the run`;
    if (next !== null)
      return requirementMet(`${begins}, and ${named(next)} was elected next.`, place);
    return requirementPartlyMet(
      1 / 2,
      `${begins}, but no other node became leader after it.`,
      place,
    );
  }
  if (first === null || other === null) {
    return requirementMissed("No leader crashed in the run.", place);
  }
  const change = `${named(other)} became leader after ${named(first)} in the run`;
  return requirementPartlyMet(1 / 2, `${change}, but no node crashed while it was leader.`, place);
}
