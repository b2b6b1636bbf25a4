import {
  isQuorum,
  isVoter,
  simpleConfiguration,
  type Configuration,
  type NodeId,
} from "../../../raft/index.ts";
import type { PanelPicture } from "../protocol/protocol.ts";
import { configurationOf, talliesOf } from "./voting.ts";

/** A group of nodes that can still reach each other after the cluster has split. */
export interface PartitionSide {
  /** In the order of the members. */
  readonly nodes: readonly NodeId[];
  readonly isMajority: boolean;
}

type Linked = Pick<PanelPicture, "members" | "cutLinks">;

/**
 * The sides of a partition. Empty while every node can reach every other node, directly or through
 * others.
 */
export function partitionSides(
  { members, cutLinks }: Linked,
  configuration: Configuration = simpleConfiguration(members.map(({ id }) => id)),
): readonly PartitionSide[] {
  if (cutLinks.length === 0) return [];
  const cut = new Set(cutLinks.map(({ from, to }) => `${from} ${to}`));
  const left = new Set(members.map(({ id }) => id));
  const sides: PartitionSide[] = [];
  for (const { id } of members) {
    if (!left.delete(id)) continue;
    const side = [id];
    // The list grows during the loop, until no new node is reached.
    for (const here of side) {
      for (const there of left) {
        if (cut.has(`${here} ${there}`) && cut.has(`${there} ${here}`)) continue;
        left.delete(there);
        side.push(there);
      }
    }
    const nodes = members.map((member) => member.id).filter((each) => side.includes(each));
    sides.push({ nodes, isMajority: isQuorum(configuration, (voter) => side.includes(voter)) });
  }
  return sides.length < 2 ? [] : sides;
}

/** A side as the ring names it. Only its running nodes count towards a majority. */
export interface LabelledSide extends PartitionSide {
  readonly label: string;
  /** Without the count, because the word is what a partition teaches. */
  readonly shortLabel: string;
}

export function labelledSides(picture: PanelPicture): readonly LabelledSide[] {
  const all = picture.members.length;
  const isDown = (node: NodeId) =>
    picture.nodes.some(({ id, life }) => id === node && life !== "running");
  return partitionSides(picture).map(({ nodes }) => {
    const up = nodes.filter((id) => !isDown(id));
    const isMajority = isQuorum(configurationOf(picture), (id) => up.includes(id));
    // "2 of 5 up" would seem to count the running nodes of the whole cluster.
    const count = up.length === nodes.length ? `${up.length} of ${all}` : `${up.length} up`;
    const shortLabel = isMajority ? "majority" : "minority";
    return { nodes, isMajority, label: `${shortLabel}: ${count}`, shortLabel };
  });
}

/**
 * How many more nodes may fail before no running voter can reach a quorum. A voter reaches the
 * nodes with which it can talk in both directions, and itself. Below 0, no voter reaches a quorum
 * even now.
 */
export function tolerableFailures(
  { nodes, cutLinks }: Pick<PanelPicture, "nodes" | "cutLinks">,
  configuration: Configuration,
): number {
  const running = nodes.filter(({ life }) => life === "running").map(({ id }) => id);
  const cut = new Set(cutLinks.map(({ from, to }) => `${from} ${to}`));
  const reached = running
    .filter((here) => isVoter(configuration, here))
    .map((here) => {
      const isReached = (there: NodeId): boolean =>
        running.includes(there) && !cut.has(`${here} ${there}`) && !cut.has(`${there} ${here}`);
      const tallies = talliesOf(configuration, isReached);
      return Math.min(...tallies.map(({ counted, needed }) => counted - needed));
    });
  return Math.max(-1, ...reached);
}
