import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import {
  defaultTask,
  exampleTask,
  readTask,
} from "../../../../../src/features/teaching/marking/index.ts";
import { requirementIds } from "../../../../../src/features/teaching/marking/task.ts";
import { puzzleIds } from "../../../../../src/features/teaching/puzzles/index.ts";
import { questionKinds } from "../../../../../src/features/teaching/questions/index.ts";

function problemsIn(text: string): readonly string[] {
  const read = readTask(text);
  return read.kind === "task"
    ? []
    : read.problems.map(({ line, text: said }) => `${line}: ${said}`);
}

test("the example is the default task", () => {
  assert.deepEqual(readTask(exampleTask), { kind: "task", task: defaultTask });
  // VS Code warns of a comma at the end of a list or an object.
  assert.doesNotMatch(exampleTask, /,(?:\s|\/\/.*\n)*[}\]]/);
});

test("the schema knows what a task may say", async () => {
  const path = join(import.meta.dirname, "../../../../../media/schemas/task.json");
  const { properties } = JSON.parse(await readFile(path, "utf8")).then;
  assert.deepEqual(Object.keys(properties), [
    "$schema",
    "nodes",
    "entries",
    "points",
    "handout",
    "questions",
    "practice",
  ]);
  const { puzzles, questions } = properties.practice.properties;
  assert.deepEqual(Object.keys(puzzles.properties), puzzleIds);
  assert.deepEqual(Object.keys(questions.properties), questionKinds);
  assert.deepEqual(Object.keys(properties.points.properties), requirementIds);
});

test("what a task leaves out has its default, and a requirement without points is not asked for", () => {
  const read = readTask('{ "entries": 5, "points": { "rules": 0, "leader": 3 } } // short');
  assert(read.kind === "task");
  assert.equal(read.task.nodes, 3);
  assert.equal(read.task.entries, 5);
  assert.deepEqual(read.task.requirements, [
    { id: "leader", points: 3 },
    { id: "rules", points: 0 },
  ]);
});

test("a mistake is told with its line and with what is allowed", () => {
  const known = '"leader", "crash", "majority", "partition", "entries", "agree", "rules"';
  assert.deepEqual(
    problemsIn(
      '{\n  "nodes": 0,\n  "entrys": 3,\n  "points": {\n    "leader": 1.5,\n    "luck": 1\n  },\n  "handout": "x"\n}',
    ),
    [
      '2: "nodes" must be a whole number from 1 to 100.',
      '3: "entrys" is not known here. Use one of nodes, entries, points, handout, questions, practice.',
      '5: The points for "leader" must be a whole number from 0 to 1000.',
      `6: "luck" is not a requirement. The requirements are ${known}.`,
      '8: "handout" must be a list of paths, such as ["handout", "sample/node1.log"].',
    ],
  );
  assert.deepEqual(problemsIn('{ "points": {} }'), [`1: "points" is empty. It may have ${known}.`]);
  assert.match(problemsIn('{\n  "nodes": 3\n  "entries": 1\n}')[0] ?? "", /^3: .*missing comma/);
  for (const text of ["", "[]", "3", "nonsense"]) assert.equal(problemsIn(text).length, 1, text);
});

test("a task may ask for a partition, and may hold the teacher's questions", () => {
  const read = readTask(
    '{ "points": { "partition": 4 }, "questions": [" Why? ", "When?", "Why?"] }',
  );
  assert(read.kind === "task");
  assert.deepEqual(read.task.requirements, [{ id: "partition", points: 4 }]);
  assert.deepEqual(read.task.questions, ["Why?", "When?"]);
  for (const questions of ['"Why?"', "[1]", '[" "]']) {
    assert.match(problemsIn(`{ "questions": ${questions} }`).join(), /must be a list of texts/);
  }
  const long = JSON.stringify({ questions: ["?".repeat(2001)] });
  assert.deepEqual(problemsIn(long), ["1: A task may have 50 questions of 2000 characters each."]);
});

test("a task that is nested very deep is refused in a sentence", () => {
  for (const level of ["[", '{"a":', "[},"]) {
    const problems = problemsIn(`{\n"handout": ${level.repeat(50_000)}`);
    assert.match(problems.join(), /^2: Lists and objects are nested more than 100 deep/, level);
  }
  // The parser skips these brackets, so they nest nothing.
  const skipped = problemsIn(`{\n"handout": ${'{]"a":'.repeat(50_000)}`);
  assert.match(skipped.join(), /^2: This is not valid JSON/);
  // Brackets in a text or a comment nest nothing.
  const brackets = "[".repeat(200);
  assert.deepEqual(problemsIn(`{ "questions": ["${brackets}"] } // ${brackets}`), []);
});

function requirementsIn(text: string): string {
  const read = readTask(text);
  assert(read.kind === "task", JSON.stringify(read));
  return read.task.requirements.map(({ id, points }) => `${id} ${points}`).join(", ");
}

test("practice adds its points to those of a cluster, or stands alone", () => {
  const practice = '"practice": { "puzzles": { "./a.raft": 2 }, "questions": { "safe": 3 } }';
  assert.equal(requirementsIn(`{ ${practice} }`), "practice 5");
  assert.equal(requirementsIn(`{ "points": {}, "nodes": 3, ${practice} }`), "practice 5");
  assert.equal(requirementsIn(`{ ${practice}, "points": { "rules": 1 } }`), "rules 1, practice 5");
  assert.match(requirementsIn(`{ ${practice}, "nodes": 5 }`), /^leader 2, .*, practice 5$/);
  const uncommented = exampleTask.replace(/^ {2}\/\/ (?=[ "}])/gm, "");
  assert.match(requirementsIn(uncommented), /rules 2, practice 10$/);
});

test("a teacher's puzzle is the same with and without ./ before it", () => {
  assert.equal(
    requirementsIn('{ "practice": { "puzzles": { "week6/a.raft": 2 } } }'),
    "practice 2",
  );
  assert.deepEqual(problemsIn('{ "practice": { "puzzles": { "./a.raft": 1, "a.raft": 1 } } }'), [
    '1: "a.raft" is named twice.',
  ]);
});

test("a mistake in the practice is told with its line, and an unknown id with the known ones", () => {
  const [puzzle, ...others] = problemsIn(`{ "practice": {
    "puzzles": { "two-leader": 1, "./../a.raft": 1,
      "./a.raft": 1, ".//a.raft": 1, "figure-8": 0.5 },
    "questions": { "votes": 1, "safe": 0 },
    "lessons": {} } }`);
  assert.match(puzzle ?? "", /^2: "two-leader" is not a puzzle\. The puzzles are .*"two-leaders"/);
  assert.deepEqual(others, [
    '2: "./../a.raft" must be a .raft file in the folder of the task, or below it.',
    '3: ".//a.raft" is named twice.',
    '3: The points for "figure-8" must be a whole number from 0 to 1000.',
    '4: "votes" is not a kind of question. The kinds are "election", "reply", "repair", "together", "safe", "lost".',
    '4: The right answers for "safe" must be a whole number from 1 to 20.',
    '5: "lessons" is not known here. Use one of puzzles, questions.',
  ]);
  for (const part of [
    "{}",
    "3",
    "[]",
    '["safe"]',
    '{ "puzzles": {} }',
    '{ "puzzles": ["figure-8"] }',
  ]) {
    assert.equal(problemsIn(`{ "practice": ${part} }`).length, 1, part);
  }
});
