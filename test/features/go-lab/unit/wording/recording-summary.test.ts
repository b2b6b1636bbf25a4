import assert from "node:assert/strict";
import { test } from "node:test";
import {
  harshFaultsUncheckedReason,
  noCoverage,
  type Coverage,
} from "../../../../../src/features/message-checks/observed/index.ts";
import {
  recordingSummary,
  type SearchSummaryInput,
  type TestsSummaryInput,
} from "../../../../../src/features/go-lab/wording/recording-summary.ts";
import { verdictLines } from "../../../../../src/features/message-checks/wording/verdict-summary.ts";
import { diagnosis } from "../../../../support/diagnoses.ts";

const exercised = { ...noCoverage.exercised, elections: 1, commits: 3 };
const defaultLine = "Exercised: 58 messages, 1 election, 3 commits, no restart, no snapshot.";

function linesOf(recorded: Partial<TestsSummaryInput>, search?: Partial<SearchSummaryInput>) {
  const defaults = {
    exitCode: 0,
    tests: [{ name: "TestA", outcome: "passed" }],
    messages: 58,
    missing: [],
    findings: [],
    diagnoses: [],
    coverage: { ...noCoverage, exercised },
  };
  const count = {
    seeds: 200,
    judged: 200,
    unread: 0,
    withVariables: 0,
    harsh: 0,
    millis: 12_340,
    tests: ["TestA"],
  };
  const searched = search === undefined ? null : { ...count, ...search };
  return verdictLines(recordingSummary({ ...defaults, ...recorded }, searched));
}

const unread = { text: "Raft Lab does not know Sync.", advice: 'Add "Sync": "AppendEntries".' };
const hindered: Coverage = {
  ...noCoverage,
  exercised,
  unread: [
    { name: "Ping", count: 1, example: "Ping{}", text: "Raft Lab does not know Ping." },
    { name: "Sync", count: 4, example: "Sync{T: 1}", ...unread },
  ],
  unjudged: [
    { ...unread, rules: ["log-matching", "entries-are-saved"] },
    { text: "No field is the vote.", advice: "Name it.", rules: ["one-vote-per-term"] },
  ],
};

test("no error stands with what was exercised, and with what was not", () => {
  assert.deepEqual(linesOf({}), ["TestA passed: 0 errors, 0 hints.", defaultLine]);
  assert.deepEqual(linesOf({}, {}), [
    "No failure in 200 seeds (12.3 s). The tester checked 200, and the rules 200.",
    defaultLine,
  ]);
});

test("the hint of a diagnosis is counted as a hint, and not as a cause", () => {
  const cause = { ...(diagnosis.cause ?? assert.fail()), isHint: true, repeats: 1 };
  const resultOf = (...hints: readonly boolean[]) => {
    const findings = hints.map((isHint, at) => ({ check: `rule ${at}`, isHint }));
    return linesOf({ exitCode: 1, findings, diagnoses: [{ test: "TestA", cause }] })[0];
  };
  assert.equal(resultOf(true, true), "TestA failed: 0 errors, 2 hints.");
  assert.equal(resultOf(true, true, true, false), "TestA failed: 1 error, 3 hints.");
});

test("the result says only what the tester and the rules have said", () => {
  const failed = { exitCode: 1, diagnoses: [{ test: "TestB" }] };
  const cases: readonly (readonly [Partial<TestsSummaryInput>, string])[] = [
    [
      { ...failed, findings: [{ check: "a", isHint: true }] },
      "1 of 2 tests failed (TestB): 0 errors, 1 hint.",
    ],
    [{ ...failed, tests: [] }, "TestB failed, and nothing was checked."],
    [{ tests: [], isPlain: true }, "go test passed, and Raft Lab checked nothing more."],
    [
      { tests: [], isPlain: true, exitCode: 1 },
      "go test failed, and Raft Lab checked nothing more.",
    ],
    [{ tests: [] }, "No test ran, so nothing was checked."],
    [{ exitCode: 1 }, "go test failed, but not during a test: 0 errors, 0 hints."],
    [{ exitCode: null }, "You stopped the run after TestA had begun: 0 errors, 0 hints."],
    [
      { tests: [{ name: "TestA", outcome: "unfinished" }] },
      "No failure in TestA: 0 errors, 0 hints.",
    ],
    [
      { findings: [{ check: "a", isHint: false }], diagnoses: [{ test: "TestA" }] },
      "TestA broke a rule of Raft, unnoticed by the tester: 1 error, 0 hints.",
    ],
    [
      {
        findings: [{ check: "a", isHint: false }],
        tests: ["TestA", "TestB"].map((name) => ({ name, outcome: "passed" })),
      },
      "At least one of 2 tests broke a rule of Raft, unnoticed by the tester: 1 error, 0 hints.",
    ],
  ];
  for (const [recorded, result] of cases) assert.equal(linesOf(recorded)[0], result);
});

