import { isSubmitted } from "../../../cluster/index.ts";
import {
  entryAt,
  lastIndex,
  termAt,
  type Entry,
  type LogIndex,
  type Message,
} from "../../../raft/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import { entryText, type FormatContext } from "../../../views/wording/sentences/index.ts";
import { joinWithAnd } from "../../../views/wording/index.ts";
import { logsCaption } from "./captions.ts";
import type { Block, Section } from "./model.ts";
import { appendixSection, type Topic } from "./outline.ts";
import {
  commitAt,
  formatTimeInRun,
  type KnownCommit,
  type PartMoment,
  type ReportedPart,
} from "./run-parts.ts";
import { figureOf, paragraph, type ReportContext } from "./run-sections.ts";
import {
  areContiguousParts,
  findLeaderChangeToReport,
  restartAfter,
  type NodeMoment,
  type ReportDetails,
} from "./report-details.ts";
import { secondsTakenText, stopwatchText } from "./time-texts.ts";

/** At most this many events after a restart are searched for the end of the catching up. */
export const maxSearchedEvents = 20_000;
const maxSteps = 14;

/**
 * Shows how a node that was down got the entries that it had missed (§5.3). The lab asks about a submitted
 * entry, so a node that missed one comes first. Then comes the crashed leader, and then any other node.
 */
export function catchUpTopic(context: ReportContext): Topic {
  const { details, format } = context;
  const { nameOf } = format;
  const found = details.history.isObserved ? undefined : findReturnToReport(context);
  if (found === undefined) return { start: null, sections: [stillDownSection(context)] };
  const { restart, goal } = found;
  const { node, part } = restart;
  const name = nameOf(node);
  const own = part.history.moment(restart.seq).view.nodes.get(node);
  const { rows, end } = stepsOf(found, details, format);
  const upTo = goal.known === "wholly" ? "up to" : "at least up to";
  const texts = [
    `${name} restarts at ${formatTimeInRun(restart)}, in term ${own?.currentTerm ?? 0}. The last index in its log is ${own ? lastIndex(own.log) : 0}, but the cluster has committed entries ${upTo} index ${goal.index}.`,
    ...missedTexts(found, context),
    end === undefined
      ? `${name} does not catch up completely in this part of the run.`
      : `${name} catches up in ${secondsTakenText(end.time - restart.time)}.`,
  ];
  const seq = allStartedAt(restart, details);
  const logs = logsCaption(part.history.moment(seq), commitAt({ part, seq }), format);
  const caption = `The logs when ${name} restarts. ${logs}`;
  const blocks = [
    paragraph(texts.join(" ")),
    figureOf(context, part, { kind: "logs", seq, caption }),
  ];
  const sections: readonly Section[] = [
    { kind: "catchUp", heading: `How ${name} catches up`, blocks },
    appendixSection("restartSteps", `The restart of ${name}, step by step`, stepsTable(rows, name)),
  ];
  if (end === undefined) return { start: restart, sections };
  return { start: restart, sections, summary: `${name} restarts and catches up.` };
}

export interface IndexedEntry {
  readonly index: LogIndex;
  readonly entry: Entry;
}

const maxNamedEntries = 3;

export function missedEntriesText(entries: readonly IndexedEntry[], format: FormatContext): string {
  if (entries.length > maxNamedEntries) return `${entries.length} submitted entries`;
  return joinWithAnd(
    entries.map(({ index, entry }) => `${entryText(entry, format)} (index ${index})`),
  );
}

/** Names the submitted entries that were committed without the node. The lab asks the student why and how. */
function missedTexts(found: Return, { details, format }: ReportContext): readonly string[] {
  const { nameOf } = format;
  const { entries, hasUnknown } = missedBy(found, details);
  if (entries.length === 0 || hasUnknown) return [];
  const named = missedEntriesText(entries, format);
  const name = nameOf(found.restart.node);
  return [
    entries.length === 1
      ? `${name} lacks ${named}, which is committed.`
      : `${name} lacks ${named}, which are committed.`,
  ];
}

/** If the node starts with the whole cluster, the moment at which the last node has started. */
function allStartedAt({ part, seq }: NodeMoment, { starts }: ReportDetails): number {
  const isLast = (each: NodeMoment) =>
    each.part === part && part.history.moment(each.seq).view.nodes.size >= part.members.length;
  return Math.max(seq, (part.from === 0 ? starts.find(isLast)?.seq : 0) ?? 0);
}

