import { counted } from "../../../cluster/index.ts";
import {
  emptyReadStatistics,
  formatLogLocation,
  mergeReadStatistics,
  type LogReadStatistics,
  type TesterLines,
  type UnrecognisedForm,
} from "../../../sources/other-logs/index.ts";
import {
  entryFormAdvice,
  formatLimitedList,
  sanitizeForDisplay,
  oneLine,
} from "../../../sources/file-text/index.ts";
import type { SkippedFile } from "../../../sources/node-files/disk/index.ts";

/** What was read of printed logs, and those in which too little is understood. */
export interface LogReadSummary {
  readonly read: LogReadStatistics;
  readonly skipped: readonly SkippedFile[];
}

export const emptyReadSummary: LogReadSummary = { read: emptyReadStatistics, skipped: [] };

/** Adds the logs of one more folder. `pathOf` makes the path that is printed of the name of a file in it. */
export function mergeReadSummaries(
  before: LogReadSummary,
  { read, skipped }: LogReadSummary,
  pathOf: (file: string) => string,
): LogReadSummary {
  const moved = ({ count, first }: TesterLines) => ({
    count,
    first: first && { ...first, file: pathOf(first.file) },
  });
  const { failedTests, complaints, firstGap, unreadForm } = read;
  return {
    read: mergeReadStatistics(before.read, {
      ...read,
      failedTests: moved(failedTests),
      complaints: moved(complaints),
      programErrors: moved(read.programErrors),
      firstGap: firstGap && { ...firstGap, file: pathOf(firstGap.file) },
      unreadForm: unreadForm && { ...unreadForm, file: pathOf(unreadForm.file) },
    }),
    skipped: [...before.skipped, ...skipped.map((each) => ({ ...each, file: pathOf(each.file) }))],
  };
}

/** Says what was read, in lines that each end with a newline. Empty if there are no printed logs. */
export function formatReadSummary({ read, skipped: all }: LogReadSummary): string {
  const stored = all.filter(({ mayBeStored }) => mayBeStored);
  const printed = printedLogsText({ read, skipped: all.filter((file) => !stored.includes(file)) });
  return stored.length === 0
    ? printed
    : `${printed}Not read: ${namesOf(stored, 4)}. ${entryFormAdvice}\n`;
}

function printedLogsText({ read, skipped }: LogReadSummary): string {
  const { logs, failedTests, complaints } = read;
  const missed = skipped.reduce((sum, each) => sum + each.missed, read.missed);
  if (logs + read.dropped + read.ofTester === 0 && missed === read.missed) return "";
  const isUnknown = (file: SkippedFile) => file.missed > 0 && !file.isSupported;
  const unknown = skipped.filter(isUnknown);
  const others = skipped.filter((file) => !isUnknown(file));
  const isTeachable = read.isTeachable || unknown.length > 0;
  const lines = [
    logs > 0 && `${countsText(read)} ${linesText({ ...read, missed })}`,
    read.untriedSystems.length > 0 &&
      `Support for ${formatLimitedList(read.untriedSystems, 4)} was checked only against published log lines, not against a real cluster.`,
    read.ofNobody > 0 &&
      `Not used: ${counted(read.ofNobody, "line")} without a node, in a file that mixes several nodes. Give each node its own file, or keep the host in front of each line.`,
    read.uncomparedCommands > 0 &&
      `Not compared: ${counted(read.uncomparedCommands, "applied command")}. Only a word, or one pair such as x=1 that names no node, term or index, is compared.`,
    read.unreadForm !== null && unreadFormText(read.unreadForm),
    // Without any leader, a later sentence gives the advice.
    read.leaderships > 0 && gapText({ ...read, missed, isTeachable }),
    unknown.length > 0 && `Not checked, because the wording is unknown: ${namesOf(unknown, 20)}.`,
    others.length > 0 && `Skipped, with no known line about Raft: ${namesOf(others, 4)}.`,
    failedTests.count > 0 && `The tester reports ${testerText(failedTests, "failed test")}.`,
    complaints.count > 0 && `The tester has ${testerText(complaints, "complaint")}.`,
    read.programErrors.count > 0 &&
      `The program reports ${testerText(read.programErrors, "failure")}.`,
    logs === 0 &&
      read.ofNobody === 0 &&
      (isTeachable || read.ofTester > 0) &&
      `No line of a node was understood. To teach Raft Lab your wording, run ${teaching}`,
    logs > 0 && read.leaderships === 0 && noLeaderText(isTeachable),
    read.isGuessed &&
      read.leaderships > 0 &&
      `For a complete result, describe your wording: run ${teaching}`,
  ];
  return lines.flatMap((line) => (line === false ? [] : `${line}\n`)).join("");
}

