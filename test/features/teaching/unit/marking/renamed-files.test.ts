import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { gzipSync } from "node:zlib";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import { isGenericName } from "../../../../../src/features/teaching/marking/group-submissions.ts";
import { markClass } from "../../../../../src/features/teaching/marking/node/index.ts";
import { unassignedPracticeNote } from "../../../../../src/features/teaching/marking/mark-one-submission.ts";
import { createTar } from "../../../../support/create-tar.ts";
import {
  folderWith,
  fullMarks,
  prefixed,
  reportWith,
  rowsOf,
  zipWith,
  type Contents,
} from "../../support/class-fixtures.ts";

const zip = zipWith(fullMarks);
const entry = '{"term": 1, "command": {"x": 1}}\n';

async function marked(t: TestContext, files: Contents) {
  return markClass(await folderWith(t, files), defaultTask);
}

async function markedOne(t: TestContext, files: Contents) {
  return (await marked(t, prefixed("a/", files))).submissions[0] ?? assert.fail();
}

/** The files of `fullMarks` under other names, in which `#` is the number of the node. */
function renamed(log: string, output: string): Contents {
  return Object.fromEntries(
    Object.entries(fullMarks).map(([name, text]) => {
      const pattern = name.endsWith(".log") ? log : output;
      return [pattern.replace("#", name.charAt(name.lastIndexOf(".") - 1)), text];
    }),
  );
}

for (const [log, output] of [
  ["my_127.0.0.1_800#.log", "my_task2_node#.txt"],
  ["127_0_0_1_800#.log", "terminal#.txt"],
  ["node#.log", "task2_node#.txt"],
  ["Node #/log.txt", "Node #/output.txt"],
  ["logs/127.0.0.1_800#.log", "output/task2_node#.txt"],
] as const) {
  test(`${log} and ${output} earn their points, and each reason leads to a submitted file`, async (t) => {
    const files = renamed(log, output);
    const { points, requirements, remarks } = await markedOne(t, files);
    assert.equal(points, 10);
    assert(requirements.every(({ place }) => place === null || place.file in files));
    assert.match(remarks.join(), /seem to be renamed or moved/);
  });
}

test("a forged entry costs a renamed log as much as any other", async (t) => {
  const forged = entry.replace('"x": 1', '"x": 2');
  const { points } = await markedOne(t, { ...fullMarks, "127.0.0.1_8002.log": forged });
  const files = { ...renamed("node#.log", "task2_node#.txt"), "node2.log": forged };
  assert(points < 10);
  assert.equal((await markedOne(t, files)).points, points);
});

test("the logs of two runs are not put together into one cluster", async (t) => {
  const paths = [
    "one/127.0.0.1_8001",
    "one/127.0.0.1_8002",
    "two/127.0.0.1_8002",
    "two/127.0.0.1_8003",
  ];
  const { remarks } = await markedOne(
    t,
    Object.fromEntries(paths.map((path) => [`${path}.log`, entry])),
  );
  assert.match(remarks.join(), /only 2 of 3 nodes/);
});

test("a zip and a report are recognised by their content, but a Word file stays closed", async (t) => {
  const files = {
    "a/lab.zip.txt": zip,
    b: zip,
    "c.zip": await reportWith(fullMarks),
    "d.docx": zip,
  };
  assert.deepEqual(rowsOf(await marked(t, files)), ["a: 10", "b: 10", "c: 10", "d: by hand"]);
});

test("a saved run and practice answers are recognised by their content", async (t) => {
  const run = readFileSync(
    join(import.meta.dirname, "../../../../fixtures/runs/version-2.rafttrace"),
  );
  const answers = '{"version": 1, "name": "c", "puzzles": {}, "questions": {}}';
  const { submissions } = await marked(t, { "a.rafttrace": run, "b.txt": run, c: answers });
  const [original, asText, practice] = submissions;
  assert.match(asText?.problem ?? "", /rest on a lesson/);
  assert.equal(asText?.problem, original?.problem);
  assert.deepEqual(practice?.remarks, [unassignedPracticeNote]);
});

