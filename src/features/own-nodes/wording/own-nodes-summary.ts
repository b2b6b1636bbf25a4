import { unreadMessagesText, type OwnNodesSummary, type SummaryRow } from "../../../rules/index.ts";
import { ownNodesRows } from "./own-nodes-rows.ts";
import { unobservedStateNote, type Translate } from "../../../views/wording/index.ts";
import {
  coverageGapLines,
  findingCounts,
  formatExercised,
  verdictGapsIn,
  type VerdictGap,
} from "../../message-checks/index.ts";
import { clientRequestCount, type OwnNodesSummaryInput } from "./own-nodes-summary-input.ts";

/** The summary of a run of a student's own nodes. It never says that they are correct. */
export function ownNodesSummary(nodes: OwnNodesSummaryInput, t: Translate): OwnNodesSummary {
  const { result, series } = nodes;
  const rows = ownNodesRows(nodes, t);
  const hasMessages = result.messages > 0;
  const isNew = (note: string) => rows.every(({ text }) => text !== note);
  // What went wrong in the run matters more than advice about clients.
  const events = [...endTexts(nodes, t), ...(hasMessages ? (series?.remarks ?? []) : [])];
  const others = [
    ...staleReadTexts(nodes, t),
    ...clientTexts(nodes),
    ...oldFilesTexts(nodes, t),
    ...savedFilesTexts(nodes, t),
  ];
  const gaps = hasMessages && nodes.hasLed ? clientGaps(nodes, t) : [];
  const notes = [
    ...events.filter(isNew),
    ...coverageGapLines({ gaps, notes: others.filter(isNew) }, t),
  ];
  if (!hasMessages) {
    const sentence = t("Raft Lab read no message between the nodes, so nothing was checked.");
    return { rows, result: [sentence], notes, details: [] };
  }
  return {
    rows,
    result: [resultText(nodes, rows, t), t("Exercised: {0}.", exercisedBy(nodes, t).join(", "))],
    notes,
    details: detailLines(nodes, t),
  };
}

function detailLines(nodes: OwnNodesSummaryInput, t: Translate): readonly string[] {
  const { result, series } = nodes;
  const aims = (isReached: boolean) =>
    (series?.aims ?? []).flatMap((aim) => (aim.isReached === isReached ? aim.text : [])).join(", ");
  const [reached, missed] = [aims(true), aims(false)];
  const gaps = verdictGapsIn(result.coverage, t);
  return [
    ...(reached === "" ? [] : [t("Reached: {0}.", reached)]),
    ...(missed === "" ? [] : [t("Not reached: {0}.", missed)]),
    ...coverageGapLines({ gaps, notes: otherMissing(nodes) }, t),
    unobservedStateNote(t),
  ];
}

function resultText(
  nodes: OwnNodesSummaryInput,
  rows: readonly SummaryRow[],
  t: Translate,
): string {
  const { findings, hasLed, result } = nodes;
  const errors = findings.filter(({ certainty }) => certainty === "proved").length;
  const counts = findingCounts(errors, findings.length - errors, t);
  const dead = nodes.members
    .filter(({ id }) => result.warnings.some(({ node, hasDied }) => hasDied && node === id))
    .map(({ name }) => name);
  if (dead.length > 0) {
    const all = nodes.members.length;
    return t("{0} of {1} nodes died ({2}): {3}.", dead.length, all, dead.join(", "), counts);
  }
  if (errors > 0 && nodes.wire === "raftos")
    return t("raftos itself broke a rule of Raft: {0}.", counts);
  if (errors > 0) return t("Your nodes broke a rule of Raft: {0}.", counts);
  if (!hasLed) return t("No leader was seen, so little could be checked: {0}.", counts);
  if (result.clients.writes > 0 && result.coverage.exercised.entries === 0)
    return t("Writes were confirmed, but no entry was seen to reach another node: {0}.", counts);
  if (findings.length > 0) return t("Your nodes may have broken a rule of Raft: {0}.", counts);
  if (result.coverage.cut !== undefined)
    return t("Only a part of the run was checked: {0}.", counts);
  if (rows.some(({ status }) => status === "no"))
    return t("Not everything works yet: {0}.", counts);
  if (rows.some(({ status }) => status === "notTested"))
    return t("No broken rule was found, but not everything was tested: {0}.", counts);
  return t("No broken rule was found in this run: {0}.", counts);
}

