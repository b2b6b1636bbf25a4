import assert from "node:assert/strict";
import { test } from "node:test";
import { findScoreRegression } from "../../../../../src/features/teaching/report/score-regression.ts";

/** Reads a report such as `crash:2✓ entries:1`: the points of each step, and a tick if it is done. */
function score(report: string) {
  const steps = [...report.matchAll(/(\w+):(\d)(✓)?/g)].map(([, title = "", points, tick]) => {
    return { title, points: Number(points), maxPoints: 2, isDone: tick !== undefined };
  });
  return Promise.resolve(steps);
}

for (const [name, old, next, lost] of [
  ["an equal report loses nothing", "a:2✓ b:1", "a:2✓ b:1", undefined],
  ["a better report loses nothing", "a:2✓ b:1", "a:2✓ b:2✓", undefined],
  ["a draft has nothing to lose", "", "a:0", undefined],
  ["a part of a step's points is a loss", "a:2✓ b:1", "a:2✓ b:0", ["b"]],
  ["a step without points is a loss", "a:2✓ b:0✓", "a:2✓ b:0", ["b"]],
  ["a gain does not make up for a loss", "a:1 b:0", "a:0 b:2✓", ["a"]],
  ["a report that cannot be marked loses all that was earned", "a:2✓ b:0", "", ["a"]],
] as const) {
  test(name, async () =>
    assert.deepEqual((await findScoreRegression(old, next, score))?.steps, lost),
  );
}