const teaching = '"raft-lab teach FILES", which suggests a raft-lines.json.';

/** Says where leaderships may be missing, and what the user can do about it. */
function gapText(read: LogReadStatistics): string | false {
  const { gaps, firstGap, unreadForm: form, guesses, missed } = read;
  if (firstGap === null) return false;
  const where = `Leaderships may be missing in ${counted(gaps, "place")}${gaps === 1 ? "," : ", first"} near ${formatLogLocation(firstGap.file, firstGap.line)}.`;
  // A second run of `teach` has nothing to add.
  const describing = read.isTaught ? "add their lines to raft-lines.json." : `run ${teaching}`;
  const advice =
    read.isTeachable && (form !== null || (guesses > 0 && missed > 0))
      ? `If the logs show them, ${describing}`
      : "Check whether a node's log, or a part of one, is missing.";
  return `${where} ${advice}`;
}

function unreadFormText({ count, text, file, line }: UnrecognisedForm): string {
  const like = count === 1 ? "" : `, and ${count - 1} more like it`;
  return `Not understood: "${oneLine(sanitizeForDisplay(text.trim(), 160))}" at ${formatLogLocation(file, line)}${like}.`;
}

function noLeaderText(isTeachable: boolean): string {
  return isTeachable
    ? `No leader was found. If the logs show one, run ${teaching}`
    : "No leader was found. If a node did lead, its log or that part of it is missing.";
}

function namesOf(files: readonly SkippedFile[], max: number): string {
  return formatLimitedList(
    files.map(({ file }) => oneLine(file)),
    max,
  );
}

function countsText(read: LogReadStatistics): string {
  const { logs, nodes, runs, groups, leaderships, mayLackLeaders, guesses, missed } = read;
  if (read.isGuessed) return `Read ${counted(logs, "log")}.`;
  // A student's node may print only lines that are not understood. Then it is not counted.
  const lines = guesses > 0 && missed > 0 ? "understood lines" : "lines";
  const atLeast = mayLackLeaders && leaderships > 0 ? "at least " : "";
  const ofGroups = groups > 1 ? ` of ${groups} Raft groups` : "";
  const size = `${(runs > 1 || groups > 1) && nodes > 1 ? "up to " : ""}${counted(nodes, "node")}`;
  return `Read ${counted(logs, "log")}: ${counted(runs, "run")}${ofGroups} with ${lines} of ${size}, ${atLeast}${counted(leaderships, "leadership")}.`;
}

function linesText({ understood, guesses, missed }: LogReadStatistics): string {
  const all = `Understood ${understood} of ${counted(understood + missed, "line")} about Raft`;
  if (guesses === 0) return `${all}.`;
  return `${all}, ${guesses === understood ? "all" : guesses} by guessing from the wording.`;
}

function testerText({ count, first }: TesterLines, what: string): string {
  if (first === null) return counted(count, what);
  const location = `${first.text === "" ? "" : `${oneLine(first.text)} `}at ${oneLine(first.file)}:${first.line}`;
  return `${counted(count, what)}${count === 1 ? "," : ", first"} ${location}`;
}
