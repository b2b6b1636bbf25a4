import { basename } from "node:path";
import type {
  RacingAccess,
  EndlessLoop,
  Hang,
  NodeNumber,
  Panic,
  ProgramFault,
  ProgramLine,
  ObservedFact,
} from "../../message-checks/index.ts";
import {
  encodingFaultIn,
  findReplyPassedByValue,
  findUnexportedFields,
} from "./encoding-faults.ts";
import { fatalCallIn, lastLoggedText } from "./fatal-calls.ts";
import {
  GoRuntimeReportParser,
  type GoRaceAccess,
  type GoRuntimeReport,
} from "../output/go-runtime-report-parser.ts";
import type { StackFrame } from "../output/goroutines.ts";
import { HangDetector, type WatchdogRecord } from "./hang-detector.ts";
import { FinalStackDump, type StackDump } from "./final-stack-dump.ts";
import { LastSteps } from "./last-steps.ts";
import type { TestEndObservation } from "./test-end-observation.ts";
import { StackSource, type Loop } from "./stack-source.ts";
import { LogStartTracker } from "./log-start-tracker.ts";
import { restartFlawIn } from "./restart-flaws.ts";
import { StudentCode } from "../lab/student-code.ts";
import { parseStandstillReport } from "../output/standstill.ts";

/** Finds the hangs, panics and data races of each test, in the recording and in the output. */
export class FaultFinder {
  readonly #code: StackSource;
  readonly #reports = new GoRuntimeReportParser();
  /** The pairs of lines whose race is already reported in this test. */
  readonly #races = new Set<string>();
  /** Undefined between two tests. */
  #watch: HangDetector | undefined;
  #beginnings = new LogStartTracker();
  #steps = new LastSteps();
  /** The stacks at the first call of `Fatal` in this test, or else those of the watchdog's last dump. */
  #dump: StackDump | undefined;
  /** What the stacks have shown at the end of this test. */
  #seen: readonly TestEndObservation[] = [];
  readonly #evidence = new Map<string, readonly TestEndObservation[]>();

  readonly #isSkipped: (line: ProgramLine) => boolean;

  /** `isSkipped` says whether a line is known not to have run. */
  constructor(code = new StackSource(), isSkipped = (_line: ProgramLine) => false) {
    this.#isSkipped = isSkipped;
    this.#code = code;
  }

