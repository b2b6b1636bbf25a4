import { counted } from "../../../cluster/index.ts";
import type { OwnNodesSummary } from "../../../rules/index.ts";
import { oneLine, toTerminalSafeJson } from "../../../sources/file-text/index.ts";
import { commandLinesOf, setupName } from "../index.ts";
import { formatUndecided, type CheckAccount } from "../../../hosts/cli/check/exit-code.ts";
import type { FinishedOwnNodesRun } from "./execute-own-nodes.ts";
import {
  causeLines,
  findingJson,
  formatListedFinding,
  listedFindings,
} from "../../message-checks/index.ts";
import { alignColumns, causeHeading, rowStatusText } from "../../../views/wording/index.ts";
import { ownNodesSummary } from "../wording/index.ts";

/** A row that says "not tested" is an honest limit of the run that the user has asked for, so it is no doubt. */
export function accountOfRun(ended: FinishedOwnNodesRun): CheckAccount {
  const failed = summaryOf(ended).rows.filter(({ status }) => status === "no");
  return {
    hasError: ended.findings.some(({ certainty }) => certainty === "proved"),
    doubts: [
      ...(isRunUnchecked(ended) ? ["no node was seen to lead"] : []),
      ...failed.map(({ title }) => `the row "${title}" says no`),
      ...(ended.result.coverage.cut === undefined ? [] : ["checking was cut off"]),
    ],
  };
}

/** Most rules are about what a leader does, so they say nothing about a run without one. */
function isRunUnchecked({ leaders }: FinishedOwnNodesRun): boolean {
  return leaders.length === 0;
}

/** The text that follows the steps. It begins with what works. */
export function ownNodesText(ended: FinishedOwnNodesRun, isVerbose = false): string {
  const { rows, result, notes, details } = summaryOf(ended);
  const table = rows.map((row) => [row.title, rowStatusText(row), oneLine(row.text)]);
  const pointer = details.length === 0 ? [] : ["Add --verbose to see what was not checked."];
  const parts = [
    alignColumns(table),
    [...printable(result), ...leaderLines(ended), formatUndecided(accountOfRun(ended))].filter(
      Boolean,
    ),
    ...findingParts(ended),
    printable(notes),
    shortTestLines(ended),
    learnedLines(ended),
    // A wrong guess may be why no leader was seen.
    isVerbose || isRunUnchecked(ended) ? guessLines(ended) : [],
    isVerbose ? printable(details) : pointer,
  ];
  const texts = parts.filter(({ length }) => length > 0).map((part) => part.join("\n"));
  return `\n${texts.join("\n\n")}\n`;
}

/** The result as JSON, for other programs. It leaves out the trace. */
export function ownNodesJson(ended: FinishedOwnNodesRun): string {
  const { setup, seed, run, result, series, steps, leaders, findings } = ended;
  const { messages, guesses, warnings, clients, clientReading, coverage } = result;
  const { missing: _, ...reportedClients } = clients;
  const summary = summaryOf(ended);
  return toTerminalSafeJson({
    wire: setup.wire,
    commands: commandLinesOf(setup),
    nodes: run.members.map(({ name }) => name),
    seed,
    ending: series.ending,
    steps: steps.map(({ seconds, text }) => ({ seconds, text })),
    messages,
    guesses,
    leaders,
    clients: reportedClients,
    warnings,
    missing: missingIn(ended),
    findings: findings.map((finding) => findingJson(finding, [])),
    diagnoses: run.description.diagnoses ?? [],
    rows: summary.rows,
    summary: printable([...summary.result, ...summary.notes, ...summary.details]),
    coverage,
    aims: series.aims ?? [],
    clientReading: clientReading ?? null,
    kept: result.kept ?? null,
    leaderlessSeconds: result.leaderlessSeconds ?? null,
  });
}

function missingIn({ series, result }: FinishedOwnNodesRun): readonly string[] {
  return [...new Set([...series.remarks, ...result.missing])];
}

