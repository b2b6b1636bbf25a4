import { unreachable } from "../../../../raft/index.ts";
import type { BoardSpot } from "./board.ts";

/** The same text for equal spots. */
export function spotKey(spot: BoardSpot): string {
  switch (spot.kind) {
    case "node":
      return `node ${spot.node}`;
    case "entry":
      return `entry ${spot.index} ${spot.node}`;
    case "index":
      return `index ${spot.index}`;
    case "message":
      return `message ${spot.key}`;
    default:
      return unreachable(spot);
  }
}

export function hasSpot(spots: readonly BoardSpot[], spot: BoardSpot): boolean {
  const key = spotKey(spot);
  return spots.some((each) => spotKey(each) === key);
}
