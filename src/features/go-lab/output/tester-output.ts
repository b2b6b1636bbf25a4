import type { TesterComplaint } from "../../message-checks/index.ts";
import { parseGoroutineHeader } from "./goroutines.ts";
import { parseBusyLoopReport, parseStandstillReport } from "./standstill.ts";
import { parseTestStatusLine, TestFailures } from "./test-failures.ts";

/** We keep only the last characters of the output, at least this many. The program's last words are at the end. */
const keptLength = 64 * 1024;
const maxVerdictLength = 500;

/** The complaints of the lab's tester in its verdict on a test. */
export function parseTesterComplaints(verdict: string): readonly TesterComplaint[] {
  const complaints: TesterComplaint[] = [];
  if (verdict.includes("expected one leader")) complaints.push({ kind: "noLeader" });
  if (verdict.includes("failed to reach agreement")) {
    complaints.push({ kind: "noAgreement", command: commandIn(verdict) });
  }
  if (/too many (?:or few )?RPCs/i.test(verdict)) complaints.push({ kind: "tooManyMessages" });
  if (/too many RPC bytes/i.test(verdict)) complaints.push({ kind: "tooManyBytes" });
  return [...complaints, ...progressComplaintsIn(verdict)];
}

/** What the testers of Raft and of the key/value labs say only of nodes that have done something wrong. */
const unsafeWords = [
  /\(>1\) leaders|committed values do not match|apply error|apply out of order|commit index=\d/i,
  /nil snapshot|snapshot decode|snapshot doesn't match/i,
  /not linearizable|in Append result|get wrong value/i,
  // Our own short test.
  /: short test failed: /,
];

/**
 * Whether the tester's verdict counts under harsh faults. Its other complaints assume that messages arrive in
 * time: that a leader is elected, that it stays, and so which index a command gets.
 */
export function isSafetyViolationVerdict(verdict: string): boolean {
  return unsafeWords.some((words) => words.test(verdict));
}

/** A verdict without the lines that the test has logged before it failed. Go prints them in the same way. */
export function withoutLoggedLines(verdict: string): string {
  const lines = verdict.split("\n");
  // Go's own remarks, such as that about a data race, come after the reason.
  const isOfTest = (line: string) => /^(?!testing\.go)[\w-]{1,80}\.go:\d{1,9}: /.test(line);
  return isOfTest(lines[0] ?? "") ? lines.slice(lines.findLastIndex(isOfTest)).join("\n") : verdict;
}

/** The command in the complaint `one(COMMAND) failed to reach agreement`. */
function commandIn(verdict: string): string | null {
  const end = verdict.indexOf(") failed to reach agreement");
  const begin = verdict.lastIndexOf("one(", end);
  return end === -1 || begin === -1 ? null : verdict.slice(begin + "one(".length, end);
}

/** A student may log many lines through the test. The reason why it failed comes after them. */
function lastThatFit(lines: readonly string[]): readonly string[] {
  let length = -1;
  const tooMany = lines.findLastIndex((line) => (length += line.length + 1) > maxVerdictLength);
  return lines.slice(Math.min(tooMany + 1, lines.length - 1));
}

/** Keeps the output of `go test`, and finds in it why a test failed. */
export class TesterOutput {
  #text = "";
  readonly #failures = new TestFailures();

  /** The first loop that virtual time has slowed down. */
  busyLoop: ReturnType<typeof parseBusyLoopReport>;

