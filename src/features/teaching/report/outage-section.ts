import { ballotsOf, findFirstOutage, type HistoryMoment } from "../../../run/history/index.ts";
import { invariant, type NodeId } from "../../../raft/index.ts";
import { leaderDownText, nodeDownText } from "./node-down-texts.ts";
import { formatNodeList } from "./node-lists.ts";
import { noTopic, type Topic } from "./outline.ts";
import { formatTimeInRun, momentSortKey, type PartMoment } from "./run-parts.ts";
import { clusterFigure, leaderLines, paragraph, type ReportContext } from "./run-sections.ts";
import {
  areContiguousParts,
  findLeaderChangeToReport,
  type NodeDownEvent,
  type ReportDetails,
} from "./report-details.ts";

/** Shows that too few nodes elect nobody (§5.2), and when a leader is back. The lab asks the student why. */
export function outageTopic(context: ReportContext): Topic {
  const { details, format } = context;
  const { nameOf } = format;
  const heading = "Without a leader";
  const histories = details.test === undefined ? details.parts.map(({ history }) => history) : [];
  const outage = findFirstOutage(histories);
  if (outage === undefined) return noTopic;
  const { node, attempts, recovery } = outage;
  const last = toPartMoment(outage.lastAttempt, details);
  const { nodes } = last.part.history.moment(last.seq).view;
  const running = [...nodes.values()].flatMap(({ id, life }) =>
    life.kind === "running" ? id : [],
  );
  const crash = crashBefore(last, details);
  const names = formatNodeList(running, format);
  const atCrash = crash?.part.history.moment(crash.seq).view.nodes;
  const hasRestarted =
    atCrash !== undefined &&
    running.some((id) => id === crash?.node || atCrash.get(id)?.life.kind !== "running");
  // The elections of a later run are not counted, although the same nodes may stay down in it.
  const endRun = (recovery ? toPartMoment(recovery, details).part : details.last).run;
  const times = attempts === 1 ? "once" : `${attempts} times`;
  const inRun = endRun === last.part.run ? "" : ` in run ${last.part.run}`;
  const texts = [
    crashText(crash, context),
    ...downAlreadyTexts(crash, context),
    hasRestarted
      ? `Even after a restart, only ${names} ${running.length === 1 ? "is" : "are"} running.`
      : `Of the ${nodes.size} nodes, that leaves only ${names}.`,
    `While the others are down${inRun}, ${nameOf(node)} asks for votes ${times}, and does not win. Its term is then ${nodes.get(node)?.currentTerm ?? 0}.`,
  ];
  const end =
    recovery === null
      ? "The report shows no leader after that."
      : `After a restart, an election succeeds. At ${timeOf(toPartMoment(recovery, details))}, ${nameOf(recovery.leader)} is the leader of term ${recovery.term}.`;
  const start = crash ?? last;
  const blocks = [
    paragraph(texts.join(" ")),
    clusterFigure(context, withOwnVote(node, last)),
    paragraph(end),
    ...leaderLines(
      context,
      start,
      recovery && { ...toPartMoment(recovery, details), node: recovery.leader },
    ),
  ];
  const isUntold = crash !== undefined && crash !== findLeaderChangeToReport(details)?.downEvent;
  const summary = [
    ...(isUntold && crash.term !== undefined
      ? [`${nodeDownText(crash, format)} as leader of term ${crash.term}.`]
      : []),
    `While other nodes are down, ${nameOf(node)} does not win an election.`,
  ].join(" ");
  return { start, sections: [{ kind: "outage", heading, blocks }], summary };
}

/** A candidate counts its own vote only after it has saved it, which takes a few events. */
function withOwnVote(node: NodeId, { part, seq }: PartMoment): PartMoment {
  for (let at = seq; at <= Math.min(seq + eventsToSave, part.to); at++) {
    if (ballotsOf(part.history.moment(at), node)?.get(node) !== "none") return { part, seq: at };
  }
  return { part, seq };
}

const eventsToSave = 32;

/** The latest crash before a moment, unless it was in another run or a gap may hide a later one. */
function crashBefore(moment: PartMoment, { downEvents }: ReportDetails): NodeDownEvent | undefined {
  const crash = downEvents.findLast((each) => momentSortKey(each) < momentSortKey(moment));
  return crash && areContiguousParts(crash.part, moment.part) ? crash : undefined;
}

function crashText(crash: NodeDownEvent | undefined, { format }: ReportContext): string {
  const { nameOf } = format;
  if (crash === undefined) return "Too many nodes have crashed.";
  const when = formatTimeInRun(crash);
  return crash.term === undefined
    ? `${nameOf(crash.node)} goes down at ${when}.`
    : leaderDownText(crash, crash.term, when, format);
}

function downAlreadyTexts(
  crash: NodeDownEvent | undefined,
  { format }: ReportContext,
): readonly string[] {
  if (crash === undefined) return [];
  const { nodes } = crash.part.history.moment(crash.seq).view;
  const down = [...nodes.values()].flatMap(({ id, life }) =>
    life.kind === "running" || id === crash.node ? [] : id,
  );
  const names = formatNodeList(down, format);
  if (down.length === 0) return [];
  return [down.length === 1 ? `${names} is down already.` : `${names} are down already.`];
}

function timeOf({ part, seq }: PartMoment): string {
  return formatTimeInRun({ part, time: part.history.timeAt(seq) });
}

function toPartMoment({ history, seq }: HistoryMoment, { parts }: ReportDetails): PartMoment {
  const part = parts.find((each) => each.history === history);
  invariant(part !== undefined, "an outage is part of the history in which it was found");
  return { part, seq };
}