test("a tar is read, and a damaged one is named", async (t) => {
  const tar = createTar(Object.entries(fullMarks).map(([name, content]) => ({ name, content })));
  const packed = gzipSync(tar);
  const files = {
    "a.tar": tar,
    "b.tar.gz": packed,
    "c.tgz": packed.subarray(0, 99),
    "d.tar": entry,
  };
  const result = await marked(t, files);
  assert.deepEqual(rowsOf(result), ["a: 10", "b: 10", "c: by hand", "d: by hand"]);
  assert.deepEqual(
    result.submissions.flatMap(({ problem }) => problem ?? []),
    ["c.tgz is damaged, incomplete, or not a tar.", "d.tar is damaged, incomplete, or not a tar."],
  );
});

test("loose files that differ only in what they are called are one person's", async (t) => {
  const files = {
    "a_b_report.pdf": "%PDF",
    "a_b_logs.zip": zip,
    "a b screenshot 2.png": "",
    "a_c.zip": zip,
  };
  assert.deepEqual(rowsOf(await marked(t, files)), ["a b: 10", "a_c: 10"]);
});

test("loose files that may be those of two people keep their rows", async (t) => {
  for (const names of [
    ["a_logs.zip", "a_lab.zip"],
    ["lab4_report.pdf", "lab4.zip"],
    ["a1_report.pdf", "a2.zip"],
  ]) {
    const { submissions } = await marked(t, Object.fromEntries(names.map((name) => [name, ""])));
    assert.equal(submissions.length, 2, names.join());
  }
});

test("the teacher is sent to written answers, and to a document that may show what the files lack", async (t) => {
  assert((await markedOne(t, { "answers.txt": "Its timer ran out first." })).byHand);
  const { problem } = await markedOne(t, { "127.0.0.1_8001.log": entry, "a.pdf": "%PDF" });
  assert.equal(
    problem,
    "To be marked by hand: Raft Lab cannot read a.pdf. The rest earns 4 of 10 points.",
  );
});

test("a document beside full marks is only named, unless it may be another student's", async (t) => {
  const oak = prefixed("oak/", { ...fullMarks, "a.pdf": "%PDF" });
  const elm = prefixed("elm/", { ...prefixed("logs/", fullMarks), "a.pdf": "%PDF" });
  const both = await marked(t, { ...oak, ...elm });
  assert.deepEqual(rowsOf(both), ["elm: 10", "oak: 10"]);
  assert.deepEqual(both.submissions[1]?.remarks.at(-1), "Raft Lab cannot read a.pdf.");
  assert.equal(
    (await marked(t, elm)).submissions[0]?.problem,
    "To be marked by hand: a.pdf may be the work of other students. If so, mark the folder that contains them. The rest earns 10 of 10 points.",
  );
});

test("an intact report speaks for the folders below it, and for its PDF", async (t) => {
  const report = { "lab-report.html": await reportWith(fullMarks) };
  const workspace = { ...report, ...prefixed("raft-lab/", fullMarks), "pictures/a.pdf": "%PDF" };
  const rows = rowsOf(await marked(t, { ...prefixed("oak/", workspace), "elm/a.txt": "" }));
  assert.equal(rows.at(-1), "oak: 10");
  assert.equal((await markedOne(t, { ...report, "lab-report.pdf": "%PDF" })).points, 10);
  assert((await markedOne(t, { ...report, "elm.pdf": "%PDF" })).byHand);
});

test("a name with the date that Save Run proposes is no student's", () => {
  const names = ["raft-run-2026-12-19-1830.rafttrace", "raft-run-20261219.rafttrace"];
  assert.deepEqual(names.map(isGenericName), [true, false]);
});

test("a tar with a sparse file is marked by hand", async (t) => {
  const files = Object.entries(fullMarks).map(([name, content]) => ({ name, content }));
  const sparse = { name: "PaxHeader", type: "x", content: "29 GNU.sparse.name=node1.log\n" };
  const { byHand, problem } = await markedOne(t, { "lab.tar": createTar([sparse, ...files]) });
  assert(byHand);
  assert.match(problem ?? "", /sparse file/);
});

test("the practice of a class that lies one folder down is marked by hand", async (t) => {
  const answersOf = (name: string) => ({
    [`all/${name}.json`]: JSON.stringify({ version: 1, name, puzzles: {}, questions: {} }),
  });
  const task = {
    ...defaultTask,
    requirements: [{ id: "practice", points: 1 }],
    practice: { puzzles: [], questions: [{ kind: "election", count: 1 }] },
  } as const;
  const folder = await folderWith(t, { ...answersOf("oak"), ...answersOf("elm") });
  assert.deepEqual(rowsOf(await markClass(folder, task)), ["all: by hand"]);
});
