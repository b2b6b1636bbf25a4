import { counted } from "../../../cluster/index.ts";
import type { ClientsSummary } from "../../../rules/linearizability/index.ts";
import { oneLine } from "../../../sources/files/node/index.ts";
import { commandLinesOf, setupName } from "../../../sources/own-nodes/index.ts";
import { shownJson } from "../../../sources/text/index.ts";
import { aligned } from "../aligned.ts";
import type { EndedNodes } from "./own-nodes-feed.ts";
import { findingJson, listedFindings, listedLines } from "../record/recording-report.ts";
import { causeHeading } from "../../../views/wording/index.ts";
import { inEnglish } from "../../../views/wording/sentences/index.ts";

export function isBroken({ findings }: EndedNodes): boolean {
  return findings.some(({ certainty }) => certainty === "proved");
}

/** Most rules are about what a leader does, so they say nothing about a run without one. */
export function isUnjudged({ leaders }: EndedNodes): boolean {
  return leaders.length === 0;
}

/** This holds for every run, so the summary does not warn of it. */
const unseen = "What the nodes save and apply is not seen: only messages and answers are judged.";

/** The text that follows the steps. The end of a long output is read first, so the diagnosis comes late. */
export function ownNodesText(ended: EndedNodes): string {
  const parts = [
    guessLines(ended),
    leaderLines(ended),
    clientLines(ended.result.clients),
    section("Not judged:", [...missingIn(ended), unseen]),
    ...findingParts(ended),
    [summaryOf(ended)],
  ];
  const texts = parts.filter(({ length }) => length > 0).map((part) => part.join("\n"));
  return `\n${texts.join("\n\n")}\n`;
}

/** The result as JSON, for other programs. It leaves out the trace. */
export function ownNodesJson(ended: EndedNodes): string {
  const { setup, seed, run, result, series, steps, leaders, findings } = ended;
  const { messages, guesses, warnings, clients } = result;
  const { missing: _, ...told } = clients;
  return shownJson({
    wire: setup.wire,
    commands: commandLinesOf(setup),
    nodes: run.members.map(({ name }) => name),
    seed,
    ending: series.ending,
    steps: steps.map(({ seconds, text }) => ({ seconds, text })),
    messages,
    guesses,
    leaders,
    clients: told,
    warnings,
    missing: missingIn(ended),
    findings: findings.map((finding) => findingJson(finding, [])),
    diagnoses: run.description.diagnoses ?? [],
  });
}

function missingIn({ series, result }: EndedNodes): readonly string[] {
  return [...new Set([...series.remarks, ...result.missing])];
}

function section(heading: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${oneLine(line)}`)];
}

function guessLines({ result }: EndedNodes): readonly string[] {
  const rows = result.guesses.map(({ name, kind, count, isCorrected }) => [
    oneLine(name, 60),
    `${kind}${isCorrected ? ", as the file says" : ""}`,
    counted(count, "message"),
  ]);
  const heading = `What the messages seem to be ("messages" in ${setupName} corrects a guess):`;
  return section(heading, aligned(rows));
}

const listedLeaders = 12;

function leaderLines({ leaders }: EndedNodes): readonly string[] {
  const rows = leaders.slice(0, listedLeaders).map(({ node, term, seconds }) => {
    return [`term ${term}`, node, `from ${seconds.toFixed(2)} s`];
  });
  const more = leaders.length - rows.length;
  return section("Leaders:", [...aligned(rows), ...(more > 0 ? [`and ${more} more`] : [])]);
}

const verdictTexts: Readonly<Record<ClientsSummary["verdict"], readonly string[]>> = {
  linearizable: ["A single copy of the data could have given all these answers."],
  broken: ["No single copy of the data could have given these answers: see below."],
  notJudged: [],
};

function clientLines(clients: ClientsSummary): readonly string[] {
  const { writes, reads, refused, unanswered, verdict } = clients;
  if (writes + reads + refused + unanswered === 0) return [];
  const counts = `${counted(writes, "write")} confirmed, ${counted(reads, "read")} answered, ${refused} refused, ${unanswered} without an answer.`;
  return section("Clients:", [counts, ...verdictTexts[verdict]]);
}

function findingParts({ run, findings }: EndedNodes): readonly (readonly string[])[] {
  const [diagnosis] = run.description.diagnoses ?? [];
  const cause = diagnosis?.cause ?? null;
  const others = listedFindings(findings, [])
    .filter(({ check, isHint }) => check !== cause?.check || isHint !== cause.isHint)
    .flatMap(listedLines);
  if (diagnosis === undefined || cause === null) return [others];
  return [
    others.length === 0 ? [] : ["Other findings:", ...others],
    [causeHeading(diagnosis, inEnglish), ...listedLines({ ...cause, test: "" })],
  ];
}

function summaryOf(ended: EndedNodes): string {
  const { result, findings, series, hasFaults } = ended;
  const errors = findings.filter(({ certainty }) => certainty === "proved").length;
  const counts = `${counted(errors, "error")}, ${counted(findings.length - errors, "hint")}`;
  const sentences = [
    result.messages === 0
      ? "The nodes sent no message to each other, so nothing was checked."
      : `${counted(result.messages, "message")}: ${counts}.`,
  ];
  if (series.ending === "cancelled") sentences.push("You stopped the run before its end.");
  if (series.ending === "nodesEnded") sentences.push("All nodes ended too early: see above.");
  if (result.messages === 0) return sentences.join(" ");
  if (series.leaderlessSeconds !== undefined && !isUnjudged(ended)) {
    sentences.push(
      `Your nodes were without a leader for ${series.leaderlessSeconds} s, although the network was whole and a majority was running.`,
    );
  }
  if (isUnjudged(ended)) sentences.push("No node was seen to lead, so little could be judged.");
  else if (missingIn(ended).length > 0) sentences.push("Not everything was judged: see above.");
  if (!hasFaults && errors === 0 && !isUnjudged(ended)) {
    sentences.push("Most bugs show only with --faults.");
  }
  return sentences.join(" ");
}
