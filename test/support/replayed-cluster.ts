import type { Action, Member } from "../../src/cluster/index.ts";
import { runningCluster, type Lab } from "../../src/commands/index.ts";
import { untilAborted } from "../../src/run/index.ts";
import type { TraceEvent } from "../../src/trace/index.ts";

/**
 * Starts the user's own cluster, without sockets and files: it has these events, and then stands still. `actions` are
 * those that it was asked to take.
 */
export async function startReplayedCluster(
  lab: Lab,
  first: readonly Member[],
  events: readonly TraceEvent[],
) {
  const actions: Action[] = [];
  const control = {
    members: first,
    known: first,
    logTime: 0,
    readTime: () => events.at(-1)?.time ?? 0,
    act: (_id: string, action: Action) => void actions.push(action),
    subscribe: () => () => {},
  };
  const source: Parameters<typeof runningCluster>[0] = {
    description: { about: { kind: "live" }, recorded: "everything" },
    members: first,
    control,
    feed(sink, signal) {
      for (const event of events) sink.take(event);
      return untilAborted(signal);
    },
  };
  const own = await lab.start({
    signal: new AbortController().signal,
    open: () => Promise.resolve(Reflect.apply(runningCluster, undefined, [source, {}])),
  });
  return { own, actions };
}
