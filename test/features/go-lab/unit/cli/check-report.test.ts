import assert from "node:assert/strict";
import { test } from "node:test";
import { parseArgs } from "node:util";
import {
  readCheckArguments,
  recordOptions,
} from "../../../../../src/features/go-lab/cli/record-arguments.ts";
import { runCommandLine } from "../../../../../src/entries/cli/command-line.ts";
import {
  formatCheckProgress,
  isCheckPassed,
  labResultJson,
  labResultText,
} from "../../../../../src/features/go-lab/cli/check-report.ts";
import { ProgressLine } from "../../../../../src/features/go-lab/cli/progress-line.ts";
import { labResultOf, shortTestName } from "../../../../../src/features/go-lab/lab-check/index.ts";
import { causeIn, checkOf, failing, passing, shortRecordOf } from "../lab-check/checks.ts";

const [a, b] = ["TestA3A", "TestB3B"] as const;
const cause = causeIn("AppendEntries", "conflict-is-removed", { text: "node 1 \u001B[2Jkeeps it" });
const check = checkOf([a, b], [...passing(a, 12), failing(b, cause), ...passing(b, 1)]);
const result = labResultOf(check);

function terminalInto(printed: string[]) {
  const print = (text: string) => void printed.push(text);
  return { out: print, err: print, version: () => Promise.resolve(""), isErrOnScreen: true };
}

test("the text has each bug, and then three lines with the parts, the runs and the next command", () => {
  const lines = labResultText(check, "my lab/raft").split("\n");
  assert.match(lines[0] ?? "", /^1\. Node 1 .*keeps it\.$/);
  assert.match(lines[lines.indexOf("") - 1] ?? "", /^ +Fails 3B\. In 1 of 2 runs/);
  assert.deepEqual(lines.slice(lines.indexOf("") + 1, -2), [
    "A bug was found. 3A passes. 3B fails sometimes.",
    "The course's tests: 13 of 14 runs passed. --verbose has the details.",
  ]);
  assert.match(lines.at(-2) ?? "", /record .my lab\/raft. --virtual --seed 7-k3f9-B3B$/);
  assert(!lines.join("").includes("\u001B"), "a program's text stays text");
});

test("--verbose adds the table of parts and the caveats", () => {
  const text = labResultText(check, "raft", { isVerbose: true });
  assert(
    text.includes(
      "3A  passes: 12 runs passed\n3B  fails its test\n      TestB3B  fails in 1 of 2 seeds\n",
    ),
  );
  assert.match(text, /The tester checked 14 runs/);
});

