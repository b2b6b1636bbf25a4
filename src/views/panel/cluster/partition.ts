import type { PartitionSide } from "../../../run/history/index.ts";
import type { PanelPicture } from "../protocol/protocol.ts";

/** A side as the ring names it. */
export interface LabelledSide extends PartitionSide {
  readonly label: string;
  /** Without the count, because the word is what a partition teaches. */
  readonly shortLabel: string;
}

export function labelledSides({ facts, members, nodes }: PanelPicture): readonly LabelledSide[] {
  return facts.sides.map((side) => {
    const up = nodes.filter(({ id, life }) => life === "running" && side.nodes.includes(id)).length;
    // "2 of 5 up" would seem to count the running nodes of the whole cluster.
    const count = up === side.nodes.length ? `${up} of ${members.length}` : `${up} up`;
    const shortLabel = side.isMajority ? "majority" : "minority";
    return { ...side, label: `${shortLabel}: ${count}`, shortLabel };
  });
}