test("what was not read comes with its count, one example and the line for the user's file", () => {
  assert.deepEqual(linesOf({ coverage: hindered, missing: [unread.text, "No room."] }).slice(2), [
    "Not read: 5 messages (Ping, Sync). Not checked: 2 rules. Raft Lab does not know Sync.",
    "  For example: Sync{T: 1}",
    '  Add "Sync": "AppendEntries".',
    "Not checked: 1 rule. No field is the vote.",
    "  Name it.",
    "No room.",
  ]);
});

test("a note is not lost if its gap is one too many to be shown whole", () => {
  const texts = ["One.", "Two.", "Three.", "Four.", "The recording is full."];
  const unjudged = texts.map((text) => ({ text, rules: ["log-matching"] as const }));
  const lines = linesOf({ coverage: { ...noCoverage, unjudged }, missing: texts.slice(3) });
  assert.deepEqual(lines.slice(-2), ["Not checked: 1 rule.", "The recording is full."]);
});

test("a search whose rules could not be checked says so, and claims nothing else", () => {
  const lines = linesOf({ coverage: hindered }, {});
  assert.deepEqual(lines.slice(1), linesOf({ coverage: hindered }).slice(1));
});

test("a search says how many seeds only the tester checked, and how many had harsh faults", () => {
  assert.deepEqual(linesOf({}, { judged: 150, harsh: 1 }).slice(2), [
    "Not checked by the rules: the end of 50 seeds. The recording was too long or empty, so only the tester checked it.",
    "Progress was not checked in 1 seed with harsh faults.",
  ]);
});

test("a search says what has checked how many seeds, and keeps unread seeds apart from cut ones", () => {
  assert.deepEqual(linesOf({}, { judged: 60, unread: 139, withVariables: 20 }), [
    "No failure in 200 seeds (12.3 s). The tester checked 200, and the rules 60 (20 with your variables).",
    defaultLine,
    "Not checked by the rules: 139 seeds. To try more seeds, Raft Lab records only some seeds of a long test. The counts above are of the recorded ones.",
    "Not checked by the rules: the end of 1 seed. The recording was too long or empty, so only the tester checked it.",
  ]);
});

test("one seed and a search both name harsh faults once", () => {
  const unjudged = [{ ...harshFaultsUncheckedReason, rules: ["majority-commits" as const] }];
  const recorded = { coverage: { ...noCoverage, unjudged } };
  assert.deepEqual(linesOf(recorded).slice(2), [
    `Not checked: 1 rule. ${harshFaultsUncheckedReason.text}`,
  ]);
  assert.deepEqual(linesOf(recorded, { harsh: 1 }).slice(2), [
    "Progress was not checked in 1 seed with harsh faults.",
  ]);
});

test("a search that was stopped before its first seed ended claims nothing", () => {
  const lines = linesOf({ tests: [] }, { seeds: 0, judged: 0, tests: [] });
  assert.deepEqual(lines, ["No seed has run to its end."]);
});

test("a rule that is broken again and again is one error", () => {
  const findings = ["a", "b", "a", "a"].map((check) => ({ check, isHint: false }));
  assert.match(linesOf({ findings })[0] ?? "", /: 2 errors, 0 hints\.$/);
});
