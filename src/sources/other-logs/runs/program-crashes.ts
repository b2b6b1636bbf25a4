import { isNodeStatement } from "../lines/line-counts.ts";
import type { Statement } from "../lines/statement.ts";
import type { LabLog, LabLogLine } from "./lab-log.ts";

/** A line in which Go ends a program that is no test. It has no time. */
interface ProgramCrash extends LabLogLine {
  readonly text: string;
  /** The process, if a collector names it. */
  readonly source: string;
}

/** By the last line before the crash that a node has printed, which shows its run; -1 if there is none. */
type Crashes = ReadonlyMap<number, ProgramCrash>;

/** Each Raft group of a log asks for them. */
const knownCrashes = new WeakMap<LabLog, Crashes>();

export function programCrashesIn(log: LabLog): Crashes {
  const crashes = knownCrashes.get(log) ?? findCrashes(log);
  knownCrashes.set(log, crashes);
  return crashes;
}

function findCrashes(log: LabLog): Crashes {
  const crashes = new Map<number, ProgramCrash>();
  if (hasTester(log)) return crashes;
  const lastOfSource = new Map<string, number>();
  let lastOfAny = -1;
  for (const { line, statement } of log.statements) {
    const { said, source } = statement;
    if (isNodeStatement(statement)) lastOfSource.set(source, (lastOfAny = line));
    if (said.kind !== "complains" || said.complaint.about !== "other") continue;
    const { text } = said.complaint;
    const lastOfNode = source === "" ? lastOfAny : (lastOfSource.get(source) ?? -1);
    if (crash.test(text) && !crashes.has(lastOfNode))
      crashes.set(lastOfNode, { log, line, text, source });
  }
  return crashes;
}

const crash = /^(?:panic: (?!test timed out)|fatal error: )/;

/** Whether a line shows that the log is that of a Go test. Any Go program may print a panic, a race or a signal. */
export function hasTester({ statements }: LabLog): boolean {
  const isOfKnownProgram = statements.some(({ statement }) => statement.program !== null);
  return statements.some(({ statement }) => showsTester(statement, isOfKnownProgram));
}

function showsTester({ said }: Statement, isOfKnownProgram: boolean): boolean {
  if (said.kind === "testBegins" || said.kind === "testEnds") return true;
  if (said.kind !== "complains" || isOfKnownProgram) return false;
  const { complaint } = said;
  if (complaint.about !== "other") return complaint.about !== "signal";
  return !crash.test(complaint.text) && !complaint.text.includes("DATA RACE");
}
