import { isStartEntry, shortened } from "../../../cluster/index.ts";
import {
  entryAt,
  lastIndex,
  type Entry,
  type Log,
  type LogIndex,
  type NodeId,
} from "../../../raft/index.ts";
import { isResultOfStep, type History, type Moment } from "../../../run/history/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import type { NewestCommand, NodePicture } from "../../panel/index.ts";
import { shortEntryText, type FormatContext } from "../../wording/sentences/index.ts";

/** Only so many no-ops and changes of the members are skipped at the end of a log. */
const maxSkipped = 20;
/** A step adopts a term, a role and a leader before it deletes entries. */
const maxEventsBeforeDeletion = 8;

export const commandLength = 40;

/** `validEntryAt` gives the entries of the log that counts. */
export function newestCommand(
  log: Log,
  validEntryAt: (index: LogIndex) => Entry | undefined,
  format: FormatContext,
): NewestCommand | undefined {
  const found = lastCommandIn(log, 1, format);
  return found && { ...found, isValid: validEntryAt(found.index)?.term === found.term };
}

/** Finding the deleted entries takes a replay, and every heartbeat asks again. */
const deletions = new WeakMap<TraceEvent, NodePicture["deleted"]>();

/** The command that the node has deleted, unless its log has changed again since. */
export function deletedCommand(
  node: NodeId,
  { seq }: Moment,
  history: History,
  format: FormatContext,
): NodePicture["deleted"] {
  const cause = history.lastCauseOf(node, "log", seq);
  if (cause?.kind !== "received") return undefined;
  const deletion = history
    .events(cause.seq + 1, Math.min(seq, cause.seq + maxEventsBeforeDeletion))
    .find((event) => event.kind === "truncated" || !isResultOfStep(event));
  if (deletion?.kind !== "truncated") return undefined;
  if (!deletions.has(deletion)) {
    const before = history.moment(cause.seq).view.nodes.get(node);
    const found = before && lastCommandIn(before.log, deletion.from, format);
    deletions.set(deletion, found && { ...found, time: deletion.time });
  }
  return deletions.get(deletion);
}

function lastCommandIn(log: Log, from: LogIndex, format: FormatContext) {
  const first = Math.max(from, log.start + 1, lastIndex(log) - maxSkipped);
  for (let index = lastIndex(log); index >= first; index--) {
    const entry = entryAt(log, index);
    if (entry?.kind !== "command" || isStartEntry(entry, index)) continue;
    const command = shortened(shortEntryText(entry, format), commandLength);
    return { index, term: entry.term, command };
  }
  return undefined;
}
