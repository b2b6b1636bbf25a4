/** A line in which Go says that a test runs, or how it has ended. Subtests have no mark. */
export type TestStatusLine =
  | { readonly kind: "running"; readonly test: string }
  | {
      readonly kind: "passed" | "failed" | "skipped";
      readonly test: string;
      readonly millis: number;
    };

/** What Go and the tester have printed about a failed test. */
export interface TestFailure {
  /** Such as `--- FAIL: TestBasicAgree3B (2.10s)`. */
  readonly head: string;
  /** The last lines that the test has logged, with their indentation. The reason is at the end. */
  readonly logged: readonly string[];
  /** Since 2025 the tester prints its reason itself, before Go says that the test has failed. */
  readonly fatal: string | undefined;
}

const maxLineLength = 2000;
const maxLogged = 100;

/**
 * Finds the failures in the output of `go test` while it passes, so that later output cannot push them out.
 * A student's print may lack its line end, so the words of Go and of the tester may begin within a line.
 */
export class TestFailures {
  readonly #failures = new Map<string, TestFailure>();
  #rest = "";
  /** With `-v`, Go prints what a test logs at once. Otherwise it prints all of it below the failure. */
  #isVerbose = false;
  #logged: string[] = [];
  /** Whether an indented line belongs to `#logged`. */
  #isLogging = false;
  #fatal: string | undefined;

  /** The failed tests by their names, in the order in which they failed. */
  get all(): ReadonlyMap<string, TestFailure> {
    return this.#failures;
  }

  /** The tester's reason for failing a test that has not ended yet. */
  get fatal(): string | undefined {
    return this.#fatal;
  }

  add(text: string): void {
    const lines = (this.#rest + text).split("\n");
    this.#rest = shortened(lines.pop() ?? "");
    for (const line of lines) this.#take(shortened(line).trimEnd());
  }

  #take(line: string): void {
    const mark = parseTestStatusLine(line);
    if (mark !== undefined) return this.#takeMark(mark, line);
    const begin = this.#isVerbose ? loggedBeginIn(line) : -1;
    const continues = this.#isLogging && (this.#isVerbose ? /^ {8}/ : /^[ \t]/).test(line);
    this.#isLogging = continues || begin !== -1;
    if (this.#isLogging) {
      if (this.#logged.push(continues ? line : line.slice(begin)) > maxLogged) this.#logged.shift();
    } else if (line.includes(fatalHead)) {
      this.#fatal = line.slice(line.indexOf(fatalHead) + fatalHead.length);
    }
  }

  #takeMark({ kind, test }: TestStatusLine, line: string): void {
    this.#isVerbose ||= kind === "running";
    if (kind === "running" && !line.includes("=== RUN")) return;
    if (!this.#isVerbose) this.#logged = [];
    if (kind === "failed") {
      const head = line.slice(line.lastIndexOf("--- FAIL: "));
      this.#failures.set(test, { head, logged: this.#logged, fatal: this.#fatal });
    }
    if (this.#isVerbose) this.#logged = [];
    this.#isLogging = kind === "failed" && !this.#isVerbose;
    this.#fatal = undefined;
  }
}

const fatalHead = "Fatal: ";
const outcomes = { PASS: "passed", FAIL: "failed", SKIP: "skipped" } as const;

/** The mark at the end of a line. Without `-v`, Go marks only failures. */
export function parseTestStatusLine(line: string): TestStatusLine | undefined {
  const running = /=== (?:RUN|CONT|NAME) {1,3}([^\s/]{1,300})$/.exec(line)?.[1];
  if (running !== undefined) return { kind: "running", test: running };
  const [, word, test, seconds] =
    /--- (PASS|FAIL|SKIP): ([^\s/]{1,300}) \(([\d.]{1,20})s\)$/.exec(line) ?? [];
  if (test === undefined || (word !== "PASS" && word !== "FAIL" && word !== "SKIP"))
    return undefined;
  return { kind: outcomes[word], test, millis: Math.round(1000 * Number(seconds)) };
}

/** Where the words of a test begin in a line, such as `    config.go:9: too many RPCs`; -1 if it has none. */
function loggedBeginIn(line: string): number {
  const indent = "    ";
  for (const { index } of line.matchAll(/\.go:\d{1,9}: /g)) {
    const name = line.lastIndexOf(" ", index) + 1;
    if (line.endsWith(indent, name)) return name - indent.length;
  }
  return -1;
}

/** A complaint is at the beginning of a long line, and a mark after a long print is at its end. */
function shortened(line: string): string {
  return line.length <= 2 * maxLineLength
    ? line
    : line.slice(0, maxLineLength) + line.slice(-maxLineLength);
}
