import assert from "node:assert/strict";
import { test } from "node:test";
import {
  defaultTask,
  hasAllPoints,
} from "../../../../../../src/features/teaching/marking/index.ts";
import { markSubmission } from "../../../../../../src/features/teaching/marking/node/index.ts";
import { matchesMarksFilter } from "../../../../../../src/features/teaching/pages/marks/filter.ts";
import { folderWith, fullMarks } from "../../../support/class-fixtures.ts";

test("the page and the marking agree on who is below full marks, also with 0 points", async (t) => {
  const folder = await folderWith(t, fullMarks);
  for (const [leader, partition, isBelow] of [
    [2, 0, false],
    [2, 1, true],
    [0, 0, true],
  ] as const) {
    const requirements = [
      { id: "leader", points: leader },
      { id: "partition", points: partition },
    ] as const;
    const row = await markSubmission(folder, { ...defaultTask, requirements });
    assert.deepEqual([matchesMarksFilter(row, "failed"), !hasAllPoints(row)], [isBelow, isBelow]);
  }
});
