import type { Member } from "../../../cluster/index.ts";
import type { History } from "../../../run/history/index.ts";
import type { FolderView } from "../../../sources/node-files/index.ts";
import {
  areLinkEvents,
  formatLinkChanges,
  isSameNetworkChange,
} from "../../../views/presenter/index.ts";
import { eventText, type FormatContext } from "../../../views/wording/sentences/index.ts";
import type { NodeId } from "../../../raft/index.ts";
import { formatNodeList } from "./node-lists.ts";
import type { TraceMetadata } from "../../../sources/saved/index.ts";
import {
  clusterCaption,
  electionSince,
  electionText,
  firstElectionText,
  leaderChangeText,
  logsCaption,
} from "./captions.ts";
import { leaderDownText, nodeDownHeading, nodeDownText } from "./node-down-texts.ts";
import { leaderLinesInFiles, nodeOutputColumns, showsLeaderCrash } from "./file-output.ts";
import { firstWrite } from "./first-write.ts";
import type { Block, Figure, OutputColumns, Section } from "./model.ts";
import { compareNodeFiles, type StoredNodeFiles } from "./node-files.ts";
import { appendixSection, type Topic } from "./outline.ts";
import {
  captionWithRun,
  commitAt,
  formatTimeInRun,
  momentSortKey,
  type PartMoment,
  type ReportedPart,
} from "./run-parts.ts";
import type { FigureRenderer, PictureSpan, PictureToDraw } from "./figure-renderer.ts";
import {
  findCrashWithoutSuccessor,
  findLeaderChangeToReport,
  isFirstElection,
  leaderKnownToAllAt,
  wasElectedBeforeRecording,
  wonElections,
  type ElectionWithWinner,
  type Incident,
  type NodeMoment,
  type ReportDetails,
  type ReportedLeaderChange,
} from "./report-details.ts";
import { electionsTable, entriesTable, membersTable, withRunColumn } from "./tables.ts";
import type { QuotedOutput } from "./quoted-output.ts";
import { withoutPaths } from "./without-paths.ts";
import { secondsTakenText, stopwatchText } from "./time-texts.ts";

/** The data from which the sections of a run's report are made. */
export interface ReportContext {
  readonly details: ReportDetails;
  /** The members of the cluster at the end of the history. */
  readonly members: readonly Member[];
  readonly nodeOutputs: QuotedOutput;
  readonly figures: FigureRenderer;
  readonly format: FormatContext;
}

/**
 * A picture covers at most this time, because the panel knows no older messages
 * (`messageWindow`).
 */
const maxSpanMillis = 18_000;

export function clusterSection(
  { details, members }: ReportContext,
  run: TraceMetadata["run"],
  isSaved: boolean,
): Section {
  const { timing } = details.history.moment(details.to);
  const texts = [sourceText(run, details)];
  if (timing !== null) {
    const { electionTimeoutMillis: timeout, heartbeatMillis } = timing;
    texts.push(
      `The heartbeat interval is ${heartbeatMillis} ms, and the election timeout is ${timeout.min} to ${timeout.max} ms.`,
    );
  }
  const { history, from, to } = details;
  const lasted = history.timeAt(to) - history.timeAt(from + 1);
  // A saved history ends with the last work, and not with the run.
  if (!isSaved) texts.push(`The run lasts ${secondsTakenText(lasted, 1)}.`);
  if (details.last.namesRun) {
    texts.push("Each start of the cluster begins a new run, whose time counts from 0.");
  }
  const blocks: readonly Block[] = [
    { kind: "paragraph", text: texts.filter((text) => text !== "").join(" ") },
    membersTable(details, members),
  ];
  return { kind: "cluster", heading: "The cluster", blocks };
}

function sourceText(run: TraceMetadata["run"], { test }: ReportDetails): string {
  if (run?.kind === "ownNodes" && run.wire === "raftos") {
    return `The nodes are the scripts of “${run.name}”, with the library raftos. Raft Lab inferred their roles, terms and logs from their messages. The lines of node output are the scripts' own; Raft Lab added the time, the term and the role.`;
  }
  if (run?.kind === "ownNodes") {
    return `The nodes are the program “${run.name}”, on the wire ${run.wire}. Raft Lab saw only their messages and their output: roles, terms and logs are inferred from the messages, and the tables of node output describe them in Raft Lab's words.`;
  }
  const name = run?.kind === "recording" ? run.test : test?.name;
  if (test !== undefined && name !== undefined) {
    return `This is a recording of the test ${test.name} of a Raft implementation in Go.`;
  }
  switch (run?.kind) {
    case "live":
      return "The nodes talk over sockets and keep their logs in files.";
    case "simulation":
      return "The cluster is simulated.";
    case "scenario":
      return `The cluster is simulated and follows the lesson “${run.name}”.`;
    default:
      return "";
  }
}

