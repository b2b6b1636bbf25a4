import type { NodeId } from "../../../raft/index.ts";
import type { FormatContext } from "../../../views/wording/sentences/index.ts";
import { joinWithAnd } from "../../../views/wording/index.ts";

/** A sentence with more names than this is hard to read. */
const maxNames = 6;

/** Lists nodes for a sentence: `node1, node2 and node3`. If there are many, it says only how many. */
export function formatNodeList(nodes: readonly NodeId[], { nameOf }: FormatContext): string {
  return formatNodeNameList(nodes.map(nameOf).toSorted(inOrder));
}

/** Like `formatNodeList`, for names instead of the ids of nodes. */
export function formatNodeNameList(names: readonly string[]): string {
  return names.length > maxNames ? `${names.length} nodes` : joinWithAnd(names);
}

/** Sorts numbers in names by value, so that `node2` comes before `node10`. */
function inOrder(one: string, other: string): number {
  return one.localeCompare(other, "en", { numeric: true });
}
