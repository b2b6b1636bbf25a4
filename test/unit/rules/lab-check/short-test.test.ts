import assert from "node:assert/strict";
import { test } from "node:test";
import { labAnswerText } from "../../../../src/hosts/cli/record/check-report.ts";
import {
  bugsToFollow,
  isLabSound,
  labAnswerOf,
  shortScopeOf,
  shortTest,
  withShortRuns,
  withShortTest,
  type EndedRun,
  type LabCheck,
} from "../../../../src/rules/lab-check/index.ts";
import { causeIn, checkOf, failing, harmed, passing } from "./checks.ts";

const [b, c, d] = ["TestB3B", "TestC3C", "TestD3D"] as const;
const allPass = [b, c, d].flatMap((name) => passing(name, 1));
const unsaved = causeIn("RequestVote", "vote-is-saved");

function checkWith(
  ofCourse: readonly EndedRun[],
  ended: readonly EndedRun[] = [],
  harmless = 99,
  more: Partial<LabCheck> = {},
): LabCheck {
  return withShortRuns(withShortTest(checkOf([b, c, d], ofCourse, more), []), {
    kind: "ran",
    harmless,
    stalled: [],
    ended,
  });
}

const textOf = (check: LabCheck) => labAnswerText(labAnswerOf(check), "raft");

test("harm changes no part, has one row, and is told before its cause", () => {
  const check = checkWith(allPass, [harmed(unsaved)]);
  assert(!isLabSound(labAnswerOf(check)));
  assert.match(
    textOf(check),
    /^3B, 3C and 3D hold\. One hidden bug\.[^]*\nShort tests {2}harm in 1 of 100 runs\n/,
  );
  assert.match(
    textOf(check),
    /may not notice it\n +Your Raft can elect two leaders in one term\.\n +1\. Node 1 crashes\.\n +2\. Two lead\.\n.*vote-is-saved/,
  );
});

test("a proved bug comes before a broken rule, which says what it can lead to", () => {
  const hidden = failing(b, causeIn("AppendEntries", "entries-are-saved"), { isRefused: false });
  const check = checkWith([...allPass, hidden], [harmed(unsaved)]);
  assert.deepEqual(
    labAnswerOf(check).bugs.map(({ cause }) => cause?.check),
    ["vote-is-saved", "entries-are-saved"],
  );
  assert.equal(
    textOf(check).match(/No harm was traced to it\. Why the rule matters: \w/g)?.length,
    1,
  );
});

test("a hidden bug and its proof are one bug, and so is the same harm without a cause", () => {
  const check = checkWith(
    [...allPass, failing(b, unsaved, { isRefused: false, seconds: 0 })],
    [harmed(null), harmed(unsaved)],
  );
  const bugs = labAnswerOf(check).bugs.map(({ cause, failure, shown, runs }) => [
    cause?.check,
    failure.diagnosis.harm?.kind,
    shown,
    runs,
  ]);
  assert.deepEqual(bugs, [["vote-is-saved", "twoLeaders", 2, 101]]);
});

test("a test that does not fit takes back what it has said", () => {
  const unfit = withShortRuns(checkWith(allPass, [harmed(unsaved)]), {
    kind: "unfit",
    why: "it fails",
  });
  const later = withShortRuns(unfit, {
    kind: "ran",
    harmless: 1,
    stalled: [],
    ended: [harmed(unsaved)],
  });
  const unread = [{ test: shortTest, way: "harsh", seed: "7" }] as const;
  assert(isLabSound(labAnswerOf({ ...later, unread })) && !shortScopeOf(later).mayRun);
  assert.match(
    textOf(later),
    /Short tests {2}do not fit your lab\n[^]*says nothing about your Raft: it fails\./,
  );
});

test("no progress is a hint, and no bug", () => {
  const check = withShortRuns(checkWith(allPass), {
    kind: "ran",
    harmless: 2,
    stalled: ["7-long", "8-x"],
    ended: [],
  });
  assert(isLabSound(labAnswerOf(check)));
  assert.match(textOf(check), /A hint: in 2 of 101 short runs, .* One such seed is 8-x\./);
});

test("the short test leaves out a part that is not written, or that mostly fails", () => {
  const scopeOf = (runs: readonly EndedRun[], lacking: readonly string[] = []) => {
    const { mayRun, hasCrashes, hasSnapshots } = shortScopeOf(
      withShortTest(checkOf([b, c, d], runs), lacking),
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
    shortScopeOf(withShortTest(checkOf(tests, runs), [])).mayRun;
  const tooMany = failing(b, null, { isDoubtful: true });
  assert(mayRun([b], tooMany, tooMany, tooMany));
  assert(mayRun(["TestMine", b], failing("TestMine", null)));
  assert(!mayRun(["TestAgree"], failing("TestAgree", null)));
});

test("the tests without a part get the last sentence", () => {
  const check = checkOf(["TestMine", b], [...passing("TestMine", 1), ...passing(b, 1)]);
  assert.match(textOf(check), /^\dB holds\. The rest holds\./);
});

test("a proved bug is gone only after enough runs that could have shown it", () => {
  const before = bugsToFollow(checkWith(allPass, [harmed(unsaved)]));
  const fateAfter = (runs: number, ofCourse = allPass, ended: readonly EndedRun[] = []) =>
    labAnswerOf(checkWith(ofCourse, ended, runs, { before })).absent[0]?.fate;
  assert.deepEqual([fateAfter(200), fateAfter(400)], ["unsure", "gone"]);
  assert.equal(fateAfter(400, [failing(c, null)]), "unsure");
  assert.equal(fateAfter(400, allPass, [harmed(null)]), "unsure");
});