function stillDownSection({ details, format: { nameOf } }: ReportContext): Section {
  const downEvent = findLeaderChangeToReport(details)?.downEvent;
  const isDown =
    downEvent && !details.history.isObserved && restartAfter(downEvent, details) === undefined;
  // The restart may be in a gap.
  if (!downEvent || !isDown || downEvent.part.gaps < details.gaps)
    return { kind: "catchUp", heading: "", blocks: [] };
  const name = nameOf(downEvent.node);
  return {
    kind: "catchUp",
    heading: `${name} stays down`,
    blocks: [paragraph(`${name} is not restarted in this run, so it gets no new entries.`)],
  };
}

/** A node that restarts without some of the committed entries. */
interface Return {
  readonly restart: NodeMoment;
  /** The last entry that was committed when the node restarted. */
  readonly goal: KnownCommit;
}

/** A run may end before the node has caught up. Then it does so in a later run. */
function findReturnToReport({ details, format }: ReportContext): Return | undefined {
  const downEvent = findLeaderChangeToReport(details)?.downEvent;
  const ofLeader = downEvent ? restartAfter(downEvent, details) : undefined;
  const returns = [...(ofLeader ? [ofLeader] : []), ...details.starts]
    .filter((start) => !isNewcomer(start))
    .map((restart) => ({ restart, goal: commitAt({ ...restart, seq: restart.seq - 1 }) }));
  const withSubmitted = returns.find(
    (found) => lacksSubmitted(found, details) && stepsOf(found, details, format).end !== undefined,
  );
  if (withSubmitted !== undefined) return withSubmitted;
  let first: Return | undefined;
  for (const found of returns) {
    const { node, part } = found.restart;
    const last = partsFrom(part, details).at(-1) ?? part;
    if (hasCaughtUp(found, found.restart) || node !== (first?.restart.node ?? node)) continue;
    if (details.parts.length === 1 || hasCaughtUp(found, { part: last, seq: last.to }))
      return found;
    first ??= found;
  }
  return first;
}

/** Whether the node has missed more than the empty entries of new leaders. */
function lacksSubmitted(found: Return, details: ReportDetails): boolean {
  const { entries, hasUnknown } = missedBy(found, details);
  // Empty entries alone hardly lead to a snapshot.
  return entries.length > 0 || hasUnknown;
}

/** The committed entries from clients that a node lacks when it restarts. */
interface MissedEntries {
  readonly entries: readonly IndexedEntry[];
  /** True if a snapshot has replaced some of the missed entries. */
  readonly hasUnknown: boolean;
}

function missedBy(found: Return, details: ReportDetails): MissedEntries {
  const { restart, goal } = found;
  const none = { entries: [], hasUnknown: false };
  if (hasCaughtUp(found, restart)) return none;
  const moment = { part: restart.part, seq: allStartedAt(restart, details) };
  const { nodes } = restart.part.history.moment(moment.seq).view;
  const own = nodes.get(restart.node);
  const holder = [...nodes.values()].find(({ id }) =>
    hasCaughtUp({ restart: { ...restart, node: id }, goal }, moment),
  );
  if (own === undefined || holder === undefined) return none;
  const entries = [];
  for (let index = goal.index; index > own.log.start; index--) {
    const entry = entryAt(holder.log, index);
    if (entry === undefined) return { ...none, hasUnknown: true };
    if (termAt(own.log, index) === entry.term) break;
    if (isSubmitted(entry)) entries.push({ index, entry });
  }
  return { entries: entries.toReversed(), hasUnknown: false };
}

/** A part, and those that go on from it in the same run. */
function partsFrom(first: ReportedPart, { parts }: ReportDetails): readonly ReportedPart[] {
  return parts.slice(parts.indexOf(first)).filter((part) => areContiguousParts(first, part));
}

/** Whether a node starts for the first time, after it was added to the cluster. */
function isNewcomer({ node, part, seq }: NodeMoment): boolean {
  const isAdded = part.history.newcomer(node) !== undefined;
  return isAdded && !part.history.moment(seq - 1).view.nodes.has(node);
}

