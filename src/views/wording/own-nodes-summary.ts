import { unreadMessagesText, type OwnNodesSummary, type SummaryRow } from "../../rules/index.ts";
import { ownNodesRows } from "./own-nodes-rows.ts";
import type { Say } from "./say.ts";
import {
  exercisedIn,
  findingCounts,
  limitLines,
  verdictGapsIn,
  type VerdictGap,
} from "./summary.ts";
import { clientRequestsOf, type SummedNodes } from "./summed-nodes.ts";
import { unseenText } from "./unseen-text.ts";

/** The summary of a run of a student's own nodes. It never says that they are correct. */
export function ownNodesSummary(nodes: SummedNodes, say: Say): OwnNodesSummary {
  const { result, series } = nodes;
  const rows = ownNodesRows(nodes, say);
  const hasMessages = result.messages > 0;
  const notes = [
    ...endTexts(nodes, say),
    ...(hasMessages ? (series?.remarks ?? []) : []),
    ...clientTexts(nodes),
    ...oldFilesTexts(nodes, say),
    ...keptTexts(nodes, say),
  ].filter((note) => rows.every(({ text }) => text !== note));
  if (!hasMessages) {
    const sentence = say("Raft Lab read no message between the nodes, so nothing was checked.");
    return { rows, result: [sentence], notes, details: [] };
  }
  return {
    rows,
    result: [
      resultText(nodes, rows, say),
      say("Exercised: {0}.", exercisedBy(nodes, say).join(", ")),
    ],
    notes: limitLines({ gaps: nodes.hasLed ? clientGaps(nodes, say) : [], notes }, say),
    details: detailLines(nodes, say),
  };
}

export function rowStatusText({ status }: SummaryRow, say: Say): string {
  return { yes: say("yes"), no: say("no"), notTested: say("not tested") }[status];
}

function detailLines(nodes: SummedNodes, say: Say): readonly string[] {
  const { result, series } = nodes;
  const aims = (isReached: boolean) =>
    (series?.aims ?? []).flatMap((aim) => (aim.isReached === isReached ? aim.text : [])).join(", ");
  const [reached, missed] = [aims(true), aims(false)];
  const gaps = verdictGapsIn(result.coverage, say);
  return [
    ...(reached === "" ? [] : [say("Reached: {0}.", reached)]),
    ...(missed === "" ? [] : [say("Not reached: {0}.", missed)]),
    ...limitLines({ gaps, notes: otherMissing(nodes) }, say),
    unseenText(say),
  ];
}

function resultText(nodes: SummedNodes, rows: readonly SummaryRow[], say: Say): string {
  const { findings, hasLed, result } = nodes;
  const errors = findings.filter(({ certainty }) => certainty === "proved").length;
  const counts = findingCounts(errors, findings.length - errors, say);
  const dead = nodes.members
    .filter(({ id }) => result.warnings.some(({ node, hasDied }) => hasDied && node === id))
    .map(({ name }) => name);
  if (dead.length > 0) {
    const all = nodes.members.length;
    return say("{0} of {1} nodes died ({2}): {3}.", dead.length, all, dead.join(", "), counts);
  }
  if (errors > 0 && nodes.wire === "raftos")
    return say("raftos itself broke a rule of Raft: {0}.", counts);
  if (errors > 0) return say("Your nodes broke a rule of Raft: {0}.", counts);
  if (!hasLed) return say("No leader was seen, so little could be checked: {0}.", counts);
  if (result.clients.writes > 0 && result.coverage.exercised.entries === 0)
    return say("Writes were confirmed, but no entry was seen to reach another node: {0}.", counts);
  if (findings.length > 0) return say("Your nodes may have broken a rule of Raft: {0}.", counts);
  if (rows.some(({ status }) => status === "no"))
    return say("Not everything works yet: {0}.", counts);
  if (rows.some(({ status }) => status === "notTested"))
    return say("No broken rule was found, but not everything was tested: {0}.", counts);
  return say("No broken rule was found in this run: {0}.", counts);
}

function exercisedBy(nodes: SummedNodes, say: Say): readonly string[] {
  const { messages, coverage, clients } = nodes.result;
  const { writes, reads } = clients;
  const answers = [
    [say("no write confirmed"), say("1 write confirmed")][writes] ??
      say("{0} writes confirmed", writes),
    [say("no read answered"), say("1 read answered")][reads] ?? say("{0} reads answered", reads),
  ];
  return [
    messages === 1 ? say("1 message") : say("{0} messages", messages),
    ...exercisedIn(coverage, say),
    ...(clientRequestsOf(nodes) === 0 ? [] : answers),
  ];
}

function clientGaps({ result }: SummedNodes, say: Say): readonly VerdictGap[] {
  const { problem, example, lines = [] } = result.clientReading ?? {};
  if (problem === undefined) return [];
  const advice = say("Put these lines into raft-nodes.jsonc, and correct them:");
  return [
    {
      head: problem,
      ...(example !== undefined && { example }),
      ...(lines.length > 0 && { advice, lines }),
    },
  ];
}

/** Why the replies to clients were not checked, unless a row or the gap about the client's calls says so. */
function clientTexts(nodes: SummedNodes): readonly string[] {
  const { clients, clientReading } = nodes.result;
  const isExplained = clientReading?.problem !== undefined && clients.reads === 0;
  return !nodes.hasLed || clientRequestsOf(nodes) === 0 || isExplained ? [] : clients.missing;
}

/** What has happened to the run and its processes, apart from the findings. */
function endTexts({ result, series }: SummedNodes, say: Say): readonly string[] {
  const { warnings, leaderlessSeconds } = result;
  const ends = warnings.filter((one) => one.kind === "exited" && !one.hasDied && !one.isPlanned);
  const errors = warnings.filter(({ kind }) => kind === "traceback");
  return [
    series?.ending === "cancelled" && say("You stopped the run before its end."),
    series?.ending === "nodesEnded" && say("The run ended early, because no node was running."),
    ends[0]?.text,
    ends.length > 1 && say("Nodes ended in this way {0} times.", ends.length),
    // An error that names no node is one of the library, with its explanation.
    ...errors.filter(({ node }, at) => at === 0 || node === null).map(({ text }) => text),
    leaderlessSeconds !== undefined &&
      say(
        "Your nodes were without a leader for {0} s, although a majority was running and connected.",
        leaderlessSeconds,
      ),
  ].filter((text) => typeof text === "string");
}

function oldFilesTexts({ result: { oldFiles = 0 } }: SummedNodes, say: Say): readonly string[] {
  if (oldFiles === 0) return [];
  return [
    oldFiles === 1
      ? say("The nodes started without 1 file of an earlier run. It is still in your folder.")
      : say(
          "The nodes started without {0} files of an earlier run. They are still in your folder.",
          oldFiles,
        ),
  ];
}

function keptTexts({ result: { kept } }: SummedNodes, say: Say): readonly string[] {
  if (kept?.folder == null) return kept?.problems ?? [];
  const files = kept.files === 1 ? say("1 file") : say("{0} files", kept.files);
  return [say("What the nodes wrote is kept in {0}: {1}.", kept.folder, files), ...kept.problems];
}

/** The sentences of the run that neither the result nor a gap has said. */
function otherMissing(nodes: SummedNodes): readonly string[] {
  const { missing, idle, coverage, clients } = nodes.result;
  const said = [...idle, ...clients.missing, ...coverage.unread.map(unreadMessagesText)];
  return missing.filter((sentence) => !said.includes(sentence));
}
