import type { TesterComplaint } from "../../../rules/observed/index.ts";
import { standstillIn } from "./standstill.ts";

/** We keep only the last characters of the output, at least this many. The tester's reasons are at the end. */
const keptLength = 64 * 1024;
const longestVerdict = 500;

/**
 * The line in which Go says that a test failed, and the lines below it about that test; empty if Go does
 * not say so.
 */
export function failureIn(output: string, test: string): readonly string[] {
  const lines = output.split(/\r?\n/);
  const at = lines.findIndex((line) => line.trimStart().startsWith(`--- FAIL: ${test} `));
  if (at === -1) return [];
  const end = lines.findIndex((line, place) => place > at && !/^[ \t]/.test(line));
  return lines.slice(at, end === -1 ? lines.length : end);
}

/** The complaints of the lab's tester in its verdict on a test. */
export function complaintsIn(verdict: string): readonly TesterComplaint[] {
  const complaints: TesterComplaint[] = [];
  if (verdict.includes("expected one leader")) complaints.push({ kind: "noLeader" });
  if (verdict.includes("failed to reach agreement")) {
    complaints.push({ kind: "noAgreement", command: commandIn(verdict) });
  }
  if (/too many RPCs/i.test(verdict)) complaints.push({ kind: "tooManyMessages" });
  if (/too many RPC bytes/i.test(verdict)) complaints.push({ kind: "tooManyBytes" });
  return [...complaints, ...progressComplaintsIn(verdict)];
}

/** What the testers of Raft and of the key/value labs say only of nodes that have done something wrong. */
const unsafeWords = [
  /\(>1\) leaders|committed values do not match|apply error|apply out of order|commit index=\d/i,
  /nil snapshot|snapshot decode|snapshot doesn't match/i,
  /not linearizable|in Append result|get wrong value/i,
];

/**
 * Whether the tester's verdict counts under harsh faults. Its other complaints assume that messages arrive in
 * time: that a leader is elected, that it stays, and so which index a command gets.
 */
export function isUnsafeVerdict(verdict: string): boolean {
  return unsafeWords.some((words) => words.test(verdict));
}

/** A verdict without the lines that the test has logged before it failed. Go prints them in the same way. */
export function withoutLogged(verdict: string): string {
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
  const tooMany = lines.findLastIndex((line) => (length += line.length + 1) > longestVerdict);
  return lines.slice(Math.min(tooMany + 1, lines.length - 1));
}

/** Keeps the output of `go test`, and finds in it why a test failed. */
export class TesterOutput {
  #text = "";
  /** The verdict on each failed test. It stays when the student's prints push it out of the text. */
  readonly #verdicts = new Map<string, string>();

  add(text: string): void {
    this.#text += text;
    if (this.#text.length < 2 * keptLength) return;
    for (const test of this.#failedInText) this.#verdicts.set(test, this.verdictOf(test) ?? "");
    this.#text = this.#text.slice(-keptLength);
  }

  /** The names of the tests that have failed, according to Go. */
  get failed(): ReadonlySet<string> {
    return new Set([...this.#verdicts.keys(), ...this.#failedInText]);
  }

  get #failedInText(): readonly string[] {
    return [...this.#text.matchAll(/^--- FAIL: (\w+)/gm)].map(([, name = ""]) => name);
  }

  /** Why the test failed, in the tester's words; undefined if these have not been printed yet. */
  verdictOf(test: string): string | undefined {
    const [kept, now] = [this.#verdicts.get(test), this.#verdictInText(test)];
    // Either of them may have been cut.
    return (now?.length ?? -1) > (kept?.length ?? -1) ? now : kept;
  }

  #verdictInText(test: string): string | undefined {
    const [first, ...lines] = failureIn(this.#text, test);
    if (first === undefined) return undefined;
    const told = lines.map((line) => line.trim());
    const begin = this.#text.indexOf(first);
    // Since 2025 the tester prints its reason before Go prints that the test failed.
    const before = Math.max(this.#text.lastIndexOf("\n--- FAIL: ", begin - 2), 0);
    const fatal = [...this.#text.slice(before, begin).matchAll(/^Fatal: (.*)$/gm)].at(-1)?.[1];
    const reasons = fatal === undefined ? lastThatFit(told) : [fatal, ...told];
    return reasons.join("\n").slice(0, longestVerdict);
  }

  /**
   * The last line that the program printed before it ended in the middle of a test, or the line of its
   * panic, or why virtual time has ended it.
   */
  get lastWords(): string {
    const lines = this.#text.split("\n").filter((line) => {
      return line !== "" && !/^(?:exit status|FAIL|ok)\b/.test(line);
    });
    const standstill = standstillIn(lines);
    if (standstill !== undefined) return standstill.words.slice(0, longestVerdict);
    const panic = lines.findIndex((line) => /^(?:panic|fatal error):/.test(line));
    return (panic === -1 ? lines.slice(-1) : lines.slice(panic, panic + 1))
      .join("\n")
      .slice(0, longestVerdict);
  }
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
