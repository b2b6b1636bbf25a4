import { isSubmitted } from "../../../cluster/index.ts";
import { isQuorum, termAt, type Entry, type LogIndex, type NodeId } from "../../../raft/index.ts";
import type { TraceEvent } from "../../../trace/index.ts";
import { joinWithAnd } from "../../../views/wording/index.ts";
import { entryText } from "../../../views/wording/sentences/index.ts";
import { logsCaption } from "./captions.ts";
import { connectedComponents } from "./connected-components.ts";
import type { Figure } from "./model.ts";
import { noTopic, type Topic } from "./outline.ts";
import {
  areContiguousParts,
  type ReportDetails,
  type ReportedPartition,
} from "./report-details.ts";
import { commitAt, formatTimeInRun, momentSortKey, type PartMoment } from "./run-parts.ts";
import { clusterFigure, figureOf, paragraph, type ReportContext } from "./run-sections.ts";

/**
 * The first partition in which a cut-off leader accepts an entry, or else the first of all. The text gives no
 * reasons, because the report's questions ask for them.
 */
export function partitionTopic(context: ReportContext): Topic {
  const { details } = context;
  const partition =
    details.partitions.find((each) => acceptedIn(each, details).length > 0) ??
    details.partitions[0];
  if (partition === undefined) return noTopic;
  const { first, last } = partition;
  const stranded = strandedIn(partition, context);
  const text = [
    { ...first, text: `The network is partitioned at ${timeOf(first)}.` },
    ...endFacts(partition),
    ...(stranded === undefined ? [] : entryFacts(stranded, context)),
  ]
    .toSorted((one, other) => momentSortKey(one) - momentSortKey(other))
    .map((fact) => fact.text)
    .join(" ");
  const blocks = [
    paragraph(text),
    clusterFigure(context, last),
    ...(stranded === undefined ? [] : [logsFigure(context, last)]),
  ];
  const sections = [{ kind: "partition", heading: "The partition", blocks } as const];
  return { start: first, sections, summary: summaryOf(stranded) };
}

function logsFigure(context: ReportContext, { part, seq }: PartMoment): Figure {
  const { format } = context;
  const logs = logsCaption(part.history.moment(seq), commitAt({ part, seq }), format);
  const caption = `The logs during the partition. ${logs}`;
  return figureOf(context, part, { kind: "logs", seq, caption });
}

function summaryOf(stranded: StrandedEntries | undefined): string {
  if (stranded === undefined) return "The network is partitioned.";
  const { named, fate } = stranded;
  if (fate.isLost && fate.repeated !== undefined)
    return `In a partition, a cut-off leader accepts ${named}, but its copy is never committed.`;
  if (fate.isLost)
    return `In a partition, a cut-off leader accepts ${named}, which Raft never commits.`;
  return fate.committed === undefined
    ? `In a partition, a cut-off leader accepts ${named}.`
    : `In a partition, a cut-off leader accepts ${named}, which Raft commits later.`;
}

/** A sentence, and the moment that decides its place among the others. */
interface Fact extends PartMoment {
  readonly text: string;
}

function endFacts({ last, end }: ReportedPartition): readonly Fact[] {
  if (end === null || end.part.gaps !== last.part.gaps) return [];
  if (!areContiguousParts(last.part, end.part))
    return [{ ...last, text: "The partition ends when the cluster is stopped." }];
  const text =
    end.part.history.moment(end.seq).view.cutLinks.size === 0
      ? `The network is healed at ${timeOf(end)}.`
      : `The partition ends at ${timeOf(end)}.`;
  return [{ ...end, text }];
}

interface AcceptedEntry extends PartMoment {
  readonly node: NodeId;
  readonly index: LogIndex;
  readonly entry: Entry;
}

/** The submitted entries that one leader appends in one term, while it cannot reach a majority. */
function acceptedIn(
  { first, last }: ReportedPartition,
  details: ReportDetails,
): readonly AcceptedEntry[] {
  // The logs of other programs are only inferred from their messages.
  if (first.part.history.isObserved) return [];
  const accepted: AcceptedEntry[] = [];
  for (const { event, ...moment } of eventsBetween(first, last, details)) {
    if (event.kind !== "appended" || !event.entries.some(isSubmitted)) continue;
    const { node } = event;
    const { view } = moment.part.history.moment(moment.seq);
    const state = view.nodes.get(node);
    const side = connectedComponents(view).find((nodes) => nodes.includes(node)) ?? [];
    if (state?.role !== "leader" || isQuorum(state.configuration, (id) => side.includes(id)))
      continue;
    for (const [at, entry] of event.entries.entries()) {
      if (isSubmitted(entry) && entry.term === (accepted[0]?.entry ?? entry).term)
        accepted.push({ ...moment, node, index: event.first + at, entry });
    }
  }
  return accepted;
}

