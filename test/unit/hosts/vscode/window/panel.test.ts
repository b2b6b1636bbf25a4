import assert from "node:assert/strict";
import { test, type TestContext } from "node:test";
import { setImmediate } from "node:timers/promises";
import { Lab } from "../../../../../src/commands/lab/lab.ts";
import { ScriptedHost } from "../../../commands/scripted-host.ts";
import { recordVscodeCalls } from "../vscode-calls.ts";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { ClusterPanel } = await import("../../../../../src/hosts/vscode/window/panel.ts");

function nothing(): void {}

/** The panel of a window without a cluster, on a clock that the test moves. */
function windowWith(context: TestContext, { isTrusted = true, opensWithCluster = true }) {
  context.mock.timers.enable({ apis: ["setTimeout"] });
  const calls = recordVscodeCalls(vscode);
  const executed: string[] = [];
  const execute = (id: string) => Promise.resolve(executed.push(id));
  const messages = new vscode.EventEmitter<unknown>();
  const updates: { readonly why?: string }[] = [];
  const viewState = new vscode.EventEmitter<void>();
  const tab = {
    visible: true,
    active: true,
    webview: {
      asWebviewUri: () => "file",
      cspSource: "source",
      onDidReceiveMessage: messages.event,
      postMessage: (update: object) => updates.push(update),
    },
    reveal: context.mock.fn(),
    onDidChangeViewState: viewState.event,
    onDidDispose: nothing,
    dispose: nothing,
  };
  Object.assign(vscode.commands, { executeCommand: execute });
  Object.assign(vscode.env, { language: "en" });
  const createWebviewPanel = context.mock.fn((..._given: readonly unknown[]) => tab);
  Object.assign(vscode.window, { createWebviewPanel });
  Object.assign(vscode.workspace, {
    isTrusted,
    getConfiguration: () => ({ get: () => opensWithCluster }),
  });
  // The stand-in has only what the panel uses.
  const extension = { globalState: { get: nothing }, subscriptions: [] };
  const panel: InstanceType<typeof ClusterPanel> = Reflect.construct(ClusterPanel, [
    extension,
    new Lab(),
    new ScriptedHost(execute),
    { onDidChangeStoredCluster: nothing },
  ]);
  context.after(() => panel.dispose());
  const pass = async (millis = 100) => {
    await setImmediate();
    context.mock.timers.tick(millis);
    await setImmediate();
  };
  const send = (request: object) => {
    messages.fire(request);
    return pass();
  };
  const hide = () => {
    tab.visible = false;
    viewState.fire();
  };
  /** Returns a function that tells whether the start still waits. */
  const startCluster = (signal = new AbortController().signal) => {
    let isWaiting = true;
    void panel.showForCluster(signal).then(() => (isWaiting = false));
    return () => pass().then(() => isWaiting);
  };
  return {
    panel,
    tab,
    createWebviewPanel,
    calls,
    executed,
    updates,
    pass,
    send,
    hide,
    startCluster,
  };
}

test("in Restricted Mode, the page leaves the request for trust to the commands of its buttons", async (context) => {
  const { panel, executed, updates, send } = windowWith(context, { isTrusted: false });
  panel.show();
  await send({ kind: "run", command: "startCluster" });
  await send({ kind: "run", command: "startOwnNodes" });
  assert.deepEqual(new Set(updates.map(({ why }) => why)), new Set(["noCluster"]));
  assert.deepEqual(executed, ["raftLab.startCluster", "raftLab.startOwnNodes"]);
});

test("showing the panel moves the focus only if the panel does not have it", async (context) => {
  const { panel, tab, send } = windowWith(context, {});
  panel.show();
  const isRevealed = async (state: { hasFocus: boolean; active: boolean }) => {
    tab.active = state.active;
    await send({ kind: "focus", hasFocus: state.hasFocus });
    tab.reveal.mock.resetCalls();
    panel.show();
    return tab.reveal.mock.callCount() > 0;
  };
  assert.equal(await isRevealed({ hasFocus: true, active: true }), false);
  assert.equal(await isRevealed({ hasFocus: false, active: true }), true);
  // The page's message may arrive after another tab has covered the panel.
  assert.equal(await isRevealed({ hasFocus: true, active: false }), true);
});

test("a panel that nobody has asked for leaves the keyboard alone, whether it is new or not", (context) => {
  const { panel, tab, createWebviewPanel } = windowWith(context, {});
  panel.showWithoutFocus();
  panel.showWithoutFocus();
  assert.deepEqual(
    createWebviewPanel.mock.calls.map(({ arguments: [, , where] }) => where),
    [{ viewColumn: vscode.ViewColumn.Active, preserveFocus: true }],
  );
  assert.deepEqual(
    tab.reveal.mock.calls.map((call) => call.arguments),
    [[undefined, true]],
  );
});

test("a start waits until the page has loaded, and again after the page was hidden", async (context) => {
  const { send, hide, startCluster } = windowWith(context, {});
  const isWaiting = startCluster();
  assert.equal(await isWaiting(), true);
  await send({ kind: "ready" });
  assert.equal(await isWaiting(), false);
  assert.equal(await startCluster()(), false);
  hide();
  assert.equal(await startCluster()(), true);
});

test("a start stops waiting for the page when it is cancelled, or after ten seconds", async (context) => {
  const { pass, startCluster } = windowWith(context, {});
  const cancelling = new AbortController();
  const [cancelled, other] = [startCluster(cancelling.signal), startCluster()];
  cancelling.abort();
  assert.deepEqual([await cancelled(), await other()], [false, true]);
  await pass(10_000);
  assert.equal(await other(), false);
});

test("a start waits for no panel that the user has switched off", async (context) => {
  const { panel, startCluster } = windowWith(context, { opensWithCluster: false });
  assert.deepEqual([await startCluster()(), panel.isOpen], [false, false]);
});