test("the progress gives no all-clear while a failed seed is being diagnosed", () => {
  const unread = [{ test: a, way: "harsh", seed: "7" }] as const;
  const { status } = formatCheckProgress(checkOf([a], passing(a, 3), { unread }), 0, {});
  assert.match(status, /^A run has failed, and is not diagnosed yet\. 3A passes\. \(/);
});

test("when all parts pass, the text gives the command for -race, and then that for real time", () => {
  const after = (mode: "own" | "race") => labResultText(checkOf([a], passing(a, 1, mode)), "raft");
  assert.match(after("own"), /hand in.*raft --check --race\n$/);
  assert.match(after("race"), /hand in.*raft --check --real-time\n$/);
});

test("the JSON has the same sentence, and the numbers behind it", () => {
  const { sentence, isSound, parts, bugs } = JSON.parse(JSON.stringify(labResultJson(check)));
  assert.deepEqual([sentence, isSound], ["A bug was found. 3A passes. 3B fails sometimes.", false]);
  assert.deepEqual(parts[1].tests[0].own, {
    runs: 2,
    judged: 2,
    failed: 1,
    broken: 0,
    doubtful: 0,
  });
  const { reach, shown, runs, seed, mayBeBug } = bugs[0];
  assert.deepEqual([reach, shown, runs, seed, mayBeBug], ["fails", 1, 2, "7-k3f9-B3B", null]);
});

test("a result about code that has changed says so first, and does not pass", () => {
  const sound = checkOf([a], passing(a, 1));
  const call = { isOld: true };
  assert.deepEqual(
    [{}, call].map((each) => isCheckPassed(labResultOf(sound), each)),
    [true, false],
  );
  assert.match(labResultText(sound, "raft", call), /^Your code has changed during the check/);
  assert.doesNotMatch(labResultText(sound, "raft", call), /hand in|No bug/);
  assert.match(JSON.stringify(labResultJson(sound, call)), /"isSound":false,"isOld":true/);
});

test("with --run, only the chosen tests decide the exit code, and the text speaks of them", () => {
  const ofA = { chosen: [a] };
  const ofBoth = { chosen: [a, b] };
  assert.deepEqual([isCheckPassed(result, ofA), isCheckPassed(result, ofBoth)], [true, false]);
  assert.match(
    labResultText(check, "raft", ofA),
    /^3A passes\. No bug was found\.\n.*12 of 12 runs.*\n$/,
  );
  const short = shortRecordOf([{ kind: "passed", seed: "1", isRead: false }]);
  const partly = checkOf([a, "TestOther3A"], passing(a, 1), { short });
  assert.match(labResultText(partly, "raft", ofA), /^TestA3A passes\./);
  assert.match(
    labResultText(partly, "raft", { chosen: [shortTestName] }),
    /^The short tests found no bug\.\nShort.*\n$/,
  );
  const unsafe = checkOf([a], [...passing(a, 1), failing(a, cause, { way: "harsh" })]);
  assert(!isCheckPassed(labResultOf(unsafe), ofA));
});

test("a test without a result gets the command that runs it", () => {
  const text = labResultText(checkOf([a, b], passing(a, 1)), "raft");
  assert.match(text, /no result yet\..*in real time\. Next: .*--check --run .\^TestB3B\$.\n$/);
});

test("a bug in a key/value lab says whose it is and lists the tries, but an earlier mistake does not", () => {
  const requests = [{ text: "clerk 1's Put", steps: [{ text: "try 1 was lost" }] }];
  const service = { raft: "brokenToo", requests, notes: [] } as const;
  const run = failing(b, cause, { service, earlier: causeIn("RequestVote", "vote-is-saved") });
  const ofService = checkOf([b], [run]);
  const [first = "", second = assert.fail("one row")] = labResultText(ofService, "kvraft", {
    isVerbose: true,
  }).split("\n2. ");
  assert.match(first, /this bug is in the service\.\n[^]*clerk 1's Put\n +- try 1 was lost\n/);
  assert.doesNotMatch(second, /service|clerk/);
  assert.deepEqual(JSON.parse(JSON.stringify(labResultJson(ofService))).bugs[0].service, service);
});

test("a table of progress erases all its rows", () => {
  const printed: string[] = [];
  const progress = new ProgressLine(terminalInto(printed));
  progress.show("3A", "3B", "Ctrl+C stops");
  progress.clear();
  assert.equal(printed[1]?.split("\u001B[A").length, 3);
});

for (const [words, message] of [
  ["--check --seed 7", "--check cannot be used with --seed"],
  ["--check --run 3B(", "--run takes parts of names"],
  ["--check --minutes soon", "--minutes needs a number above 0"],
  ["--check --real-time --race", "--real-time runs each test once"],
  ["--virtual --verbose", "--verbose needs --check"],
  ["--virtual --minutes 3", "--minutes needs --check"],
] as const) {
  test(`record ${words} is refused`, async () => {
    const printed: string[] = [];
    const all = ["record", "raft", ...words.split(" ")];
    assert.equal(await runCommandLine(all, terminalInto(printed)), 2);
    assert(printed.join("").includes(message), printed.join(""));
  });
}

test("--run chooses tests by parts of their names, and refuses other patterns", () => {
  const chosenBy = (run: string) => {
    const words = parseArgs({
      args: ["raft", "--check", "--run", run],
      options: recordOptions,
      allowPositionals: true,
    });
    return ["TestAgree3B", "TestFailAgree3B", "TestPersist3C"].filter((name) =>
      readCheckArguments({ ...words, args: [] }).run?.matches(name),
    );
  };
  assert.deepEqual(chosenBy("^TestAgree3B$|3C"), ["TestAgree3B", "TestPersist3C"]);
  assert.deepEqual(chosenBy("^Agree|Agree$"), []);
  assert.throws(() => chosenBy("3[BC]"), /takes parts of names/);
});
