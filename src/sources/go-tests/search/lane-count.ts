import { availableParallelism, totalmem } from "node:os";

export interface LaneRoom {
  readonly processors: number;
  readonly memoryMegabytes: number;
  /** True in desktop VS Code. */
  readonly isElectron: boolean;
}

/** On a real lab, the heap of one lane reached 246 MB. A lane also runs a Go test, and other labs need more. */
const laneMegabytes = 512;

/** All threads of an Electron process share 4 GB of heap. We leave a quarter to VS Code and other extensions. */
const electronMegabytes = 3072;

/** How many seeds run at the same time: one on each processor, as long as they fit into half of the memory. */
export function laneCount({ processors, memoryMegabytes, isElectron } = ownRoom()): number {
  const megabytes = Math.min(memoryMegabytes / 2, isElectron ? electronMegabytes : Infinity);
  const fitting = Math.floor(megabytes / laneMegabytes);
  return Math.max(1, Math.min(processors, fitting));
}

/** The tests measure time, so in real time they fail if they use all processors. */
export function realTimeLaneCount(room = ownRoom()): number {
  return laneCount({ ...room, processors: Math.floor(room.processors / 2) });
}

function ownRoom(): LaneRoom {
  // A container may have less memory than its computer. Without a limit, Node answers 0 or a huge number.
  const bytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return {
    processors: availableParallelism(),
    memoryMegabytes: bytes / 2 ** 20,
    isElectron: "electron" in process.versions,
  };
}