/** Draws a moment of a part. */
export function figureOf(
  { figures }: ReportContext,
  part: ReportedPart,
  picture: PictureToDraw,
): Figure {
  const caption = captionWithRun(part, picture.caption);
  return figures.of(part).draw({ ...picture, caption });
}

export function clusterFigure(context: ReportContext, { part, seq }: PartMoment): Figure {
  const caption = clusterCaption(part.history.moment(seq), context.format);
  return figureOf(context, part, { kind: "cluster", seq, caption });
}

/**
 * Each node's `LEADER` lines from the event behind `start` on. They end when the leader that is `elected` goes
 * down or is challenged, because a script may print the new leader seconds after the election.
 */
export function leaderLines(
  context: ReportContext,
  start: PartMoment,
  elected: Omit<NodeMoment, "time"> | null,
): readonly Block[] {
  const { details, members, nodeOutputs } = context;
  const [end] = [
    ...details.downEvents.filter(({ wasLeader }) => wasLeader),
    ...details.elections.flatMap(({ candidates }) => candidates.slice(0, 1)),
  ]
    .filter((each) => elected !== null && momentSortKey(each) > momentSortKey(elected))
    .toSorted((one, other) => momentSortKey(one) - momentSortKey(other));
  const interval = { from: momentBefore(start), to: end && momentBefore(end) };
  const address = members.find(({ id }) => id === elected?.node)?.address;
  const winner = elected === null || address === undefined ? null : { ...elected, address };
  const isOneRun = elected === null || elected.part.run === start.part.run;
  return (isOneRun ? [start] : [start, elected]).flatMap(({ part }) =>
    nodeOutputs.leaderColumns(nodeNames(context), part.run, interval, winner).map((block) => {
      const caption = [block.caption, ...leaderLineKey(block, context)].join(". ");
      return { ...block, caption: captionWithRun(part, caption) };
    }),
  );
}

/** The lines name a leader by its address, as the original lab does, but the rest of the report uses names. */
function leaderLineKey(
  { columns }: OutputColumns,
  { members, format }: ReportContext,
): readonly string[] {
  const { nameOf } = format;
  const texts = columns.flatMap(({ lines }) =>
    lines.flatMap((line) => (line.kind === "line" ? line.text : [])),
  );
  const isNamed = (leader: string) => texts.includes(`LEADER => ${leader}`);
  const keys = [
    ...members
      .filter(({ address }) => isNamed(address))
      .map(({ id, address }) => `${address} is ${nameOf(id)}`),
    ...(isNamed("None") ? ["None means that the node knows no leader"] : []),
  ];
  return keys.length === 0 ? [] : [`${keys.join("; ")}.`];
}

function momentBefore({ part, seq }: PartMoment): PartMoment {
  return { part, seq: seq - 1 };
}

function nodeNames({ details, members, format }: ReportContext): readonly string[] {
  const { nodes } = details.history.moment(details.to).view;
  return [...new Set([...members.map(({ id }) => id), ...nodes.keys()])].map(format.nameOf);
}

/** The cluster after an election, and what the nodes have printed about it from `start` on. */
function electionBlocks(
  context: ReportContext,
  won: ElectionWithWinner,
  start: PartMoment = { part: won.leader.part, seq: won.leader.part.from },
): readonly Block[] {
  const { leader } = won;
  const seq = wasElectedBeforeRecording(won) ? leader.seq : leaderKnownToAllAt(won);
  return [clusterFigure(context, { ...leader, seq }), ...leaderLines(context, start, leader)];
}

function electionDetails({ term }: ElectionWithWinner, blocks: readonly Block[]): Section {
  return appendixSection("electionSteps", `The election in term ${term}, step by step`, blocks);
}

/** The messages of an election from `start` on, if the history has them. */
function messageFigures(
  context: ReportContext,
  won: ElectionWithWinner,
  start: NodeMoment = won.candidates[0] ?? won.leader,
  captionOf = ({ from }: PictureSpan) => electionText(electionSince(from, won), context.format),
): readonly Figure[] {
  if (wasElectedBeforeRecording(won)) return [];
  const { part } = won.leader;
  const seq = leaderKnownToAllAt(won);
  const whole = figureTimeSpan(part.history, start.part === part ? start : part.history.start, seq);
  const span = context.figures.of(part).shownSpan(whole, seq);
  return [figureOf(context, part, { kind: "time", seq, span, caption: captionOf(span) })];
}

