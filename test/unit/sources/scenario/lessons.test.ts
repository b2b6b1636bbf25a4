import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { rules } from "../../../../src/raft/index.ts";
import {
  parseScenario,
  runScenario,
  type Scenario,
} from "../../../../src/sources/scenario/index.ts";

const root = join(import.meta.dirname, "../../../..");

for (const { id, keeps, says } of rules) {
  test(`the lesson without ${id} shows what the rule keeps, and only without it`, () => {
    const lesson = readLesson(id);
    assert.deepEqual(lesson.ignoring, [id]);
    if (keeps !== "progress") assert(lesson.breaks.includes(keeps), `it does not break ${keeps}`);
    // scenario-files.test.ts tests that the lesson passes as it is.
    const { failures } = runScenario({ ...lesson, ignoring: [] });
    assert.notDeepEqual(failures, [], "it passes with the rule, too");
  });

  test(`in the lesson without ${id} no node dies, and each finding blames the rule`, () => {
    const { expected } = runScenario(readLesson(id), ({ kind }) => assert.notEqual(kind, "failed"));
    assert.equal(expected.length > 0, keeps !== "progress");
    for (const { text, details } of expected) assert(details?.includes(says.slice(0, -1)), text);
  });
}

function readLesson(rule: string): Scenario {
  const text = readFileSync(join(root, `scenarios/without-${rule}.raft`), "utf8");
  const parsed = parseScenario(text);
  assert(parsed.kind === "scenario");
  return parsed.scenario;
}
