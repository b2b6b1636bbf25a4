import assert from "node:assert/strict";
import { test } from "node:test";
import {
  builtInLevel,
  isWonBy,
  readLevel,
} from "../../../../../src/features/teaching/puzzles/index.ts";
import { puzzleText, unreachableWinCondition } from "../../../../unit/sources/scenario/puzzles.ts";
import { text } from "../../../../unit/sources/scenario/texts.ts";
import { solutionOf } from "./attempts.ts";

function linesOfProblems(lines: string) {
  const read = readLevel(puzzleText(lines));
  return read.kind === "problems" ? read.problems.map(({ line }) => line) : read.kind;
}

test("a scenario without a goal is no level", () => {
  assert.deepEqual(readLevel(text("heal")), { kind: "noGoal" });
});

test("a wrong line and a scene that fails are problems with their lines", () => {
  assert.deepEqual(linesOfProblems(`allow fly; ${unreachableWinCondition}`), [4]);
  assert.deepEqual(
    linesOfProblems(`allow wake; deliver n1 to n2; ${unreachableWinCondition}`),
    [5],
  );
  assert.equal(linesOfProblems(`allow wake; ${unreachableWinCondition}`), "level");
});

test("edited moves win only if each of them is possible and the last one wins", async () => {
  const level = builtInLevel("second-vote");
  const solution = solutionOf(level);
  assert(await isWonBy(level, solution));
  for (const edited of [
    solution.slice(1),
    solution.toReversed(),
    ["nonsense", ...solution],
    ["elect n3 by n2"],
    [solution.join("\n")],
  ]) {
    assert(!(await isWonBy(level, edited)), edited.join("; "));
  }
});
