import type { NodeId } from "../../../raft/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { ProgressKey } from "../ui/manifest.ts";

/**
 * Finds out from what happens which steps of the walkthrough the user has done. Each key stands for a step,
 * and is told when the step is first done. A step stays done after the cluster has stopped.
 */
export class Walkthrough {
  readonly #reached = new Set<ProgressKey>();
  readonly #tell: (key: ProgressKey) => void;
  readonly #leaders = new Set<NodeId>();
  #fallen: NodeId | undefined;
  #hasAnswer = false;

  constructor(tell: (key: ProgressKey) => void) {
    this.#tell = tell;
  }

  /** Tells all steps that are done once more, because VS Code has missed those before its page opened. */
  tellAgain(): void {
    for (const key of this.#reached) this.#tell(key);
  }

  /** Takes an event of the cluster. */
  take(event: TraceEvent): void {
    if (event.seq === 0) this.#forgetNodes();
    if (event.node === null) return;
    const { node } = event;
    switch (event.kind) {
      case "roleChanged":
        if (event.role === "leader") this.#elected(node);
        else this.#leaders.delete(node);
        return;
      case "crashed":
      case "failed":
        if (this.#leaders.delete(node)) this.#fallen = node;
        return;
      case "answered":
        if (event.answer.kind === "committed") this.#hasAnswer = true;
        return;
      default:
    }
  }

  /** The user sees files of these languages. */
  see(languages: readonly string[]): void {
    if (this.#hasAnswer && languages.includes("raft-log")) this.#reach("raftLab.entryRead");
  }

  tourEnded(): void {
    this.#reach("raftLab.tourEnded");
  }

  /** A problem was found in the file of a node. */
  foundProblem(): void {
    this.#reach("raftLab.findingSeen");
  }

  #elected(node: NodeId): void {
    this.#leaders.add(node);
    this.#reach("raftLab.hasLeader");
    if (this.#fallen !== undefined && this.#fallen !== node) this.#reach("raftLab.nextLeads");
  }

  #forgetNodes(): void {
    this.#leaders.clear();
    this.#fallen = undefined;
  }

  #reach(key: ProgressKey): void {
    if (this.#reached.has(key)) return;
    this.#reached.add(key);
    this.#tell(key);
  }
}
