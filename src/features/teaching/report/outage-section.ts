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

/** Shows that too few nodes elect nobody (§5.2), and how the cluster got a leader again. */
export function outageTopic(context: ReportContext): Topic {
  const { details, format } = context;
  const { t, nameOf } = format;
  const heading = t("No majority, no leader");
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
  const times = attempts === 1 ? t("once") : t("{0} times", attempts);
  const asked = [nameOf(node), times, nodes.get(node)?.currentTerm ?? 0] as const;
  const texts = [
    crashText(crash, context),
    ...downAlreadyTexts(crash, context),
    hasRestarted
      ? t("Even after a restart, too few of the {0} nodes run: only {1}.", nodes.size, names)
      : t("Of the {0} nodes, that leaves only {1}.", nodes.size, names),
    endRun === last.part.run
      ? t(
          "While the others are down, {0} asks for votes {1}, and gets no majority. Its term is then {2}.",
          ...asked,
        )
      : t(
          "While the others are down in run {3}, {0} asks for votes {1}, and gets no majority. Its term is then {2}.",
          ...asked,
          last.part.run,
        ),
  ];
  const end =
    recovery === null
      ? t("The report shows no leader after that.")
      : t(
          "After a restart, a majority is running again. At {0}, {1} is the leader of term {2}.",
          timeOf(toPartMoment(recovery, details), context),
          nameOf(recovery.leader),
          recovery.term,
        );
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
      ? [t("{0} as leader of term {1}.", nodeDownText(crash, format), crash.term)]
      : []),
    t("While too few nodes are running, {0} cannot win an election.", nameOf(node)),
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
  const { t, nameOf } = format;
  if (crash === undefined) return t("Too many nodes have crashed.");
  const when = formatTimeInRun(crash, t);
  return crash.term === undefined
    ? t("{0} goes down at {1}.", nameOf(crash.node), when)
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
  return [
    down.length === 1
      ? format.t("{0} is down already.", names)
      : format.t("{0} are down already.", names),
  ];
}

function timeOf({ part, seq }: PartMoment, { format }: ReportContext): string {
  return formatTimeInRun({ part, time: part.history.timeAt(seq) }, format.t);
}

function toPartMoment({ history, seq }: HistoryMoment, { parts }: ReportDetails): PartMoment {
  const part = parts.find((each) => each.history === history);
  invariant(part !== undefined, "an outage is part of the history in which it was found");
  return { part, seq };
}
