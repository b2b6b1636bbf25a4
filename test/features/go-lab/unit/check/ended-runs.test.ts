import assert from "node:assert/strict";
import { test } from "node:test";
import { withRun } from "../../../../../src/features/go-lab/lab-check/index.ts";
import {
  noCoverage,
  type Coverage,
} from "../../../../../src/features/message-checks/observed/index.ts";
import { endedRunIn } from "../../../../../src/features/go-lab/index.ts";
import { causeIn, checkOf } from "../lab-check/checks.ts";

const name = "TestAllCrash3D";
const outOfOrder = "apply error: server 0 apply out of order, expected index 55, got 50";
const withRestart: Coverage = {
  ...noCoverage,
  judged: ["applied-in-order"],
  exercised: { ...noCoverage.exercised, restarts: 3 },
};

function isDoubtful(complaint: string, coverage: Coverage, isProved = false) {
  const cause = isProved ? causeIn("apply", "applied-in-order") : null;
  const diagnoses = [{ test: name, cause, seq: 1, complaint, lastEvents: [] }];
  const recorded = { coverage, diagnoses, missing: [] };
  return endedRunIn({ name, outcome: "failed", millis: 1 }, recorded, "own", "7")?.failure
    ?.isDoubtful;
}

test("a complaint about the order of entries is doubtful only if the rules saw the right order around a restart", () => {
  assert.equal(isDoubtful(outOfOrder, withRestart), true);
  assert.equal(isDoubtful(outOfOrder, withRestart, true), false);
  assert.equal(isDoubtful(outOfOrder, { ...withRestart, judged: [] }), false);
  assert.equal(isDoubtful(outOfOrder, { ...withRestart, exercised: noCoverage.exercised }), false);
});

test("too many messages are doubtful, and a missing agreement is not", () => {
  assert.equal(isDoubtful("too many RPCs (70) for 1 second of idleness", noCoverage), true);
  assert.equal(isDoubtful("one(1) failed to reach agreement", withRestart), false);
});

test("the rules have not checked a failure of which nothing was recorded", () => {
  const diagnoses = [{ test: name, cause: null, seq: 0, complaint: "", lastEvents: [] }];
  const recorded = { coverage: noCoverage, diagnoses, missing: ["all"], isPlain: true } as const;
  const run = endedRunIn({ name, outcome: "failed", millis: 1 }, recorded, "real", null);
  const [tried] = withRun(checkOf([name], []), run ?? assert.fail("no run")).tests;
  assert.deepEqual([tried?.runs.real, tried?.judged.real], [1, 0]);
});

test("too many messages are not doubtful if the heartbeats were measured to come too often", () => {
  const doubts = [{ fact: "" }, { fact: "", advice: "Wait longer" }].map((parts) => {
    const cause = causeIn("tick", "messages-are-few", { isHint: true, parts });
    const diagnoses = [{ test: name, cause, seq: 1, complaint: "too many RPCs", lastEvents: [] }];
    const recorded = { coverage: noCoverage, diagnoses, missing: [] };
    return endedRunIn({ name, outcome: "failed", millis: 1 }, recorded, "own", "7")?.failure
      ?.isDoubtful;
  });
  assert.deepEqual(doubts, [true, false]);
});
