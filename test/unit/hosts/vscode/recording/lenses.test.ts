import assert from "node:assert/strict";
import { test } from "node:test";
import { standInForVscode } from "../vscode-stand-in.ts";

standInForVscode();
const { lensesIn } = await import("../../../../../src/hosts/vscode/recording/lenses.ts");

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

test("the search in all tests stands above the package's name, in a file that has tests", () => {
  assert.deepEqual(
    commandsAbove(2).map((each) => [each.command, each.arguments]),
    [["raftLab.findFailure", [{ folder }]]],
  );
  assert.deepEqual(lensesIn("package raft\n", folder, seeds), []);
});
