import assert from "node:assert/strict";
import { mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test, type TestContext } from "node:test";
import { checkFolder, checkFoundFiles } from "../../../../../src/hosts/cli/check/check-folder.ts";
import { formatReadSummary } from "../../../../../src/hosts/cli/check/read-summary.ts";
import { labFoldersBelow } from "../../../../../src/hosts/cli/folders.ts";
import { findInFolders } from "../../../../../src/sources/node-files/disk/index.ts";
import { RandomGenerator } from "../../../../../src/sources/simulator/index.ts";
import { fileKindOfName } from "../../../../../src/sources/file-text/index.ts";
import { randomLineChange } from "../../../../logs/change-line.ts";
import { correctFoldersIn } from "../../../../logs/check-change.ts";
import { logNames } from "../../../../logs/log-names.ts";
import { caseCount } from "../../../../support/case-count.ts";
import { TestEditor, uriOf } from "../../../hosts/language-server/test-editor.ts";
import { log } from "../lab.ts";

/** Writes the texts under one name, in which # is the number of the node. */
async function folderOf(t: TestContext, name: string, texts: readonly string[]): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-names-"));
  t.after(() => rm(folder, { recursive: true, force: true, maxRetries: 5 }));
  for (const [at, text] of texts.entries()) {
    const path = join(folder, name.replaceAll("#", `${at + 1}`));
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, text);
  }
  return folder;
}

const [right, forged] = [log("1:1 1:2"), log("1:1 1:9")];

test("renamed and rearranged logs have the same conflicts at the same lines", async (t) => {
  const folders = correctFoldersIn("test/fixtures/own-clusters", "test/fixtures/raftos-sets");
  let conflicts = 0;
  for (let seed = 1; seed <= caseCount(240); seed++) {
    const random = new RandomGenerator(seed);
    const logs = new Map(
      [...(random.pick(folders) ?? [])].filter(([file]) => fileKindOfName(file) === "log"),
    );
    const change = randomLineChange(logs, random);
    // Term 0 is malformed only in the files of raftos.
    if (change !== undefined && !change.text.includes('"term": 0'))
      logs.set(change.file, change.text);
    const conflictsAs = async (name: string) => {
      const { causes, findings } = await checkFolder(await folderOf(t, name, [...logs.values()]));
      return [...causes, ...findings]
        .filter(({ severity }) => severity !== "information")
        .map(({ file, line, code, severity }) => [file[name.indexOf("#")], line, code, severity]);
    };
    const expected = await conflictsAs("127.0.0.1_800#.log");
    assert.deepEqual(await conflictsAs(random.pick(logNames) ?? ""), expected, `seed ${seed}`);
    conflicts += expected.length;
  }
  assert.ok(conflicts > 0);
});

test("logs whose names tell two runs are checked alone, and any others get one note where they differ", async (t) => {
  const alone = Array(2).fill("This log was checked alone");
  for (const [name, expected] of [
    ["run#.log", alone],
    ["node1-try#.log", alone],
    ["server-1-2027-01-0#.log", alone],
    ["202#.log", ["Entry 2 differs from 2021.log"]],
    ["node1-#.log", ["Entry 2 differs from node1-1.log"]],
  ] as const) {
    const { findings } = await checkFolder(await folderOf(t, name, [right, forged]));
    assert.deepEqual(
      findings.map(({ message }) => message.split(". ")[0]),
      expected,
      name,
    );
  }
});

test("a backup is no further node", async (t) => {
  const folder = await folderOf(t, "n#.log", [right, right]);
  for (const name of ["n1 (1).log", "n1.log.bak", "n1-backup.log"])
    await writeFile(join(folder, name), forged);
  assert.deepEqual(
    (await checkFolder(folder)).findings.filter(({ severity }) => severity !== "information"),
    [],
  );
});

test("a recursive check joins the folders of nodes, but not those of runs or students", async (t) => {
  for (const [name, file, expected] of [
    ["node", "raft", 2],
    ["run", "raft", 0],
    ["student", "node1", 0],
  ] as const) {
    const folder = await folderOf(t, `${name}#/${file}.log`, [right, forged]);
    let count = 0;
    for await (const found of findInFolders(folder, [`${name}1`, `${name}2`], () => assert.fail()))
      count += checkFoundFiles(found).findings.length;
    assert.equal(count, expected, name);
    assert.equal((await checkFolder(folder)).files, expected, name);
  }
});

test("another stored form gets our form as advice, and neither teach nor --recursive", async (t) => {
  for (const text of [
    '{"votedFor": 1, "history": {"1": {"term": 2, "command": "x"}}}\n',
    "\0\0\0\u0001term\n",
  ]) {
    const folder = await folderOf(t, "node#/raft.log", [text, text]);
    assert.deepEqual(await labFoldersBelow(folder), []);
    assert.match(
      formatReadSummary(await checkFolder(join(folder, "node1"))),
      /^Not read: raft\.log\. Stored entries .*\n$/,
    );
  }
});

for (const name of ["node#.log", "n#.log", "data/node#/raft.log"]) {
  test(`the editor compares ${name} with its closed neighbours`, async (t) => {
    const editor = await TestEditor.open(t);
    const uri = uriOf(join(await folderOf(t, name, [right, right, right]), name.replace("#", "2")));
    await editor.show(uri, right);
    await editor.change(uri, { text: forged });
    await editor.hasCodes(uri, "log-matching");
  });
}
