import assert from "node:assert/strict";
import { History } from "../../../../src/run/history/index.ts";
import { paperTiming } from "../../../../src/raft/index.ts";
import { fairWeather } from "../../../../src/sources/simulator/index.ts";
import { branchRun } from "../../../support/branch.ts";
import { folderOf, Lab } from "./lab.ts";
import { longTest } from "../../../support/long-test.ts";

longTest("a simulation goes on with a live cluster, from any moment of it", async (t) => {
  const lab = await Lab.open(t, await folderOf(t), { size: 3 });
  const { members } = lab.cluster;
  for (const x of [1, 2, 3]) await lab.write(`{"x": ${x}}`);
  lab.cluster.act("crash", { kind: "crash", node: "n2" });
  await lab.write('{"y": 1}');
  lab.cluster.act("restart", { kind: "restart", node: "n2" });
  lab.cluster.act("add", { kind: "addNode", as: "voter" });
  await lab.until("the newcomer", () => lab.cluster.members[3]);
  await lab.write('{"y": 2}');
  const history = new History();
  const events = [...lab.events];
  for (const event of events) history.take(event);
  const options = { timing: paperTiming, weather: fairWeather };
  const branches = branchRun({ events, history, members, options }, 1, 30);
  assert.deepEqual(branches.failures, []);
});
