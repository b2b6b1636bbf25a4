import type { Member } from "../../../cluster/index.ts";
import type { NodeId } from "../../../raft/index.ts";

/** Finds the name that users know for a node. */
export type NodeNameLookup = (id: NodeId) => string;

/** What a text about a run needs to know of its nodes. */
export interface FormatContext {
  readonly nameOf: NodeNameLookup;
  /** True for a student's own nodes, of which only the messages are known. */
  readonly isOwnProgram?: () => boolean;
}

/** The names of a cluster's first members, and of the nodes that joined later. */
export function createNameLookup(
  first: readonly Member[],
  later?: { newcomer(node: NodeId): Member | undefined },
): NodeNameLookup {
  const names = new Map(first.map(({ id, name }) => [id, name]));
  return (id) => names.get(id) ?? later?.newcomer(id)?.name ?? id;
}

/** Orders ids as the members are numbered. A view has its nodes in the order in which they started. */
export const { compare: byMemberOrder } = new Intl.Collator("en", { numeric: true });

/**
 * Checks use the ids of nodes, but users know their names. Text in quotes stays as it is, because a
 * user wrote it.
 */
export function replaceIdsWithNames(text: string, { nameOf }: FormatContext): string {
  return text.replace(/"(?:[^"\\]|\\.)*"?|\bn\d{1,4}\b/g, (found) =>
    found.startsWith('"') ? found : nameOf(found),
  );
}
