import assert from "node:assert/strict";
import { mock, test } from "node:test";
import { notifyOfProblems } from "../../../../src/commands/index.ts";
import { ScriptedHost } from "../scripted-host.ts";

/** The notifications for one finding, while the panel is in this state. */
function notifiedWith(panel: object): readonly string[] {
  const host = new ScriptedHost();
  const format = { nameOf: (id: string) => id };
  const running = { run: "ours", history: { isObserved: false }, format };
  const what = { text: "Two nodes lead.", certainty: "proved" };
  const lab = {
    onDidHappen: () => {},
    onDidFind: (listener: (found: object) => void) => listener({ running, what }),
  };
  mock.timers.enable({ apis: ["setTimeout"] });
  Reflect.apply(notifyOfProblems, undefined, [{ host, lab, panel }]);
  mock.timers.runAll();
  mock.timers.reset();
  return host.shown.map(({ text }) => text);
}

test("a broken rule gets a notification unless the panel shows it", () => {
  const live = { isVisible: true, run: "ours", session: { isPast: false } };
  assert.deepEqual(notifiedWith(live), []);
  for (const other of [{ isVisible: false }, { run: "lesson" }, { session: { isPast: true } }]) {
    assert.deepEqual(notifiedWith({ ...live, ...other }), [
      "A rule of Raft is broken: Two nodes lead.",
    ]);
  }
});