function exercisedBy(nodes: OwnNodesSummaryInput, t: Translate): readonly string[] {
  const { messages, coverage, clients } = nodes.result;
  const { writes, reads } = clients;
  const answers = [
    [t("no write confirmed"), t("1 write confirmed")][writes] ?? t("{0} writes confirmed", writes),
    [t("no read answered"), t("1 read answered")][reads] ?? t("{0} reads answered", reads),
  ];
  return [
    messages === 1 ? t("1 message") : t("{0} messages", messages),
    ...formatExercised(coverage, t),
    ...(clientRequestCount(nodes) === 0 ? [] : answers),
  ];
}

function clientGaps({ result }: OwnNodesSummaryInput, t: Translate): readonly VerdictGap[] {
  const { problem, example, lines = [] } = result.clientReading ?? {};
  if (problem === undefined) return [];
  const advice = t("Put these lines into raft-nodes.jsonc, and correct them:");
  return [
    {
      head: problem,
      ...(example !== undefined && { example }),
      ...(lines.length > 0 && { advice, lines }),
    },
  ];
}

/** Some stores let any node answer from its own data. Their reads then hide whether the rest works. */
function staleReadTexts({ wire, findings }: OwnNodesSummaryInput, t: Translate): readonly string[] {
  const errors = findings.filter(({ certainty }) => certainty === "proved");
  const areOnlyReplies = errors.every(({ rule }) => rule === "answers-are-linearizable");
  if (errors.length === 0 || !areOnlyReplies || (wire !== "grpc" && wire !== "http")) return [];
  return [
    t(
      'All errors are about replies to clients. If your store allows stale reads on purpose, give "client" in raft-nodes.jsonc only a "write" to test the rest.',
    ),
  ];
}

/** Why the replies to clients were not checked, unless a row or the gap about the client's calls says so. */
function clientTexts(nodes: OwnNodesSummaryInput): readonly string[] {
  const { clients, clientReading } = nodes.result;
  const isExplained = clientReading?.problem !== undefined && clients.reads === 0;
  return !nodes.hasLed || clientRequestCount(nodes) === 0 || isExplained ? [] : clients.missing;
}

/** What has happened to the run and its processes, apart from the findings. */
function endTexts({ result, series }: OwnNodesSummaryInput, t: Translate): readonly string[] {
  const { warnings, handlerFailure, leaderlessSeconds } = result;
  const ends = warnings.filter((one) => one.kind === "exited" && !one.hasDied && !one.isPlanned);
  const errors = warnings.filter(({ kind }) => kind === "traceback");
  return [
    result.selfCall,
    result.coverage.cut,
    series?.ending === "cancelled" && t("You stopped the run before its end."),
    series?.ending === "nodesEnded" && t("The run ended early, because no node was running."),
    ends[0]?.text,
    ends.length > 1 && t("Nodes ended in this way {0} times.", ends.length),
    // An error that names no node is one of the library, with its explanation.
    ...errors.filter(({ node }, at) => at === 0 || node === null).map(({ text }) => text),
    handlerFailure,
    leaderlessSeconds !== undefined &&
      t(
        "Your nodes were without a leader for {0} s, although a majority was running and connected.",
        leaderlessSeconds,
      ),
  ].filter((text) => typeof text === "string");
}

function oldFilesTexts(
  { result: { oldFiles = 0 } }: OwnNodesSummaryInput,
  t: Translate,
): readonly string[] {
  if (oldFiles === 0) return [];
  return [
    oldFiles === 1
      ? t("The nodes started without 1 file of an earlier run. It is still in your folder.")
      : t(
          "The nodes started without {0} files of an earlier run. They are still in your folder.",
          oldFiles,
        ),
  ];
}

function savedFilesTexts(
  { result: { kept } }: OwnNodesSummaryInput,
  t: Translate,
): readonly string[] {
  if (kept?.folder == null) return kept?.problems ?? [];
  const files = kept.files === 1 ? t("1 file") : t("{0} files", kept.files);
  return [t("What the nodes wrote is kept in {0}: {1}.", kept.folder, files), ...kept.problems];
}

/** The sentences of the run that neither the result nor a gap has said. */
function otherMissing(nodes: OwnNodesSummaryInput): readonly string[] {
  const { missing, idle, coverage, clients } = nodes.result;
  const said = [...idle, ...clients.missing, ...coverage.unread.map(unreadMessagesText)];
  return missing.filter((sentence) => !said.includes(sentence));
}
