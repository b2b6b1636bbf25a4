import { Location, Position, TestMessage, type TestRun, type Uri } from "vscode";
import type { Diagnosis } from "../../../rules/index.ts";
import { parseTestStatusLine, type TestsResult, type TestStatusLine } from "../index.ts";
import { seedMessageContext } from "../../../hosts/vscode/ui/manifest.ts";
import { diagnosisLines } from "./diagnosis-lines.ts";
import { extractFailureText, LineBuffer, parseFailureLocation } from "./go-output.ts";
import { goFilesOf, type StudentLab } from "./labs.ts";
import { toEditorLocation } from "./editor-location.ts";
import { recordingFailureText } from "./result-text.ts";
import type { LabTest } from "./test-tree.ts";
import { hasSeedPassed, isVirtual } from "./virtual-result.ts";

/** How many characters of the output are kept to find out why a test failed. */
const maxOutputLength = 100_000;

type Ending = Exclude<TestStatusLine, { readonly kind: "running" }>;

export type KnownFailureLookup = (test: LabTest) => Promise<TestMessage | undefined>;

const nothingKnown: KnownFailureLookup = () => Promise.resolve(undefined);

/** Reports the tests of one `go test` to the Test Explorer. */
export class TestExplorerReporter {
  readonly #run: TestRun;
  readonly #tests: readonly LabTest[];
  readonly #files: ReadonlyMap<string, Uri>;
  readonly #lines = new LineBuffer((line) => this.#take(line));
  readonly #isOnce: boolean;
  readonly #begun = new Set<string>();
  readonly #endings = new Map<string, Ending>();
  #brokenRules: readonly Diagnosis[] = [];
  /** The test to which the output belongs. */
  #current: LabTest | undefined;
  #output = "";

  private constructor(
    run: TestRun,
    tests: readonly LabTest[],
    files: ReadonlyMap<string, Uri>,
    isOnce: boolean,
  ) {
    this.#run = run;
    this.#tests = tests;
    this.#files = files;
    this.#isOnce = isOnce;
    // A search gives a verdict on at most one test. VS Code would wipe the results of the others if they were queued.
    if (isOnce) for (const { item } of tests) run.enqueued(item);
  }

  /**
   * `isOnce` if the tests run once, one after the other. In a search or a repetition they take turns.
   */
  static async of(
    run: TestRun,
    tests: readonly LabTest[],
    isOnce: boolean,
  ): Promise<TestExplorerReporter> {
    const folder = tests[0]?.lab.uri;
    const files = folder === undefined ? [] : await goFilesOf(folder);
    return new TestExplorerReporter(
      run,
      tests,
      new Map(files.map(({ name, uri }) => [name, uri])),
      isOnce,
    );
  }

