import assert from "node:assert/strict";
import { test } from "node:test";
import type { Explored } from "../../../../../src/hosts/vscode/window/panel.ts";
import { Exploration } from "../../../../../src/run/history/index.ts";
import { keepOpen } from "../../../../../src/hosts/vscode/window/keep-open.ts";
import { OpenRuns } from "../../../../../src/hosts/vscode/window/open-runs.ts";
import { PanelSession } from "../../../../../src/views/presenter/index.ts";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const { closeRun } = await import("../../../../../src/hosts/vscode/scenarios/scenario-commands.ts");

function recorded(name: string): Explored {
  const source = { kind: "recording", test: name, outcome: "passed" } as const;
  const bundle = { PanelSession };
  return { exploration: new Exploration(), members: [], bundle, source: () => source };
}

/** A panel that shows the last of these recorded tests. */
function opened(...tests: readonly string[]) {
  const runs = new OpenRuns();
  const all = tests.map(recorded);
  for (const [at, explored] of all.entries()) keepOpen(tests[at] ?? "", explored, runs);
  const panel = { guest: all.at(-1), explore: (other?: Explored) => void (panel.guest = other) };
  const close = (lab: object = {}) => {
    Reflect.apply(closeRun, undefined, [undefined, { lab: { runs, ...lab }, panel }]);
    return runs.all.find(({ explored }) => explored === panel.guest)?.name;
  };
  return { names: runs.all.map(({ name }) => name), close };
}

test("a recorded test stays open when another one is shown, and both have their own names", () => {
  assert.deepEqual(opened("TestA", "TestB", "TestA").names, ["TestA", "TestB", "TestA (2)"]);
});

test("only the newest runs stay open, because each needs memory", () => {
  assert.deepEqual(opened("A", "B", "C", "D", "E").names, ["B", "C", "D", "E"]);
});

test("when a run is closed, the panel returns to the cluster, or else to the run before", () => {
  const { close } = opened("A", "B");
  assert.equal(close(), "A");
  assert.equal(close(), undefined);
  assert.equal(opened("A", "B").close({ explored: recorded("") }), undefined);
});
