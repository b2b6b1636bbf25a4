import assert from "node:assert/strict";
import { test } from "node:test";
import type { Action } from "../../../../../src/cluster/index.ts";
import { Lab } from "../../../../../src/commands/index.ts";
import { noAnswers } from "../../../../../src/features/teaching/answers/index.ts";
import { defaultTask, requirementIds } from "../../../../../src/features/teaching/marking/index.ts";
import { markReport } from "../../../../../src/features/teaching/marking/node/index.ts";
import { simulatedLabReport } from "../../../../../src/features/teaching/report/simulated/index.ts";
import { LabCluster } from "../../../../../src/features/teaching/web/lab/lab-cluster.ts";
import {
  pageLabProgress,
  reportRecordOf,
} from "../../../../../src/features/teaching/web/lab/page-lab-state.ts";
import {
  newLab,
  parseLab,
  serializeLab,
  type StoredLab,
} from "../../../../../src/features/teaching/web/lab/stored-lab.ts";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import { caseCount } from "../../../../support/case-count.ts";
import { ScriptedHost } from "../../../../unit/commands/scripted-host.ts";

const task = { ...defaultTask, requirements: requirementIds.map((id) => ({ id, points: 2 })) };

/** A student who acts at random, and stops at any time. */
function randomLab(seed: number): StoredLab {
  const random = new RandomGenerator(seed);
  let time = 0;
  const actions = Array.from({ length: 1 + random.below(14) }, (_, at) => {
    const node = `n${1 + random.below(3)}`;
    const choices: readonly Action[] = [
      { kind: "crash", node, afterWrite: true },
      { kind: "restart", node },
      { kind: "restart", node },
      { kind: "submit", node: null, command: `{"x": ${at}}` },
      { kind: "partition", groups: [[node]] },
      { kind: "healAll" },
    ];
    return {
      time: (time += 100 + random.below(9000)),
      stepsAtTime: 0,
      action: choices[random.below(6)] ?? assert.fail(),
    };
  });
  const end = {
    time: time + random.below(9000),
    stepsAtTime: 0,
    action: { kind: "pause" } as const,
  };
  const lab = newLab(3);
  return { ...lab, cluster: { ...lab.cluster, seed, actions: [...actions, end] } };
}

async function listed(stored: StoredLab) {
  const lab = new Lab();
  const cluster = await LabCluster.start(stored.cluster, { host: new ScriptedHost(), lab });
  assert(cluster !== undefined);
  const state = { task, taskId: "task", stored, name: "", practice: undefined };
  const { requirements } = pageLabProgress(state, cluster);
  const again = serializeLab({ ...stored, cluster: { ...stored.cluster, ...cluster.script } });
  const run = await cluster.trace();
  await lab.close();
  return { points: requirements.map(({ points }) => points), again, run };
}

test("the list of the page shows the points that its report gets, also after a reload", async () => {
  const totals = new Set<number>();
  for (let seed = 0; seed < caseCount(120); seed++) {
    const { points, again, run } = await listed(randomLab(seed));
    const reloaded = await listed(parseLab(again) ?? assert.fail());
    assert.deepEqual(reloaded.points, points, `seed ${seed}`);
    const lab = {
      run,
      questions: [],
      fields: [],
      practice: noAnswers,
      practiceTask: undefined,
      stored: again,
    };
    const html = await simulatedLabReport(lab, () => Promise.resolve([]));
    const marked = await markReport(Buffer.from(html), task);
    assert.deepEqual(
      marked.map((each) => each.points),
      points,
      `seed ${seed}`,
    );
    totals.add(points.reduce((sum, each) => sum + each, 0));
  }
  assert(totals.size > 4, `only the totals ${[...totals].join()}`);
});

test("a report that was downloaded for another task proves nothing", async () => {
  const [stored, lab] = [randomLab(1), new Lab()];
  const cluster = await LabCluster.start(stored.cluster, { host: new ScriptedHost(), lab });
  assert(cluster !== undefined);
  const before = { task, taskId: "task", stored, name: "", practice: undefined };
  const report = reportRecordOf(before, pageLabProgress(before, cluster));
  const state = { ...before, stored: { ...stored, report } };
  const changes = [{}, { taskId: "other" }, { task: { ...task, entries: 3 } }];
  const hasReport = changes.map(
    (change) => pageLabProgress({ ...state, ...change }, cluster).report !== null,
  );
  await lab.close();
  assert.deepEqual(hasReport, [true, false, false]);
});
