import {
  configurationsIn,
  simpleConfiguration,
  type Configuration,
  type PlacedConfiguration,
} from "./configuration.ts";
import { slice, type Log } from "./log.ts";
import type { Persistent } from "./state.ts";
import type { LogIndex, NodeId } from "./units.ts";

/**
 * The configurations that a node knows when it starts: the one in its snapshot, and later ones in its log. A
 * node without a snapshot begins with `members`, the first members of the cluster.
 */
export function configurationsAtStart(
  members: readonly NodeId[],
  { log, snapshot }: Persistent,
): readonly PlacedConfiguration[] {
  const index = snapshot?.index ?? 0;
  const configuration = snapshot?.configuration ?? simpleConfiguration(members);
  return [{ index, configuration }, ...configurationsAfter(index, log)];
}

/**
 * Remembers the configurations that were found in a log. They are needed again whenever somebody rebuilds a
 * node that started with this log. Searching a log of a million entries each time would block the extension
 * host.
 */
const cache = new WeakMap<
  Log,
  { readonly index: LogIndex; readonly placed: PlacedConfigurations }
>();

type PlacedConfigurations = readonly PlacedConfiguration[];

function configurationsAfter(index: LogIndex, log: Log): PlacedConfigurations {
  const cached = cache.get(log);
  if (cached?.index === index) return cached.placed;
  const placed = configurationsIn(index + 1, slice(log, index + 1));
  cache.set(log, { index, placed });
  return placed;
}

/** The newest configuration that a node knows when it starts. This is the one that counts. */
export function configurationAtStart(members: readonly NodeId[], saved: Persistent): Configuration {
  return configurationsAtStart(members, saved).at(-1)?.configuration ?? simpleConfiguration([]);
}