const maxNamedEntries = 3;

/** The entries that a cut-off leader has accepted, and what became of them. */
interface StrandedEntries {
  readonly first: AcceptedEntry;
  readonly isOne: boolean;
  /** Their commands, or their number. */
  readonly named: string;
  readonly fate: Fate;
}

function strandedIn(
  partition: ReportedPartition,
  { details, format }: ReportContext,
): StrandedEntries | undefined {
  const accepted = acceptedIn(partition, details);
  const [first, last] = [accepted[0], accepted.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const commands = accepted.map(({ entry }) => entryText(entry, format));
  const named =
    commands.length > maxNamedEntries ? `${commands.length} entries` : joinWithAnd(commands);
  return { first, isOne: first === last, named, fate: fateOf(first, last, details) };
}

function entryFacts(
  { first, isOne, named, fate }: StrandedEntries,
  { details, format }: ReportContext,
): readonly Fact[] {
  const { nameOf } = format;
  const name = nameOf(first.node);
  const facts: Fact[] = [{ ...first, text: `The cut-off leader, ${name}, accepts ${named}.` }];
  const { overwritten, isLost, committed, repeated } = fate;
  if (overwritten !== undefined) {
    const when = timeOf(overwritten);
    const text = isOne
      ? `At ${when}, a newer leader overwrites ${named} in the log of ${name}.`
      : `At ${when}, a newer leader overwrites these entries in the log of ${name}.`;
    facts.push({ ...overwritten, text });
  }
  if (committed !== undefined) {
    const when = timeOf(committed);
    const text = isOne
      ? `The entry is committed by ${when}.`
      : `These entries are committed by ${when}.`;
    facts.push({ ...committed, text });
  }
  const end = { part: details.last, seq: details.to };
  if (isLost) {
    const text = isOne ? "The entry is never committed." : "These entries are never committed.";
    facts.push({ ...end, text });
    // The client may have sent its command again, to the next leader.
    if (repeated !== undefined) {
      const again = `Another entry with ${entryText(first.entry, format)} is committed at index ${repeated}.`;
      facts.push({ ...end, text: again });
    }
  }
  return facts;
}

interface Fate {
  /** When the leader that accepted the entries removes them. */
  overwritten?: PartMoment;
  /** When a node first applies the last of the entries. */
  committed?: PartMoment;
  /** True if an entry of another term is committed in place of the first one. The later ones are then lost, too. */
  isLost: boolean;
  /** The index of a later committed entry with the first one's command. */
  repeated?: LogIndex;
}

function fateOf(first: AcceptedEntry, last: AcceptedEntry, details: ReportDetails): Fate {
  const { node, index, entry } = first;
  const fate: Fate = { isLost: false };
  const end = { part: details.last, seq: details.to };
  // The other side may have committed its own entry at this index before the leader accepted one.
  const { commitIndex, log } = first.part.history.episodesAt(first.seq).furthest;
  if (commitIndex >= index) fate.isLost = (termAt(log, index) ?? entry.term) !== entry.term;
  for (const { event, ...moment } of eventsBetween(first, end, details)) {
    if (event.kind === "truncated" && event.node === node && event.from <= index) {
      const before = moment.part.history.moment(event.seq).view.nodes.get(node)?.log;
      if (before !== undefined && termAt(before, index) === entry.term) fate.overwritten ??= moment;
    }
    if (event.kind !== "applied") continue;
    for (const [at, applied] of event.entries.entries()) {
      const [appliedIndex, isSameTerm] = [event.first + at, applied.term === entry.term];
      if (appliedIndex === index && !isSameTerm) fate.isLost = true;
      if (appliedIndex === last.index && isSameTerm) fate.committed ??= moment;
      if (appliedIndex >= index && hasSameCommand(applied, entry)) fate.repeated ??= appliedIndex;
    }
  }
  return fate;
}

function hasSameCommand(one: Entry, other: Entry): boolean {
  return one.kind === "command" && other.kind === "command" && one.command === other.command;
}

const eventsAtOnce = 4096;

/** Each event between two moments, with the first moment that shows it. */
function* eventsBetween(
  from: PartMoment,
  to: PartMoment,
  { parts }: ReportDetails,
): Generator<PartMoment & { readonly event: TraceEvent }> {
  for (const part of parts.slice(parts.indexOf(from.part), parts.indexOf(to.part) + 1)) {
    const end = part === to.part ? to.seq : part.to;
    for (let at = part === from.part ? from.seq : part.from; at < end; at += eventsAtOnce) {
      for (const event of part.history.events(at, Math.min(at + eventsAtOnce, end)))
        yield { part, seq: event.seq + 1, event };
    }
  }
}

function timeOf({ part, seq }: PartMoment): string {
  return formatTimeInRun({ part, time: part.history.timeAt(seq) });
}
