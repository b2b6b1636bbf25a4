import type { NodeId } from "../../raft/index.ts";
import type { Finding } from "../../rules/index.ts";
import type { ClientsSummary } from "../../rules/linearizability/index.ts";
import type { Coverage } from "../../rules/observed/index.ts";
import type { Say } from "./say.ts";
import {
  exercisedIn,
  findingCounts,
  verdictGapsIn,
  type VerdictGap,
  type VerdictSummary,
} from "./summary.ts";

/** An ended run of a student's own nodes, as far as its summary needs it. */
export interface SummedNodes {
  readonly wire: string;
  readonly members: readonly { readonly id: NodeId; readonly name: string }[];
  readonly findings: readonly Pick<Finding, "certainty">[];
  readonly hasLed: boolean;
  readonly result: {
    readonly messages: number;
    readonly coverage: Coverage;
    readonly clients: ClientsSummary;
    readonly clientReading?:
      | {
          readonly problem?: string | undefined;
          readonly example?: string | undefined;
          readonly lines?: readonly string[] | undefined;
        }
      | undefined;
    readonly missing: readonly string[];
    readonly idle: readonly string[];
    readonly oldFiles?: number | undefined;
    readonly leaderlessSeconds?: number | undefined;
    readonly warnings: readonly {
      readonly kind: string;
      readonly node: NodeId | null;
      readonly text: string;
      readonly hasDied?: true;
      readonly isPlanned?: true;
    }[];
    readonly kept?:
      | {
          readonly folder: string | null;
          readonly files: number;
          readonly problems: readonly string[];
        }
      | undefined;
  };
  /** Missing if the user has only acted by hand. */
  readonly series?:
    | {
        readonly ending: string;
        readonly remarks: readonly string[];
        readonly aims?: readonly { readonly text: string; readonly isReached: boolean }[];
      }
    | undefined;
}

/** The summary of a run of a student's own nodes. It never says that they are correct. */
export function ownNodesSummary(nodes: SummedNodes, say: Say): VerdictSummary {
  const { result, series } = nodes;
  const remarks = [
    ...endTexts(nodes, say),
    ...(series?.remarks ?? []),
    ...oldFilesTexts(nodes, say),
    ...keptTexts(nodes, say),
  ];
  if (result.messages === 0) {
    const sentence = say("The nodes sent no message to each other, so nothing was checked.");
    return { result: sentence, exercised: [], gaps: [], notes: remarks };
  }
  const aims = (isReached: boolean) =>
    (series?.aims ?? []).filter((aim) => aim.isReached === isReached).map(({ text }) => text);
  const missed = aims(false).join(", ");
  return {
    result: resultText(nodes, say),
    exercised: exercisedBy(nodes, say),
    reached: aims(true),
    gaps: [...clientGaps(nodes, say), ...verdictGapsIn(result.coverage, say)],
    notes: [
      ...new Set([
        ...(missed === "" ? [] : [say("Not reached: {0}.", missed)]),
        ...remarks,
        ...otherMissing(nodes),
      ]),
    ],
  };
}

function resultText(nodes: SummedNodes, say: Say): string {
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
  if (!hasLed) return say("No node was seen to lead, so little could be judged: {0}.", counts);
  if (!lacksEntries(nodes)) return say("No rule was seen to be broken in this run: {0}.", counts);
  const sentence =
    result.clients.verdict === "linearizable"
      ? say("Only elections and answers were tested, because no entry was seen: {0}.", counts)
      : say("Only elections were tested, because no entry of a client was seen: {0}.", counts);
  return [sentence, ...howToGetEntries(nodes, say)].join(" ");
}

/** Many leaders begin their term with an empty entry, which tests next to nothing. Those of raftos do not. */
function lacksEntries({ wire, result }: SummedNodes): boolean {
  const { entries, leaderships } = result.coverage.exercised;
  const mayBeEmpty = wire !== "raftos" && result.clients.writes === 0 && entries <= leaderships;
  return entries === 0 || mayBeEmpty;
}

function questionsOf({ result: { clients } }: SummedNodes): number {
  return clients.writes + clients.reads + clients.refused + clients.unanswered;
}

function howToGetEntries(nodes: SummedNodes, say: Say): readonly string[] {
  const { wire, result, series } = nodes;
  const hasCalls = wire === "grpc" || wire === "http";
  if (wire === "raftos") return [say("To test more, let your leader set a replicated value.")];
  if (series === undefined && questionsOf(nodes) === 0)
    return [say("To test more, submit an entry.")];
  if (hasCalls && result.clients.writes === 0)
    return [say('To test more, describe a write under "client" in raft-nodes.jsonc.')];
  // Without a lasting leader, nothing shows that a leader keeps writes to itself.
  if (questionsOf(nodes) === 0 || series?.ending === "noLeader") return [];
  return [say("To test more, let your leader send each write to its followers.")];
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
    ...(questionsOf(nodes) === 0 ? [] : answers),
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
  const { missing, idle, coverage, clients, clientReading } = nodes.result;
  const isClientTold =
    clientReading?.problem !== undefined || (questionsOf(nodes) === 0 && lacksEntries(nodes));
  const said = [...idle, ...(isClientTold && clients.reads === 0 ? clients.missing : [])];
  const isAboutUnread = (sentence: string) =>
    coverage.unread.some(({ text }) => sentence.includes(text));
  return missing.filter((sentence) => !said.includes(sentence) && !isAboutUnread(sentence));
}
