import type { Member } from "../../../cluster/index.ts";
import type { History } from "../../../run/history/index.ts";
import type { FolderView } from "../../../sources/node-files/index.ts";
import {
  areLinkEvents,
  formatLinkChanges,
  isSameNetworkChange,
} from "../../../views/presenter/index.ts";
import { eventText, type FormatContext } from "../../../views/wording/sentences/index.ts";
import { stepTexts } from "../../../views/wording/narrator/index.ts";
import type { NodeId } from "../../../raft/index.ts";
import { formatNodeList } from "./node-lists.ts";
import type { TraceMetadata } from "../../../trace/index.ts";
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
  { details, members, format }: ReportContext,
  run: TraceMetadata["run"],
  isSaved: boolean,
): Section {
  const { t } = format;
  const { timing } = details.history.moment(details.to);
  const texts = [sourceText(run, details, format)];
  if (timing !== null) {
    const { electionTimeoutMillis: timeout, heartbeatMillis } = timing;
    texts.push(
      t(
        "The heartbeat interval is {0} ms, and the election timeout is {1} to {2} ms.",
        heartbeatMillis,
        timeout.min,
        timeout.max,
      ),
    );
  }
  const { history, from, to } = details;
  const lasted = history.timeAt(to) - history.timeAt(from + 1);
  // A saved history ends with the last work, and not with the run.
  if (!isSaved) texts.push(t("The run lasts {0}.", secondsTakenText(lasted, 1)));
  if (details.last.namesRun) {
    texts.push(t("Each start of the cluster begins a new run, whose time counts from 0."));
  }
  const blocks: readonly Block[] = [
    { kind: "paragraph", text: texts.filter((text) => text !== "").join(" ") },
    membersTable(details, members, format),
  ];
  return { kind: "cluster", heading: t("The cluster"), blocks };
}

function sourceText(
  run: TraceMetadata["run"],
  { test }: ReportDetails,
  { t }: FormatContext,
): string {
  if (run?.kind === "ownNodes" && run.wire === "raftos") {
    return t(
      "The nodes are the scripts of “{0}”, with the library raftos. Raft Lab inferred their roles, terms and logs from their messages. The lines of node output are the scripts' own; Raft Lab added the time, the term and the role.",
      run.name,
    );
  }
  if (run?.kind === "ownNodes") {
    return t(
      "The nodes are the program “{0}”, on the wire {1}. Raft Lab saw only their messages and their output: roles, terms and logs are inferred from the messages, and the tables of node output describe them in Raft Lab's words.",
      run.name,
      run.wire,
    );
  }
  const name = run?.kind === "recording" ? run.test : test?.name;
  if (test !== undefined && name !== undefined) {
    return t("This is a recording of the test {0} of a Raft implementation in Go.", test.name);
  }
  switch (run?.kind) {
    case "live":
      return t("The nodes talk over sockets and keep their logs in files.");
    case "simulation":
      return t("The cluster is simulated.");
    case "scenario":
      return t("The cluster is simulated and follows the lesson “{0}”.", run.name);
    default:
      return "";
  }
}

/** Draws a moment of a part. */
export function figureOf(
  { figures, format }: ReportContext,
  part: ReportedPart,
  picture: PictureToDraw,
): Figure {
  const caption = captionWithRun(part, picture.caption, format.t);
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
  const { details, members, nodeOutputs, format } = context;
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
      return { ...block, caption: captionWithRun(part, caption, format.t) };
    }),
  );
}

