import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { LabFolder } from "../../../../../src/sources/node-files/index.ts";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import { markSubmission } from "../../../../../src/features/teaching/marking/node/index.ts";
import { checkSubmission } from "../../../../../src/features/teaching/marking/check-submission.ts";
import { savedOwnRun, type OwnRunPlan } from "../../support/saved-own-run.ts";

/** The requirements that are not met, each with its verdict and its reason. */
async function lost(plan: OwnRunPlan): Promise<readonly string[]> {
  const run = { file: "run.rafttrace", opened: await savedOwnRun(plan) };
  return checkSubmission({ lab: null, folder: "", run }, { ...defaultTask, entries: 3 })
    .requirements.filter(({ verdict }) => verdict !== "met")
    .map(({ id, verdict, reason }) => `${id} ${verdict}: ${reason}`);
}

test("own nodes that elect, store entries and survive a crash get full marks", async () => {
  assert.deepEqual(await lost({ entries: 3 }), []);
});

test("too few entries of own nodes are counted", async () => {
  assert.deepEqual(await lost({ entries: 2 }), [
    "entries missed: Only 2 of 3 entries are stored on every node.",
  ]);
});

test("a proved finding about own nodes costs points, and a hint does not", async () => {
  assert.deepEqual(await lost({ entries: 3, finding: "proved" }), [
    "rules missed: n1 answered with an old value.",
  ]);
  assert.deepEqual(await lost({ entries: 3, finding: "likely" }), []);
});

test("files that agree do not excuse a rule that the messages of own nodes break", async () => {
  const lab = new LabFolder();
  for (const port of [8000, 8001, 8002])
    lab.set(`127.0.0.1_${port}.log`, '{"term": 1, "command": {"x": 0}}\n');
  const run = {
    file: "run.rafttrace",
    opened: await savedOwnRun({ entries: 1, finding: "proved" }),
  };
  const { requirements } = checkSubmission({ lab, folder: "", run }, defaultTask);
  assert.deepEqual(
    requirements.filter(({ verdict }) => verdict !== "met").map(({ id }) => id),
    ["rules"],
  );
});

test("a rule that raftos itself breaks costs no points, whatever the run's sentences say", async () => {
  for (const missing of [[], ["The library is at fault."]])
    assert.deepEqual(await lost({ entries: 3, finding: "proved", wire: "raftos", missing }), []);
});

test("a run of release 0.5.0 in which raftos broke a rule keeps its points", async () => {
  const file = join(
    import.meta.dirname,
    "../../../../fixtures/saved-runs/raftos-violation-0.5.0.rafttrace",
  );
  const { points, requirements } = await markSubmission(file, defaultTask);
  assert.equal(points, 10);
  assert.match(requirements.at(-1)?.reason ?? "", /^raftos itself broke a rule/);
});

test("the marks say why no node could lead", async () => {
  const missing = ["No rule can be checked, because raftos does not start."];
  assert.equal(
    (await lost({ entries: 0, isSilent: true, missing }))[0],
    "leader missed: No leader was elected in the run: No rule can be checked, because raftos does not start.",
  );
});

test("what the messages of own nodes do not show is not checked", async () => {
  const checked = async (plan: OwnRunPlan) => (await lost(plan)).map((each) => each.split(":")[0]);
  assert.deepEqual(await checked({ entries: 0 }), ["entries notJudged", "agree notJudged"]);
  assert((await checked({ entries: 0, isSilent: true })).includes("rules notJudged"));
});
