import type { Listener } from "../../cluster/index.ts";
import { untilAborted, type RunSource } from "../../run/index.ts";
import type { TraceEvent } from "../../trace/index.ts";
import type { LiveCluster } from "./live-cluster.ts";
import { openCluster, type OpenOptions } from "./open-cluster.ts";

export interface LiveSource extends RunSource {
  readonly control: LiveCluster;
}

/**
 * Opens a cluster of sockets and files, and rejects as `openCluster` does. The nodes run at once, and only
 * the end of their run closes them. So the caller must start a run with this source.
 */
export async function openLiveSource(options: Omit<OpenOptions, "listener">): Promise<LiveSource> {
  const early: TraceEvent[] = [];
  let listener: Listener = (event) => void early.push(event);
  const cluster = await openCluster({ ...options, listener: (event) => listener(event) });
  return {
    description: { about: { kind: "live" }, recorded: "everything", date: Date.now() },
    members: cluster.members,
    control: cluster,
    async feed(into, signal) {
      try {
        listener = (event) => into.take(event);
        for (const event of early.splice(0)) listener(event);
        await untilAborted(signal);
      } finally {
        await cluster.close();
      }
    },
  };
}
