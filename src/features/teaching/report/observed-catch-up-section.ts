import { isSubmitted } from "../../../cluster/index.ts";
import { entryAt, lastIndex, sameEntry, type Log, type Millis } from "../../../raft/index.ts";
import { maxSearchedEvents, missedEntriesText, type IndexedEntry } from "./catch-up-sections.ts";
import { noTopic, type Topic } from "./outline.ts";
import {
  restartAfter,
  type NodeDownEvent,
  type NodeMoment,
  type ReportDetails,
} from "./report-details.ts";
import { formatTimeInRun } from "./run-parts.ts";
import { paragraph, type ReportContext } from "./run-sections.ts";
import { secondsTakenText } from "./time-texts.ts";

/**
 * Names the entries that a node of a student's program missed while it was down, and got after its restart. Only the
 * messages are known. So the section says nothing about commits, or about the term and log that the node starts with.
 */
export function observedCatchUpTopic({ details, format }: ReportContext): Topic {
  const { nameOf } = format;
  for (const downEvent of details.downEvents) {
    const found = catchUpAfter(downEvent, details);
    if (found === undefined) continue;
    const { restart, missed, time } = found;
    const name = nameOf(restart.node);
    const texts = [
      `${name} restarts at ${formatTimeInRun(restart)}.`,
      `While it was down, it missed ${missedEntriesText(missed, format)}.`,
      `${name} catches up in ${secondsTakenText(time - restart.time)}.`,
    ];
    const blocks = [paragraph(texts.join(" "))];
    return {
      start: restart,
      sections: [{ kind: "catchUp", heading: `How ${name} catches up`, blocks }],
      summary: `${name} restarts and catches up.`,
    };
  }
  return noTopic;
}

interface ObservedCatchUp {
  readonly restart: NodeMoment;
  readonly missed: readonly IndexedEntry[];
  /** When the node has the last missed entry. */
  readonly time: Millis;
}

function catchUpAfter(down: NodeDownEvent, details: ReportDetails): ObservedCatchUp | undefined {
  const restart = restartAfter(down, details);
  if (restart?.part !== down.part) return undefined;
  const { history, to } = down.part;
  const logsAt = (seq: number) =>
    Array.from(history.moment(seq).view.nodes.values(), ({ log }) => log);
  // The node may have stored an older entry without a reply. It surely lacks one that no message had shown yet.
  const before = logsAt(down.seq);
  const newEntries = logsAt(restart.seq).flatMap((log) => submittedSince(before, log));
  if (newEntries.length === 0) return undefined;
  for (const event of history.events(restart.seq, Math.min(to, restart.seq + maxSearchedEvents))) {
    if (event.node !== down.node) continue;
    if (event.kind === "crashed") break;
    if (event.kind !== "appended") continue;
    const { nodes } = history.moment(event.seq + 1).view;
    const own = nodes.get(down.node);
    const leader = nodes.get(own?.leaderId ?? "");
    if (own === undefined || leader === undefined || leader === own) continue;
    // An entry that this leader lacks is not part of the catch-up.
    const kept = newEntries.filter((each) => holds(leader.log, each));
    if (kept.length === 0 || !kept.every((each) => holds(own.log, each))) continue;
    const byIndex = new Map(kept.map((each) => [each.index, each]));
    const missed = [...byIndex.values()].toSorted((one, other) => one.index - other.index);
    return { restart, missed, time: event.time };
  }
  return undefined;
}

/** The submitted entries of a log that none of the `earlier` logs has. */
function submittedSince(earlier: readonly Log[], log: Log): readonly IndexedEntry[] {
  const found: IndexedEntry[] = [];
  for (let index = lastIndex(log); index > log.start; index--) {
    const entry = entryAt(log, index);
    if (entry === undefined || earlier.some((each) => holds(each, { index, entry }))) break;
    if (isSubmitted(entry)) found.push({ index, entry });
  }
  return found;
}

function holds(log: Log, { index, entry }: IndexedEntry): boolean {
  const own = entryAt(log, index);
  return own !== undefined && sameEntry(own, entry);
}
