import assert from "node:assert/strict";
import { test } from "node:test";
import type { Cause } from "../../../../../src/rules/index.ts";
import {
  failuresToReplay,
  isLabPassing,
  labPartOfTest,
  labResultOf,
  type EndedRun,
  type LabCheck,
} from "../../../../../src/features/go-lab/lab-check/index.ts";
import { formatLabResult } from "../../../../../src/features/go-lab/wording/format-lab-result.ts";
import { causeIn, checkOf, failedShortRun, failing, passing, shortRecordOf } from "./checks.ts";

const [a, b, c, c2, d] = ["TestA3A", "TestB3B", "TestC3C", "TestFigure3C", "TestD3D"] as const;
const tests = [a, b, c, c2, d];

/** The tests that `runs` leave out pass 30 seeds. */
function checked(runs: readonly EndedRun[], more: Partial<LabCheck> = {}): LabCheck {
  const others = tests.filter((name) => runs.every((run) => run.test !== name));
  return checkOf(tests, [...runs, ...others.flatMap((name) => passing(name, 30))], more);
}

function formatted(check: LabCheck) {
  const result = formatLabResult(labResultOf(check));
  const bugs = result.items.flatMap(({ heading, bug }) =>
    bug ? [{ ...bug, heading, finder: bug.foundBy.split(".")[0] }] : [],
  );
  return { ...result, bugs };
}

const unsaved = causeIn("RequestVote", "vote-is-saved");
const cutLog = causeIn("AppendEntries", "late-request-keeps-log");
const stall = causeIn("send", "next-index-finds-match", { isHint: true });

test("a part is the end of a test's name", () => {
  assert.deepEqual(["TestBasicAgree3B", "TestMine"].map(labPartOfTest), ["3B", ""]);
});

test("one sentence says whether a bug was found, which parts pass, which fail, and which are not written", () => {
  const runs = [...passing(a, 3), ...passing(b, 3), failing(c, unsaved), failing(c2, cutLog)];
  const unwritten = [{ part: "3D", function: "Snapshot" }];
  const { sentence, parts } = formatted(checkOf(tests, runs, { unwritten }));
  assert.equal(sentence, "A bug was found. 3A and 3B pass. 3C fails. 3D is not written yet.");
  assert.deepEqual(
    parts.map(({ text }) => text),
    [
      "passes: 3 runs passed",
      "passes: 3 runs passed",
      "fails 2 of 2 tests",
      "not written yet: Snapshot does nothing",
    ],
  );
});

test("a part does not hold until each of its tests has run, and then nothing is left but the last steps", () => {
  const partly = checkOf([c, c2], passing(c, 9));
  assert.equal(formatted(partly).sentence, "3C is not checked yet.");
  assert.deepEqual([labResultOf(partly).lastSteps, isLabPassing(labResultOf(partly))], [[], false]);
  assert.deepEqual(labResultOf(checked([])).lastSteps, ["race", "real"]);
  assert(isLabPassing(labResultOf(checked([]))));
  const raced = tests.flatMap((name) => passing(name, 1, "race"));
  assert.deepEqual(labResultOf(checked(raced)).lastSteps, ["real"]);
});

test("a lab in which a short test has found a bug is not called unchecked", () => {
  const check = checkOf(["TestAgree"], [], { short: shortRecordOf([failedShortRun(unsaved)]) });
  assert.equal(
    formatted(check).sentence,
    "A bug was found. Some of the course's tests have no result yet.",
  );
});

test("a part after an unwritten one waits for it", () => {
  const check = checkOf([c, d], [], { unwritten: [{ part: "3C", function: "persist" }] });
  assert.equal(formatted(check).sentence, "3C is not written yet. 3D needs an earlier part first.");
});

test("tests without a part that wait for a function are not written yet, and the others have their result", () => {
  const waiting = { function: "persist", tests: ["TestRestart"] };
  const check = checkOf(["TestAgree", "TestRestart"], passing("TestAgree", 2), { waiting });
  const { sentence, summary } = formatted(check);
  assert.equal(
    sentence,
    "The part that needs persist is not written yet. The rest passes. No bug was found.",
  );
  assert.match(summary, /2 of 2 runs passed; not written yet: persist does nothing\./);
  assert(!isLabPassing(labResultOf(check)));
  const onlyWaiting = checkOf(["TestRestart"], [], { waiting });
  assert.equal(formatted(onlyWaiting).sentence, "The lab is not written yet.");
});

