import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { hasAllPoints, readTask } from "../../../../../src/features/teaching/marking/index.ts";
import { markClass } from "../../../../../src/features/teaching/marking/node/index.ts";
import { classOf30, taskText, writeClass } from "../../support/class-of-30.ts";

const folder = await mkdtemp(join(tmpdir(), "raft-lab-class-"));
after(() => rm(folder, { recursive: true, force: true }));
const students = await classOf30();
await writeClass(folder, students);
const read = readTask(taskText);
assert(read.kind === "task");
const marked = await markClass(folder, read.task);

test("a class of 30 is marked: right ones have full marks, and each mistake is named", () => {
  assert.equal(students.length, 30);
  assert.equal(marked.submissions.length, students.length);
  for (const { folder: name, name: person, wrong } of students) {
    const submission = marked.submissions.find((each) => each.folder === name);
    assert(submission !== undefined, `${name} is missing`);
    assert.equal(submission.name, person);
    if (wrong instanceof RegExp) {
      assert.match(submission.problem ?? "", wrong, name);
      assert.equal(submission.points, 0);
      continue;
    }
    const missed = submission.requirements.filter(({ verdict }) => verdict !== "met");
    assert.equal(submission.problem, null, name);
    assert.deepEqual(
      missed.map(({ id }) => id),
      wrong,
      name,
    );
    assert.equal(hasAllPoints(submission), wrong.length === 0);
    assert.equal(submission.points === submission.most, wrong.length === 0);
    for (const { reason } of submission.requirements) assert.match(reason, /^[^\n]{10,300}\.$/);
  }
});

test("two who handed in the same run are named together, and nobody else", () => {
  assert.deepEqual(
    marked.likenesses.map(({ folders }) => folders.map((each) => each.replace(/_.*/, ""))),
    [["Anna Berg", "Will Xu"]],
  );
});

test("a failed requirement names the file and the line that show it", () => {
  const { requirements = [] } = marked.submissions.find(({ name }) => name === "Tom Udo") ?? {};
  const agree = requirements.find(({ id }) => id === "agree");
  assert.deepEqual(agree?.place, { file: "127.0.0.1_8001.log", line: 3 });
  assert.match(
    agree?.reason ?? "",
    /^127\.0\.0\.1_8001\.log: node2: Entry 3 is \{.*\} here, but \{.*\} on node1 and node3\.$/,
  );
});

test("what lies outside any submission, and a hand-out that is not there, are told", async (t) => {
  const other = await mkdtemp(join(tmpdir(), "raft-lab-loose-"));
  t.after(() => rm(other, { recursive: true, force: true }));
  const files = [
    "doejane_12_345_127.0.0.1_8000.log",
    "roe_13_1_lab.zip",
    "roe_13_2_report.pdf",
    "a.csv",
  ];
  for (const name of files) await writeFile(join(other, name), "");
  await mkdir(join(other, "sample"));
  const task = { ...read.task, handout: ["sample", "none"] };
  const { submissions, notes } = await markClass(other, task);
  assert.deepEqual(
    submissions.map(({ name }) => name),
    ["doejane", "roe"],
  );
  assert.deepEqual(notes, [
    `The task names a hand-out that cannot be read: ${join(other, "none")}.`,
    "Not part of any submission: a.csv.",
  ]);
});