/** The lines name a leader by its address, as the original lab does, but the rest of the report uses names. */
function leaderLineKey(
  { columns }: OutputColumns,
  { members, format }: ReportContext,
): readonly string[] {
  const { t, nameOf } = format;
  const texts = columns.flatMap(({ lines }) =>
    lines.flatMap((line) => (line.kind === "line" ? line.text : [])),
  );
  const isNamed = (leader: string) => texts.includes(`LEADER => ${leader}`);
  const keys = [
    ...members
      .filter(({ address }) => isNamed(address))
      .map(({ id, address }) => t("{0} is {1}", address, nameOf(id))),
    ...(isNamed("None") ? [t("None means that the node knows no leader")] : []),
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

function electionDetails(
  { format }: ReportContext,
  { term }: ElectionWithWinner,
  blocks: readonly Block[],
): Section {
  return appendixSection(
    "electionSteps",
    format.t("The election in term {0}, step by step", term),
    blocks,
  );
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
  const { t } = format;
  const [kind, heading] = ["firstElection" as const, t("The first election")];
  const [first] = wonElections(details);
  if (first === undefined) {
    const text =
      details.gaps === 0
        ? t("No leader was elected in this run.")
        : t("No leader is elected in the part of the cluster's history that was kept.");
    return [{ kind, heading, blocks: [paragraph(text)] }];
  }
  const blocks = electionBlocks(context, first);
  if (isFirstElection(first)) {
    const told = paragraph(firstElectionText(details, first, format));
    const caption = t("The election of {0}.", format.nameOf(first.leader.node));
    const figures = messageFigures(context, first, undefined, () => caption);
    return [{ kind, heading, blocks: [told, ...blocks] }, electionDetails(context, first, figures)];
  }
  const text =
    wasElectedBeforeRecording(first) && details.parts.length === 1
      ? t("The beginning of the run was not kept, so the first election is missing.")
      : t(
          "An earlier part of the cluster's history is missing, and it may have had other leaders.",
        );
  return [
    { kind, heading: t("The earliest known leader"), blocks: [paragraph(text), ...blocks] },
    electionDetails(context, first, messageFigures(context, first)),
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
  const { t, nameOf } = format;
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
      ? t("The next leader")
      : t("{0} and the next election", nodeDownHeading(downEvent, format));
  const first =
    downEvent === null
      ? t(
          "{0} becomes leader in term {1}. It replaces {2}, the leader of term {3}.",
          heir,
          next.term,
          name,
          before.term,
        )
      : t("{0} at {1}.", nodeDownText(downEvent, format), formatTimeInRun(downEvent, t));
  const second = t("{0} is elected {1} later, in term {2}.", heir, took, next.term);
  const lost =
    terms === 1
      ? ""
      : terms === 2
        ? t("No candidate wins the term in between.")
        : t("No candidate wins the {0} terms in between.", terms - 1);
  const reasons = whyTexts(context, before.leader, next.leader);
  const text = [first, ...(downEvent === null ? [] : [second]), lost].join(" ").trim();
  return [
    {
      kind: "leaderChange",
      heading,
      blocks: [paragraph(text), ...electionBlocks(context, next, start)],
    },
    electionDetails(context, next, [
      ...(reasons.length === 0 ? [] : [{ kind: "list", items: reasons } as const]),
      ...messageFigures(context, next, start, ({ from }) =>
        leaderChangeText(details, change, from, format),
      ),
    ]),
  ];
}

/** A change of the leader across a start of the cluster, or across a gap. Its duration means nothing. */
function interruptedLeaderChange(
  context: ReportContext,
  { before, next, downEvent, across }: ReportedLeaderChange,
): readonly Section[] {
  const { t, nameOf } = context.format;
  const [name, heir] = [nameOf(before.leader.node), nameOf(next.leader.node)];
  const texts = [
    downEvent === null
      ? t("{0} was the leader of term {1}.", name, before.term)
      : leaderDownText(downEvent, before.term, formatTimeInRun(downEvent, t), context.format),
    across === "gap"
      ? t("A part of what happens next is missing.")
      : t("The cluster is stopped before another leader is elected, and is started again."),
    wasElectedBeforeRecording(next)
      ? t("Later, {0} is the leader of term {1}.", heir, next.term)
      : t("{0} is elected in term {1}, at {2}.", heir, next.term, formatTimeInRun(next.leader, t)),
  ];
  const ofDownEvent = downEvent === null ? "" : nodeDownHeading(downEvent, context.format);
  const headings =
    across === "gap"
      ? [t("A later leader"), t("{0} and a later leader", ofDownEvent)]
      : [t("The next leader"), t("{0} and the next election", ofDownEvent)];
  return [
    {
      kind: "leaderChange",
      heading: headings[downEvent === null ? 0 : 1] ?? "",
      blocks: [
        paragraph(texts.join(" ")),
        ...electionBlocks(context, next, downEvent ?? undefined),
      ],
    },
    electionDetails(context, next, messageFigures(context, next)),
  ];
}

function withoutLeaderChange(context: ReportContext): Section {
  const { details, format } = context;
  const { t, nameOf } = format;
  const downEvent = findCrashWithoutSuccessor(details);
  const last = wonElections(details).at(-1);
  if (downEvent === undefined) {
    const text =
      details.gaps > 0
        ? t("The part of the cluster's history that was kept shows no other leader.")
        : details.last.namesRun
          ? t("No other leader is elected after that.")
          : t("The leader does not change for the rest of the run.");
    return {
      kind: "leaderChange",
      heading: t("After the election"),
      blocks: last ? [paragraph(text)] : [],
    };
  }
  const [name, when] = [nameOf(downEvent.node), formatTimeInRun(downEvent, t)];
  const texts = [
    downEvent.isScriptEnd
      ? t("The leader, {0}, finishes its script at {1}.", name, when)
      : t("The leader, {0}, crashes at {1}.", name, when),
    last?.gaps === details.gaps
      ? t("No new leader is elected after that.")
      : t("A part of what happens next is missing."),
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
  const { t } = format;
  const { parts } = details;
  const heading = t("Node output");
  const nodes = nodeNames(context);
  const change = findLeaderChangeToReport(details);
  const downEvent = change?.downEvent ?? findCrashWithoutSuccessor(details);
  const ofRun = (part: ReportedPart) =>
    nodeOutputs.columns(nodes, part.run, captionWithRun(part, t("The output of each node"), t));
  if (downEvent !== undefined) {
    const { part } = downEvent;
    const captioned = (text: string) => captionWithRun(part, text, t);
    const [before, after] = [
      t("Before {0}", nodeDownText(downEvent, format)),
      t("After {0}", nodeDownText(downEvent, format)),
    ];
    const heir = change?.downEvent === downEvent ? change.next.leader.part : part;
    const blocks = [
      ...nodeOutputs.columns(nodes, part.run, captioned(before), { to: downEvent }),
      ...nodeOutputs.columns(nodes, part.run, captioned(after), { from: downEvent }),
      ...(heir.run === part.run ? [] : ofRun(heir)),
    ];
    return [appendixSection("nodeOutput", heading, blocks)];
  }
  if (files !== null && !details.history.isObserved && showsLeaderCrash(files, format)) {
    const text =
      parts.length === 1 && details.gaps === details.last.gaps
        ? t("This output comes from the node files, which go further back than the run.")
        : t("This output comes from the node files, which show more than the runs that were kept.");
    const leaders = leaderLinesInFiles(files, format);
    return [
      {
        kind: "nodeOutput",
        heading: t("The leaders"),
        blocks: leaders.length === 0 ? [] : [paragraph(text), ...leaders],
      },
      appendixSection("nodeOutput", heading, [
        paragraph(text),
        ...nodeOutputColumns(files, format),
      ]),
    ];
  }
  const [first = details.last] = parts;
  const ofLast = first.run === details.last.run ? [] : ofRun(details.last);
  return [appendixSection("nodeOutput", heading, [...ofRun(first), ...ofLast])];
}

const maxReasons = 6;

/** Explains why nodes became candidates between two leaders, and why the new leader won. */
function whyTexts(
  { details, format }: ReportContext,
  from: NodeMoment,
  to: NodeMoment,
): readonly string[] {
  const moments = details.elections
    .flatMap(({ candidates, leader }) => [...candidates, ...(leader === null ? [] : [leader])])
    .filter(
      (nodeMoment) =>
        momentSortKey(nodeMoment) > momentSortKey(from) &&
        momentSortKey(nodeMoment) <= momentSortKey(to),
    )
    .toSorted((one, other) => momentSortKey(one) - momentSortKey(other));
  const textsOf = ({ part, seq }: NodeMoment): readonly string[] => {
    const [why] = stepTexts(part.history.stepBehind(seq), format);
    if (why === undefined) return [];
    return [
      why.section === "" ? why.text : format.t("{0} (Raft paper {1})", why.text, why.section),
    ];
  };
  // The note about a gap takes a line, too.
  if (moments.length <= maxReasons + 1) return moments.flatMap(textsOf);
  const first = moments.slice(0, 2).flatMap(textsOf);
  const last = moments.slice(2 - maxReasons).flatMap(textsOf);
  // The messages of other programs show no reasons.
  if (first.length + last.length === 0) return [];
  return [...first, format.t("… {0} more steps", moments.length - maxReasons), ...last];
}

/** The table of faults has the first `maxIncidents` events. Of the later ones it has the crashes, up to `maxFaultRows`. */
const maxIncidents = 16;
const maxFaultRows = 32;

/** Lists the crashes and restarts of nodes, the changes of the network, and the elections. */
export function historySections(context: ReportContext): readonly Section[] {
  const { details, format } = context;
  const { t } = format;
  const groups = inGroups(details.incidents);
  const shown = groups
    .filter((group, at) => at < maxIncidents || isNodeDown(group))
    .slice(0, maxFaultRows);
  const rows = shown.map((group) => [stopwatchText(group[0].event.time), groupText(group, format)]);
  const parts = shown.map(([{ part }]) => part);
  const columns = [{ title: t("Time"), looks: "number" }, { title: t("What happens") }] as const;
  const caption = details.downEvents.some(({ isScriptEnd }) => isScriptEnd)
    ? t("Stops, restarts and network changes")
    : t("Crashes, restarts and network changes");
  const left = groups.length - rows.length;
  const leftOut =
    left === 1
      ? t("The table leaves out one later event.")
      : t("The table leaves out {0} later events.", left);
  const faults = [
    ...(rows.length === 0
      ? []
      : [withRunColumn({ kind: "table", caption, columns, rows }, parts, format)]),
    ...(left > 0 ? [paragraph(leftOut)] : []),
  ];
  return [
    { kind: "faults", heading: t("Faults"), blocks: faults },
    {
      kind: "terms",
      heading: t("The terms and their leaders"),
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
      ? format.t("The cluster starts again, and {0} stays down", names)
      : format.t("The cluster starts again, and {0} stay down", names);
  }
  if (isFreshStart) return format.t("The cluster starts again, with all its nodes and links");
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
  const { t } = format;
  const { history, to, last } = details;
  const commit = commitAt({ part: last, seq: to });
  const caption = logsCaption(history.moment(to), commit, format);
  const write = firstWrite(details);
  const about =
    write && captionWithRun(write.part, t("Node output about entry {0}", write.index), t);
  return [
    {
      kind: "entries",
      heading: t("The entries"),
      blocks: [
        figureOf(context, last, { kind: "logs", seq: to, caption }),
        ...entriesTable(details, commit, format),
      ],
    },
    appendixSection(
      "nodeOutput",
      t("One entry, step by step"),
      write && about ? nodeOutputs.of(write.part, write.events, about) : [],
    ),
  ];
}

export function filesSection(files: readonly StoredNodeFiles[], format: FormatContext): Section {
  const { t } = format;
  if (files.length === 0) return { kind: "files", heading: "", blocks: [] };
  return {
    kind: "files",
    heading: t("What each node has stored"),
    blocks: [
      paragraph(
        t(
          "The .log file holds the entries, .state_machine holds the values that they set, and .storage holds the term and the vote.",
        ),
      ),
      ...compareNodeFiles(files, format),
    ],
  };
}

export function omissionsSection(texts: readonly string[], { t }: FormatContext): Section {
  const blocks = texts.length === 0 ? [] : [paragraph(texts.join(" "))];
  return { kind: "omissions", heading: t("What this report leaves out"), blocks };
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
