import assert from "node:assert/strict";
import { readFile, symlink } from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { defaultTask } from "../../../../../src/features/teaching/marking/index.ts";
import { findTask, markClass } from "../../../../../src/features/teaching/marking/node/index.ts";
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

async function marked(t: TestContext, files: Contents) {
  return markClass(await folderWith(t, files), defaultTask);
}

async function rows(t: TestContext, files: Contents): Promise<readonly string[]> {
  const result = await marked(t, files);
  assert.deepEqual(result.notes, []);
  return rowsOf(result);
}

test("Moodle's folders for the plugins of one person are one row", async (t) => {
  const { submissions } = await marked(t, {
    ...prefixed("Anna Example_101_assignsubmission_file_/", fullMarks),
    "Anna Example_101_assignsubmission_comments_/comments.html": "Sorry, late.",
    "Anna Example_101_assignsubmission_onlinetext_/onlinetext.html": "See the files.",
  });
  assert.deepEqual(
    submissions.map(({ folder, points, remarks }) => [folder, points, remarks]),
    [["Anna Example_101_assignsubmission_file_", 10, []]],
  );
  assert.equal(submissions[0]?.requirements[0]?.place?.file, "task2_node1.txt");
});

test("Moodle without folders has a row for each person, also for namesakes and groups", async (t) => {
  const found = await rows(t, {
    ...prefixed("Anna Example_101_assignsubmission_file_", fullMarks),
    "Anna Example_101_assignsubmission_onlinetext_onlinetext.html": "See the files.",
    "Anna Example_102_assignsubmission_file_lab.zip": zip,
    ". Sample_103_assignsubmission_file_lab.zip": zip,
    "Default group_assignsubmission_file_report.pdf": "%PDF",
  });
  assert.deepEqual(found, [
    ". Sample: 10",
    "Anna Example: 10",
    "Anna Example: 10",
    "Default group: by hand",
  ]);
});

test("the uploads of one person in Canvas are one row, whatever their order", async (t) => {
  const loose = Object.entries(fullMarks).map(([name, text], at) => {
    // Canvas adds a counter to a name that the student has used before.
    return [`samplebo_LATE_12_${900 + at}_${name.replace(/\.\w+$/, "-1$&")}`, text] as const;
  });
  const found = await rows(t, {
    "exampleann_11_800_pictures.zip": zipWith({ "a.png": "" }),
    "exampleann_11_801_lab.zip": zip,
    "exampleann_11_802_report.pdf": "%PDF",
    ...Object.fromEntries(loose),
    "anon_Ab1Cd_9300_lab.zip": zip,
    "anon_Ab1Cd_9301_report.pdf": "%PDF",
    "LATE_anon_12345_9302_lab.zip": zip,
    "team_a_13_text.html": "Our cluster did not start.",
  });
  assert.deepEqual(found, [
    "anon_Ab1Cd: 10",
    "exampleann: 10",
    "anon_12345: 10",
    "samplebo: 10",
    "team_a: by hand",
  ]);
});

test("the answers of one person to a quiz in Canvas are one row", async (t) => {
  const found = await rows(t, {
    "example_ann11_question_456_800_lab.zip": zip,
    "example_ann11_question_457_801_report.pdf": "%PDF",
  });
  assert.deepEqual(found, ["example_ann11: 10"]);
});

test("two people with the same numbers in Brightspace have a row each", async (t) => {
  const named = (person: string) => `17-400 - ${person} - Nov 30, 2026 905 AM - lab.zip`;
  const found = await rows(t, { [named("Ann Example")]: zip, [named("Bo Sample")]: zip });
  assert.deepEqual(found, ["Ann Example: 10", "Bo Sample: 10"]);
});

test("names that only look like those of Canvas do not merge people", async (t) => {
  for (const names of [
    ["raft_2026_01_anna", "raft_2026_01_ben"],
    ["lab_4_1_anna", "lab_4_2_ben", "lab_4_3_cem"],
  ]) {
    const found = await rows(t, Object.fromEntries(names.map((name) => [`${name}.zip`, zip])));
    assert.deepEqual(
      found,
      names.map((name) => `${name}: 10`),
    );
  }
});

test("such names do not merge people who hand in reports, PDFs or folders either", async (t) => {
  const report = await reportWith(fullMarks);
  for (const names of [
    ["raft_2026_01_anna", "raft_2026_01_ben"],
    ["lab_4_1_anna", "lab_4_2_ben", "lab_4_3_cem"],
  ]) {
    const each = (ending: string, content: string) =>
      rows(t, Object.fromEntries(names.map((name) => [name + ending, content])));
    const expected = (end: string) => names.map((name) => name + end);
    assert.deepEqual(await each(".html", report), expected(": 10"));
    assert.deepEqual(await each(".pdf", "%PDF"), expected(": by hand"));
    const folders = names.flatMap((name) => Object.entries(prefixed(`${name}.b/`, fullMarks)));
    assert.deepEqual(await rows(t, Object.fromEntries(folders)), expected(".b: 10"));
  }
});