export function firstElectionTopic(context: ReportContext): Topic {
  const { details } = context;
  const [part = details.last] = details.parts;
  const start = wonElections(details)[0]?.leader ?? { part, seq: part.from };
  return { start, sections: firstElectionSections(context) };
}

function firstElectionSections(context: ReportContext): readonly Section[] {
  const { details, format } = context;
  const [kind, heading] = ["firstElection" as const, "The first election"];
  const [first] = wonElections(details);
  if (first === undefined) {
    const text =
      details.gaps === 0
        ? "No leader was elected in this run."
        : "No leader is elected in the part of the cluster's history that was kept.";
    return [{ kind, heading, blocks: [paragraph(text)] }];
  }
  const blocks = electionBlocks(context, first);
  if (isFirstElection(first)) {
    const told = paragraph(firstElectionText(details, first, format));
    const caption = `The election of ${format.nameOf(first.leader.node)}.`;
    const figures = messageFigures(context, first, undefined, () => caption);
    return [{ kind, heading, blocks: [told, ...blocks] }, electionDetails(first, figures)];
  }
  const text =
    wasElectedBeforeRecording(first) && details.parts.length === 1
      ? "The beginning of the run was not kept, so the first election is missing."
      : "An earlier part of the cluster's history is missing, and it may have had other leaders.";
  return [
    { kind, heading: "The earliest known leader", blocks: [paragraph(text), ...blocks] },
    electionDetails(first, messageFigures(context, first)),
  ];
}

/**
 * Tells what happened after the first leader: its crash and the next election, or that no other node was
 * elected.
 */
export function leaderChangeTopic(context: ReportContext): Topic {
  const { details } = context;
  const change = findLeaderChangeToReport(details);
  if (change === undefined) {
    const start = findCrashWithoutSuccessor(details) ?? wonElections(details)[0]?.leader ?? null;
    return { start, sections: [withoutLeaderChange(context)] };
  }
  const start = change.downEvent ?? change.next.leader;
  return { start, sections: leaderChangeSections(context, change) };
}

function leaderChangeSections(
  context: ReportContext,
  change: ReportedLeaderChange,
): readonly Section[] {
  const { details, format } = context;
  const { nameOf } = format;
  if (change.across !== "nothing") return interruptedLeaderChange(context, change);
  const { before, next, downEvent } = change;
  const [name, heir] = [nameOf(before.leader.node), nameOf(next.leader.node)];
  const start =
    downEvent ??
    details.elections.find(({ term }) => term > before.term)?.candidates[0] ??
    next.leader;
  const took = secondsTakenText(next.leader.time - start.time);
  const terms = next.term - before.term;
  const heading =
    downEvent === null
      ? "The next leader"
      : `${nodeDownHeading(downEvent, format)} and the next election`;
  const first =
    downEvent === null
      ? `${heir} becomes leader in term ${next.term}. It replaces ${name}, the leader of term ${before.term}.`
      : `${nodeDownText(downEvent, format)} at ${formatTimeInRun(downEvent)}.`;
  const second = `${heir} is elected ${took} later, in term ${next.term}.`;
  const lost =
    terms === 1
      ? ""
      : terms === 2
        ? "No candidate wins the term in between."
        : `No candidate wins the ${terms - 1} terms in between.`;
  const text = [first, ...(downEvent === null ? [] : [second]), lost].join(" ").trim();
  return [
    {
      kind: "leaderChange",
      heading,
      blocks: [paragraph(text), ...electionBlocks(context, next, start)],
    },
    electionDetails(
      next,
      messageFigures(context, next, start, ({ from }) =>
        leaderChangeText(details, change, from, format),
      ),
    ),
  ];
}

/** A change of the leader across a start of the cluster, or across a gap. Its duration means nothing. */
function interruptedLeaderChange(
  context: ReportContext,
  { before, next, downEvent, across }: ReportedLeaderChange,
): readonly Section[] {
  const { nameOf } = context.format;
  const [name, heir] = [nameOf(before.leader.node), nameOf(next.leader.node)];
  const texts = [
    downEvent === null
      ? `${name} was the leader of term ${before.term}.`
      : leaderDownText(downEvent, before.term, formatTimeInRun(downEvent), context.format),
    across === "gap"
      ? "A part of what happens next is missing."
      : "The cluster is stopped before another leader is elected, and is started again.",
    wasElectedBeforeRecording(next)
      ? `Later, ${heir} is the leader of term ${next.term}.`
      : `${heir} is elected in term ${next.term}, at ${formatTimeInRun(next.leader)}.`,
  ];
  const ofDownEvent = downEvent === null ? "" : nodeDownHeading(downEvent, context.format);
  const headings =
    across === "gap"
      ? ["A later leader", `${ofDownEvent} and a later leader`]
      : ["The next leader", `${ofDownEvent} and the next election`];
  return [
    {
      kind: "leaderChange",
      heading: headings[downEvent === null ? 0 : 1] ?? "",
      blocks: [
        paragraph(texts.join(" ")),
        ...electionBlocks(context, next, downEvent ?? undefined),
      ],
    },
    electionDetails(next, messageFigures(context, next)),
  ];
}

