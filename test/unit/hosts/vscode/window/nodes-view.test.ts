import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import type { Member } from "../../../../../src/cluster/index.ts";
import type { Lab } from "../../../../../src/commands/index.ts";
import { createNameLookup } from "../../../../../src/views/wording/sentences/index.ts";
import { crashed, members, viewOf, type Happening } from "../../../commands/cluster/three-nodes.ts";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { NodesView } = await import("../../../../../src/hosts/vscode/window/nodes-view.ts");

function nothing(): void {}

/** The tree of three nodes in a window that queues its changes, as VS Code does, until the test calls `work`. */
function busyWindow(context: TestContext) {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const view = { visible: true, onDidChangeVisibility: nothing, dispose: nothing };
  Object.assign(vscode.window, { createTreeView: () => view });
  const [changed, happened] = [new vscode.EventEmitter<void>(), new vscode.EventEmitter<void>()];
  const watch = { view: viewOf() };
  const format = { nameOf: createNameLookup(members) };
  // The stand-in has only what the tree uses.
  const lab = {
    state: { kind: "running" },
    running: { cluster: { members }, watch, format, history: { findings: [] } } as
      | object
      | undefined,
    runs: { of: () => undefined },
    onDidChange: changed.event,
    onDidHappen: happened.event,
    onDidFind: nothing,
  } satisfies Partial<Record<keyof Lab, unknown>>;
  const tree: InstanceType<typeof NodesView> = Reflect.construct(NodesView, [lab]);
  context.after(() => tree.dispose());
  const queue: (Member[] | undefined)[] = [undefined];
  tree.onDidChangeTreeData((change) => queue.push(change));
  const rows = new Map<string, string>();
  /** Fetches the oldest change, and returns the first word of each row. */
  const work = () => {
    assert.notEqual(queue.length, 0);
    const change = queue.shift();
    if (change === undefined) rows.clear();
    for (const member of change ?? tree.getChildren()) {
      rows.set(member.id, String(tree.getTreeItem(member).description));
    }
    return wordsAt(0);
  };
  const wordsAt = (at: number) => [...rows.values()].map((row) => row.split(" ").at(at));
  const pass = (millis: number) => {
    for (let left = millis; left > 0; left -= 50) context.mock.timers.tick(50);
  };
  const show = (...happenings: Happening[]) => {
    watch.view = viewOf(...happenings);
    happened.fire();
  };
  const crash = (...nodes: readonly string[]) =>
    show(...nodes.map((node) => [node, crashed] as const));
  const stop = () => {
    Object.assign(lab, { state: { kind: "idle" }, running: undefined });
    changed.fire();
  };
  assert.deepEqual(work(), ["follower", "leader", "follower"]);
  return { queue, work, pass, show, crash, stop, commitIndexes: () => wordsAt(-1) };
}

test("a busy window gets one change at a time, and is up to date soon after its stall", (context) => {
  const { queue, work, pass, crash } = busyWindow(context);
  crash("n1");
  pass(1000);
  crash("n1", "n2");
  pass(3000);
  assert.equal(queue.length, 1);
  assert.deepEqual(work(), ["crashed", "leader", "follower"]);
  pass(300);
  assert.deepEqual(work(), ["crashed", "crashed", "follower"]);
  pass(60_000);
  assert.equal(queue.length, 0);
});

test("a row that is fetched late shows the same moment as the other rows", (context) => {
  const { work, pass, show, commitIndexes } = busyWindow(context);
  const committed = (node: string, index: number): Happening => [
    node,
    { kind: "committed", index },
  ];
  show(committed("n1", 7));
  pass(300);
  show(committed("n2", 8), committed("n1", 8));
  work();
  assert.deepEqual(commitIndexes(), ["7", "7", "0"]);
  pass(300);
  work();
  assert.deepEqual(commitIndexes(), ["8", "8", "0"]);
});

test("a change that VS Code has missed is repeated", (context) => {
  const { queue, work, pass, crash } = busyWindow(context);
  crash("n3");
  pass(300);
  queue.length = 0;
  pass(5000);
  assert.deepEqual(work(), ["follower", "leader", "crashed"]);
});

test("a row that is fetched after Stop says stopped, not crashed", (context) => {
  const { queue, work, pass, crash, stop } = busyWindow(context);
  crash("n1");
  pass(300);
  stop();
  assert.equal(work()[0], "stopped");
  assert.deepEqual(work(), []);
  pass(60_000);
  assert.equal(queue.length, 0);
});
