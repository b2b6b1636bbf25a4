import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { ClientSessions, type Action } from "../../../../../src/cluster/index.ts";
import { Watch } from "../../../../../src/run/index.ts";
import { inEnglish, namesOf } from "../../../../../src/views/wording/sentences/index.ts";
import { SampleCluster } from "../../../../support/sample-pictures.ts";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { submitEntry } = await import("../../../../../src/hosts/vscode/cluster/submit-command.ts");

test("an entry that was submitted to a cut-off leader is said to be replaced after the heal", async () => {
  const shown: string[][] = [];
  const showWarningMessage = (text: string, _: unknown, ...buttons: string[]) => {
    shown.push([text, ...buttons]);
    return Promise.resolve();
  };
  Object.assign(vscode.window, { showWarningMessage });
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
  const answer = Reflect.apply(submitEntry, undefined, [{ text: "x=1", node: old }, running]);
  await setImmediate();
  cluster.run(60_000, () => cluster.leader !== old);
  cluster.act({ kind: "healAll" });
  cluster.run(6000);
  const said = `x=1 was never committed, and was replaced on ${running.words.nameOf(old)}.`;
  assert.deepEqual(await answer, { refused: said });
  assert.deepEqual(shown, [[said, "Submit to the Leader"]]);
});
