import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { labResultText } from "../../../../../src/features/go-lab/cli/check-report.ts";
import {
  failuresToReplay,
  isLabPassing,
  labResultOf,
  shortTestScopeOf,
  withRun,
  withShortTestRun,
  type CounterexampleReplay,
  type EndedRun,
  type LabCheck,
  type ShortTestRun,
} from "../../../../../src/features/go-lab/lab-check/index.ts";
import { longTest } from "../../../../support/long-test.ts";
import { causeIn, checkOf, failedShortRun, failing, passing, shortRecordOf } from "./checks.ts";
import { drawnTests, randomRuns } from "./random-runs.ts";

const [b, c, d] = ["TestB3B", "TestC3C", "TestD3D"] as const;
const allPass = [b, c, d].flatMap((name) => passing(name, 1));
const unsaved = causeIn("RequestVote", "vote-is-saved");
const passed = { kind: "passed", seed: "1", isRead: false } as const;

/** It also has 99 short runs that have passed. */
function checkWith(ofCourse: readonly EndedRun[], ofShort: readonly ShortTestRun[] = []): LabCheck {
  const short = shortRecordOf([...Array.from({ length: 99 }, () => passed), ...ofShort]);
  return checkOf([b, c, d], ofCourse, { short });
}

const textOf = (check: LabCheck) => labResultText(check, "raft");

test("a violation changes no part, has one row, and comes before its cause", () => {
  const check = checkWith(allPass, [failedShortRun(unsaved)]);
  assert(!isLabPassing(labResultOf(check)));
  assert.match(
    textOf(check),
    /\nA bug was found\. 3B, 3C and 3D pass\.\n.*Short tests: 1 of 100 runs failed\./,
  );
  assert.match(
    textOf(check),
    /^1\. Your Raft can elect two leaders in one term\.\n +1\. Node 1 crashes\.\n +2\. Two lead\.\n.*vote-is-saved/,
  );
});

test("a violation comes before a hint and before a broken rule, which says what it can lead to", () => {
  const hidden = failing(b, causeIn("AppendEntries", "entries-are-saved"), { isRefused: false });
  const hinted = failing(b, causeIn("send", "next-index-finds-match", { isHint: true }));
  const check = checkWith([...allPass, hidden, hinted], [failedShortRun(unsaved)]);
  assert.deepEqual(
    labResultOf(check).bugs.map(({ cause }) => cause?.check),
    ["vote-is-saved", "next-index-finds-match", "entries-are-saved"],
  );
  assert.equal(
    labResultText(check, "raft", { isVerbose: true }).match(
      /No failure was traced to it\. Why the rule matters: \w/g,
    )?.length,
    1,
  );
});

test("one kind of violation has one row, with all its runs, its best cause, and the tests that show that cause", () => {
  const causes = [
    null,
    causeIn("elect", "election-safety", { isHint: true }),
    unsaved,
    causeIn("follow", "one-vote-per-term"),
  ];
  const check = checkWith(
    [...allPass, failing(b, unsaved, { isRefused: false, seconds: 0 })],
    [
      ...causes.map((cause, at) => failedShortRun(cause, "twoLeaders", at)),
      failedShortRun(unsaved, null),
    ],
  );
  const rows = labResultOf(check).bugs.map(({ cause, failure, shown, runs, tests }) => [
    cause?.check,
    failure.diagnosis.harm?.kind,
    shown,
    runs,
    tests[0],
  ]);
  assert.deepEqual(rows, [["vote-is-saved", "twoLeaders", 4, 104, b]]);
});

const randomShortRun = fc.oneof(
  fc.constantFrom<ShortTestRun>(
    passed,
    { ...passed, isRead: true },
    { ...passed, kind: "stalled" },
    { ...passed, kind: "inconclusive", why: "it died" },
    failedShortRun(unsaved, null),
  ),
  fc
    .tuple(
      fc.constantFrom(null, unsaved, causeIn("AppendEntries", "conflict-is-removed")),
      fc.constantFrom("twoLeaders", "outOfOrder", "panic"),
      fc.nat(5),
    )
    .map((about) => failedShortRun(...about)),
);

longTest("no order of results removes a proven failure, and the counts add up", async () => {
  const results = fc
    .tuple(randomRuns, fc.array(randomShortRun, { maxLength: 20, size: "max" }))
    .chain((both) => {
      const all = both.flat();
      return fc.shuffledSubarray(all, { minLength: all.length });
    });
  const property = fc.property(results, (all) => {
    let check = checkOf(drawnTests, [], { short: shortRecordOf([]) });
    const violations = new Map<string, number>();
    let others = 0;
    for (const run of all) {
      if ("test" in run) check = withRun(check, run);
      else {
        check = { ...check, short: check.short && withShortTestRun(check.short, run) };
        if (run.kind === "failed" && !run.isRead)
          violations.set(run.symptom, 1 + (violations.get(run.symptom) ?? 0));
        else if (run.kind !== "inconclusive") others++;
      }
      const { bugs, short } = labResultOf(check);
      const rows = bugs.flatMap(
        ({
          failure: {
            diagnosis: { harm },
          },
          shown,
        }) => (harm ? [`${harm.kind},${shown}`] : []),
      );
      assert.deepEqual(rows.toSorted(), [...violations].map(String).toSorted());
      const failed = [...violations.values()].reduce((sum, each) => sum + each, 0);
      assert.deepEqual([short?.failed, short?.runs], [failed, failed + others]);
      assert(bugs.every(({ shown, runs }) => shown <= runs));
    }
  });
  await fc.assert(property, { seed: 82, numRuns: 100 });
});

