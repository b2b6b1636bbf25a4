import { unreadMessagesText, type OwnNodesSummary, type SummaryRow } from "../../../rules/index.ts";
import { ownNodesRows } from "./own-nodes-rows.ts";
import { unobservedStateNote } from "../../../views/wording/index.ts";
import {
  coverageGapLines,
  findingCounts,
  formatExercised,
  verdictGapsIn,
  type VerdictGap,
} from "../../message-checks/index.ts";
import { clientRequestCount, type OwnNodesSummaryInput } from "./own-nodes-summary-input.ts";

/** The summary of a run of a student's own nodes. It never says that they are correct. */
export function ownNodesSummary(nodes: OwnNodesSummaryInput): OwnNodesSummary {
  const { result, series } = nodes;
  const rows = ownNodesRows(nodes);
  const hasMessages = result.messages > 0;
  const isNew = (note: string) => rows.every(({ text }) => text !== note);
  // What went wrong in the run matters more than advice about clients.
  const events = [...endTexts(nodes), ...(hasMessages ? (series?.remarks ?? []) : [])];
  const others = [
    ...staleReadTexts(nodes),
    ...clientTexts(nodes),
    ...oldFilesTexts(nodes),
    ...savedFilesTexts(nodes),
  ];
  const gaps = hasMessages && nodes.hasLed ? clientGaps(nodes) : [];
  const notes = [
    ...events.filter(isNew),
    ...coverageGapLines({ gaps, notes: others.filter(isNew) }),
  ];
  if (!hasMessages) {
    const sentence = "Raft Lab read no message between the nodes, so nothing was checked.";
    return { rows, result: [sentence], notes, details: [] };
  }
  return {
    rows,
    result: [resultText(nodes, rows), `Exercised: ${exercisedBy(nodes).join(", ")}.`],
    notes,
    details: detailLines(nodes),
  };
}

function detailLines(nodes: OwnNodesSummaryInput): readonly string[] {
  const { result, series } = nodes;
  const aims = (isReached: boolean) =>
    (series?.aims ?? []).flatMap((aim) => (aim.isReached === isReached ? aim.text : [])).join(", ");
  const [reached, missed] = [aims(true), aims(false)];
  const gaps = verdictGapsIn(result.coverage);
  return [
    ...(reached === "" ? [] : [`Reached: ${reached}.`]),
    ...(missed === "" ? [] : [`Not reached: ${missed}.`]),
    ...coverageGapLines({ gaps, notes: otherMissing(nodes) }),
    unobservedStateNote(),
  ];
}

function resultText(nodes: OwnNodesSummaryInput, rows: readonly SummaryRow[]): string {
  const { findings, hasLed, result } = nodes;
  const errors = findings.filter(({ certainty }) => certainty === "proved").length;
  const counts = findingCounts(errors, findings.length - errors);
  const dead = nodes.members
    .filter(({ id }) => result.warnings.some(({ node, hasDied }) => hasDied && node === id))
    .map(({ name }) => name);
  if (dead.length > 0) {
    const all = nodes.members.length;
    return `${dead.length} of ${all} nodes died (${dead.join(", ")}): ${counts}.`;
  }
  if (errors > 0 && nodes.wire === "raftos")
    return `raftos itself broke a rule of Raft: ${counts}.`;
  if (errors > 0) return `Your nodes broke a rule of Raft: ${counts}.`;
  if (!hasLed) return `No leader was seen, so little could be checked: ${counts}.`;
  if (result.clients.writes > 0 && result.coverage.exercised.entries === 0)
    return `Writes were confirmed, but no entry was seen to reach another node: ${counts}.`;
  if (findings.length > 0) return `Your nodes may have broken a rule of Raft: ${counts}.`;
  if (result.coverage.cut !== undefined) return `Only a part of the run was checked: ${counts}.`;
  if (rows.some(({ status }) => status === "no")) return `Not everything works yet: ${counts}.`;
  if (rows.some(({ status }) => status === "notTested"))
    return `No broken rule was found, but not everything was tested: ${counts}.`;
  return `No broken rule was found in this run: ${counts}.`;
}

