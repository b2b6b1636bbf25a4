import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { test } from "node:test";
import { visibleNamesIn } from "../support/visible-names.ts";
import { puzzleIds } from "../../src/features/teaching/puzzles/puzzle-ids.ts";

// The bundles hold copies of scenarios/puzzles and scenarios/tour. UPDATE=1 writes these copies again.

const root = join(import.meta.dirname, "../..");

function idsIn(folder: string): readonly string[] {
  return visibleNamesIn(join(root, folder)).map((name) => basename(name, ".raft"));
}

function assertCopy(folder: string, ids: readonly string[], copy: string, name: string): void {
  const texts = ids.map((id) => {
    const text = readFileSync(join(root, folder, `${id}.raft`), "utf8");
    assert.doesNotMatch(text, /[`\\$]/, `${id} cannot stand in a template literal`);
    return `  "${id}": \`${text}\`,\n`;
  });
  const head = `// A copy of ${folder}. Do not edit it: \`UPDATE=1 npm run check\` writes it.`;
  const wanted = `${head}\n\nexport const ${name} = {\n${texts.join("")}};\n`;
  if (process.env["UPDATE"] === "1") writeFileSync(join(root, copy), wanted);
  const found = readFileSync(join(root, copy), "utf8");
  assert.equal(found, wanted, "UPDATE=1 npm run check writes it again");
}

test("scenarios/puzzles has one file for each puzzle, and no other", () => {
  assert.deepEqual(idsIn("scenarios/puzzles").toSorted(), puzzleIds.toSorted());
});

test("the bundles hold the puzzles as scenarios/puzzles has them", () => {
  assertCopy(
    "scenarios/puzzles",
    puzzleIds,
    "src/features/teaching/puzzles/puzzle-texts.ts",
    "puzzleTexts",
  );
});

test("the bundles hold the tour as scenarios/tour has it, in the order of the names", () => {
  const ids = idsIn("scenarios/tour").toSorted();
  assertCopy("scenarios/tour", ids, "src/features/teaching/tour/tour-texts.ts", "tourTexts");
});