  /** A finder for another group of the same tests. It gets no output, so it finds only hangs. */
  forOtherGroup(): FaultFinder {
    return new FaultFinder(this.#code);
  }

  /** Whether a node hangs, and the test will not end by itself. */
  get isHopeless(): boolean {
    return this.#watch?.isHopeless ?? false;
  }

  /** The loop that has stopped virtual time, such as `the loop in tick (raft.go:425)`; null if none has. */
  get endlessLoop(): string | null {
    const standstill = parseStandstillReport(this.#reports.lastLines);
    if (standstill?.kind !== "endless loop") return null;
    const at = this.#loopIn(standstill.frames)?.at;
    return at === undefined ? "a loop" : `the loop in ${at.name} (${basename(at.file)}:${at.line})`;
  }

  read(output: string): void {
    this.#reports.add(output);
  }

  /** The facts about the end of a test; undefined unless it has failed. */
  evidenceOf(test: string): readonly TestEndObservation[] | undefined {
    return this.#evidence.get(test);
  }

  see(record: WatchdogRecord): void {
    if (this.#watch === undefined) return;
    if (record.kind === "made" || record.isFatal !== true) this.#watch.see(record);
    if (record.kind === "made" || this.#hasFailed) return;
    this.#dump = { record, lives: this.#watch.livesIn(record.process) };
  }

  /** The node has sent an `ApplyMsg` that is neither a command nor a snapshot. */
  seeInvalidApply(node: NodeNumber): void {
    if (!this.#hasFailed) this.#steps.takeInvalid(node);
  }

  /** Whether `Fatal` was called. What happens after that is only the shutdown. */
  get #hasFailed(): boolean {
    return this.#dump?.record.isFatal === true;
  }

  take(fact: ObservedFact): void {
    if (fact.kind === "testBegan") {
      this.#watch = new HangDetector(this.#code);
      this.#beginnings = new LogStartTracker();
      this.#races.clear();
      [this.#steps, this.#dump] = [new LastSteps(), undefined];
    }
    if (fact.kind === "testEnded" && fact.hasFailed) {
      this.#evidence.set(fact.name, [...this.#seen, ...this.#steps.factsFor(fact.text)]);
    }
    if (!this.#hasFailed) this.#steps.take(fact);
    this.#beginnings.take(fact);
    this.#watch?.take(fact);
  }

  /** The faults of the test that ends now. `wasCutShort` is true if the program ended in the middle of it. */
  end(test: string, { isLast = false, wasCutShort = false } = {}): readonly ProgramFault[] {
    const reports = this.#reports.takeFor(test, isLast);
    const faults = reports.flatMap((report) => this.#faultOf(report) ?? []);
    const standstill = wasCutShort ? parseStandstillReport(this.#reports.lastLines) : undefined;
    const loop = standstill?.kind === "endless loop" ? this.#loopIn(standstill.frames) : undefined;
    const wasEnded = this.isHopeless || standstill !== undefined;
    const hasExited = wasCutShort && !wasEnded && !reports.some(({ kind }) => kind === "panic");
    // The watchdog's last stack dump shows the end only if the test has stood still since.
    const isLastDump = this.#hasFailed || this.isHopeless || standstill?.kind === "deadlock";
    const dump = isLastDump && this.#dump ? new FinalStackDump(this.#dump, this.#code) : undefined;
    const hang = clearerOf(this.#watch?.hang, dump?.leftLock ?? dump?.doubleLock);
    const exit = hasExited ? this.#exitOf(dump?.fatal ?? []) : undefined;
    const requests = reports.flatMap((report) => {
      return (report.kind === "panic" && this.#requestIn(report.frames)) || [];
    });
    this.#seen = [...requests.map(({ text }) => ({ text })), ...(dump?.facts ?? [])];
    const mismatch = hasExited ? findReplyPassedByValue(this.#reports.lastLines) : undefined;
    const hidden = [...this.#reports.lowerCaseTypes].flatMap((type) => {
      return findUnexportedFields(type, this.#code.files) ?? [];
    });
    this.#watch = undefined;
    return [
      ...(loop === undefined ? [] : [loop]),
      ...(hang === undefined ? [] : [this.#withoutSkippedLeaks(hang)]),
      ...faults,
      ...(exit === undefined ? [] : [exit]),
      ...(mismatch === undefined ? [] : [mismatch]),
      ...hidden,
      ...(dump?.callWaits ?? []),
    ];
  }

  #withoutSkippedLeaks(hang: Hang): Hang {
    const { blockage } = hang;
    if (!("leaks" in blockage)) return hang;
    const leaks = blockage.leaks.filter(({ left }) => !this.#isSkipped(left));
    return leaks.length === 0 ? hang : { ...hang, blockage: { ...blockage, leaks } };
  }

  /** `frames` is the stack of the first call of `Fatal`; empty if it was not recorded. */
  #exitOf(frames: readonly StackFrame[]): ProgramFault | undefined {
    const { lastLines } = this.#reports;
    const printed = fatalCallIn(lastLines, this.#code.files);
    const own = this.#code.own(frames);
    const [top, ...callers] = own;
    const isStudents = top !== undefined && top === frames[0];
    if (!isStudents || !this.#code.statementOf(top).includes("log.Fatal")) {
      return printed && { kind: "exit", ...printed };
    }
    const at = this.#code.lineOf(top);
    const request = this.#requestIn(own);
    return {
      kind: "exit",
      node: request?.node ?? this.#watch?.nodeIn(own),
      message: printed?.at.line === at.line ? printed.message : lastLoggedText(lastLines),
      at,
      callers: callers.slice(0, maxHelpers).map((frame) => this.#code.lineOf(frame)),
      request: request?.text,
    };
  }

  #requestIn(frames: readonly StackFrame[]) {
    const own = this.#code.own(frames);
    return this.#steps.requestIn(own, this.#watch?.nodeIn(own));
  }

  #loopIn(frames: readonly StackFrame[]): EndlessLoop | undefined {
    const own = this.#code.own(frames).map((frame) => this.#code.withEmptyLoopLine(frame));
    const [top] = own;
    if (top === undefined) return undefined;
    // The goroutine may have been stopped in an inner loop, or in a helper that the loop calls.
    const around = own.flatMap((frame) => {
      const loops = this.#code.loopsOf(frame).filter(({ lastLine }) => frame.line <= lastLine);
      const line = frame === top ? lineWithinLoops(frame.line, loops) : frame.line;
      return loops.filter(({ head }) => head.line <= line).toReversed();
    });
    // An instruction that reloads a variable has the line of the variable's next use, which can be after the loop.
    const passed = this.#code.loopsOf(top).filter(({ lastLine }) => lastLine < top.line);
    const loop = leastBoundedOf(around) ?? leastBoundedOf(passed.toReversed());
    const at = loop?.head ?? this.#code.lineOf(top);
    return { kind: "endlessLoop", node: this.#watch?.nodeIn(own), at };
  }

  #faultOf(report: GoRuntimeReport): ProgramFault | undefined {
    if (report.kind === "panic") {
      const { message, frames } = report;
      return encodingFaultIn(message, frames, this.#code.files) ?? this.#panicOf(message, frames);
    }
    if (report.accesses.every(({ frames }) => this.#code.own(frames).length === 0))
      return undefined;
    const [one, other] = report.accesses.map((access) => this.#accessOf(access));
    if (one === undefined || other === undefined) return undefined;
    const pair = [one, other]
      .map(({ at }) => `${at.file}:${at.line}`)
      .toSorted()
      .join();
    if (this.#races.has(pair)) return undefined;
    this.#races.add(pair);
    return { kind: "race", accesses: [one, other] };
  }

  #accessOf({ isWrite, frames }: GoRaceAccess): RacingAccess | undefined {
    const [own] = this.#code.own(frames);
    const frame = own ?? frames.find(({ name }) => !name.startsWith("runtime."));
    if (frame === undefined) return undefined;
    const lacksLock = own !== undefined && !this.#code.mayHoldLock(frames);
    return { at: this.#code.lineOf(frame), isWrite, lacksLock };
  }

  get #restartFlaw(): Panic["restartFlaw"] {
    const own = this.#code.files.filter(({ isStudents }) => isStudents);
    return restartFlawIn(new StudentCode(new Map(own.map(({ path, syntax }) => [path, syntax]))));
  }

  #panicOf(message: string, stack: readonly StackFrame[]): Panic | undefined {
    // Above the innermost panic are the deferred calls that it has run.
    const frames = stack.slice(stack.findLastIndex(({ name }) => name === "panic") + 1);
    const own = this.#code.own(frames);
    const [top] = own;
    if (top === undefined) return undefined;
    const node = this.#watch?.nodeIn(own);
    const long = own.findIndex((frame, depth) => {
      return depth === maxHelpers || this.#code.lengthOf(frame) > maxHelperLines;
    });
    const callers = own.slice(1, long === -1 ? own.length : long + 1);
    const isLog = /log|entr/i.test(this.#code.statementOf(top));
    const position = isLog ? /out of range \[:?(-\d{1,15})/.exec(message)?.[1] : undefined;
    const length = isLog ? /\[\d{1,15}\] with length (\d{1,15})/.exec(message)?.[1] : undefined;
    const snapshot = node === undefined ? 0 : this.#beginnings.snapshotOf(node);
    // If the stack does not show the node, a position of -1 may as well come from an empty log.
    const isShortened =
      node === undefined ? this.#beginnings.hasSnapshots && position !== "-1" : snapshot > 0;
    const isBeforeLog = position !== undefined && isShortened;
    const restartFlaw = hasOtherCause.test(message) ? undefined : this.#restartFlaw;
    const request = this.#requestIn(frames)?.text;
    return {
      kind: "panic",
      node,
      message: message.replace(/^runtime error: /, ""),
      at: this.#code.lineOf(top),
      callers: callers.map((frame) => this.#code.lineOf(frame)),
      snapshot,
      isBeforeLog,
      ...(request !== undefined && { request }),
      ...(length !== undefined && { length: Number(length) }),
      ...(restartFlaw !== undefined && { restartFlaw }),
      missed:
        isBeforeLog && node !== undefined
          ? this.#beginnings.indexAt(node, Number(position))
          : undefined,
    };
  }
}

/** The line that has left a lock locked says more than the watchdog can, unless another node surely hangs. */
function clearerOf(watched: Hang | undefined, left: Hang | undefined): Hang | undefined {
  const isOfOtherNode = watched?.isCertain === true && (watched.node ?? left?.node) !== left?.node;
  return isOfOtherNode ? watched : (left ?? watched);
}

/** No wrong index leads to these panics. */
const hasOtherCause = /\bnil\b|channel|mutex|WaitGroup|concurrent map|interface conversion/i;

/** A function of this many lines only looks something up, so its caller has probably made the mistake. */
const maxHelperLines = 12;

/** A panic is followed through at most this many helpers. */
const maxHelpers = 3;

/** The first loop without a counter or a range, else the first of all. */
function leastBoundedOf(loops: readonly Loop[]): Loop | undefined {
  return loops.find(({ isCounted }) => !isCounted) ?? loops[0];
}

/**
 * Go's compiler assigns some instructions of a loop, such as reloading a parameter, to a line before the loop.
 * Returns the line that is meant. `loops` end at or after `line`, and are in the order in which they begin.
 */
function lineWithinLoops(line: number, loops: readonly Loop[]): number {
  let within = Math.max(line, loops[0]?.head.line ?? 0);
  for (const { head } of loops) if (head.line === within + 1) within++;
  return within;
}
