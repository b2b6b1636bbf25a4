import { shortened, valueText, type Member } from "../../../cluster/index.ts";
import {
  currentLeaderIn,
  electability,
  entryHeldBy,
  type MessageJourney,
  type Moment,
  type NumberedStep,
} from "../../../run/history/index.ts";
import type { EntryCopy, EntryLine, Selection, SelectionDetail } from "../../panel/index.ts";
import type { NodeStep } from "../../../trace/index.ts";
import {
  lastIndex,
  slice,
  unreachable,
  type Entry,
  type LogIndex,
  type NodeId,
} from "../../../raft/index.ts";
import {
  electabilityText,
  electableText,
  entryText,
  explainCommitStatus,
  messageFields,
  receiptEffects,
  type FormatContext,
} from "../../wording/sentences/index.ts";
import { stepTexts } from "../../wording/narrator/index.ts";
import { flightPicture } from "./flight-feed.ts";
import { programDetail, type ProgramOptions } from "./programs/program-detail.ts";
import { comparedEntries } from "./compared-entries.ts";
import { nodeCauses } from "./node-causes.ts";
import { restartDetail } from "./restart-detail.ts";
import { roleReasons } from "./role-reasons.ts";

/**
 * The limits of what the panel shows of a node: its last entries, and some of the values in its
 * state machine.
 */
const shownEntries = 12;
const shownValues = 50;
const textLength = 200;

/** The limits of the search for a reply. It is slow to replay the step of each. */
const maxEventsToReply = 2000;
const maxReplayedReplies = 8;

export interface DetailOptions extends ProgramOptions {
  readonly members: readonly Member[];
}

/** The details of the selected thing; null if it does not exist at this moment. */
export function selectionDetail(
  selection: Selection | null,
  moment: Moment,
  options: DetailOptions,
): SelectionDetail | null {
  if (selection === null) return null;
  switch (selection.kind) {
    case "node":
      return nodeDetail(selection.node, moment, options);
    case "entry":
      return entryDetail(selection, moment, options);
    case "restart":
      return selection.seq > moment.seq
        ? null
        : restartDetail(selection.seq, options.history, options.format);
    case "message": {
      const journey = options.history.journey(selection.id);
      if (journey === undefined || journey.sentSeq > moment.seq) return null;
      const fields = messageFields(journey.message, options.format);
      const flight = flightPicture(journey, moment.seq, options.format);
      const step = receiptStep(journey, moment, options);
      const [why, effects] = [
        stepTexts(step, options.format),
        receiptEffects(step, options.format),
      ];
      const { original } = journey;
      const reply = step && replyTo(journey, moment, options);
      const receipt = step &&
        journey.end && { receipt: { seq: journey.end.seq, compared: comparedEntries(step) } };
      return {
        kind: "message",
        flight,
        fields,
        ...(original && { original }),
        ...(reply && { reply: reply.id }),
        whySent: stepTexts(replyingStep(journey, options), options.format),
        why,
        effects,
        ...receipt,
      };
    }
    // The panel already has all that it shows of links, findings and rules.
    case "link":
    case "finding":
    case "rules":
      return null;
    default:
      return unreachable(selection);
  }
}

/** The step in which the sender took the request to which this message is the reply. */
function replyingStep(
  { message, sentSeq }: MessageJourney,
  { history }: DetailOptions,
): NumberedStep | undefined {
  const step = message.kind.endsWith("Reply") ? history.stepBehind(sentSeq) : undefined;
  const request = step?.input.kind === "receive" ? step.input.message : undefined;
  return request?.from === message.to && `${request.kind}Reply` === message.kind ? step : undefined;
}

/** The reply that the receiver has sent by this moment. It may wait for the disk, behind replies to earlier requests. */
function replyTo(
  { message, end }: MessageJourney,
  { seq }: Moment,
  options: DetailOptions,
): MessageJourney | undefined {
  if (end === null) return undefined;
  return options.history
    .sentBetween(end.seq, Math.min(seq, end.seq + maxEventsToReply), Infinity)
    .filter(
      ({ message: { kind, from, to } }) =>
        kind === `${message.kind}Reply` && from === message.to && to === message.from,
    )
    .slice(0, maxReplayedReplies)
    .find((reply) => replyingStep(reply, options)?.seq === end.seq - 1);
}

/** The step in which the receiver took the message. Undefined before the message has arrived. */
function receiptStep(
  { end }: MessageJourney,
  { seq }: Moment,
  { history }: DetailOptions,
): NodeStep | undefined {
  return end?.how !== "received" || end.seq > seq ? undefined : history.stepBehind(end.seq);
}

function nodeDetail(node: NodeId, moment: Moment, options: DetailOptions): SelectionDetail | null {
  const { history, format } = options;
  const nodeView = moment.view.nodes.get(node);
  if (nodeView === undefined) return null;
  const first = Math.max(1, lastIndex(nodeView.log) - shownEntries + 1);
  const entries = slice(nodeView.log, first).map((entry, at) =>
    entryLine(first + at, entry, format),
  );
  const values = history.stateMachine(node, moment, { limit: shownValues });
  const state = [...values].map(
    ([name, value]) => [shortened(name, textLength), valueText(value, textLength)] as const,
  );
  const program = programDetail(nodeView, moment.seq, options);
  const votes = history.keepsRulesAt(moment) ? electability(node, moment.view) : undefined;
  const mayWin = votes?.canWin === true && currentLeaderIn(moment.view)?.id !== node;
  const causes = nodeCauses(node, moment.seq, history, format);
  const whyRole = roleReasons(node, moment, history, format);
  return {
    kind: "node",
    node,
    entries,
    earlier: first - 1,
    state,
    ...(program && { program }),
    ...(whyRole.length > 0 && { whyRole }),
    ...(causes.length > 0 && { causes }),
    ...(votes && { electability: electabilityText(votes, format), isElectable: votes.canWin }),
    ...(mayWin && {
      could: { text: electableText(votes, format), future: { kind: "election", nodes: [node] } },
    }),
  };
}

function entryDetail(
  { index, term }: Extract<Selection, { readonly kind: "entry" }>,
  moment: Moment,
  { history, members, format }: DetailOptions,
): SelectionDetail | null {
  const status = history.entryStatus(index, moment, term);
  if (status.entry === null) return null;
  const valid = term === undefined ? status : history.entryStatus(index, moment);
  const committed = [status, valid].find(({ verdict }) => verdict.kind === "committed")?.entry;
  const copies = members.map(({ id: node }): EntryCopy => {
    const nodeView = moment.view.nodes.get(node);
    const entry = nodeView && entryHeldBy(nodeView, index, valid.entry ?? undefined);
    const isUp = nodeView?.life.kind === "running";
    if (nodeView === undefined || entry === undefined) {
      return { node, entry: null, isUp, isSaved: false, isCommitted: false, isApplied: false };
    }
    return {
      node,
      entry: entryLine(index, entry, format),
      isUp,
      isSaved: nodeView.savedIndex >= index,
      isCommitted: entry.term === committed?.term,
      isApplied: isUp && nodeView.lastApplied >= index,
    };
  });
  return {
    kind: "entry",
    index,
    term: status.entry.term,
    isCommitUnknown: status.isCommitUnknown,
    copies,
    why: explainCommitStatus(status, format),
  };
}

function entryLine(index: LogIndex, entry: Entry, format: FormatContext): EntryLine {
  return { index, term: entry.term, text: shortened(entryText(entry, format), textLength) };
}
