import assert from "node:assert/strict";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { runCommandLine } from "../../../../src/entries/cli/command-line.ts";
import { encodings } from "../../../support/encodings.ts";

const log = [1, 2, 0]
  .flatMap((node, at) => [
    `<${node}|${at + 1}> zumba`,
    `<${node}|${at + 1}> tarok`,
    ...Array<string>(5).fill(`<${node}|${at + 1}> pim`),
  ])
  .join("\n");

async function folderWithLog(t: TestContext): Promise<{ folder: string; file: string }> {
  const folder = await mkdtemp(join(tmpdir(), "raft-lab-teach-"));
  t.after(() => rm(folder, { recursive: true }));
  await mkdir(join(folder, "logs"));
  await writeFile(join(folder, "logs", "run.log"), log);
  return { folder, file: join(folder, "raft-lines.json") };
}

/** With `answers`, somebody sits at the terminal, and stops after the last of them. */
async function raftLab(args: readonly string[], answers?: string[]) {
  let text = "";
  const add = (more: string) => void (text += more);
  const ask = answers && { ask: () => Promise.resolve(answers.shift() ?? null) };
  const code = await runCommandLine(args, {
    out: add,
    err: add,
    version: () => Promise.resolve(""),
    ...ask,
  });
  return { code, text };
}

test("teach shows each guess with its result, and after Enter the leaders are read", async (t) => {
  const { folder } = await folderWithLog(t);
  const { code, text } = await raftLab(["teach", folder], ["what?", "", ""]);
  assert.equal(code, 0);
  assert.match(
    text,
    /run\.log:2: <1\|1> tarok\n {2}seems to mean: node 1 becomes leader in term 1/,
  );
  assert.match(
    text,
    /3 such lines\.\n +It appears once per term[^]*?\n {2}with this: +3 leaderships in 1 run/,
  );
  assert.match(text, /Added 2 lines/);
  assert.match((await raftLab(["leaders", folder])).text, /node 2 leads +term 2/);
});

test("after a no, teach offers the next line that may be the win", async (t) => {
  const { folder, file } = await folderWithLog(t);
  await raftLab(["teach", folder], ["n", "y", "n", "n"]);
  const text = await readFile(file, "utf8");
  assert.match(text, /zumba", "says": "leads"/);
  assert.doesNotMatch(text, /tarok/);
});

test("teach writes nothing if nobody can answer, or if the user stops", async (t) => {
  const { folder } = await folderWithLog(t);
  assert.match((await raftLab(["teach", folder])).text, /tarok[^]*Nothing was written.*--yes/);
  assert.match((await raftLab(["teach", folder], [""])).text, /Stopped\. Nothing was written/);
  assert.deepEqual(await readdir(folder), ["logs"]);
});

test("teach keeps what the file holds, and adds nothing the second time", async (t) => {
  const { folder, file } = await folderWithLog(t);
  const mine = '{ // mine\n "lines": [{ "line": "x {node}", "says": "follows" }';
  await writeFile(file, `${mine}] }`);
  await raftLab(["teach", folder, "--yes"]);
  const text = await readFile(file, "utf8");
  assert(text.startsWith(mine) && text.includes("tarok"), text);
  assert.match((await raftLab(["teach", folder, "--yes"])).text, /3 leaderships[^]*nothing to add/);
  assert.equal(await readFile(file, "utf8"), text);
});

test("--out names another file, and a file that is no list of lines is left alone", async (t) => {
  const { folder } = await folderWithLog(t);
  const [other, own] = [join(folder, "mine.jsonc"), join(folder, "logs", "run.log")];
  assert.match(
    (await raftLab(["teach", folder, "-y", "--out", other])).text,
    /only if it is called/,
  );
  assert.match(await readFile(other, "utf8"), /tarok/);
  const refused = await raftLab(["teach", folder, "-y", "--out", own]);
  assert.match(refused.text, /run\.log:1: This is not valid JSON/);
  assert.deepEqual([refused.code, await readFile(own, "utf8")], [2, log]);
});

test("teach exits with 2 for a wrong command, and with 3 if it finds no leader", async (t) => {
  const { folder } = await folderWithLog(t);
  const wrong = [
    [],
    ["-"],
    [folder, "--what"],
    [join(folder, "none")],
    [folder, "-y", "--out", join(folder, "a", "b")],
  ];
  for (const args of wrong) assert.equal((await raftLab(["teach", ...args])).code, 2, args.join());
  await writeFile(join(folder, "logs", "run.log"), "hello\nworld\n");
  const { code, text } = await raftLab(["teach", folder, "--yes"]);
  assert.deepEqual([code, await readdir(folder)], [3, ["logs"]]);
  assert.match(text, /prints nothing when a node wins/);
});

test("teach keeps the encoding and the line ends of the file, or leaves it as it is", async (t) => {
  const { folder, file } = await folderWithLog(t);
  const before =
    '// “Zoë”\n{ "lines": [{ "line": "{node} x {term}", "says": "stands" } // a, b\n] }\n';
  await writeFile(file, before);
  assert.equal((await raftLab(["teach", folder, "--yes"])).code, 0);
  const after = await readFile(file, "utf8");
  assert.match(after, /"stands" \}, \/\/ a, b\n[^]*"leads"/);
  for (const [encoding, bytesOf] of Object.entries(encodings)) {
    await writeFile(file, bytesOf(before));
    const { code } = await raftLab(["teach", folder, "--yes"]);
    const expected = encoding === "Windows-1252" ? [2, bytesOf(before)] : [0, bytesOf(after)];
    assert.deepEqual([code, await readFile(file)], expected, encoding);
  }
});