test("one student who spells such a name differently does not merge the others", async (t) => {
  const names = ["lab_4_1_anna", "lab_4_2_ben", "lab_4_3_cem", "Lab_4_5_eva"];
  const found = await rows(t, Object.fromEntries(names.map((name) => [`${name}.zip`, zip])));
  assert.equal(found.length, names.length);
});

test("of several attempts in Blackboard or Brightspace, the latest is checked", async (t) => {
  const earlier = { ...fullMarks, "127.0.0.1_8001.log": '{"term": 1, "command": {"x": 1000}}\n' };
  const found = await rows(t, {
    "Lab 4_aexample_attempt_2026-11-24-09-00-00.txt": "Name: Anna Example",
    "Lab 4_aexample_attempt_2026-11-24-09-00-00_lab.zip": zipWith(earlier),
    "Lab 4_aexample_attempt_2026-11-25-12-20-31.txt": "Name: Anna Example",
    "Lab 4_aexample_attempt_2026-11-25-12-20-31_lab.zip": zip,
    ...prefixed("17-400 - Bo Sample - Nov 30, 2026 905 AM/", earlier),
    ...prefixed("17-400 - Bo Sample - Dec 1, 2026 1159 PM - ", fullMarks),
  });
  assert.deepEqual(found, ["Bo Sample: 10", "aexample: 10"]);
});

test("files at the top and as many in a subfolder may be two students'", async (t) => {
  const first = { ...fullMarks, "127.0.0.1_8001.log": "" };
  const files = { ...prefixed("anna/", first), ...prefixed("anna/final/", fullMarks) };
  assert.deepEqual(await rows(t, files), ["anna: by hand"]);
});

test("an earlier attempt of loose files is not chosen for being larger", async (t) => {
  const earlier = { ...fullMarks, "127.0.0.1_8001.log": '{"term": 1, "command": {"x": 1000}}\n' };
  const found = await rows(t, {
    ...prefixed("Lab 4_aexample_attempt_2026-11-24-09-00-00_", earlier),
    ...prefixed("Lab 4_aexample_attempt_2026-11-25-12-20-31_", fullMarks),
  });
  assert.deepEqual(found, ["aexample: 10"]);
});

test("a larger cluster from before Start Over counts only if it earns more", async (t) => {
  const ports = Array.from({ length: 9 }, (_, at) => 8000 + at);
  const larger = Object.fromEntries(
    ports.flatMap((port) => [
      [`127.0.0.1_${port}.log`, ""],
      [`127.0.0.1_${port}.storage`, '{"term": 0, "voted_for": null}'],
    ]),
  );
  const earlier = "raft-lab/earlier/2026-11-24 09-00-00/";
  const found = await rows(t, {
    ...prefixed(`anna/${earlier}`, larger),
    ...prefixed("anna/raft-lab/", fullMarks),
    ...prefixed(`ben/${earlier}`, fullMarks),
    "ben/raft-lab/127.0.0.1_8000.log": "",
  });
  assert.deepEqual(found, ["anna: 10", "ben: 10"]);
});

test("without a course site, files with the same name before the ending are one person's", async (t) => {
  const found = await rows(t, { "anna.zip": zip, "anna.pdf": "%PDF", "ben.docx": "PK" });
  assert.deepEqual(found, ["anna: 10", "ben: by hand"]);
});

test("a linked folder has a row that says why it was not read", async (t) => {
  const folder = await folderWith(t, prefixed("anna/", fullMarks));
  await symlink(join(folder, "anna"), join(folder, "ben"), "junction");
  assert.deepEqual(rowsOf(await markClass(folder, defaultTask)), [
    "anna: 10",
    "ben: ben is a link, and Raft Lab does not follow links. Put a copy in its place.",
  ]);
});

test("every entry that is in no row is named, except those of the system and of marking", async (t) => {
  const strays = ["a.txt", "b.txt", "index.html", "node1.log", "task.pdf", ".cem"];
  const others = [".DS_Store", "lab.jsonc", "exampleann_11_801_lab.zip"];
  const files = Object.fromEntries([...strays, ...others].map((name) => [name, zip]));
  const result = await marked(t, files);
  assert.deepEqual(rowsOf(result), ["exampleann: 10"]);
  assert.deepEqual(result.notes, [
    `Not part of any submission: ${strays.join(", ")}. Put the files of each person into a folder.`,
  ]);
});

