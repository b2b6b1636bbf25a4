import {
  isStartEntry,
  memberTextsOf,
  shortened,
  StateMachine,
  valueText,
} from "../../../cluster/index.ts";
import { entryAt, type Log, type LogIndex, type NodeId } from "../../../raft/index.ts";
import { snapshotOf, type Moment } from "../../../trace/index.ts";
import type { RecentValues } from "../../panel/index.ts";

const maxNames = 4;
const maxTextLength = 40;
/** How much of all logs together is read for one update. To apply long logs whole would block the host. */
const [maxEntries, maxCharacters] = [600, 100_000];

/** A log never changes, so nothing is read again while only heartbeats go round. */
const cache = new WeakMap<Log, { readonly lastApplied: LogIndex; readonly values: RecentValues }>();

/** The values that each running node has set last. */
export function recentValues(moment: Moment): Readonly<Record<NodeId, RecentValues>> {
  const running = [...moment.view.nodes.values()].filter(({ life }) => life.kind === "running");
  const all = running.map(({ id, log: stored, appliedLog: log = stored, lastApplied }) => {
    const cached = cache.get(log);
    if (cached?.lastApplied === lastApplied) return [id, cached.values] as const;
    const values = readBackwards(id, log, lastApplied, moment);
    cache.set(log, { lastApplied, values });
    return [id, values] as const;
  });
  return Object.fromEntries(all);
}

function readBackwards(id: NodeId, log: Log, lastApplied: LogIndex, moment: Moment): RecentValues {
  const nodeCount = moment.view.nodes.size;
  const values = new Map<string, string>();
  const addOlder = (older: Iterable<readonly [string, string]>) => {
    for (const [name, value] of [...older].toReversed()) {
      if (!values.has(name)) values.set(name, value);
    }
  };
  const stop = Math.max(log.start, lastApplied - maxEntries / nodeCount);
  let charactersLeft = maxCharacters / nodeCount;
  let unread = lastApplied;
  for (; unread > stop && values.size <= maxNames; unread--) {
    const entry = entryAt(log, unread);
    if (entry?.kind !== "command") continue;
    // The entries that a scenario starts with have made-up commands, which the table hides.
    if (isStartEntry(entry, unread)) break;
    charactersLeft -= entry.command.length;
    if (charactersLeft < 0) break;
    addOlder(memberTextsOf(entry.command) ?? []);
  }
  const snapshot = snapshotOf(moment, id);
  const hasRest =
    snapshot !== undefined && unread <= snapshot.index && snapshot.index <= lastApplied;
  const machine = new StateMachine();
  if (hasRest && snapshot.data.length <= charactersLeft && machine.restore(snapshot.data)) {
    addOlder(machine.values);
    unread = 0;
  }
  const texts = [...values]
    .slice(0, maxNames)
    .map(
      ([name, value]) => `${shortened(name, maxTextLength)}: ${valueText(value, maxTextLength)}`,
    );
  return { texts, isComplete: unread === 0 && values.size <= maxNames };
}
