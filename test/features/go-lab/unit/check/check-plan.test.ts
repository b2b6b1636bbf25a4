import assert from "node:assert/strict";
import { test } from "node:test";
import {
  failuresToReplay,
  type LabCheck,
} from "../../../../../src/features/go-lab/lab-check/index.ts";
import { CheckPlan } from "../../../../../src/features/go-lab/check/check-plan.ts";
import { causeIn, checkOf, failing, passing } from "../lab-check/checks.ts";

const [a, b, c] = ["TestA3A", "TestB3B", "TestUnreliable3C"] as const;
const tests = [a, b, c];
const cause = causeIn("f", "vote-is-saved");

function planFor(check: LabCheck, mode: "own" | "race" | "real" = "own"): CheckPlan {
  return new CheckPlan(
    check,
    check.tests.map(({ name }) => name),
    mode,
    {
      number: 100,
      hasHarshFaults: true,
      isRealTime: mode === "real",
    },
  );
}

function requestsOf(check: LabCheck, count: number, plan = planFor(check)) {
  return Array.from({ length: count }, () => plan.next(check) ?? []).flat();
}

test("each test runs once in the lab's order, and then most seeds go to the tests with faults", () => {
  const requests = requestsOf(checkOf(tests, []), 103);
  assert.deepEqual(
    requests.slice(0, 3).map(({ test: name, way }) => [name, way]),
    tests.map((name) => [name, "own"]),
  );
  const share = (name: string) => requests.filter((each) => each.test === name).length;
  assert(share(c) > 2.5 * share(a), `${share(c)} and ${share(a)}`);
  assert.equal(new Set(requests.map(({ number }) => number)).size, requests.length);
  assert(requests.some(({ way }) => way === "harsh"));
});

test("after an edit, the seed that failed comes first, and then its test", () => {
  const old = checkOf(tests, [failing(c, cause, { seed: "7-k3f9-x" }), failing(b, cause)]);
  const requests = requestsOf(checkOf(tests, [], failuresToReplay(old)), 3);
  assert.deepEqual(
    requests.map(({ test: name, number }) => [name, number]),
    [
      [c, 7],
      [b, 100],
      [a, 101],
    ],
  );
});

test("a test that always fails gets no more seeds, but one that only breaks a rule does", () => {
  const thrice = (name: string, isRefused: boolean) =>
    [1, 2, 3].map(() => failing(name, cause, { isRefused }));
  const check = checkOf(tests, [...thrice(a, true), ...thrice(b, false), ...thrice(c, true)]);
  const requests = requestsOf(check, 9);
  assert.deepEqual([...new Set(requests.map(({ test: name }) => name))], [b]);
  assert.deepEqual([...new Set(requests[0]?.known)], ["vote-is-saved"]);
  const hopeless = checkOf(
    tests,
    tests.flatMap((name) => thrice(name, true)),
  );
  assert.deepEqual(requestsOf(hopeless, 1), []);
});

test("the tests of an unwritten part, and of later parts, do not run", () => {
  const check = checkOf(tests, [], { unwritten: [{ part: "3B", function: "Start" }] });
  assert.deepEqual([...new Set(requestsOf(check, 9).map(({ test: name }) => name))], [a]);
});

test("a test that waits for an unwritten function does not run", () => {
  const waiting = { function: "Start", tests: ["TestAgree"] };
  const names = ["TestElection", "TestAgree"];
  const check = checkOf(names, [], { waiting });
  const plan = new CheckPlan(check, names, "own", {
    number: 1,
    hasHarshFaults: false,
    isRealTime: true,
  });
  assert.deepEqual([plan.next(check)?.test, plan.next(check)], ["TestElection", undefined]);
});

test("real time runs each test once, and goes on where it was stopped", () => {
  const names = (check: LabCheck) =>
    requestsOf(check, 9, planFor(check, "real")).map(({ test: name }) => name);
  assert.deepEqual(names(checkOf(tests, [])), tests);
  assert.deepEqual(names(checkOf(tests, passing(a, 1, "real"))), [b, c]);
});

test("a test that stops virtual time runs once in real time, and gets no more seeds", () => {
  const check = checkOf(tests, []);
  const plan = planFor(check);
  requestsOf(check, 3, plan);
  plan.leaveVirtualTime(b);
  plan.leaveVirtualTime(b);
  const own = requestsOf(check, 30, plan).filter(({ test: name }) => name === b);
  assert.deepEqual(
    own.map(({ way }) => way),
    ["real"],
  );
});

test("with -race, such a test keeps the race detector in real time", () => {
  const check = checkOf(tests, []);
  const plan = planFor(check, "race");
  requestsOf(check, 3, plan);
  plan.leaveVirtualTime(b);
  const { way, isRealTime } = plan.next(check) ?? assert.fail("no order");
  assert.deepEqual([way, isRealTime], ["race", true]);
});

test("a test that virtual time cannot run gets no seed, not even its first one", () => {
  const check = checkOf(tests, []);
  const plan = planFor(check);
  plan.leaveVirtualTime(b);
  const requests = requestsOf(check, 20, plan).filter((each) => each.test === b);
  assert.deepEqual(
    requests.map(({ way, isRealTime }) => [way, isRealTime]),
    [["real", true]],
  );
});

test("after a save, only the tests that failed run, until their failure has a verdict", () => {
  const past = failuresToReplay(checkOf(tests, [failing(b, cause)]));
  const check = checkOf(tests, [], past);
  const plan = new CheckPlan(check, tests, "own", {
    number: 100,
    hasHarshFaults: true,
    isRealTime: false,
    isReplayOnly: true,
  });
  assert.deepEqual(
    requestsOf(check, 3, plan).map((each) => `${each.test} ${each.way} ${each.number}`),
    [7, 100, 101].map((number) => `${b} own ${number}`),
  );
  assert.equal(plan.next(checkOf(tests, passing(b, 5), past)), undefined);
  assert.equal(plan.next(checkOf(tests, [failing(b, cause)], past)), undefined);
});
