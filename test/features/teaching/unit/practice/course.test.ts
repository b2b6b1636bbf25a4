import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { lessons } from "../../../../../src/commands/scenarios/scenario-groups.ts";
import {
  courseChapters,
  courseExercises,
  lessonFor,
} from "../../../../../src/features/teaching/practice/course.ts";
import { lessonTitle } from "../../../../../src/features/teaching/practice/lessons.ts";
import { builtInLevel, puzzleIds } from "../../../../../src/features/teaching/puzzles/index.ts";
import { questionKinds } from "../../../../../src/features/teaching/questions/index.ts";

const items = courseChapters.flatMap((chapter) => chapter.items);
const idsOf = (kind: string) => items.filter((item) => item.kind === kind).map(({ id }) => id);

test("the course has the tour, every lesson, every puzzle and every kind of question, each once", () => {
  const all = ["tour", ...lessons, "figure-8", "figure-8-committed"];
  assert.deepEqual(idsOf("lesson").toSorted(), all.toSorted());
  assert.deepEqual(idsOf("questions").toSorted(), questionKinds.toSorted());
  // The page numbers the puzzles by this order.
  assert.deepEqual(idsOf("puzzle"), puzzleIds);
});

test("an id names one exercise, because the command Practise takes both kinds", () => {
  assert.equal(new Set(courseExercises.map(({ id }) => id)).size, courseExercises.length);
});

test("the first exercise is a puzzle of three moves", () => {
  assert.equal(courseExercises[0]?.id, puzzleIds[0]);
  assert.equal(builtInLevel(puzzleIds[0]).puzzle.solution.length, 3);
});

test("each exercise comes after the lesson that explains it", () => {
  for (const [at, item] of items.entries()) {
    if (item.kind === "lesson") continue;
    const before = items.slice(0, at).filter(({ kind }) => kind === "lesson");
    assert(
      before.some(({ id }) => id === lessonFor(item)),
      item.id,
    );
  }
});

test("the title of a lesson is that of its file, up to a colon", () => {
  for (const item of items) {
    if (item.kind !== "lesson" || item.id === "tour") continue;
    const file = join(import.meta.dirname, "../../../../../scenarios", `${item.id}.raft`);
    const [, title] = /^title +([^:\r\n]+)/m.exec(readFileSync(file, "utf8")) ?? [];
    assert.equal(lessonTitle(item.id), title);
  }
});
