import type { Say } from "../../views/wording/index.ts";

/** The sizes that a cluster can have. */
export const sizes: readonly number[] = [1, 2, 3, 4, 5, 6, 7, 8, 9];

export function nodesText(count: number, say: Say): string {
  return count === 1 ? say("1 node") : say("{0} nodes", count);
}

/** Tells how many crashes a cluster survives: a majority must be up (§5.1). */
export function crashesText(size: number, say: Say): string {
  const crashes = Math.floor((size - 1) / 2);
  if (crashes === 0) return say("cannot survive a crash");
  return crashes === 1
    ? say("survives 1 crashed node")
    : say("survives {0} crashed nodes", crashes);
}