/** Whether the node has the committed entry `goal` at a moment, and so all entries before it (§5.3). */
function hasCaughtUp(
  { restart: { node }, goal: { index } }: Return,
  { part, seq }: PartMoment,
): boolean {
  if (index === 0) return true;
  const { nodes } = part.history.moment(seq).view;
  const own = nodes.get(node);
  if (own === undefined || lastIndex(own.log) < index) return false;
  const { furthest } = part.history.episodesAt(seq);
  const witness = [...nodes.values(), furthest].find(({ commitIndex }) => commitIndex >= index);
  const theirs = witness
    ? termAt(witness.log, index)
    : index === part.committedBefore
      ? part.committedTerm
      : undefined;
  const mine = termAt(own.log, index);
  return mine === undefined || theirs === undefined || mine === theirs;
}

/** What the node receives and does, up to the reply by which the leader learns that it has caught up. */
function stepsOf(found: Return, details: ReportDetails, format: FormatContext) {
  const { node, seq } = found.restart;
  // The rests between parts are not kept, so they do not count.
  let left = maxSearchedEvents;
  const events = partsFrom(found.restart.part, details).flatMap((part) => {
    const from = Math.max(seq, part.from);
    const read = part.history.events(from, Math.min(part.to, from + left));
    left -= read.length;
    return read.map((event) => ({ part, event }));
  });
  const rows: (readonly string[])[] = [];
  let end: TraceEvent | undefined;
  for (const { part, event } of events) {
    if (event.node !== node) continue;
    if (event.kind === "crashed" || event.kind === "failed") break;
    const message = event.kind === "received" ? part.history.journey(event.id)?.message : undefined;
    // Requests that were sent before the leader knew only repeat what the table has shown.
    const text =
      message === undefined
        ? nodeActionText(event, format)
        : end
          ? undefined
          : receivedText(message, format);
    if (text !== undefined) rows.push([stopwatchText(event.time), text]);
    const isChange = event.kind === "appended" || event.kind === "restored";
    if (end === undefined && isChange && hasCaughtUp(found, { part, seq: event.seq + 1 }))
      end = event;
    if (end !== undefined && event.kind === "sent" && text !== undefined) break;
  }
  return { rows, end };
}

function receivedText(message: Message, { nameOf }: FormatContext): string | undefined {
  const from = nameOf(message.from);
  if (message.kind === "InstallSnapshot" && message.offset === 0) {
    return `${from} sends its snapshot, which ends at index ${message.lastIncludedIndex}.`;
  }
  if (message.kind !== "AppendEntries") return undefined;
  const { prevLogIndex, prevLogTerm, entries } = message;
  const what = entries.length === 0 ? "no entries" : entriesText(prevLogIndex + 1, entries.length);
  return `AppendEntries arrives from ${from}: prevLogIndex ${prevLogIndex}, prevLogTerm ${prevLogTerm}, ${what}.`;
}

function nodeActionText(event: TraceEvent, { nameOf }: FormatContext): string | undefined {
  const name = event.node === null ? "" : nameOf(event.node);
  switch (event.kind) {
    case "termChanged":
      return `${name} moves to term ${event.term}.`;
    case "truncated":
      return `${name} deletes its conflicting entries, from index ${event.from} on.`;
    case "appended":
      return `${name} appends ${entriesText(event.first, event.entries.length)}.`;
    case "restored":
      return `${name} installs the snapshot.`;
    case "sent":
      return replyText(event.message, name);
    default:
      return undefined;
  }
}

function replyText(message: Message, name: string): string | undefined {
  if (message.kind === "InstallSnapshotReply" && message.outcome.kind === "installed") {
    return `${name} confirms the snapshot.`;
  }
  if (message.kind !== "AppendEntriesReply") return undefined;
  const { outcome } = message;
  return outcome.success
    ? `${name} confirms that its log matches up to index ${outcome.matchIndex}.`
    : `${name} rejects the request with prevLogIndex ${outcome.prevLogIndex}.`;
}

function entriesText(first: LogIndex, count: number): string {
  return count === 1 ? `entry ${first}` : `entries ${first} to ${first + count - 1}`;
}

function stepsTable(rows: readonly (readonly string[])[], name: string): readonly Block[] {
  if (rows.length === 0) return [];
  const left = rows.length - maxSteps;
  const half = maxSteps / 2;
  const shown =
    left < 2 ? rows : [...rows.slice(0, half), ["…", `${left} more steps`], ...rows.slice(-half)];
  const columns = [{ title: "Time", looks: "number" }, { title: "What happens" }] as const;
  return [{ kind: "table", caption: `After ${name} restarts`, columns, rows: shown }];
}
