import assert from "node:assert/strict";
import { test } from "node:test";
import { labResultOf, type EndedRun } from "../../../../../src/features/go-lab/lab-check/index.ts";
import { CheckPlan } from "../../../../../src/features/go-lab/check/check-plan.ts";
import { Dispatcher } from "../../../../../src/features/go-lab/check/dispatcher.ts";
import { SharedCheck } from "../../../../../src/features/go-lab/check/shared-check.ts";
import { checkOf, failing, passing } from "../lab-check/checks.ts";

const name = "TestB3B";
const failed = { test: name, way: "own", seed: "7-k3f9-B3B" } as const;

/** A check whose first worker has got its first request. */
function running(check = checkOf([name], passing(name, 5))) {
  const shared = new SharedCheck("", check);
  const plan = new CheckPlan(check, [name], "own", {
    number: 100,
    hasHarshFaults: false,
    isRealTime: false,
  });
  const dispatcher = new Dispatcher(shared, plan, { tests: [name], modes: ["own"] });
  const worker = dispatcher.connect();
  const request = worker.nextRequest();
  const end = (run: EndedRun) => {
    worker.report({ kind: "ended", run, test: name, millis: 1 });
    return worker.nextRequest();
  };
  const state = () => labResultOf(shared.check).parts[0]?.state;
  return { shared, dispatcher, worker, request, end, state };
}

test("when the time is over, only a worker with a failed seed goes on, and its failure counts", () => {
  const { dispatcher, worker, end, state } = running();
  const other = dispatcher.connect();
  other.nextRequest();
  worker.report({ kind: "failed", failed });
  dispatcher.endTime();
  assert.deepEqual([worker.signal.aborted, other.signal.aborted], [false, true]);
  assert.equal(end(failing(name, null)), null);
  assert.equal(state(), "fails");
});

test("a failed seed keeps its part from passing at once, and the next check begins with it", () => {
  const first = running();
  first.worker.report({ kind: "failed", failed });
  assert.equal(first.state(), "notTried");
  const { shared, request, end, state } = running(first.shared.check);
  assert.equal(request?.number, 7);
  end(failing(name, null));
  assert.deepEqual([state(), shared.check.unread], ["fails", []]);
});

test("an excused failure gets one run in real time, even after the time is over", () => {
  const { dispatcher, worker, end, state } = running();
  worker.report({ kind: "failed", failed });
  dispatcher.endTime();
  assert.equal(end(failing(name, null, { isDoubtful: true })), null);
  const deciding = dispatcher.connect("deciding");
  const request = deciding.nextRequest();
  assert.deepEqual([request?.way, request?.isRealTime, state()], ["real", true, "notTried"]);
  assert.equal(dispatcher.connect("deciding").nextRequest(), null);
  dispatcher.endTime();
  assert(!deciding.signal.aborted);
  assert.equal(end({ test: name, way: "real", isJudged: true, failure: null }), null);
  assert.equal(state(), "holds");
});

test("a run in real time takes no worker from the other tests", () => {
  assert.equal(running().end(failing(name, null, { isDoubtful: true }))?.way, "own");
});

test("a seed that has run long without an end is named, but not one that has just begun", () => {
  const notesAfter = (millis: number) => {
    const { shared, dispatcher, worker } = running();
    dispatcher.endTime();
    worker.report({ kind: "unended", seed: failed.seed, test: name, millis });
    return shared.check.notes.join();
  };
  assert.equal(notesAfter(2000), "");
  assert.match(notesAfter(200_000), /^Seed 7-k3f9-B3B .* has no result/);
});

test("the hints of passing runs make one note", () => {
  const { shared, worker } = running();
  const run = { test: name, way: "own", isJudged: true, failure: null } as const;
  for (const hint of [undefined, "900 a second", "910 a second"]) {
    worker.report({ kind: "ended", run, hint, test: name, millis: 1 });
  }
  assert.deepEqual(shared.check.notes, ["A hint: 900 a second."]);
});
