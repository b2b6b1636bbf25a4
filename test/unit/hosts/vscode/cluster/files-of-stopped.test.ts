import assert from "node:assert/strict";
import { test } from "node:test";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { registerCommands } = await import("../../../../../src/hosts/vscode/commands.ts");

test("the files of a cluster that was stopped are opened by the same commands", async () => {
  const registered = new Map<string, (raw: unknown) => unknown>();
  Object.assign(vscode.commands, {
    registerCommand: (id: string, command: (raw: unknown) => unknown) =>
      void registered.set(id, command),
  });
  const open = (raw: unknown, of: unknown) => ({ raw, isOfLatest: of === latest });
  const latest = {
    bundle: { clusterCommands: { openNodeAccount: open, openReplicatedLog: open } },
  };
  const lab = { state: { kind: "idle" }, running: undefined, latest };
  // The stand-ins have only what these commands use.
  Reflect.apply(registerCommands, undefined, [{ lab, panel: { isVisible: false } }]);
  for (const id of ["raftLab.openNodeAccount", "raftLab.openReplicatedLog"]) {
    const answer = await registered.get(id)?.("node2");
    assert.deepEqual(answer, { raw: "node2", isOfLatest: true }, id);
  }
});

test("if the panel shows another run, its buttons open no file of a cluster that ran earlier", async () => {
  const registered = new Map<string, (raw: unknown) => unknown>();
  Object.assign(vscode.commands, {
    registerCommand: (id: string, command: (raw: unknown) => unknown) =>
      void registered.set(id, command),
  });
  Object.assign(vscode.window, { showWarningMessage: () => Promise.resolve() });
  const lab = { state: { kind: "idle" }, running: undefined, latest: undefined };
  Reflect.apply(registerCommands, undefined, [{ lab, panel: { isVisible: true } }]);
  const answer = await registered.get("raftLab.openNodeAccount")?.({ selected: true });
  assert.deepEqual(answer, { refused: "No cluster is running. Start one first." });
});
