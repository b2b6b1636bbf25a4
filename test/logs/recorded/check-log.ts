import type { Millis } from "../../../src/raft/index.ts";
import { numberOfNode, type TrueLeader, type TrueTest } from "./true-tests.ts";

/** The parts of the JSON of `leaders` and of `check` that are checked. */
export interface LogCommandOutput {
  readonly answer: readonly string[];
  readonly runs: readonly ReportedRun[];
  readonly findings: readonly { readonly severity: string; readonly code: string }[];
}

interface ReportedRun {
  readonly name: string;
  readonly doubt: string | null;
  readonly leaders: readonly ReportedLeader[];
}

interface ReportedLeader {
  readonly node: string;
  readonly term: number | null;
  readonly line: number;
}

/** Holds the result for a log against its recording. "There may be more" does not excuse a false statement. */
export function checkLog(
  { answer, runs, findings }: LogCommandOutput,
  log: string,
  tests: readonly TrueTest[],
) {
  const rows = runs.flatMap(({ leaders }) => leaders);
  const truth = tests.flatMap(({ leaders }) => leaders);
  const pairs = paired(rows, truth, timesOfLines(log, tests));
  const listed = runs.filter(({ leaders }) => leaders.length > 0);
  const hasPassed = tests.every((test) => test.hasPassed);
  const hasTwoLeaders = tests.some(({ leaders }) =>
    leaders.some(({ node, term }) =>
      leaders.some((other) => other.term === term && other.node !== node),
    ),
  );
  const falsehoods = rows
    .filter((row) => !pairs.has(row))
    .map(({ node, term, line }) => `line ${line}: ${node} did not lead in term ${term}`);
  if (listed.length > tests.length) falsehoods.push("a test is told as several runs");
  if (listed.some(({ name }) => name.includes("); ")))
    falsehoods.push("several tests are told as one run");
  if (hasPassed && answer.join().includes("the test has failed"))
    falsehoods.push("no test has failed");
  const errors = findings.filter(({ severity }) => severity === "error").map(({ code }) => code);
  return {
    falsehoods,
    falseErrors: errors.filter((code) => (code === "election-safety" ? !hasTwoLeaders : hasPassed)),
    isRefused: runs.some(({ doubt }) => doubt !== null),
    hasPassed,
    hasTwoLeaders,
    findsTwoLeaders: findings.some(({ code }) => code === "election-safety"),
    rows: rows.length,
    rowsWithoutTerm: rows.filter(({ term }) => term === null).length,
    trueRows: pairs.size,
    leaderships: truth.filter(({ isSure }) => isSure).length,
  };
}

/** Between two recorded prints, Go and the tester add at most this many lines. */
const maxOtherLines = 50;

/** The recorded time of each line, counted from 1. The recording lacks the date that Go's logger puts in front. */
function timesOfLines(log: string, tests: readonly TrueTest[]): ReadonlyMap<number, Millis> {
  const lines = log.split("\n");
  const times = new Map<number, Millis>();
  let read = 0;
  for (const { text, time } of tests.flatMap(({ prints }) => prints)) {
    const skipped = lines
      .slice(read, read + maxOtherLines)
      .findIndex((line) => line.includes(text));
    if (skipped === -1) continue;
    read += skipped + 1;
    times.set(read, time);
  }
  return times;
}

/**
 * The largest set of rows that fit true leaderships in the same order. Most nodes lead at some time, so a row
 * without a term fits no leadership that begins after its line.
 */
function paired(
  rows: readonly ReportedLeader[],
  truth: readonly TrueLeader[],
  times: ReadonlyMap<number, Millis>,
): ReadonlySet<ReportedLeader> {
  /** For each number of true leaderships, the best set among the rows so far. */
  let best: (readonly ReportedLeader[])[] = [];
  for (const row of rows) {
    const next: typeof best = [[]];
    for (const [at, { node, term, since }] of truth.entries()) {
      const isInTime = since <= (times.get(row.line) ?? Infinity);
      const fits =
        numberOfNode(row.node) === node && (row.term === null ? isInTime : row.term === term);
      const choices = [best[at + 1] ?? [], next[at] ?? [], fits ? [...(best[at] ?? []), row] : []];
      next.push(choices.reduce((one, other) => (other.length > one.length ? other : one)));
    }
    best = next;
  }
  return new Set(best.at(-1));
}