test("with no failure, the result says what so many seeds do not show", () => {
  assert.match(
    formatted(checked([])).limits[0] ?? "",
    /about 30 runs.*once in 10 runs, but may miss/,
  );
  assert.match(formatted(checkOf([a], passing(a, 2))).limits[0] ?? "", /even a frequent bug/);
});

test("a result without a bug says what no rule looks at", () => {
  const blindSpot = /Not known: .*your timers are right/;
  assert.match(formatted(checked([])).limits.join(), blindSpot);
  assert.doesNotMatch(formatted(checked([failing(c, unsaved)])).limits.join(), blindSpot);
});

test("failures with the same cause in the same function are one bug, with its tests and its shortest seed", () => {
  const moved = causeIn("RequestVote", "vote-is-saved", {}, 14);
  const short = failing(d, moved, { seconds: 2, seed: "9-k3f9-D3D" });
  const { sentence, bugs } = formatted(checked([failing(c, unsaved), ...passing(c, 8), short]));
  assert.equal(sentence, "A bug was found. 3A and 3B pass. 3C fails sometimes. 3D fails.");
  assert.deepEqual(
    bugs.map(({ foundBy }) => foundBy),
    [
      "Fails 3C and 3D. In 2 of 10 runs of TestC3C and TestD3D. Shortest seed: 9-k3f9-D3D (2.0\u00A0s).",
    ],
  );
});

test("bugs that fail a test come first, the earliest part before later ones, and hidden ones last", () => {
  const runs = [
    failing(a, causeIn("tick", "candidate-votes-for-itself"), { way: "harsh" }),
    failing(a, unsaved, { isRefused: false }),
    failing(d, causeIn("Snapshot", "save-keeps-snapshot")),
    failing(b, cutLog),
  ];
  const { bugs } = labResultOf(checked(runs));
  assert.deepEqual(
    bugs.map(({ reach, tests: [name] }) => `${reach} ${name}`),
    [`fails ${b}`, `fails ${d}`, `hidden ${a}`, `harsh ${a}`],
  );
});

test("a failure under harsh faults is doubtful apart, and its part holds", () => {
  const check = checked([...passing(b, 5), failing(b, cutLog, { way: "harsh" })]);
  const { sentence, parts } = formatted(check);
  assert.equal(sentence, "A bug was found. 3A, 3B, 3C and 3D pass.");
  assert.equal(parts[1]?.text, "passes: 5 runs passed; unsafe in 1 of 1 harsh seeds");
  assert(!isLabPassing(labResultOf(check)));
});

test("a later run with a known symptom counts, although it has no diagnosis", () => {
  const first = failing(b, cutLog, { isRefused: false });
  const again = { ...first, failure: first.failure && { ...first.failure, diagnosis: null } };
  const { parts } = formatted(checked([first, again, ...passing(b, 3)]));
  assert.equal(parts[1]?.tests[0]?.text, "breaks a rule in 2 of 5 seeds");
});

test("a run that only the tester has checked says nothing about a hidden bug", () => {
  const unread = passing(b, 40).map((run) => ({ ...run, isJudged: false }));
  const check = checked([failing(b, cutLog, { isRefused: false }), ...passing(b, 1), ...unread]);
  assert.match(
    formatted(check).parts[1]?.tests[0]?.text ?? "",
    /42 seeds, .* 1 of 2 that were checked against the rules/,
  );
  const { verdicts } = labResultOf(checked(unread, failuresToReplay(check)));
  assert.equal(verdicts[0]?.kind, "unsure");
});

test("a failure with only a hint, or without a cause, comes after those with a certain cause", () => {
  const { bugs } = formatted(checked([failing(b, stall), failing(c, null), failing(d, cutLog)]));
  assert.deepEqual(
    bugs.map(({ finder, doubt }) => `${finder}. ${doubt}`),
    ["Fails 3D. ", "Fails 3B. The cause is not certain.", "Fails 3C. The cause is not known."],
  );
});

test("one rule in two functions has two rows, and without a location it joins the other", () => {
  const rowsWith = (other: Cause) =>
    formatted(checked([failing(c, unsaved), failing(c2, other)])).bugs.length;
  assert.equal(rowsWith(causeIn("persist", "vote-is-saved")), 2);
  assert.equal(rowsWith({ ...unsaved, places: [] }), 1);
});