function withoutLeaderChange(context: ReportContext): Section {
  const { details, format } = context;
  const { nameOf } = format;
  const downEvent = findCrashWithoutSuccessor(details);
  const last = wonElections(details).at(-1);
  if (downEvent === undefined) {
    const text =
      details.gaps > 0
        ? "The part of the cluster's history that was kept shows no other leader."
        : details.last.namesRun
          ? "No other leader is elected after that."
          : "The leader does not change for the rest of the run.";
    return {
      kind: "leaderChange",
      heading: "After the election",
      blocks: last ? [paragraph(text)] : [],
    };
  }
  const [name, when] = [nameOf(downEvent.node), formatTimeInRun(downEvent)];
  const texts = [
    downEvent.isScriptEnd
      ? `The leader, ${name}, finishes its script at ${when}.`
      : `The leader, ${name}, crashes at ${when}.`,
    last?.gaps === details.gaps
      ? "No new leader is elected after that."
      : "A part of what happens next is missing.",
  ];
  const part = details.parts.findLast(({ run }) => run === downEvent.part.run) ?? downEvent.part;
  return {
    kind: "leaderChange",
    heading: nodeDownHeading(downEvent, format),
    blocks: [
      paragraph(texts.join(" ")),
      clusterFigure(context, { part, seq: part.to }),
      ...leaderLines(context, downEvent, null),
    ],
  };
}

/**
 * Shows each node's output before and after the crash of the leader. If the history lacks that crash, the files on
 * disk may have it.
 */
export function outputSections(
  context: ReportContext,
  files: FolderView | null,
): readonly Section[] {
  const { details, nodeOutputs, format } = context;
  const { parts } = details;
  const heading = "Node output";
  const nodes = nodeNames(context);
  const change = findLeaderChangeToReport(details);
  const downEvent = change?.downEvent ?? findCrashWithoutSuccessor(details);
  const ofRun = (part: ReportedPart) =>
    nodeOutputs.columns(nodes, part.run, captionWithRun(part, "The output of each node"));
  if (downEvent !== undefined) {
    const { part } = downEvent;
    const captioned = (text: string) => captionWithRun(part, text);
    const [before, after] = [
      `Before ${nodeDownText(downEvent, format)}`,
      `After ${nodeDownText(downEvent, format)}`,
    ];
    const heir = change?.downEvent === downEvent ? change.next.leader.part : part;
    const blocks = [
      ...nodeOutputs.columns(nodes, part.run, captioned(before), { to: downEvent }),
      ...nodeOutputs.columns(nodes, part.run, captioned(after), { from: downEvent }),
      ...(heir.run === part.run ? [] : ofRun(heir)),
    ];
    return [appendixSection("nodeOutput", heading, blocks)];
  }
  if (files !== null && !details.history.isObserved && showsLeaderCrash(files)) {
    const text =
      parts.length === 1 && details.gaps === details.last.gaps
        ? "This output comes from the node files, which go further back than the run."
        : "This output comes from the node files, which show more than the runs that were kept.";
    const leaders = leaderLinesInFiles(files);
    return [
      {
        kind: "nodeOutput",
        heading: "The leaders",
        blocks: leaders.length === 0 ? [] : [paragraph(text), ...leaders],
      },
      appendixSection("nodeOutput", heading, [paragraph(text), ...nodeOutputColumns(files)]),
    ];
  }
  const [first = details.last] = parts;
  const ofLast = first.run === details.last.run ? [] : ofRun(details.last);
  return [appendixSection("nodeOutput", heading, [...ofRun(first), ...ofLast])];
}

/** The table of faults has the first `maxIncidents` events. Of the later ones it has the crashes, up to `maxFaultRows`. */
const maxIncidents = 16;
const maxFaultRows = 32;

