import assert from "node:assert/strict";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { runCommandLine } from "../../../../../src/entries/cli/command-line.ts";
import { findPageDataInHtml } from "../../../../../src/sources/saved/packed/page-data.ts";
import { unpackTask } from "../../../../../src/features/teaching/practice/index.ts";
import { isWonBy, readLevel } from "../../../../../src/features/teaching/puzzles/index.ts";
import { folderWith } from "../../support/class-fixtures.ts";
import { customMoves, customPuzzle, practiceTask } from "../../support/practice-class.ts";

const plain = { "raft-lab.html": "<body></body>" };

async function run(folder: string, ...args: readonly string[]) {
  let [out, err] = ["", ""];
  const code = await runCommandLine([...args, "--task", join(folder, "lab.jsonc")], {
    out: (text) => (out += text),
    err: (text) => (err += text),
    version: () => Promise.reject(new Error("not asked for")),
    programFolder: folder,
  });
  return { code, out, err };
}

const page = (folder: string) => run(folder, "page", "--out", join(folder, "lab.html"));

async function packedIn(folder: string) {
  const files = await findPageDataInHtml(
    await readFile(join(folder, "lab.html"), "utf8"),
  )?.course?.();
  assert(files !== undefined);
  return files;
}

test("the page has the lab, the puzzles and the questions, and neither solutions nor comments nor the handout", async (t) => {
  const withStory = `# secret\nstory Seat #4 is free.\n${customPuzzle.replace("nodes 3", "nodes 3 # secret")}`;
  const folder = await folderWith(t, {
    ...plain,
    "lab.jsonc": `// secret\n${practiceTask({ leader: 2 })["lab.jsonc"]?.replace("{", '{ "questions": ["Why?"], "handout": ["secret"],')}`,
    "puzzles/own.raft": `${withStory}solution # secret\n${customMoves.join("\n")}\n`.replaceAll(
      "\n",
      "\r\n",
    ),
  });
  const { code, out } = await page(folder);
  assert.equal(code, 0);
  assert.match(out, /^\S+ is written/);
  const files = await packedIn(folder);
  assert.doesNotMatch(JSON.stringify([...files]), /secret|solution|deliver n1/);
  assert.deepEqual(JSON.parse(unpackTask(files)?.lab ?? ""), {
    nodes: 3,
    entries: 1,
    points: { leader: 2 },
    questions: ["Why?"],
  });
  const text = `story Seat #4 is free.\n${customPuzzle.trim()}`;
  assert.deepEqual(unpackTask(files)?.task, {
    puzzles: [
      { id: "two-leaders", points: 2 },
      { id: "./puzzles/own.raft", points: 3, text },
    ],
    questions: [{ kind: "election", count: 3 }],
  });
  const read = readLevel(text);
  assert(read.kind === "level" && (await isWonBy(read.level, customMoves)));
  for (const name of ["task.json", "./puzzles/own.raft"])
    assert.equal(unpackTask(new Map([...files, [name, "{"]])), undefined);
});

test("exercises have a lab beside them only if the task has written questions", async (t) => {
  const questionsIn = async (questions: readonly string[]) => {
    const task = { practice: { questions: { election: 3 } }, questions };
    const folder = await folderWith(t, { ...plain, "lab.jsonc": JSON.stringify(task) });
    assert.equal((await page(folder)).code, 0);
    return JSON.parse(unpackTask(await packedIn(folder))?.lab ?? "{}").questions;
  };
  assert.deepEqual([await questionsIn([]), await questionsIn(["Why?"])], [undefined, ["Why?"]]);
});

test("a task keeps its id if only a comment changes, and gets another one with another puzzle", async (t) => {
  const ids: (string | undefined)[] = [];
  for (const text of [
    customPuzzle,
    `# new\n${customPuzzle}`,
    customPuzzle.replace("nodes 3", "nodes 5"),
  ]) {
    const folder = await folderWith(t, { ...plain, ...practiceTask(), "puzzles/own.raft": text });
    await page(folder);
    ids.push(unpackTask(await packedIn(folder))?.id);
  }
  assert.deepEqual(
    ids.map((id) => id === ids[0]),
    [true, true, false],
  );
});

test("a bad task gets the messages of mark, and no page is written", async (t) => {
  for (const bad of [
    { "lab.jsonc": '{ "practice": { "puzzles": { "three-leaders": 1 } } }' },
    { "lab.jsonc": '{ "practice": ' },
    { ...practiceTask(), "puzzles/own.raft": `${customPuzzle}dance\n` },
    { "lab.jsonc": practiceTask()["lab.jsonc"] ?? "" },
    {},
  ]) {
    const folder = await folderWith(t, { ...plain, ...bad });
    const [ours, marks] = [await page(folder), await run(folder, "mark", folder)];
    assert.deepEqual(ours, {
      code: 2,
      out: "",
      err: marks.err.replace("mark --help", "page --help"),
    });
    assert(!(await readdir(folder)).includes("lab.html"));
  }
});

test("a task without exercises gets a page, unless it asks for more than nine nodes", async (t) => {
  const nine = await folderWith(t, { ...plain, "lab.jsonc": '{ "nodes": 9 }' });
  assert.equal((await page(nine)).code, 0);
  assert.equal(unpackTask(await packedIn(nine))?.task, null);
  const ten = await page(await folderWith(t, { ...plain, "lab.jsonc": '{ "nodes": 10 }' }));
  assert.equal(ten.code, 2);
  assert.match(ten.err, /asks for 10 nodes, but a cluster in the page has at most 9/);
});