test("short tests that do not fit say so, and report no bug", () => {
  const check = checkOf([b, c, d], allPass, {
    short: { ...shortRecordOf([]), misfit: "it fails" },
  });
  assert(isLabPassing(labResultOf(check)) && !shortTestScopeOf(check).mayRun);
  assert.match(
    textOf(check),
    /say nothing about your Raft: it fails\.[^]*Short tests: cannot run\./,
  );
});

test("no progress is a hint, and no bug", () => {
  const check = checkWith(
    allPass,
    ["7-long", "8-x"].map((seed) => ({ kind: "stalled", seed, isRead: false })),
  );
  assert(isLabPassing(labResultOf(check)));
  assert.match(textOf(check), /A hint: in 2 of 101 short runs, .* One such seed is 8-x\./);
});

test("the short test leaves out a part that is not written, or that mostly fails", () => {
  const scopeOf = (runs: readonly EndedRun[], lacking: readonly string[] = []) => {
    const { mayRun, hasCrashes, hasSnapshots } = shortTestScopeOf(
      checkOf([b, c, d], runs, { short: shortRecordOf([], lacking) }),
    );
    return [mayRun, hasCrashes, hasSnapshots];
  };
  assert.deepEqual(scopeOf([], ["D"]), [true, true, false]);
  assert.deepEqual(scopeOf([failing(c, null)]), [true, false, false]);
  assert.deepEqual(scopeOf([...allPass, failing(c, null)]), [true, true, true]);
  assert.equal(scopeOf([failing(b, null)])[0], false);
});

test("the short test waits neither for a count of messages nor for a test that the student has added", () => {
  const mayRun = (tests: readonly string[], ...runs: readonly EndedRun[]) =>
    shortTestScopeOf(checkOf(tests, runs, { short: shortRecordOf([]) })).mayRun;
  const tooMany = failing(b, null, { isDoubtful: true });
  assert(mayRun([b], tooMany, tooMany, tooMany));
  assert(mayRun(["TestMine", b], failing("TestMine", null)));
  assert(!mayRun(["TestAgree"], failing("TestAgree", null)));
});

test("the tests without a part get the last sentence", () => {
  const check = checkOf(["TestMine", b], [...passing("TestMine", 1), ...passing(b, 1)]);
  assert.match(textOf(check), /^\dB passes\. The rest passes\./);
});

function afterEdit(result: Partial<CounterexampleReplay>, check = checkWith(allPass)): LabCheck {
  const { before, replays } = failuresToReplay(checkWith(allPass, [failedShortRun(unsaved)]));
  return { ...check, before, replays: replays.map((each) => ({ ...each, ...result })) };
}

test("a counterexample no longer fails only after enough runs of its own, and its item says so", () => {
  const verdictOn = (check: LabCheck) => textOf(check).split("\n")[1]?.trim();
  assert.equal(verdictOn(afterEdit({})), "Not replayed yet.");
  assert.equal(
    verdictOn(afterEdit({ passed: 59 })),
    "Too few runs to say: 59 without this failure; before, it failed in 10 of 50.",
  );
  assert.equal(
    verdictOn(afterEdit({ passed: 60 })),
    "No longer fails in 60 runs; before, it failed in 10 of 50.",
  );
  assert.equal(verdictOn(afterEdit({ passed: 60, failure: "other" })), "Fails in another way.");
  assert.equal(
    verdictOn(afterEdit({ passed: 60 }, checkWith([failing(c, unsaved)]))),
    "Still fails.",
  );
});

test("a fixed counterexample is replayed at each save until a whole check has run, and an open one stays", () => {
  const left = (check: LabCheck) => failuresToReplay(check).replays.length;
  const fixed = afterEdit({ passed: 60 });
  assert.deepEqual([left({ ...fixed, isReplayOnly: true }), left(fixed)], [1, 0]);
  assert.deepEqual([left(afterEdit({ passed: 5 })), left(afterEdit({ failure: "other" }))], [1, 1]);
  assert.equal(left(afterEdit({ failure: "same" }, checkWith([], [failedShortRun(unsaved)]))), 1);
});

test("a counterexample with only a hint, or without a location, leaves the course's test its own row", () => {
  const rowsWith = (more: object) =>
    labResultOf(checkWith([failing(b, unsaved)], [failedShortRun({ ...unsaved, ...more })])).bugs
      .length;
  assert.deepEqual([{}, { isHint: true }, { places: [] }].map(rowsWith), [1, 2, 2]);
});