/** Lists the crashes and restarts of nodes, the changes of the network, and the elections. */
export function historySections(context: ReportContext): readonly Section[] {
  const { details, format } = context;
  const groups = inGroups(details.incidents);
  const shown = groups
    .filter((group, at) => at < maxIncidents || isNodeDown(group))
    .slice(0, maxFaultRows);
  const rows = shown.map((group) => [stopwatchText(group[0].event.time), groupText(group, format)]);
  const parts = shown.map(([{ part }]) => part);
  const columns = [{ title: "Time", looks: "number" }, { title: "What happens" }] as const;
  const caption = details.downEvents.some(({ isScriptEnd }) => isScriptEnd)
    ? "Stops, restarts and network changes"
    : "Crashes, restarts and network changes";
  const left = groups.length - rows.length;
  const leftOut =
    left === 1
      ? "The table leaves out one later event."
      : `The table leaves out ${left} later events.`;
  const faults = [
    ...(rows.length === 0 ? [] : [withRunColumn({ kind: "table", caption, columns, rows }, parts)]),
    ...(left > 0 ? [paragraph(leftOut)] : []),
  ];
  return [
    { kind: "faults", heading: "Faults", blocks: faults },
    {
      kind: "terms",
      heading: "The terms and their leaders",
      blocks: electionsTable(details, format),
    },
  ];
}

function isNodeDown([{ event, isFreshStart }]: Group): boolean {
  return isFreshStart !== true && (event.kind === "crashed" || event.kind === "failed");
}

type Group = readonly [Incident, ...Incident[]];

function groupText(group: Group, format: FormatContext): string {
  const [{ event, isFreshStart }] = group;
  const down = group.flatMap((each) => keptDownBy(each) ?? []);
  if (down.length > 0) {
    const names = formatNodeList(down, format);
    return down.length === 1
      ? `The cluster starts again, and ${names} stays down`
      : `The cluster starts again, and ${names} stay down`;
  }
  if (isFreshStart) return "The cluster starts again, with all its nodes and links";
  const events = group.map((each) => each.event);
  const text = areLinkEvents(events) ? formatLinkChanges(events, format) : eventText(event, format);
  return event.kind === "failed" ? withoutPaths(text) : text;
}

function keptDownBy({ event, isFreshStart }: Incident): NodeId | undefined {
  return isFreshStart && event.kind === "crashed" ? event.node : undefined;
}

/**
 * Groups the events that one action causes. For example, several links that are cut together make one row.
 */
function inGroups(incidents: readonly Incident[]): readonly Group[] {
  const groups: [Incident, ...Incident[]][] = [];
  for (const incident of incidents) {
    const group = groups.at(-1);
    const before = group?.at(-1);
    const isSame =
      before?.part.run === incident.part.run &&
      (isSameNetworkChange(before.event, incident.event) ||
        [before, incident].every((each) => keptDownBy(each) !== undefined));
    if (group !== undefined && isSame) group.push(incident);
    else groups.push([incident]);
  }
  return groups;
}

export function entriesSections(context: ReportContext): readonly Section[] {
  const { details, nodeOutputs, format } = context;
  const { history, to, last } = details;
  const commit = commitAt({ part: last, seq: to });
  const caption = logsCaption(history.moment(to), commit, format);
  const write = firstWrite(details);
  const about = write && captionWithRun(write.part, `Node output about entry ${write.index}`);
  return [
    {
      kind: "entries",
      heading: "The entries",
      blocks: [
        figureOf(context, last, { kind: "logs", seq: to, caption }),
        ...entriesTable(details, commit, format),
      ],
    },
    appendixSection(
      "nodeOutput",
      "One entry, step by step",
      write && about ? nodeOutputs.of(write.part, write.events, about) : [],
    ),
  ];
}

export function filesSection(files: readonly StoredNodeFiles[]): Section {
  if (files.length === 0) return { kind: "files", heading: "", blocks: [] };
  return {
    kind: "files",
    heading: "What each node has stored",
    blocks: [
      paragraph(
        "The .log file holds the entries, .state_machine holds the values that they set, and .storage holds the term and the vote.",
      ),
      ...compareNodeFiles(files),
    ],
  };
}

export function omissionsSection(texts: readonly string[]): Section {
  const blocks = texts.length === 0 ? [] : [paragraph(texts.join(" "))];
  return { kind: "omissions", heading: "What this report leaves out", blocks };
}

export function figureTimeSpan(
  history: History,
  { time }: Pick<NodeMoment, "time">,
  until: number,
): PictureSpan {
  const to = history.timeAt(until);
  const margin = (to - time) / 20;
  return { from: Math.max(time - margin, to - maxSpanMillis), to: to + margin };
}

export function paragraph(text: string): Block {
  return { kind: "paragraph", text };
}
