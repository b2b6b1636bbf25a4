import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { visibleNamesIn } from "../../../support/visible-names.ts";
import { parseScenario, runScenario } from "../../../../src/sources/scenario/index.ts";
import { problemsIn } from "./texts.ts";

// `npm run scenarios -- NAME` shows the same for one file, with the events of its findings.

const root = join(import.meta.dirname, "../../../..");
const files = visibleNamesIn(join(root, "scenarios"), { recursive: true })
  .filter((name) => name !== "puzzles" && name !== "tour")
  .map((name) => name.replace("\\", "/"))
  .map((name) => ({ name, text: readFileSync(join(root, "scenarios", name), "utf8") }));

test("there are scenarios, and nothing else beside them", () => {
  assert(files.length > 30, `only ${files.length} files`);
  for (const { name } of files)
    assert.match(name, /^(?:puzzles\/|tour\/)?[a-z0-9]+(?:-[a-z0-9]+)*\.raft$/);
});

test("no two scenarios have the same title, or show the same", () => {
  const told = files.map(({ text }) => {
    const parsed = parseScenario(text);
    assert(parsed.kind === "scenario");
    return parsed.scenario;
  });
  assert.equal(new Set(told.map(({ title }) => title)).size, files.length);
  assert.equal(new Set(told.map(({ shows }) => shows)).size, files.length);
});

for (const { name, text } of files) {
  test(`the scenario ${name} passes`, () => {
    const parsed = parseScenario(text);
    assert(parsed.kind === "scenario", problemsIn(text).join("\n"));
    const { failures, findings } = runScenario(parsed.scenario);
    const found = findings.map(({ code, text: what }) => `${code}: ${what}`);
    assert.deepEqual([failures, found], [[], []]);
  });
}

test("the lesson in docs/lessons.md passes", () => {
  const [, example = ""] = readFileSync(join(root, "docs/lessons.md"), "utf8").split("```");
  const parsed = parseScenario(example);
  assert(parsed.kind === "scenario", problemsIn(example).join("\n"));
  const { failures, findings } = runScenario(parsed.scenario);
  assert.deepEqual([failures, findings], [[], []]);
});

test("every word of docs/scenarios.md stands in a scenario", () => {
  const used = new Set(
    files.flatMap(({ text }) =>
      text
        .replace(/#.*/g, "")
        .replace(/"[^"\n]*"/g, "")
        .split(/\s+/),
    ),
  );
  const spans = readFileSync(join(root, "docs/scenarios.md"), "utf8")
    // Takes the part about the language, without the example. read-puzzle.test.ts tests the puzzles' part.
    .replace(/^[\s\S]*?^## The cluster$/m, "")
    .replace(/^## Puzzles$[\s\S]*/m, "")
    .replaceAll("```", "`")
    .matchAll(/`([^`]+)`/g);
  const words = [...spans]
    .flatMap(([, span = ""]) => span.replace(/"[^"]*"/g, "").split(/\s+/))
    // Words in capitals are placeholders, and numbers are examples. Both are left out.
    .filter((word) => /[a-z<>=%]/.test(word) && !/\d/.test(word));
  assert(words.length > 80, `only ${words.length} words`);
  assert.deepEqual(
    [...new Set(words)].filter((word) => !used.has(word)),
    [],
  );
});
