import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { ClientSessions, type Action } from "../../../../src/cluster/index.ts";
import { submitEntry } from "../../../../src/commands/cluster/submit-command.ts";
import { Watch } from "../../../../src/run/index.ts";
import { inEnglish, namesOf } from "../../../../src/views/wording/sentences/index.ts";
import { SampleCluster } from "../../../support/sample-pictures.ts";
import { ScriptedHost } from "../scripted-host.ts";

test("an entry that was submitted to a cut-off leader is said to be replaced after the heal", async () => {
  const host = new ScriptedHost();
  const cluster = new SampleCluster(3, 4);
  const { simulator, history } = cluster;
  const { members } = simulator;
  const watch = new Watch(() => {});
  simulator.subscribe((event) => watch.take(event));
  let actions = 0;
  const running = {
    watch,
    history,
    cluster: { members, known: members },
    words: { say: inEnglish, nameOf: namesOf(members) },
    sessions: new ClientSessions(
      () => "client",
      () => 0,
    ),
    perform: (action: Action, signal: AbortSignal) => {
      const outcome = watch.outcomes.of(`s${++actions}`, signal);
      simulator.act(`s${actions}`, action);
      cluster.run(100);
      return outcome;
    },
  };
  cluster.elect();
  const old = cluster.leader ?? "";
  cluster.act({
    kind: "partition",
    groups: [[old], ["n1", "n2", "n3"].filter((id) => id !== old)],
  });
  const answer = Reflect.apply(submitEntry, undefined, [{ text: "x=1", node: old }, running, host]);
  await setImmediate();
  cluster.run(60_000, () => cluster.leader !== old);
  cluster.act({ kind: "healAll" });
  cluster.run(6000);
  const said = `x=1 was never committed, and was replaced on ${running.words.nameOf(old)}.`;
  assert.deepEqual(await answer, { refused: said });
  assert.deepEqual(host.shown, [
    { kind: "message", text: said, choices: ["Submit to the Leader"] },
  ]);
});
