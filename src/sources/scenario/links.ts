import type { NodeId } from "../../raft/index.ts";

/** A link in one direction. */
export interface ScenarioLink {
  readonly from: NodeId;
  readonly to: NodeId;
}

/**
 * The cut links of a scenario. A link is cut for one of three reasons: one end is isolated, a partition
 * lies between the two ends, or the link itself was cut. Each reason begins and ends on its own.
 */
export class CutLinks {
  readonly #members: () => readonly NodeId[];
  readonly #isolated = new Set<NodeId>();
  #side: ReadonlySet<NodeId> = new Set();
  #cut: readonly ScenarioLink[] = [];

  constructor(members: () => readonly NodeId[]) {
    this.#members = members;
  }

  isIsolated(id: NodeId): boolean {
    return this.#isolated.has(id);
  }

  isolate(nodes: readonly NodeId[]): void {
    for (const node of nodes) this.#isolated.add(node);
  }

  rejoin(nodes: readonly NodeId[]): void {
    for (const node of nodes) this.#isolated.delete(node);
  }

  /** Separates these nodes from all others. */
  partition(nodes: readonly NodeId[]): void {
    this.#side = new Set(nodes);
  }

  cut(from: readonly NodeId[], to: readonly NodeId[]): void {
    this.#cut = [...this.#cut, ...pairs(from, to)];
  }

  heal(): void {
    this.#isolated.clear();
    this.#side = new Set();
    this.#cut = [];
  }

  /** All links between the members, and whether each is cut. */
  all(): readonly (ScenarioLink & { readonly isCut: boolean })[] {
    const members = this.#members();
    return pairs(members, members).map((link) => ({
      ...link,
      isCut: this.#isCut(link),
    }));
  }

  #isCut({ from, to }: ScenarioLink): boolean {
    if (this.#isolated.has(from) || this.#isolated.has(to)) return true;
    if (this.#side.has(from) !== this.#side.has(to)) return true;
    return this.#cut.some((cut) => cut.from === from && cut.to === to);
  }
}

function pairs(froms: readonly NodeId[], tos: readonly NodeId[]): readonly ScenarioLink[] {
  return froms.flatMap((from) =>
    tos.filter((to) => to !== from).map((to): ScenarioLink => ({ from, to })),
  );
}
