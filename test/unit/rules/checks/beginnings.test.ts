import assert from "node:assert/strict";
import { test } from "node:test";
import { Checker, checks } from "../../../../src/rules/checks/index.ts";
import { faultProfiles, runSeed } from "../../../../tools/fuzz/index.ts";
import { History } from "../../../../src/run/history/index.ts";
import type { TraceEvent } from "../../../../src/trace/index.ts";
import { caseCount } from "../../../support/case-count.ts";
import { longTest } from "../../../support/long-test.ts";

// A trace may begin later than with event 0. The missing events are no reason for a finding.

function checkedFrom(events: readonly TraceEvent[], seq: number): Checker {
  const history = new History();
  for (const event of events.slice(0, seq)) history.take(event);
  const checker = new Checker(checks, undefined, "everything", history.moment(seq));
  for (const event of events.slice(seq)) checker.take(event);
  return checker;
}

longTest("no check finds fault with the rest of a correct run, wherever it begins", () => {
  for (const profile of faultProfiles) {
    for (let seed = 1; seed <= caseCount(18); seed++) {
      const events: TraceEvent[] = [];
      runSeed(seed, (event) => events.push(event), { profile });
      const seq = 1 + Math.floor((events.length * (seed % 5)) / 5);
      const { findings } = checkedFrom(events, seq);
      assert.deepEqual(findings, [], `${profile}, seed ${seed}, from event ${seq}`);
    }
  }
});

test("a check that goes by what was before says that it cannot decide the rest", () => {
  const events: TraceEvent[] = [];
  runSeed(1, (event) => events.push(event));
  const { verdicts } = checkedFrom(events, 100);
  const silent = checks.filter(({ id }) => verdicts.get(id)?.kind === "notJudged");
  assert.deepEqual(
    silent.map(({ id }) => id),
    [
      "leader-elected-by-quorum",
      "committed-stays",
      "quorum-holds-committed",
      "promise-after-save",
      "snapshot-holds-members",
    ],
  );
  assert.deepEqual(verdicts.get("committed-stays"), { kind: "notJudged", missing: ["started"] });
});

test("the others know the cluster as the moment tells it, and name no event of before", () => {
  const events: TraceEvent[] = [];
  runSeed(1, (event) => events.push(event));
  const seq = events.findIndex(({ kind }) => kind === "committed") + 1;
  const committed = events[seq - 1];
  assert(committed?.kind === "committed");
  const { time, node } = committed;
  const back: TraceEvent = { seq, time, node, kind: "committed", index: committed.index - 1 };
  const { findings } = checkedFrom([...events.slice(0, seq), back], seq);
  assert.deepEqual(
    findings.map(({ code, because }) => [code, because]),
    [["commit-never-goes-back", []]],
  );
});
