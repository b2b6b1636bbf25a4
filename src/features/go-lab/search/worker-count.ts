import { availableParallelism, totalmem } from "node:os";

export interface MachineResources {
  readonly cpus: number;
  readonly memoryMegabytes: number;
  /** True in desktop VS Code. */
  readonly isElectron: boolean;
}

/** On a real lab, the heap of one worker reached 246 MB. A worker also runs a Go test, and other labs need more. */
const workerMegabytes = 512;

/** All threads of an Electron process share 4 GB of heap. We leave a quarter to VS Code and other extensions. */
const electronMegabytes = 3072;

/** How many seeds run at the same time: one on each CPU, as long as they fit into half of the memory. */
export function defaultWorkerCount(
  { cpus, memoryMegabytes, isElectron } = currentResources(),
): number {
  const megabytes = Math.min(memoryMegabytes / 2, isElectron ? electronMegabytes : Infinity);
  const fitting = Math.floor(megabytes / workerMegabytes);
  return Math.max(1, Math.min(cpus, fitting));
}

/** The tests measure time, so in real time they fail if they use all CPUs. */
export function realTimeWorkerCount(resources = currentResources()): number {
  return defaultWorkerCount({ ...resources, cpus: Math.floor(resources.cpus / 2) });
}

function currentResources(): MachineResources {
  // A container may have less memory than its computer. Without a limit, Node returns 0 or a huge number.
  const bytes = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return {
    cpus: availableParallelism(),
    memoryMegabytes: bytes / 2 ** 20,
    isElectron: "electron" in process.versions,
  };
}