test("a hang is one bug if one run shows its line, and another only its function", () => {
  const at = (precision: "exact" | "function", line: number) => {
    const location = { file: "raft.go", line, precision, function: "Start", code: "return" };
    return causeIn("Start", "no-deadlock", { places: [location] });
  };
  const runs = [failing(c, at("function", 1)), failing(c2, at("exact", 5))];
  assert.equal(formatted(checked(runs)).bugs.length, 1);
});

test("two failures may have one fix, so no sentence counts the bugs", () => {
  const hang = causeIn("apply", "no-deadlock");
  const others = [
    hang,
    { ...hang, places: [...hang.places, ...cutLog.places] },
    stall,
    unsaved,
    causeIn("apply", "no-panic"),
    causeIn("elect", "election-safety"),
  ];
  for (const other of others) {
    const { sentence, bugs } = formatted(checked([failing(c, cutLog), failing(c2, other)]));
    assert.equal(sentence, "A bug was found. 3A, 3B and 3D pass. 3C fails.");
    assert.deepEqual(
      bugs.map(({ finder }) => finder),
      ["Fails 3C", "Fails 3C"],
    );
  }
});

test("an earlier hint is shown with the failure of its run", () => {
  const [bug] = formatted(checked([failing(c, cutLog, { earlier: stall })])).bugs;
  assert.match(bug?.remarks[0] ?? "", /^An earlier hint: next-index-finds-match in send\./);
});

test("a panic belongs to its origin, also in a shorter run that does not show the origin", () => {
  const [panic, earlier] = [causeIn("apply", "no-panic"), { ...cutLog, isOrigin: true }];
  const { bugs } = formatted(
    checked([failing(b, panic, { seconds: 1 }), failing(c, panic, { earlier })]),
  );
  assert.deepEqual(
    bugs.map(({ finder, heading }) => [finder, heading]),
    [["Fails 3B and 3C", `${cutLog.text}.`]],
  );
});

test("two rules that one line was seen to break are one bug, and two panics in one function are not", () => {
  const at = (check: string, line: number, code: string) => {
    const location = { file: "raft.go", line, precision: "exact", function: "f", code } as const;
    return causeIn("f", check, { places: [location] });
  };
  const count = (...runs: readonly EndedRun[]) => labResultOf(checked(runs)).bugs.length;
  assert.equal(count(failing(b, at("no-panic", 3, "x")), failing(c, at("other", 3, "x"))), 1);
  assert.equal(count(failing(b, at("no-panic", 3, "x")), failing(c, at("no-panic", 8, "y"))), 2);
});

test("a proved mistake before the cause is a hidden bug, and a likely one is none", () => {
  const reaches = (isHint: boolean) =>
    labResultOf(checked([failing(c, cutLog, { earlier: { ...unsaved, isHint } })])).bugs.map(
      ({ reach }) => reach,
    );
  assert.deepEqual([reaches(false), reaches(true)], [["fails", "hidden"], ["fails"]]);
});

test("a doubtful failure in a few seeds is not reported, but in most seeds or in real time it is", () => {
  const doubtful = failing(b, null, { isDoubtful: true });
  const stateAfter = (...runs: readonly EndedRun[]) => labResultOf(checked(runs)).parts[1]?.state;
  assert.equal(stateAfter(doubtful), "notTried");
  assert.equal(stateAfter(doubtful, ...passing(b, 2)), "notTried");
  assert.equal(stateAfter(doubtful, ...passing(b, 2), ...passing(b, 1, "real")), "holds");
  assert.match(
    formatted(checked([doubtful])).limits[0] ?? "",
    /failed 1 of 1 seeds of TestB3B, but/,
  );
  assert.equal(stateAfter(doubtful, doubtful, ...passing(b, 1)), "fails");
  assert.equal(stateAfter(failing(b, null, { isDoubtful: true, way: "real" })), "fails");
});

test("an excused failure stays in its row, and is not counted as passed", () => {
  const runs = [failing(b, null, { isDoubtful: true }), ...passing(b, 4)];
  assert.equal(formatted(checked(runs)).sentence, "3A, 3C and 3D pass. 3B is not decided yet.");
  const { parts, limits } = formatted(checked([...runs, ...passing(b, 1, "real")]));
  assert.equal(parts[1]?.text, "passes: 5 runs passed; 1 failed seed is excused");
  assert.match(limits[0] ?? "", /accepted it in real time/);
});

