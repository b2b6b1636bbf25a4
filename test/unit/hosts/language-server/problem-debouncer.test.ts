import assert from "node:assert/strict";
import { test } from "node:test";
import { ProblemDebouncer } from "../../../../src/hosts/language-server/problem-debouncer.ts";
import { LabFolder } from "../../../../src/sources/files/index.ts";
import { log } from "./test-editor.ts";

/** The number of shown problems after each reading of a log. */
function shownAfter(
  maxDelayMillis: number,
  ...readings: readonly (readonly [text: string, state: "stable" | "changing"])[]
): readonly number[] {
  const debouncer = new ProblemDebouncer(maxDelayMillis);
  return readings.map(([text, state]) => {
    const folder = new LabFolder();
    folder.set("127.0.0.1_8000.log", log(text));
    const { shown } = debouncer.filter(folder.allProblems(), state === "stable");
    return [...shown.values()].flat().length;
  });
}

test("a new problem waits until the files are stable", () => {
  const readings = [
    ["2: 1:", "changing"],
    ["2: 1:", "changing"],
    ["2: 1:", "stable"],
  ] as const;
  assert.deepEqual(shownAfter(60_000, ...readings), [0, 0, 1]);
});

test("a shown problem stays while the files change, and goes at once when it is fixed", () => {
  const readings = [
    ["2: 1:", "stable"],
    ["3: 1:", "changing"],
    ["1: 1:", "changing"],
  ] as const;
  assert.deepEqual(shownAfter(60_000, ...readings), [1, 1, 0]);
});

test("a problem that lasts is shown although the files never rest", (t) => {
  let now = 0;
  t.mock.method(performance, "now", () => (now += 60));
  const reading = ["2: 1:", "changing"] as const;
  const readings = Array.from({ length: 7 }, () => reading);
  assert.deepEqual(shownAfter(330, ...readings), [0, 0, 0, 0, 0, 0, 1]);
});

test("a stall between two readings does not confirm a problem", (t) => {
  let now = 0;
  t.mock.method(performance, "now", () => (now += 60_000));
  const reading = ["2: 1:", "changing"] as const;
  assert.deepEqual(shownAfter(100, reading, reading), [0, 0]);
});