function section(heading: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${oneLine(line)}`)];
}

/** Only the guesses that the run has not confirmed. It confirms none before a node leads. */
function guessLines(ended: FinishedOwnNodesRun): readonly string[] {
  const { guesses, coverage } = ended.result;
  const isInDoubt = (name: string) =>
    isRunUnchecked(ended) ||
    coverage.unread.some((each) => each.name === name) ||
    coverage.guesses.some((each) => each.name === "message" && each.subject?.startsWith(name)) ||
    coverage.unjudged.some(({ about }) => about === name);
  const rows = guesses
    .filter(({ name, isCorrected }) => !isCorrected && isInDoubt(name))
    .map(({ name, kind, count }) => [oneLine(name, 60), kind, counted(count, "message")]);
  const heading = `What the messages seem to be ("messages" in ${setupName} corrects a guess):`;
  return section(heading, alignColumns(rows));
}

const listedLeaders = 8;

function leaderLines({ leaders }: FinishedOwnNodesRun): readonly string[] {
  if (leaders.length === 0) return [];
  const listed = leaders.slice(0, listedLeaders).map(({ node, term }) => `${node} in term ${term}`);
  const more = leaders.length - listed.length;
  return [oneLine(`Leaders: ${listed.join(", ")}${more > 0 ? `, and ${more} more` : ""}.`)];
}

/** Five times "yes" looks like a proof, but a bug in the rule for votes can pass five such runs. */
function shortTestLines({ series, findings, steps }: FinishedOwnNodesRun): readonly string[] {
  if (series.aims === undefined || findings.length > 0) return [];
  const seconds = Math.round(steps.at(-1)?.seconds ?? 0);
  return [
    `This was one seed and ${seconds} s of faults, and many bugs need more. Try --seconds ${Math.max(300, 2 * seconds)}, --nodes 5 and other seeds.`,
  ];
}

function learnedLines({ result }: FinishedOwnNodesRun): readonly string[] {
  const { learned, problem, lines = [] } = result.clientReading ?? {};
  if (learned === undefined) return [];
  // With a problem, the summary offers the lines.
  const offered = problem === undefined ? lines : [];
  return [
    oneLine(learned),
    ...section(`These lines in ${setupName} make the trial calls unnecessary:`, offered),
  ];
}

function findingParts({ run, findings }: FinishedOwnNodesRun): readonly (readonly string[])[] {
  const [diagnosis] = run.description.diagnoses ?? [];
  const cause = diagnosis?.cause ?? null;
  const lastLinesOf = (listed: { readonly text: string }) => {
    const death = findings.find(({ rule, text }) => {
      return rule === "node-keeps-running" && text === listed.text;
    });
    const lastLines = death?.details?.split("\n") ?? [];
    return lastLines.map((line) => `       | ${oneLine(line)}`);
  };
  const others = listedFindings(findings, [])
    .filter(({ check, isHint }) => check !== cause?.check || isHint !== cause.isHint)
    .flatMap((listed) => [...formatListedFinding(listed), ...lastLinesOf(listed)]);
  if (diagnosis === undefined || cause === null) return [others];
  const [first = "", ...rest] = causeLines(cause, "");
  // The result above has counted it as a hint.
  const head = cause.isHint ? `hint   ${first.trimStart()}` : first;
  return [
    [causeHeading(diagnosis), head, ...lastLinesOf(cause), ...rest],
    others.length === 0 ? [] : ["Other findings:", ...others],
  ];
}

function summaryOf(ended: FinishedOwnNodesRun): OwnNodesSummary {
  const { setup, run } = ended;
  const hasLed = !isRunUnchecked(ended);
  return ownNodesSummary({ ...ended, wire: setup.wire, members: run.members, hasLed });
}

function printable(lines: readonly string[]): readonly string[] {
  return lines.map((line) => oneLine(line));
}
