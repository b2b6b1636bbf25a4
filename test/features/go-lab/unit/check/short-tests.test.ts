import assert from "node:assert/strict";
import { test } from "node:test";
import type { Cause } from "../../../../../src/rules/index.ts";
import {
  failuresToReplay,
  labResultOf,
  type LabCheck,
  type LabCheckResult,
} from "../../../../../src/features/go-lab/lab-check/index.ts";
import { SharedCheck } from "../../../../../src/features/go-lab/check/shared-check.ts";
import { findFeatureMismatch } from "../../../../../src/features/go-lab/check/short-test-compatibility.ts";
import type { ShortTestRunner } from "../../../../../src/features/go-lab/check/short-test-runner.ts";
import { ShortTests } from "../../../../../src/features/go-lab/check/short-tests.ts";
import type { PlayedRound, Round } from "../../../../../src/features/go-lab/short/play-rounds.ts";
import {
  exampleScriptsIn,
  exampleScriptsToRecord,
} from "../../../../../src/features/go-lab/short/example-scripts.ts";
import {
  causeIn,
  checkOf,
  counterexampleWith,
  failedShortRun,
  shortRecordOf,
} from "../lab-check/checks.ts";

type End = "passed" | "stalled" | "outOfOrder" | "twoLeaders" | "hang";

/** How a round ends in a pretended Raft. `at` is the round's position in its process. */
type Raft = (round: Round, at: number) => End;

const unsaved = causeIn("RequestVote", "vote-is-saved");
const { signal } = new AbortController();

function runnerOf(raft: Raft, cause: Cause | null = unsaved, brokenRule = ""): ShortTestRunner {
  const violationOf = (end: End) => (end === "passed" || end === "stalled" ? null : end);
  return {
    identity: "k3f9",
    play(rounds) {
      const played: PlayedRound[] = [];
      for (const [at, round] of rounds.slice(0, 64).entries()) {
        const end = raft(round, at);
        const lines = [{ kind: end, time: 0, steps: round.script.length, text: "It skips." }];
        const trace = { end, lines, faults: 0, requests: 1 };
        played.push({ ...round, trace, violation: violationOf(end) ?? "", mismatch: "" });
        if (violationOf(end) !== null) break;
      }
      return Promise.resolve(played);
    },
    read: () => Promise.resolve({ symptom: brokenRule, unjudged: [] }),
    diagnose(round) {
      const { diagnosis, seconds } = counterexampleWith(cause, violationOf(raft(round, 0)));
      return Promise.resolve({ diagnosis, seconds });
    },
  };
}

function running(runner: ShortTestRunner, more: Partial<LabCheck> = {}) {
  const shared = new SharedCheck("", checkOf([], [], { short: shortRecordOf([]), ...more }));
  const updates: LabCheckResult[] = [];
  const result = () => labResultOf(shared.check);
  const tests = new ShortTests({
    shared,
    runner,
    signal,
    firstNumber: 1,
    onUpdate: () => void updates.push(result()),
  });
  return { tests, shared, updates, result };
}

async function searched(runner: ShortTestRunner, times = 1) {
  const check = running(runner);
  for (let turn = 0; turn < times; turn++) {
    await check.tests.search(signal);
    await check.tests.explain();
  }
  return { ...check, ...check.result() };
}

const correct: Raft = () => "passed";
const failsWith =
  (step: string): Raft =>
  ({ script }) =>
    script.some(({ kind }) => kind === step) ? "outOfOrder" : "passed";

test("without a failure, the rules read one round, and each round counts once", async () => {
  const { short, bugs } = await searched(runnerOf(correct));
  assert.deepEqual([short?.runs, short?.judged, bugs], [64, 1, []]);
});

test("a failure is shown before its diagnosis, and a known one is only counted", async () => {
  const { updates, bugs } = await searched(runnerOf(failsWith("partition")), 3);
  assert.deepEqual(
    updates.map(({ bugs: [bug] }) => bug?.kind === "short" && [bug.failure.stage, bug.cause]),
    [
      ["seen", null],
      ["shrunk", unsaved],
      ["measured", unsaved],
    ],
  );
  assert.deepEqual(
    bugs.map(({ shown }) => shown),
    [3],
  );
});

test("a failure that needs no fault is a bug, and leaves the earlier ones alone", async () => {
  const { tests, result } = running(runnerOf(failsWith("submit"), null), {
    short: shortRecordOf([failedShortRun(unsaved)]),
  });
  await tests.search(signal);
  await tests.explain();
  assert.deepEqual(
    result().bugs.map(({ failure }) => failure.diagnosis.harm?.kind),
    ["twoLeaders", "outOfOrder"],
  );
  assert(tests.maySearch);
});

test("the tests do not fit only if each fixed run fails in a way that our service may cause", async () => {
  const mismatch = (raft: Raft) => findFeatureMismatch("commands", runnerOf(raft), signal);
  assert.match(await mismatch(() => "outOfOrder"), /always fails \("It skips\."\)/);
  assert.equal(await mismatch(({ number }) => (number < 4 ? "outOfOrder" : "passed")), "");
  assert.deepEqual([await mismatch(() => "twoLeaders"), await mismatch(() => "hang")], ["", ""]);
  assert.equal(await mismatch(failsWith("snapshots")), "");
  assert.notEqual(
    await findFeatureMismatch("snapshots", runnerOf(failsWith("snapshots")), signal),
    "",
  );
});

/** No round ever ends, so only a signal can end its process. */
const endless: ShortTestRunner = {
  ...runnerOf(correct),
  play: (_, stop) => (stop?.aborted === true ? Promise.resolve([]) : assert.fail("it plays on")),
};

