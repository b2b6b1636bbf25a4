import assert from "node:assert/strict";
import { test } from "node:test";
import { findRootCauses, LabFolder } from "../../../../../src/sources/node-files/index.ts";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import { markSubmission } from "../../../../../src/features/teaching/marking/node/index.ts";
import { folderWith } from "../../support/class-fixtures.ts";

/** A log for each value, from port 8000 on. Its only entry sets that value. */
function logsOf(host: string, ...values: readonly number[]): Record<string, string> {
  return Object.fromEntries(
    values.map((value, at) => [
      `${host}_${8000 + at}.log`,
      `{"term": 1, "command": {"x": ${value}}}\n`,
    ]),
  );
}

function labOf(files: Record<string, string>): LabFolder {
  const lab = new LabFolder();
  for (const [name, text] of Object.entries(files)) lab.set(name, text);
  return lab;
}

function causesOf(files: Record<string, string>): readonly string[] {
  return findRootCauses(labOf(files)).map(({ at, rule }) => `${at.file} ${rule}`);
}

const twoRuns = { ...logsOf("127.0.0.1", 1, 1), ...logsOf("localhost", 2, 2) };

test("two runs on the same ports get one note, and are not compared", () => {
  const lab = labOf(twoRuns);
  assert.deepEqual(causesOf(twoRuns), ["localhost_8000.log several-clusters"]);
  assert.equal([...lab.allProblems().values()].flat().length, 1);
  assert.equal(
    lab.sameEntry("localhost_8001.log", { line: 0, character: 0 })?.file,
    "localhost_8000.log",
  );
});

test("a changed line is still found in each of two runs", () => {
  assert.deepEqual(causesOf({ ...logsOf("127.0.0.1", 1, 7, 1), ...logsOf("localhost", 2, 2, 7) }), [
    "127.0.0.1_8001.log log-matching",
    "localhost_8002.log log-matching",
    "localhost_8000.log several-clusters",
  ]);
});

test("nodes on different ports or computers are one run", () => {
  const { "localhost_8000.log": text = "" } = logsOf("localhost", 7);
  for (const file of ["localhost_8002.log", "10.0.0.2_8000.log"])
    assert.deepEqual(causesOf({ ...logsOf("127.0.0.1", 1, 1), [file]: text }), [
      `${file} log-matching`,
    ]);
});

test("the marks name two runs, and count the nodes of the larger one", async (t) => {
  const folder = await folderWith(t, { ...logsOf("127.0.0.1", 1), ...logsOf("localhost", 2, 2) });
  const { remarks, requirements } = await markSubmission(folder, defaultTask);
  assert.match(remarks.join(), /^This folder has two runs: .* use the files named localhost\./);
  assert.equal(requirements[2]?.reason, "The logs of only 2 of 3 nodes are here.");
});

test("an entry whose copies differ keeps its points, but is not called committed", async (t) => {
  const folder = await folderWith(t, logsOf("localhost", 1, 1, 2));
  const entries = (await markSubmission(folder, defaultTask)).requirements[2];
  assert.deepEqual(
    [entries?.points, entries?.reason],
    [2, "1 submitted entry is on every node, but the copies differ."],
  );
});

const wins = (node: number) =>
  ["candidate", "leader"]
    .map((role) => `10:00:0${node}.000 node ${node} becomes ${role} in term 1\n`)
    .join("");
const { "localhost_8000.log": other = "" } = logsOf("localhost", 9);

for (const [title, id, files] of [
  ["a log beside the nodes' logs", "agree", { ...logsOf("localhost", 1, 1, 1), "mine.log": other }],
  ["folders of any name", "rules", { "oak/out.log": wins(1), "elm/out.log": wins(2) }],
  ["numbered folders", "rules", { "data1/out.log": wins(1), "data2/out.log": wins(2) }],
] as const) {
  test(`a conflict with ${title} is marked by hand if it could cost points, and costs none`, async (t) => {
    const folder = await folderWith(t, files);
    const taskWith = (points: number) => ({
      ...defaultTask,
      requirements: [{ id, points }],
    });
    const marked = await markSubmission(folder, taskWith(2));
    assert.match(
      marked.problem ?? "",
      /^To be marked by hand: .*, line \d+: .* earns 2 of 2 points/,
    );
    assert.equal((await markSubmission(folder, taskWith(0))).byHand, false);
  });
}

test("a log that agrees with the nodes' logs leaves the mark a number", async (t) => {
  const files = logsOf("localhost", 9, 9, 9);
  const task = { ...defaultTask, requirements: [{ id: "agree", points: 2 }] } as const;
  const marked = await markSubmission(await folderWith(t, { ...files, "mine.log": other }), task);
  assert.deepEqual([marked.byHand, marked.points], [false, 2]);
});
