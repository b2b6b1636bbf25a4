import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import { recordVscodeCalls } from "../vscode-calls.ts";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { deferToTrustRequest, manageTrust, startAfterTrust } =
  await import("../../../../../src/hosts/vscode/ui/trust.ts");

const trustPage = { label: "Workspace Trust", isPinned: false, isActive: true };

/** A window in Restricted Mode with these tabs, on a clock that the test moves. */
function restrictedWindow(context: TestContext, tabs: readonly object[] = []) {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  context.after(() => deferToTrustRequest(() => false));
  const calls = recordVscodeCalls(vscode);
  const done: string[] = [];
  const close = ({ label }: typeof trustPage) => done.push(`close ${label}`);
  const activeTabGroup = {};
  const group = { tabs };
  const executeCommand = (id: string) => {
    if (id === "vscode.getEditorLayout") return;
    done.push(id);
    Object.assign(activeTabGroup, { activeTab: trustPage });
    if (!tabs.includes(trustPage)) group.tabs = [...tabs, trustPage];
  };
  Object.assign(vscode.commands, { executeCommand });
  Object.assign(vscode.window, { tabGroups: { all: [group], activeTabGroup, close } });
  const start = () => Promise.resolve(done.push("start"));
  const grantOn = (activeTab: object) => {
    Object.assign(activeTabGroup, { activeTab });
    calls.grantTrust();
    assert(!done.includes("start"), "the settings of the workspace come first");
    context.mock.timers.tick(1);
    return setImmediate();
  };
  return { calls, done, start, grantOn };
}

test("a start opens the page for trust, says why, and goes on after that page has closed", async (context) => {
  const { calls, done, start, grantOn } = restrictedWindow(context);
  startAfterTrust("It needs trust.", start);
  await setImmediate();
  await grantOn(trustPage);
  assert.equal(calls.shown.length, 1);
  assert.deepEqual(done, ["workbench.trust.manage", "close Workspace Trust", "start"]);
});

test("an offer beside the page for trust closes that page", async (context) => {
  const { done, start } = restrictedWindow(context);
  const { promise, resolve } = Promise.withResolvers<void>();
  const showInformationMessage = (_text: string, ...items: readonly unknown[]) =>
    promise.then(() => items.at(-1));
  Object.assign(vscode.window, { showInformationMessage });
  startAfterTrust("It needs trust.", start, { label: "Play", command: "raftLab.startSimulation" });
  await setImmediate();
  resolve();
  await setImmediate();
  assert.deepEqual(done.slice(1), ["close Workspace Trust", "raftLab.startSimulation"]);
});

test("while the list asks for trust, a start opens the page for trust without asking again", async (context) => {
  const { calls, done, start, grantOn } = restrictedWindow(context);
  deferToTrustRequest(() => true);
  startAfterTrust("It needs trust.", start);
  await setImmediate();
  await grantOn(trustPage);
  assert.deepEqual(calls.shown, []);
  assert.deepEqual(done, ["workbench.trust.manage", "close Workspace Trust", "start"]);
});

for (const [place, isActive] of [
  ["behind", false],
  ["in another group than", true],
] as const) {
  test(`a tab that gets another label ${place} the page for trust is not taken for that page`, async (context) => {
    const welcome = { label: "Welcome", isActive: true };
    const { done, start, grantOn } = restrictedWindow(context, [welcome]);
    const opening = manageTrust(start);
    Object.assign(welcome, { label: "Walkthrough", isActive });
    await opening;
    await grantOn(trustPage);
    assert.deepEqual(done, ["workbench.trust.manage", "close Workspace Trust", "start"]);
  });
}

for (const [name, tabs, inFront] of [
  ["a page that the user had opened", [trustPage], trustPage],
  ["a pinned page", [], { ...trustPage, isPinned: true }],
  ["another page", [], { label: "Settings" }],
  ["a file", [], { label: "notes.txt", input: {} }],
] as const) {
  test(`the grant does not close ${name}`, async (context) => {
    const { done, start, grantOn } = restrictedWindow(context, tabs);
    await manageTrust(start);
    await grantOn(inFront);
    assert.deepEqual(done, ["workbench.trust.manage", "start"]);
  });
}