test("a loose text with pasted logs gets a row to mark by hand, and a note gets none", async (t) => {
  const cases = join(import.meta.dirname, "../../../../fixtures/log-cases");
  const pasted = await readFile(
    join(cases, "pasted-files-get-few-points/class/one/everything.txt"),
  );
  const { submissions, notes } = await marked(t, { "ben.txt": pasted, "notes.txt": "Due today." });
  assert.deepEqual(
    submissions.map(({ folder, byHand }) => [folder, byHand]),
    [["ben.txt", true]],
  );
  assert.deepEqual(notes, ["Not part of any submission: notes.txt."]);
});

test("a student's upload does not become the task of the class", async (t) => {
  const folder = await folderWith(t, { "exampleann_11_801_easy.raftlab.jsonc": "{}" });
  assert.equal(await findTask(folder), undefined);
});

const terminalOf = (files: Contents) =>
  Object.entries(files)
    .map(([name, text]) => `me@vm:~/lab$ cat ${name}\n${String(text)}`)
    .join("");
const nodeFiles = Object.fromEntries(
  Object.entries(fullMarks).filter(([name]) => name.endsWith(".log")),
);

test("a paste under any name is marked by hand, with the points and remarks of its files", async (t) => {
  const names = ["terminal.txt", "session.log", "typescript"];
  const { submissions } = await marked(t, {
    ...prefixed("ann/", nodeFiles),
    ...Object.fromEntries(names.map((name, at) => [`paste${at}/${name}`, terminalOf(nodeFiles)])),
  });
  const [files, ...pastes] = submissions;
  assert.ok(files !== undefined && files.points > 0 && files.points < files.most);
  const lost = files.requirements.filter(({ verdict }) => verdict !== "met");
  assert.deepEqual(
    pastes.map(({ byHand, problem, remarks }) => ({ byHand, problem, remarks })),
    names.map((name) => ({
      byHand: true,
      problem: `To be marked by hand: the logs were pasted into ${name}. As files, the same lines would earn ${files.points} of 10 points.`,
      remarks: lost.map(({ reason }) => reason),
    })),
  );
});

test("a field beside the commands costs no points, and a paste may hold the missing evidence", async (t) => {
  const withValues = (values: string) =>
    Array.from(
      values,
      (value, at) => `${JSON.stringify({ index: at + 1, term: 1, command: { x: at }, value })}\n`,
    ).join("");
  const logsWith = (values: string) => ({
    "a.raft.log": withValues("1111"),
    "b.raft.log": withValues(values),
  });
  const { submissions } = await marked(t, {
    ...prefixed("ann/", logsWith("1111")),
    ...prefixed("ben/", logsWith("1121")),
    ...prefixed("cem/", { ...logsWith("1111"), "session.log": terminalOf(nodeFiles) }),
  });
  const [ann, ...others] = submissions.map(({ points, byHand }) => ({ points, byHand }));
  assert.ok(ann !== undefined && ann.points > 0);
  assert.deepEqual(others[0], ann);
  assert.equal(others[1]?.byHand, true);
});

test("logs that were saved with their prompts, or printed by one command, are marked by hand", async (t) => {
  const saved = Object.entries(nodeFiles).map(([name, text]) => [
    `ann/${name}.txt`,
    terminalOf({ [name]: text }),
  ]);
  const joined = `$ cat n{1,2,3}.log\n${Object.values(nodeFiles).join("")}`;
  const { submissions } = await marked(t, {
    ...Object.fromEntries(saved),
    "ben/session.log": joined,
  });
  assert.deepEqual(
    submissions.map(({ byHand }) => byHand),
    [true, true],
  );
});

test("a space in the prompt's path changes no remark", async (t) => {
  const pasteIn = (folder: string) => terminalOf(fullMarks).replaceAll("~/lab$", `~/${folder}$`);
  const { submissions } = await marked(t, {
    "ann/t.txt": pasteIn("Lab4"),
    "ben/t.txt": pasteIn("Lab 4"),
  });
  const [plain, spaced] = submissions.map(({ problem, remarks }) => ({ problem, remarks }));
  assert.deepEqual(spaced, plain);
});

test("two copies of a run of raftos are flagged", async (t) => {
  const run = await readFile("test/released/7f486c4/1-traces/script-end.rafttrace");
  const result = await marked(t, { "ann/run.rafttrace": run, "ben/run.rafttrace": run });
  assert.match(JSON.stringify(result), /saved runs begin in the same millisecond/);
});
