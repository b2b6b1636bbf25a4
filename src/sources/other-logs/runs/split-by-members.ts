import type { NodeStatement } from "./node-statement.ts";
import { otherNodesNamedIn } from "./rename-nodes.ts";

/**
 * Splits statements into those of clusters that have no node in common: a folder may hold the logs of two
 * data centres, or of Consul and Nomad on the same hosts. Their terms have nothing to do with each other.
 *
 * Lines that name the same node belong to one cluster. So each node must have a name of its own: `S1` would be a
 * different node in each cluster.
 */
export function splitByMembers(
  statements: readonly NodeStatement[],
): readonly (readonly NodeStatement[])[] {
  const clusters = new NameUnionFind();
  /** The clusters of which a line names a second node, or all members. */
  const known = new Set<string>();
  /** The nodes whose last line counts their own vote. If such a node wins, it is the only member. */
  const alone = new Set<string>();
  for (const { node, said } of statements) {
    if (alone.delete(node) && said.kind === "leads") known.add(node);
    if (said.kind === "counts" && said.voter === node) alone.add(node);
    const others = otherNodesNamedIn(said);
    for (const other of others) clusters.link(node, other);
    if (said.kind === "names" || others.some((other) => other !== node)) known.add(node);
  }
  const sure = new Set([...known].map((node) => clusters.of(node)));
  if (sure.size < 2) return [statements];
  return [...Map.groupBy(statements, ({ node }) => clusters.of(node)).values()];
}

/** True if no other node in the world has this name: it is an address, or an id of etcd. */
export function isGloballyUniqueName(node: string): boolean {
  // A node that prints no name is named by its file's path. A dot or a drive in its folder does not make it an address.
  const name = node.includes("://") ? node : (node.split(/[/\\]/).at(-1) ?? "");
  return /[.:]/.test(name) || /^[\da-f]{9,16}$/.test(node);
}

/** Names that are linked, directly or through others. */
export class NameUnionFind {
  readonly #next = new Map<string, string>();

  /** The name that stands for all names linked with this one. */
  of(name: string): string {
    let last = name;
    while (this.#next.has(last)) last = this.#next.get(last) ?? last;
    if (last !== name) this.#next.set(name, last);
    return last;
  }

  link(one: string, other: string): void {
    const [from, to] = [this.of(one), this.of(other)];
    if (from !== to) this.#next.set(from, to);
  }
}