  /** The output that follows belongs to this test. */
  enter(name: string): void {
    this.#current = this.#tests.find((each) => each.name === name);
    if (this.#current === undefined || this.#begun.has(name)) return;
    this.#begun.add(name);
    if (this.#isOnce) this.#run.started(this.#current.item);
  }

  /** Takes the output of `go test`. */
  print(text: string): void {
    this.#output = (this.#output + text).slice(-maxOutputLength);
    this.#lines.add(text);
  }

  /** Adds a sentence of ours to the output. */
  remark(text: string): void {
    this.#lines.end();
    this.#print(`Raft Lab: ${text}`);
  }

  /** Ends the output with the summary, which belongs to no single test. */
  conclude(lines: readonly string[]): void {
    this.#run.appendOutput(`\r\n${lines.map((line) => `${line}\r\n`).join("")}`);
  }

  /** Takes the diagnoses of the tests that have broken a rule in real time. */
  takeBrokenRules(diagnoses: readonly Diagnosis[]): void {
    this.#brokenRules = diagnoses;
  }

  get brokenRules(): readonly Diagnosis[] {
    return this.#brokenRules;
  }

  /** `result` is null if the tests were stopped. `known` says what other runs of this code hold against a test. */
  async end(result: TestsResult | null, known: KnownFailureLookup = nothingKnown): Promise<void> {
    this.#lines.end();
    this.#current = undefined;
    for (const test of this.#tests) {
      if (result === null) this.#stop(test);
      else if (isChecked(test.name, result)) await this.#reportVerdict(test, result, known);
      else await this.#leave(test, known);
    }
  }

  #take(line: string): void {
    const mark = parseTestStatusLine(line);
    if (mark?.kind === "running") this.enter(mark.test);
    this.#print(line);
    if (mark === undefined || mark.kind === "running") return;
    this.#endings.set(mark.test, mark);
    const item = this.#tests.find(({ name }) => name === mark.test)?.item;
    // The complaint or a panic may follow a failure.
    if (mark.kind !== "failed") this.#current = undefined;
    if (!this.#isOnce || item === undefined) return;
    // The message comes with the diagnosis, after the last test.
    if (mark.kind === "failed") this.#run.failed(item, [], mark.millis);
    else if (mark.kind === "passed") this.#run.passed(item, mark.millis);
    else this.#run.skipped(item);
  }

  /** A test that has ended keeps its result. */
  #stop({ item, name }: LabTest): void {
    const ending = this.#isOnce ? this.#endings.get(name) : undefined;
    if (ending?.kind === "failed") this.#run.failed(item, this.#messageFor(name), ending.millis);
    else if (ending === undefined && this.#isOnce) this.#run.skipped(item);
  }

  /** A test that this run has not checked keeps its verdict. */
  async #leave(test: LabTest, known: KnownFailureLookup): Promise<void> {
    const complaint = await known(test);
    if (complaint !== undefined) this.#run.failed(test.item, complaint);
  }

  async #reportVerdict(
    test: LabTest,
    result: TestsResult,
    known: KnownFailureLookup,
  ): Promise<void> {
    const { item, name, lab } = test;
    const recordedTest = result.tests.find((each) => each.name === name);
    const ending = this.#endings.get(name);
    const outcome = ending?.kind ?? recordedTest?.outcome;
    const millis = ending?.millis ?? recordedTest?.millis;
    const diagnosis = [...result.diagnoses, ...this.#brokenRules].find(
      (each) => each.test === name,
    );
    if (diagnosis !== undefined) {
      const verdict =
        outcome === "passed" ? `${name} passed, but breaks a rule of Raft.` : `${name} failed.`;
      const lines = [verdict, ...diagnosisLines(diagnosis)];
      this.#run.appendOutput(`\r\n${lines.join("\r\n  ")}\r\n`, undefined, item);
      const message = await this.#messageWith(diagnosis, lab);
      if (isVirtual(result)) message.contextValue = seedMessageContext;
      this.#run.failed(item, message, millis);
    } else if (outcome === undefined) {
      const hasEndedEarlier = this.#begun.size > 0 && !this.#begun.has(name);
      if (result.exitCode === 0 || hasEndedEarlier) this.#run.skipped(item);
      // The program was not built, or it ended in the middle of this test.
      else this.#run.errored(item, this.#messageFor(name));
    } else if (outcome === "skipped") this.#run.skipped(item);
    else if (outcome !== "passed") this.#run.failed(item, this.#messageFor(name), millis);
    // A seed that breaks a rule has failed, although the tester passes.
    else if (isVirtual(result) && !hasSeedPassed(result)) {
      const text = recordingFailureText({ name, recorded: result, isRepeated: false });
      this.#run.failed(item, new TestMessage(text), millis);
    } else {
      const complaint = await known(test);
      if (complaint === undefined) this.#run.passed(item, millis);
      else this.#run.failed(item, complaint, millis);
    }
  }

  /** The message is shown at the line of the cause. Without one, it is shown where the tester complains. */
  async #messageWith(diagnosis: Diagnosis, lab: StudentLab): Promise<TestMessage> {
    const message = new TestMessage(diagnosisLines(diagnosis).join("\n"));
    const sourceLocation = diagnosis.cause?.places[0];
    const ofCause = sourceLocation && (await toEditorLocation(sourceLocation, lab));
    const location = ofCause ?? this.#messageFor(diagnosis.test).location;
    if (location !== undefined) message.location = location;
    return message;
  }

  #messageFor(test: string): TestMessage {
    const text = extractFailureText(test, this.#output);
    const message = new TestMessage(text);
    const locations = text.split("\n").map((line) => this.#locationIn(line));
    const location = locations.find((each) => each !== undefined);
    if (location !== undefined) message.location = location;
    return message;
  }

  #print(line: string): void {
    this.#run.appendOutput(`${line}\r\n`, this.#locationIn(line), this.#current?.item);
  }

  #locationIn(line: string): Location | undefined {
    const sourceLocation = parseFailureLocation(line);
    const uri = sourceLocation && this.#files.get(sourceLocation.file);
    return uri && new Location(uri, new Position(Math.max(0, sourceLocation.line - 1), 0));
  }
}

/**
 * In virtual time, only the test of the recorded seed gets a mark: a search that finds nothing proves
 * nothing. Nor does a tester that complains of no progress under harsh faults.
 */
function isChecked(test: string, result: TestsResult): boolean {
  if (!isVirtual(result)) return true;
  const outcome = result.tests.find(({ name }) => name === test)?.outcome;
  return result.virtual.seed?.test === test && (outcome === "passed" || !hasSeedPassed(result));
}