test("a part that breaks a rule does not pass while a test is too long to end, and the result says what to do", () => {
  const { sentence, parts, last } = formatted(
    checkOf([c, c2], [failing(c, unsaved, { isRefused: false })]),
  );
  assert.equal(sentence, "A bug was found. 3C breaks a rule.");
  assert.equal(parts[0]?.text, "breaks a rule in 1 of 2 tests; 1 test has no result");
  assert.equal(last, "TestFigure3C has no result yet. Run more seeds, or run it in real time.");
  const [failed] = formatted(checkOf([c, c2], [failing(c, unsaved)])).parts;
  assert.equal(failed?.text, "fails 1 of 2 tests; 1 test has no result");
});

const old = checked([
  ...[1, 2, 3].map(() => failing(b, cutLog)),
  failing(c, unsaved),
  ...passing(c, 9),
]);

test("after an edit, a bug no longer fails, still fails, or is new", () => {
  const moved = causeIn("RequestVote", "vote-is-saved", {}, 99);
  const runs = [failing(c, moved), failing(d, causeIn("Snapshot", "save-keeps-snapshot"))];
  const { items } = formatted(checked(runs, failuresToReplay(old)));
  assert.deepEqual(
    items.map(({ heading, verdict }) => [heading, verdict?.text]),
    [
      ["vote-is-saved in RequestVote.", "Still fails."],
      ["save-keeps-snapshot in Snapshot.", "Fails now."],
      [
        "(Before your edit) late-request-keeps-log in AppendEntries.",
        "No longer fails in 30 runs; before, it failed in 3 of 3.",
      ],
    ],
  );
});

test("a rare bug is gone only after enough runs, and is followed through the next edit until then", () => {
  const after = (runs: readonly EndedRun[]) => checked(runs, failuresToReplay(old));
  const fates = (check: LabCheck) => labResultOf(check).verdicts.map(({ kind }) => kind);
  assert.deepEqual(fates(after(passing(c, 20))), ["noLongerFails", "unsure"]);
  assert.deepEqual(fates(after(passing(c, 40))), ["noLongerFails", "noLongerFails"]);
  assert.equal(failuresToReplay(after(passing(c, 20))).before?.length, 1);
});

test("a bug is not gone while another one ends its tests first", () => {
  const runs = [1, 2, 3, 4].map(() => failing(b, causeIn("Start", "no-panic")));
  const { verdicts } = labResultOf(checked(runs, failuresToReplay(old)));
  assert.equal(verdicts[0]?.kind, "failsInAnotherWay");
});

test("the same rule in the same function, but for another reason, does not still fail", () => {
  const because = (cause: string) => ({ ...unsaved, parts: { fact: "it commits", cause } });
  const before = failuresToReplay(checked([failing(b, because("node 1 counts itself twice"))]));
  const after = (cause: string) => {
    const { verdicts, bugs } = labResultOf(
      checked([failing(b, because(cause)), ...passing(b, 30)], before),
    );
    return [verdicts[0]?.kind, bugs[0]?.isNew];
  };
  assert.deepEqual(after("node 2 counts itself twice"), ["stillFails", false]);
  assert.deepEqual(after("matchIndex is too high"), ["failsInAnotherWay", true]);
});

test("a failure without a cause does not still fail because another test fails without one", () => {
  const before = failuresToReplay(checked([failing(b, null)]));
  const after = (name: string) =>
    labResultOf(checked([failing(name, null)], before)).verdicts[0]?.kind;
  assert.deepEqual([after(b), after(c)], ["stillFails", "noLongerFails"]);
});

test("known fault: a failure that gets a cause after an edit is listed twice", () => {
  const before = failuresToReplay(checked([failing(b, null)]));
  const { items } = formatted(checked([failing(b, stall)], before));
  assert.deepEqual(
    items.map(({ heading }) => heading.startsWith("(Before your edit)")),
    [false, true],
  );
});

test("a rare bug whose seed fails again at once still needs many runs after the next edit", () => {
  const rare = checked([failing(c, unsaved), ...passing(c, 99)]);
  const again = checked([failing(c, unsaved)], failuresToReplay(rare));
  const { verdicts } = labResultOf(checked(passing(c, 20), failuresToReplay(again)));
  assert.deepEqual(
    verdicts.map(({ kind, before }) => [kind, before]),
    [["unsure", { failed: 1, runs: 100 }]],
  );
});
