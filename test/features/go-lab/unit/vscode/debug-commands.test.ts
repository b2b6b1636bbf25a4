import assert from "node:assert/strict";
import { test } from "node:test";
import type { RunOrigin } from "../../../../../src/trace/index.ts";
import { virtualRun } from "../../../../support/virtual-run.ts";
import { historyOf } from "../../../../unit/run/history/runs.ts";
import { recordVscodeCalls } from "../../../../unit/hosts/vscode/vscode-calls.ts";
import { standInForVscode } from "../../../../unit/hosts/vscode/vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { DebugCommands } =
  await import("../../../../../src/features/go-lab/vscode/debug-commands.ts");

const history = historyOf(virtualRun());
const ofSeed: RunOrigin = { kind: "recording", test: "TestB", seed: "7-k3f9-B" };

/** What the user is told, with the buttons. The stand-ins have only what the commands use. */
async function refusalOf(raw: unknown, about?: RunOrigin, origin?: object): Promise<string> {
  const calls = recordVscodeCalls(vscode);
  const panel = about ? { run: { history, description: { about } }, session: { seq: 9 } } : {};
  const problems = { byId() {}, byMessage() {} };
  const commands: InstanceType<typeof DebugCommands> = Reflect.construct(DebugCommands, [
    { panel },
    { originOf: () => origin },
    problems,
  ]);
  const result = await commands.atMoment(raw);
  assert(result !== undefined && "refused" in result);
  return calls.shown.map(({ text, choices }) => [text, ...choices].join(" | ")).join("\n");
}

test("a run in real time leads to the search, and a saved run to its seed", async () => {
  const real = await refusalOf({ seq: 9 }, { kind: "recording", test: "TestB" });
  assert.match(real, /^Only a Go test in virtual time .* \| Find a Failure$/);
  assert.match(await refusalOf({ seq: 9 }, ofSeed), /^A saved run .* \| Run This Seed Again$/);
});

test("no other run is debugged in place of one that is gone", async () => {
  assert.match(await refusalOf(undefined), /no run to debug/);
  for (const raw of [{ problem: 3 }, { test: { id: "B" }, message: { message: "old" } }]) {
    assert.match(await refusalOf(raw, ofSeed), /no longer kept/);
  }
});

test("nothing is debugged in a workspace that is not trusted", async () => {
  assert.match(await refusalOf({ seq: 9 }, ofSeed, { lab: {} }), /\| Manage Workspace Trust$/);
});
