import { l10n, Location, Position, TestMessage, type TestRun, type Uri } from "vscode";
import type { Diagnosis } from "../../../rules/index.ts";
import type { TestsResult } from "../../../sources/go-tests/index.ts";
import { diagnosisLines } from "./diagnosis-lines.ts";
import { failureOf, WholeLines, failurePlaceIn } from "./go-output.ts";
import { goFilesOf, type StudentLab } from "./labs.ts";
import { locationOf } from "./place-location.ts";
import { recordingFailureText } from "./result-text.ts";
import type { LabTest } from "./test-tree.ts";
import { hasSeedPassed, isVirtual } from "./virtual-result.ts";

/** How many characters of the output are kept to find out why a test failed. */
const mostLookedAt = 100_000;

/** Reports the tests of one `go test` to the Test Explorer. */
export class TestReport {
  readonly #run: TestRun;
  readonly #tests: readonly LabTest[];
  readonly #files: ReadonlyMap<string, Uri>;
  readonly #lines = new WholeLines((line) => this.#print(line));
  #output = "";

  private constructor(run: TestRun, tests: readonly LabTest[], files: ReadonlyMap<string, Uri>) {
    this.#run = run;
    this.#tests = tests;
    this.#files = files;
    for (const { item } of tests) run.started(item);
  }

  static async of(run: TestRun, tests: readonly LabTest[]): Promise<TestReport> {
    const folder = tests[0]?.lab.uri;
    const files = folder === undefined ? [] : await goFilesOf(folder);
    return new TestReport(run, tests, new Map(files.map(({ name, uri }) => [name, uri])));
  }

  /** Takes the output of `go test`. */
  print(text: string): void {
    this.#output = (this.#output + text).slice(-mostLookedAt);
    this.#lines.add(text);
  }

  /** Adds a sentence of ours to the output. */
  remark(text: string): void {
    this.#lines.end();
    this.#print(`Raft Lab: ${text}`);
  }

  /** `result` is null if the tests were stopped. */
  async end(result: TestsResult | null): Promise<void> {
    this.#lines.end();
    for (const test of this.#tests) {
      if (result === null || !isJudged(test.name, result)) this.#run.skipped(test.item);
      else await this.#judge(test, result);
    }
  }

  async #judge({ item, name, lab }: LabTest, result: TestsResult): Promise<void> {
    const told = result.tests.find((each) => each.name === name);
    const diagnosis = result.diagnoses.find(({ test }) => test === name);
    if (diagnosis !== undefined) {
      const lines = [l10n.t("{0} failed.", name), ...diagnosisLines(diagnosis)];
      this.#run.appendOutput(`\r\n${lines.join("\r\n  ")}\r\n`);
      this.#run.failed(item, await this.#messageWith(diagnosis, lab), told?.millis);
    } else if (told === undefined && result.exitCode === 0) this.#run.skipped(item);
    // The test has no outcome: the program was not built, or it ended before the test did.
    else if (told === undefined) this.#run.errored(item, this.#messageFor(name));
    else if (told.outcome !== "passed") this.#run.failed(item, this.#messageFor(name), told.millis);
    // A seed that breaks a rule has failed, although the tester passes.
    else if (isVirtual(result) && !hasSeedPassed(result)) {
      const text = recordingFailureText({ name, recorded: result, isRepeated: false });
      this.#run.failed(item, new TestMessage(text), told.millis);
    } else this.#run.passed(item, told.millis);
  }

  /** The message is shown at the line of the cause. Without one, it is shown where the tester complains. */
  async #messageWith(diagnosis: Diagnosis, lab: StudentLab): Promise<TestMessage> {
    const message = new TestMessage(diagnosisLines(diagnosis).join("\n"));
    const place = diagnosis.cause?.places[0];
    const ofCause = place && (await locationOf(place, lab));
    const location = ofCause ?? this.#messageFor(diagnosis.test).location;
    if (location !== undefined) message.location = location;
    return message;
  }

  #messageFor(test: string): TestMessage {
    const text = failureOf(test, this.#output);
    const message = new TestMessage(text);
    const locations = text.split("\n").map((line) => this.#locationIn(line));
    const location = locations.find((each) => each !== undefined);
    if (location !== undefined) message.location = location;
    return message;
  }

  #print(line: string): void {
    this.#run.appendOutput(`${line}\r\n`, this.#locationIn(line));
  }

  #locationIn(line: string): Location | undefined {
    const place = failurePlaceIn(line);
    const uri = place && this.#files.get(place.file);
    return uri && new Location(uri, new Position(Math.max(0, place.line - 1), 0));
  }
}

/**
 * In virtual time, only the test of the recorded seed gets a mark: a search that finds nothing proves
 * nothing. Nor does a tester that complains of no progress under harsh faults.
 */
function isJudged(test: string, result: TestsResult): boolean {
  if (!isVirtual(result)) return true;
  const outcome = result.tests.find(({ name }) => name === test)?.outcome;
  return result.virtual.seed?.test === test && (outcome === "passed" || !hasSeedPassed(result));
}