  add(text: string): void {
    this.#failures.add(text);
    this.#text += text;
    // The report may come in several pieces.
    if (text.includes("slows it down")) this.busyLoop ??= parseBusyLoopReport(this.#text);
    if (this.#text.length >= 2 * keptLength) this.#text = this.#text.slice(-keptLength);
  }

  /** The names of the tests that have failed, according to Go. */
  get failed(): ReadonlySet<string> {
    return new Set(this.#failures.all.keys());
  }

  /** Why the test failed, in the tester's words; undefined if these have not been printed yet. */
  verdictOf(test: string): string | undefined {
    const failure = this.#failures.all.get(test);
    if (failure === undefined) return undefined;
    const loggedLines = failure.logged.map((line) => line.trim());
    const reasons =
      failure.fatal === undefined ? lastThatFit(loggedLines) : [failure.fatal, ...loggedLines];
    return reasons.join("\n").slice(0, maxVerdictLength);
  }

  /**
   * The last line that the program printed before it ended in the middle of a test, or the line of its
   * panic, or why virtual time has ended it.
   */
  get exitOutput(): string {
    const lines = this.#lastLines;
    const last = parseStandstillReport(lines)?.words ?? panicIn(lines) ?? lines.at(-1) ?? "";
    // If a client's goroutine fails the test, only that goroutine ends, and the test waits for it for ever.
    const words = /^deadlock: |test timed out/.test(last) ? (this.#failures.fatal ?? last) : last;
    return words.slice(0, maxVerdictLength);
  }

  get #lastLines(): readonly string[] {
    return this.#text.split("\n").filter((line) => {
      const isOfGo =
        /^(?:exit status|FAIL|ok)\b/.test(line) || parseTestStatusLine(line)?.kind === "running";
      return line !== "" && !isOfGo;
    });
  }
}

/** After a print without a line end, a panic begins within a line. Only its stack tells it from a print. */
function panicIn(lines: readonly string[]): string | undefined {
  for (const [at, line] of lines.entries()) {
    const begin = line.search(/(?:panic|fatal error):/);
    if (begin === -1) continue;
    const hasStack = lines
      .slice(at + 1, at + 4)
      .some((next) => parseGoroutineHeader(next) !== undefined);
    if (begin === 0 || hasStack) return line.slice(begin);
  }
  return undefined;
}

/** Students who rename a variable often change the tester's words with it, so case does not matter. */
const plain: readonly (readonly [RegExp, TesterComplaint])[] = [
  [/only \d+ decided for index/i, { kind: "noAgreement", command: null }],
  [
    /term changed too often|rejected Start\(\)|Start\(\) failed|servers disagree on term/i,
    { kind: "leaderChanges" },
  ],
  [/nil snapshot|snapshot decode|snapshot doesn't match|decode error/i, { kind: "badSnapshot" }],
  [/log size too large|logs were not trimmed/i, { kind: "logTooLarge" }],
];

/** The tester's complaints about indexes, snapshots and changes of the leader. */
function progressComplaintsIn(verdict: string): readonly TesterComplaint[] {
  const complaints = plain.filter(([words]) => words.test(verdict)).map(([, each]) => each);
  const index = indexComplaintIn(verdict);
  return index === undefined ? complaints : [...complaints, index];
}

function indexComplaintIn(verdict: string): TesterComplaint | undefined {
  const order = /server (\d+) apply out of order(?:, expected index \d+, got)? (-?\d+)/i.exec(
    verdict,
  );
  if (order !== null)
    return { kind: "applyOrder", node: Number(order[1]), index: Number(order[2]) };
  const other = /commit index=(\d+) server=(\d+)/i.exec(verdict);
  if (other !== null)
    return { kind: "otherCommand", node: Number(other[2]), index: Number(other[1]) };
  const { got, expected } =
    /got index (?<got>-?\d+) but expected (?<expected>\d+)/i.exec(verdict)?.groups ??
    /expected index (?<expected>\d+), got (?<got>-?\d+)/i.exec(verdict)?.groups ??
    {};
  if (got !== undefined) {
    return { kind: "wrongIndex", indexes: { got: Number(got), expected: Number(expected) } };
  }
  const isWrong = /unexpected index|committed for index|missing in \[|didn't find a value/i.test(
    verdict,
  );
  return isWrong ? { kind: "wrongIndex" } : undefined;
}
