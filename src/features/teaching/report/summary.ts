import { hasRaftosViolation, raftosViolationNotice } from "../../../rules/index.ts";
import type { RunOrigin } from "../../../trace/index.ts";
import type { FormatContext } from "../../../views/wording/sentences/index.ts";
import { submittedCount } from "../../../cluster/index.ts";
import { termAt, type LogIndex } from "../../../raft/index.ts";
import { nodeDownText } from "./node-down-texts.ts";
import type { Topic } from "./outline.ts";
import { commitAt } from "./run-parts.ts";
import {
  findingsOf,
  findLeaderChangeToReport,
  isFirstElection,
  wasElectedBeforeRecording,
  wonElections,
  type ReportDetails,
} from "./report-details.ts";
import { secondsTakenText } from "./time-texts.ts";

/** A summary of the run, for teachers who read many reports. `missing` says what was not checked. */
export function formatRunSummary(
  details: ReportDetails,
  topics: readonly Topic[],
  about: RunOrigin | null,
  missing: readonly string[],
  format: FormatContext,
): string {
  return [
    ...leaderTexts(details, format),
    ...topics.flatMap(({ summary }) => summary ?? []),
    ...entryTexts(details),
    ...ruleTexts(details, hasRaftosViolation(about, details.history.findings)),
    ...(details.gaps > 0 ? ["A part of the cluster's history is missing."] : []),
    ...(missing.every((each) => each === raftosViolationNotice)
      ? []
      : ["Not everything could be checked."]),
  ].join(" ");
}

function leaderTexts(details: ReportDetails, format: FormatContext): readonly string[] {
  const { nameOf } = format;
  const won = wonElections(details);
  const [first] = won;
  if (first === undefined) return details.gaps === 0 ? ["No leader is elected."] : [];
  const name = nameOf(first.leader.node);
  const texts = [
    isFirstElection(first)
      ? `${name} wins the first election.`
      : wasElectedBeforeRecording(first) && details.parts.length === 1
        ? `${name} is the leader when the run begins.`
        : `${name} is the leader of term ${first.term}.`,
  ];
  const change = findLeaderChangeToReport(details);
  if (change?.downEvent === null || change === undefined) return texts;
  const { before, next, downEvent } = change;
  const took = secondsTakenText(next.leader.time - downEvent.time);
  const [old, heir] = [nameOf(before.leader.node), nameOf(next.leader.node)];
  const goesDown = nodeDownText(downEvent, format);
  if (change.across !== "nothing") {
    return [...texts, `${goesDown} as leader, and ${heir} is the leader of term ${next.term}.`];
  }
  const then =
    old === heir
      ? `${goesDown} as leader and is elected again ${took} later.`
      : `${goesDown} as leader, and ${heir} takes over ${took} later.`;
  return [...texts, then];
}

/** Counts in a log that surely has the committed entries. Null if there is no such log, or it cannot be counted. */
function submittedUpTo(index: LogIndex, { history, last, to }: ReportDetails): number | null {
  const nodes = [...history.moment(to).view.nodes.values()];
  // After a start of the cluster, no node knows yet what is committed.
  const witness =
    [...nodes, history.episodesAt(to).furthest].find(({ commitIndex }) => commitIndex >= index) ??
    nodes.find(({ log }) => termAt(log, index) === last.committedTerm);
  return witness === undefined ? null : submittedCount(witness.log, index);
}

function entryTexts(details: ReportDetails): readonly string[] {
  const { last, to, gaps } = details;
  const { index, known } = commitAt({ part: last, seq: to });
  if (known === "notAtAll") return [];
  if (known === "partly" || gaps > last.gaps) {
    return index === 0 ? [] : [`Entries are committed at least up to index ${index}.`];
  }
  const count = submittedUpTo(index, details);
  if (count === null) return [`Entries up to index ${index} are committed.`];
  if (count === 0) return ["No submitted entry is committed."];
  return [
    count === 1
      ? "One submitted entry is committed."
      : `In all, ${count} submitted entries are committed.`,
  ];
}

function ruleTexts(details: ReportDetails, isOfRaftos: boolean): readonly string[] {
  const found = findingsOf(details).map(({ finding }) => finding);
  if (found.length === 0) return ["Raft Lab found no broken rule."];
  const proved = found.filter(({ certainty }) => certainty === "proved");
  if (isOfRaftos) {
    const hasDied = proved.some(({ rule }) => rule === "node-keeps-running");
    return [
      "raftos itself breaks a rule of Raft.",
      ...(hasDied ? ["A script dies of an error."] : []),
    ];
  }
  const count = new Set(proved.map(({ code }) => code)).size;
  if (count === 0) return ["Raft Lab suspects a mistake, but cannot prove it."];
  return [count === 1 ? "One rule of Raft is broken." : `${count} rules of Raft are broken.`];
}
