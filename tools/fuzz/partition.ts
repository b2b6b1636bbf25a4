import { unreachable, type NodeId } from "../../src/raft/index.ts";
import type { RandomGenerator } from "../../src/sources/simulator/index.ts";

export const partitionShapes = ["isolated", "halves", "bridge", "ring", "oneWay"] as const;

/** How a network falls apart. */
export type PartitionShape = (typeof partitionShapes)[number];

export interface Link {
  readonly from: NodeId;
  readonly to: NodeId;
}

export interface Partition {
  readonly shape: PartitionShape;
  /** The links that are cut. */
  readonly links: readonly Link[];
  /**
   * The groups of nodes that can still talk with each other; null if groups cannot describe the
   * shape.
   */
  readonly groups: readonly (readonly NodeId[])[] | null;
}

/** Draws a partition of the members. In a very small cluster it may cut no link. */
export function randomPartition(members: readonly NodeId[], random: RandomGenerator): Partition {
  const shape = random.pick(partitionShapes) ?? "isolated";
  const order = shuffled(members, random);
  const positions = new Map(order.map((node, i) => [node, i]));
  const half = Math.floor(order.length / 2);
  const isCut = (from: NodeId, to: NodeId): boolean => {
    const [a, b] = [positions.get(from) ?? 0, positions.get(to) ?? 0];
    switch (shape) {
      case "isolated":
        return a === 0 || b === 0;
      case "halves":
        return a < half !== b < half;
      // One node sees both halves, but the halves do not see each other.
      case "bridge":
        return a !== half && b !== half && a < half !== b < half;
      // Each node sees only its two neighbours.
      case "ring":
        return Math.abs(a - b) !== 1 && Math.abs(a - b) !== order.length - 1;
      // Messages from the first node arrive; messages to it do not.
      case "oneWay":
        return b === 0;
      default:
        return unreachable(shape);
    }
  };
  const links = members.flatMap((from) =>
    members.filter((to) => to !== from && isCut(from, to)).map((to) => ({ from, to })),
  );
  const end = shape === "isolated" ? 1 : half;
  const hasGroups = shape === "isolated" || shape === "halves";
  return { shape, links, groups: hasGroups ? [order.slice(0, end), order.slice(end)] : null };
}

export function shuffled<T>(items: readonly T[], random: RandomGenerator): readonly T[] {
  const order = [...items];
  for (let last = order.length - 1; last > 0; last--) {
    const other = random.below(last + 1);
    const [a, b] = [order[last], order[other]];
    if (a === undefined || b === undefined) continue;
    order[last] = b;
    order[other] = a;
  }
  return order;
}
