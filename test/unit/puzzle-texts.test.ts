import assert from "node:assert/strict";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { puzzleIds } from "../../src/teaching/puzzles/puzzle-ids.ts";

// The bundles hold a copy of scenarios/puzzles. UPDATE=1 writes this copy again.

const root = join(import.meta.dirname, "../..");
const folder = join(root, "scenarios/puzzles");
const copy = join(root, "src/teaching/puzzles/puzzle-texts.ts");

test("scenarios/puzzles has one file for each puzzle, and no other", () => {
  assert.deepEqual(readdirSync(folder).toSorted(), puzzleIds.map((id) => `${id}.raft`).toSorted());
});

test("the bundles hold the puzzles as scenarios/puzzles has them", () => {
  const texts = puzzleIds.map((id) => {
    const text = readFileSync(join(folder, `${id}.raft`), "utf8");
    assert.doesNotMatch(text, /[`\\$]/, `${id} cannot stand in a template literal`);
    return `  "${id}": \`${text}\`,\n`;
  });
  const head =
    "// A copy of scenarios/puzzles. Do not edit it: `UPDATE=1 npm run check` writes it.";
  const wanted = `${head}\n\nexport const puzzleTexts = {\n${texts.join("")}};\n`;
  if (process.env["UPDATE"] === "1") writeFileSync(copy, wanted);
  assert.equal(readFileSync(copy, "utf8"), wanted, "UPDATE=1 npm run check writes it again");
});