function exercisedBy(nodes: OwnNodesSummaryInput): readonly string[] {
  const { messages, coverage, clients } = nodes.result;
  const { writes, reads } = clients;
  const answers = [
    ["no write confirmed", "1 write confirmed"][writes] ?? `${writes} writes confirmed`,
    ["no read answered", "1 read answered"][reads] ?? `${reads} reads answered`,
  ];
  return [
    messages === 1 ? "1 message" : `${messages} messages`,
    ...formatExercised(coverage),
    ...(clientRequestCount(nodes) === 0 ? [] : answers),
  ];
}

function clientGaps({ result }: OwnNodesSummaryInput): readonly VerdictGap[] {
  const { problem, example, lines = [] } = result.clientReading ?? {};
  if (problem === undefined) return [];
  const advice = "Put these lines into raft-nodes.jsonc, and correct them:";
  return [
    {
      head: problem,
      ...(example !== undefined && { example }),
      ...(lines.length > 0 && { advice, lines }),
    },
  ];
}

/** Some stores let any node answer from its own data. Their reads then hide whether the rest works. */
function staleReadTexts({ wire, findings }: OwnNodesSummaryInput): readonly string[] {
  const errors = findings.filter(({ certainty }) => certainty === "proved");
  const areOnlyReplies = errors.every(({ rule }) => rule === "answers-are-linearizable");
  if (errors.length === 0 || !areOnlyReplies || (wire !== "grpc" && wire !== "http")) return [];
  return [
    'All errors are about replies to clients. If your store allows stale reads on purpose, give "client" in raft-nodes.jsonc only a "write" to test the rest.',
  ];
}

/** Why the replies to clients were not checked, unless a row or the gap about the client's calls says so. */
function clientTexts(nodes: OwnNodesSummaryInput): readonly string[] {
  const { clients, clientReading } = nodes.result;
  const isExplained = clientReading?.problem !== undefined && clients.reads === 0;
  return !nodes.hasLed || clientRequestCount(nodes) === 0 || isExplained ? [] : clients.missing;
}

/** What has happened to the run and its processes, apart from the findings. */
function endTexts({ result, series }: OwnNodesSummaryInput): readonly string[] {
  const { warnings, handlerFailure, leaderlessSeconds } = result;
  const ends = warnings.filter((one) => one.kind === "exited" && !one.hasDied && !one.isPlanned);
  const errors = warnings.filter(({ kind }) => kind === "traceback");
  return [
    result.selfCall,
    result.coverage.cut,
    series?.ending === "cancelled" && "You stopped the run before its end.",
    series?.ending === "nodesEnded" && "The run ended early, because no node was running.",
    ends[0]?.text,
    ends.length > 1 && `Nodes ended in this way ${ends.length} times.`,
    // An error that names no node is one of the library, with its explanation.
    ...errors.filter(({ node }, at) => at === 0 || node === null).map(({ text }) => text),
    handlerFailure,
    leaderlessSeconds !== undefined &&
      `Your nodes were without a leader for ${leaderlessSeconds} s, although a majority was running and connected.`,
  ].filter((text) => typeof text === "string");
}

function oldFilesTexts({ result: { oldFiles = 0 } }: OwnNodesSummaryInput): readonly string[] {
  if (oldFiles === 0) return [];
  return [
    oldFiles === 1
      ? "The nodes started without 1 file of an earlier run. It is still in your folder."
      : `The nodes started without ${oldFiles} files of an earlier run. They are still in your folder.`,
  ];
}

function savedFilesTexts({ result: { kept } }: OwnNodesSummaryInput): readonly string[] {
  if (kept?.folder == null) return kept?.problems ?? [];
  const files = kept.files === 1 ? "1 file" : `${kept.files} files`;
  return [`What the nodes wrote is kept in ${kept.folder}: ${files}.`, ...kept.problems];
}

/** The sentences of the run that neither the result nor a gap has said. */
function otherMissing(nodes: OwnNodesSummaryInput): readonly string[] {
  const { missing, idle, coverage, clients } = nodes.result;
  const said = [...idle, ...clients.missing, ...coverage.unread.map(unreadMessagesText)];
  return missing.filter((sentence) => !said.includes(sentence));
}
