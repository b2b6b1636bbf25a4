import assert from "node:assert/strict";
import { test } from "node:test";
import { checkOf, passing } from "../lab-check/checks.ts";
import { standInForVscode } from "../../../../unit/hosts/vscode/vscode-stand-in.ts";

standInForVscode();
const { lensesIn } = await import("../../../../../src/features/go-lab/vscode/lenses.ts");
const { createDisplayedResult } =
  await import("../../../../../src/features/go-lab/vscode/check/checked-lab.ts");

const folder = "file:///lab/raft";
const failing = { folder, test: "TestB", seed: "7-k3f9-B" };
const seeds = { of: (_folder: string, name: string) => (name === "TestB" ? failing : undefined) };
const text = `// The tests of this
// package measure time.
package raft

func TestA(t *testing.T) {}

func TestB(t *testing.T) {}
`;

function commandsAbove(line: number) {
  const lenses = lensesIn(text, folder, seeds).filter((lens) => lens.line === line);
  return lenses.map(({ command }) => command);
}

test("a test has three commands, and two more while it has a failing seed", () => {
  const titles = (line: number) => commandsAbove(line).map(({ title }) => title);
  assert.deepEqual(titles(4), ["Run and Record", "Find a Failure", "More…"]);
  assert.deepEqual(titles(6), [
    "Run and Record",
    "Find a Failure",
    "Run This Seed Again",
    "Debug",
    "More…",
  ]);
  assert.deepEqual(commandsAbove(6)[2]?.arguments, [failing]);
  assert.deepEqual(commandsAbove(6)[3]?.arguments, [failing]);
});

test("the check of the lab stands above the package's name, in a file that has tests", () => {
  assert.deepEqual(
    commandsAbove(2).map((each) => [each.command, each.arguments]),
    [["raftLab.checkLab", [{ folder }]]],
  );
  assert.deepEqual(lensesIn("package raft\n", folder, seeds), []);
});

test("the result stands beside it, and says if it is old", () => {
  const result = createDisplayedResult(checkOf(["TestA3A"], passing("TestA3A", 1)));
  const beside = (isOld: boolean) => lensesIn(text, folder, seeds, { result, isOld })[1]?.command;
  assert.equal(beside(false)?.title, "3A passes. No bug was found.");
  assert.equal(beside(true)?.title, "Before your edit: 3A passes. No bug was found.");
  assert.deepEqual(beside(true)?.arguments, [{ folder, isShown: true }]);
});