test("the tests do not fit if their trial does not end in time", async () => {
  assert.equal(
    await findFeatureMismatch("commands", endless, AbortSignal.abort()),
    "even their simplest run takes too long",
  );
});

test("a replay whose rounds do not end in time has no verdict", async ({ mock }) => {
  mock.method(AbortSignal, "timeout", () => AbortSignal.abort());
  const counterexample = { ...counterexampleWith(unsaved), baseline: { failed: 1, runs: 2 } };
  const { tests, shared } = running(endless, {
    replays: [{ counterexample, passed: 0, failure: null }],
  });
  await tests.replay(1);
  assert.deepEqual(shared.check.replays, [{ counterexample, passed: 0, failure: null }]);
});

test("a failure that does not come again in a process of its own is no bug", async () => {
  const { short, bugs } = await searched(runnerOf((_, at) => (at === 5 ? "outOfOrder" : "passed")));
  assert.deepEqual([short?.runs, bugs], [5, []]);
  assert.match(short?.inconclusive?.why ?? "", /not again when it ran alone/);
});

test("a failure that was reproduced stays, even if its recording gives no diagnosis", async () => {
  const { bugs } = await searched({
    ...runnerOf(failsWith("partition")),
    diagnose: () => Promise.resolve(undefined),
  });
  assert.deepEqual(
    bugs.map(({ cause, failure }) => [cause, failure.diagnosis.harm?.kind]),
    [[null, "outOfOrder"]],
  );
});

test("a broken rule stays a finding, and aimed faults try for its violation", async () => {
  const symptoms = async (raft: Raft) => {
    const { shared } = await searched(runnerOf(raft, unsaved, "vote-is-saved"));
    return shared.check.short?.failures.map(({ symptom }) => symptom);
  };
  assert.deepEqual(await symptoms(correct), ["vote-is-saved"]);
  assert.deepEqual(await symptoms(failsWith("untilTime")), ["vote-is-saved", "outOfOrder"]);
});

test("the first process plays each example script of the written parts, and nothing else", async () => {
  const scripts = new Set<Round["script"]>();
  const runner = runnerOf(({ script }) => {
    scripts.add(script);
    return "passed";
  });
  await running(runner, { short: shortRecordOf([], ["D"]) }).tests.search(signal);
  assert.deepEqual([...scripts], exampleScriptsIn({ hasCrashes: true, hasSnapshots: false }));
});

test("the rules read their own example scripts, even if each process ends with a violation", async () => {
  const scripts: Round["script"][] = [];
  const read: ShortTestRunner["read"] = ({ script }) => {
    scripts.push(script);
    return Promise.resolve(undefined);
  };
  await searched({ ...runnerOf(failsWith("restart")), read }, 4);
  assert.deepEqual(scripts, exampleScriptsToRecord({ hasCrashes: true, hasSnapshots: true }));
});

/** The verdict on a counterexample with seed 7, which failed in 10 of 50 runs. */
async function verdictWith(runner: ShortTestRunner, old = failedShortRun(unsaved)) {
  const { tests, result } = running(
    runner,
    failuresToReplay(checkOf([], [], { short: shortRecordOf([old]) })),
  );
  await tests.replay(2);
  return result()
    .verdicts.map(({ kind, passed }) => `${kind} ${passed}`)
    .join();
}

const failsAt =
  (seed: number): Raft =>
  ({ number }) =>
    number === seed ? "twoLeaders" : "passed";

test("a replay begins with the old seed, and goes on because an edit changes the schedule", async () => {
  assert.equal(await verdictWith(runnerOf(failsAt(7))), "stillFails 0");
  assert.equal(await verdictWith(runnerOf(failsAt(57))), "stillFails 50");
  assert.equal(await verdictWith(runnerOf(correct)), "noLongerFails 60");
});

test("the same violation with another cause, or with none, fails in another way", async () => {
  for (const cause of [causeIn("elect", "leader-has-majority"), null]) {
    assert.equal(await verdictWith(runnerOf(() => "twoLeaders", cause)), "failsInAnotherWay 0");
  }
});

test("code that makes no progress is not fixed", async () => {
  assert.equal(await verdictWith(runnerOf(() => "stalled")), "failsInAnotherWay 0");
});

test("the rules read the replays of a broken rule", async () => {
  const old = failedShortRun(unsaved, null);
  assert.equal(await verdictWith(runnerOf(correct, unsaved, "vote-is-saved"), old), "stillFails 0");
  assert.equal(await verdictWith(runnerOf(correct), old), "noLongerFails 60");
  assert.equal(
    await verdictWith({ ...runnerOf(correct), read: () => Promise.resolve(undefined) }, old),
    "unsure 0",
  );
});

test("an edit that adds a lock before the paused one does not hide a race", async () => {
  const seed = "7-k3f9-RaftLabShort-N3wF2";
  const old = {
    ...failedShortRun(unsaved),
    counterexample: { ...counterexampleWith(unsaved), seed, originalSeed: seed },
  };
  const runner = runnerOf(({ script }) => (script.at(-1)?.value === 3 ? "twoLeaders" : "passed"));
  assert.match(await verdictWith(runner, old), /^stillFails/);
});

test("a counterexample without a diagnosis still fails only by the same violation", async () => {
  const verdictBy = (end: End) =>
    verdictWith(
      runnerOf(() => end),
      failedShortRun(null),
    );
  assert.equal(await verdictBy("twoLeaders"), "stillFails 0");
  assert.equal(await verdictBy("outOfOrder"), "failsInAnotherWay 0");
});
