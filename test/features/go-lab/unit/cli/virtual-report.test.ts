import assert from "node:assert/strict";
import { test } from "node:test";
import { noCoverage } from "../../../../../src/features/message-checks/observed/index.ts";
import { ProgressLine } from "../../../../../src/features/go-lab/cli/progress-line.ts";
import {
  formatVirtualReport,
  seedResultLine,
} from "../../../../../src/features/go-lab/cli/virtual-report.ts";
import type { CompleteSeed } from "../../../../../src/features/go-lab/index.ts";

const seed: CompleteSeed = {
  number: 7,
  faults: "own",
  isRace: true,
  identity: "k3f9",
  test: "TestA",
};

/** The last two lines of the report. */
function nextStep(exitCode: number, recorded: CompleteSeed | null, group?: string): string {
  const options = { folder: "raft", run: "3A", isRace: false, group };
  const result = {
    exitCode,
    tests: [],
    messages: 0,
    coverage: noCoverage,
    missing: [],
    findings: [],
    diagnoses: [],
  };
  const search = {
    seeds: 1,
    judged: 1,
    unread: 0,
    withVariables: 0,
    harsh: 0,
    millis: 1,
    tests: [],
  };
  return formatVirtualReport(options, result, { seed: recorded, search, notices: [] }).trim();
}

test("a seed that fails comes with the command that runs it again", () => {
  assert.equal(
    nextStep(1, seed, "101"),
    "To run this seed again:\n  raft-lab record raft --virtual --seed 7r-k3f9-A --group 101",
  );
});

test("a seed that passes offers a search of its test", () => {
  assert.match(
    nextStep(0, seed),
    /^To search:\n.* --run ['"]\^TestA\$['"] --race --virtual --until-failure 1000$/,
  );
});

test("a search without a failure offers a run in real time", () => {
  assert.equal(nextStep(0, null), "To run them in real time:\n  raft-lab record raft --run 3A");
});

test("a test that passed says so if the rules have not checked all of it", () => {
  const tried = {
    seed,
    hasFailed: false,
    endlessLoop: null,
    isRefused: false,
    symptom: "",
    hasHint: false,
    isRead: true,
    hasVariables: false,
    millis: 0,
    messages: 0,
    coverage: noCoverage,
    missing: [],
    schedule: "",
  };
  assert.equal(seedResultLine({ ...tried, isJudged: true }), "passed  TestA, seed 7r-k3f9-A\n");
  assert.match(
    seedResultLine({ ...tried, isJudged: false }),
    /\(only the tester checked it to the end\)/,
  );
});

test("progress overwrites its line on a screen, and does not flood a file", (t) => {
  let now = 0;
  t.mock.method(performance, "now", () => now);
  const printedOn = (isErrOnScreen: boolean): string => {
    let text = "";
    const err = (more: string) => void (text += more);
    const line = new ProgressLine({
      out: err,
      err,
      version: () => Promise.resolve(""),
      isErrOnScreen,
    });
    for (const each of ["a", "b", "c"]) {
      now += 3000;
      line.show(each);
    }
    line.clear();
    return text;
  };
  assert.equal(printedOn(true), "\ra\u001B[K\rb\u001B[K\rc\u001B[K\r\u001B[K");
  assert.equal(printedOn(false), "b\n");
});
