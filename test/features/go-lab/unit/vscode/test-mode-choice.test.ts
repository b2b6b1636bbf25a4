import assert from "node:assert/strict";
import { test } from "node:test";
import { recordVscodeCalls } from "../../../../unit/hosts/vscode/vscode-calls.ts";
import { standInForVscode } from "../../../../unit/hosts/vscode/vscode-stand-in.ts";

standInForVscode();
const vscode = await import("vscode");
const { parseSeedArgument } =
  await import("../../../../../src/features/go-lab/vscode/search-choice.ts");
const { parseSearchMode, parseTestMode } =
  await import("../../../../../src/features/go-lab/vscode/test-mode-choice.ts");

test("More… offers the modes that have no command above the test", async () => {
  const calls = recordVscodeCalls(vscode);
  calls.press(1);
  assert.deepEqual(await parseTestMode({ way: "ask" }), parseSearchMode({ isRace: true }));
  assert.deepEqual(calls.shown[0]?.choices, [
    "Run and Record with -race",
    "Find a Failure with -race",
    "Repeat Until It Fails",
    "Repeat Until It Fails with -race",
    "Debug",
  ]);
});

function limitsOf(raw: unknown) {
  recordVscodeCalls(vscode);
  const mode = parseSearchMode(raw);
  return "refused" in mode ? "refused" : [mode.search?.seeds, mode.search?.millis];
}

test("a search takes five minutes at most, unless its arguments name other limits", () => {
  assert.deepEqual(limitsOf(undefined), [Infinity, 300_000]);
  assert.deepEqual(limitsOf({ seeds: 200 }), [200, Infinity]);
  assert.deepEqual(limitsOf({ minutes: 60 }), [Infinity, 3_600_000]);
  for (const seeds of [0, 1.5, "200", null]) assert.equal(limitsOf({ seeds }), "refused");
});

test("a seed is named by its text or by a plain number", () => {
  recordVscodeCalls(vscode);
  const plain = { number: 34, faults: "own", isRace: false, identity: null, test: null };
  assert.deepEqual(parseSeedArgument({ seed: 34 }), plain);
  const whole = { ...plain, isRace: true, identity: "k3f9", test: "TestB" };
  assert.deepEqual(parseSeedArgument({ seed: "34r-k3f9-B" }), whole);
  for (const seed of [-1, 0.5, "seven", ["7"]]) assert("refused" in parseSeedArgument({ seed }));
});
