import { parseGoroutineHeader, parseStackFrames, type StackFrame } from "./goroutines.ts";
import { parseTestStatusLine } from "./test-failures.ts";

/** What Go's runtime has printed about a fault of the program. */
export type GoRuntimeReport =
  | { readonly kind: "panic"; readonly message: string; readonly frames: readonly StackFrame[] }
  | { readonly kind: "race"; readonly accesses: readonly [GoRaceAccess, GoRaceAccess] };

export interface GoRaceAccess {
  readonly isWrite: boolean;
  readonly frames: readonly StackFrame[];
}

/** A report that is not complete yet. */
interface Open {
  readonly message: string;
  readonly lines: string[];
}

const maxLineLength = 2000;
const maxReportLines = 400;
/** A test that finds a race in every round must not fill the memory. */
const maxReports = 100;
const lastLinesKept = 50;
const maxLowerCase = 100;

/** Finds panics and data races in the output while it passes, so that later output cannot push them out. */
export class GoRuntimeReportParser {
  #rest = "";
  #last: string[] = [];
  readonly #lowerCase = new Set<string>();
  #panic: Open | undefined;
  #race: Open | undefined;
  /** `test` is undefined until Go names the next test that has failed. */
  #found: { readonly report: GoRuntimeReport; test?: string }[] = [];

  add(text: string): void {
    const lines = (this.#rest + text).split("\n");
    this.#rest = (lines.pop() ?? "").slice(-maxLineLength);
    for (const line of lines) this.#take(line.slice(-maxLineLength).trimEnd());
    this.#last = [...this.#last, ...lines.slice(-lastLinesKept)].slice(-lastLinesKept);
  }

  /** The last lines of the output. */
  get lastLines(): readonly string[] {
    return this.#last;
  }

  /** The structs in which labgob has found a field in lower case. It says so only once, not in each test. */
  get lowerCaseTypes(): ReadonlySet<string> {
    return this.#lowerCase;
  }

  /** Hands over the reports about a test. The last test also gets those that Go has tied to no test. */
  takeFor(test: string, isLast: boolean): readonly GoRuntimeReport[] {
    if (isLast) this.#endPanic();
    const own = this.#found.filter((each) => isLast || each.test === test);
    this.#found = this.#found.filter((each) => !own.includes(each));
    return own.map(({ report }) => report);
  }

  #take(line: string): void {
    const mark = parseTestStatusLine(line);
    if (mark?.kind === "failed") for (const each of this.#found) each.test ??= mark.test;
    const type = /labgob error: lower-case field \S{1,100} of (\w{1,100}) /.exec(line)?.[1];
    if (type !== undefined && this.#lowerCase.size < maxLowerCase) this.#lowerCase.add(type);
    this.#readRace(line);
    this.#readPanic(line);
    // The tests have passed, so the program has recovered from each panic that it has printed.
    if (line === "PASS") {
      this.#panic = undefined;
      this.#found = this.#found.filter(({ report }) => report.kind !== "panic");
    }
  }

  #readPanic(line: string): void {
    const open = this.#panic;
    const hasStack = open !== undefined && open.lines.length > 0;
    if (hasStack) {
      if (line === "" || line.startsWith("created by ") || open.lines.push(line) > maxReportLines)
        this.#endPanic();
      return;
    }
    // The student's last print may lack its newline. Go indents a panic that repeats the one before it.
    const begin = line.startsWith("\t") ? null : /(?:panic|fatal error): /.exec(line);
    if (begin !== null) {
      const message = line
        .slice(begin.index + begin[0].length)
        .replace(/ \[recovered.{0,20}\]$/, "");
      this.#panic = { message, lines: [] };
    } else if (parseGoroutineHeader(line)?.state === "running") open?.lines.push(line);
  }

  #endPanic(): void {
    const { message = "", lines = [] } = this.#panic ?? {};
    this.#panic = undefined;
    // Without a stack, the line was the student's own print. A timeout is the panic of Go's test runner.
    if (lines.length === 0 || message.startsWith("test timed out")) return;
    const frames = parseStackFrames(lines);
    // A program that recovers from a panic may print the stack itself.
    if (frames[0]?.name.endsWith("debug.Stack") === true) return;
    this.#keep({ kind: "panic", message, frames });
  }

  #readRace(line: string): void {
    if (line.endsWith("WARNING: DATA RACE")) this.#race = { message: "", lines: [] };
    if (this.#race === undefined) return;
    const { lines } = this.#race;
    if (lines.push(line) <= maxReportLines && line !== "==================") return;
    this.#race = undefined;
    const [one, other] = lines.flatMap((head, at) => {
      const how = /^(?:Previous )?(?:atomic )?(read|write) at 0x/i.exec(head)?.[1];
      if (how === undefined) return [];
      const frames = parseStackFrames(lines.slice(at + 1, lines.indexOf("", at)));
      return [{ isWrite: how.toLowerCase() === "write", frames }];
    });
    if (one !== undefined && other !== undefined)
      this.#keep({ kind: "race", accesses: [one, other] });
  }

  #keep(report: GoRuntimeReport): void {
    const same = this.#found.filter((each) => each.report.kind === report.kind);
    if (same.length < maxReports) this.#found.push({ report });
  }
}
