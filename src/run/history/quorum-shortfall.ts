import {
  isJoint,
  isQuorum,
  majorityOf,
  type Configuration,
  type NodeId,
} from "../../raft/index.ts";

/**
 * How many more nodes are needed, and which nodes they can be. `count` is null while two configurations
 * need a majority each (§6).
 */
export interface QuorumShortfall {
  readonly count: number | null;
  readonly of: readonly NodeId[];
}

/**
 * What is missing for a quorum. `counts` are the nodes that count already, and `isOpen` those that still can.
 * Null if even both together are no quorum.
 */
export function quorumShortfall(
  configuration: Configuration,
  counts: (node: NodeId) => boolean,
  isOpen: (node: NodeId) => boolean,
): QuorumShortfall | null {
  if (!isQuorum(configuration, (node) => counts(node) || isOpen(node))) return null;
  const { voters, outgoing } = configuration;
  const of = [...new Set([...voters, ...outgoing])].filter((node) => !counts(node) && isOpen(node));
  if (isJoint(configuration)) return { count: null, of };
  const needed = majorityOf(voters.length);
  return { count: needed - voters.filter(counts).length, of };
}
