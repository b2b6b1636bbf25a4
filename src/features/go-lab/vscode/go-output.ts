import { TestFailures } from "../index.ts";

/** A location that a line of `go test` names, such as `config.go:602`; `line` counts from 1. */
export interface GoOutputLocation {
  readonly file: string;
  readonly line: number;
}

/**
 * The location of the failure that a line reports; undefined if the line reports none. A test indents such
 * a line, and the compiler also names a column. Lines that a student's program logs have neither.
 */
export function parseFailureLocation(line: string): GoOutputLocation | undefined {
  const ofTest = /^[ \t]+([\w.-]+\.go):(\d+): /.exec(line);
  const [, file, number] = ofTest ?? /^(?:\.[/\\])?([\w.-]+\.go):(\d+):\d+: /.exec(line) ?? [];
  return file === undefined ? undefined : { file, line: Number(number) };
}

/** How many lines are shown if the output does not name the test. */
const lastLines = 20;

/**
 * Why a test failed, in the words of `go test`. After an apply error, the lab's tester ends the whole
 * program, and the output has no line for the test. Then the last lines of the output give the reason.
 */
export function extractFailureText(test: string, output: string): string {
  const trimmed = output.trimEnd();
  const failures = new TestFailures();
  failures.add(`${trimmed}\n`);
  const failure = failures.all.get(test);
  if (failure === undefined) return trimmed.split(/\r?\n/).slice(-lastLines).join("\n");
  const { head, fatal, logged } = failure;
  return [head, ...(fatal === undefined ? [] : [fatal]), ...logged].join("\n");
}

/** Hands on text as whole lines, even if it arrives in pieces. */
export class LineBuffer {
  readonly #take: (line: string) => void;
  #rest = "";

  constructor(take: (line: string) => void) {
    this.#take = take;
  }

  add(text: string): void {
    const lines = (this.#rest + text).split(/\r?\n/);
    this.#rest = lines.pop() ?? "";
    for (const line of lines) this.#take(line);
  }

  /** Hands on the last line, which may lack its newline. */
  end(): void {
    if (this.#rest !== "") this.#take(this.#rest);
    this.#rest = "";
  }
}
