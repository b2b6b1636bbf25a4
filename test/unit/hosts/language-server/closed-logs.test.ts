import assert from "node:assert/strict";
import {
  appendFile,
  mkdir,
  readdir,
  readFile,
  rename,
  rm,
  truncate,
  writeFile,
} from "node:fs/promises";
import { join } from "node:path";
import { test, type TestContext } from "node:test";
import { setTimeout } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import { gzipSync } from "node:zlib";
import type { Location } from "vscode-languageserver";
import { visibleNamesIn } from "../../../support/visible-names.ts";
import { checkFolder, type PrintedFinding } from "../../../../src/hosts/cli/check/check-folder.ts";
import type { CheckFolderResponse } from "../../../../src/sources/node-files/index.ts";
import { longTest } from "../../../support/long-test.ts";
import { folderFor } from "../../sources/live/folders.ts";
import type { LabTiming } from "../../../../src/hosts/language-server/lab-timing.ts";
import { TestEditor, testTiming, until, uriOf, waitUntilQuiet } from "./test-editor.ts";

// An open log of another program is compared with the other logs of its folder, which are not open.

const languageId = "raft-output";

const leads = (node: number, term = 1) =>
  `[${node}] starts election, term ${term}\n[${node}] becomes leader, term ${term}\n`;

type Files = Readonly<Record<string, string>>;

class Folder {
  readonly editor: TestEditor;
  readonly path: string;

  private constructor(editor: TestEditor, path: string) {
    this.editor = editor;
    this.path = path;
  }

  /** A folder with these files. None of them is open. */
  static async with(t: TestContext, files: Files, timing?: LabTiming): Promise<Folder> {
    const folder = new Folder(await TestEditor.open(t, timing), await folderFor(t));
    for (const [name, text] of Object.entries(files)) await folder.write(name, text);
    return folder;
  }

  async open(name: string): Promise<void> {
    await this.editor.show(this.uri(name), await readFile(this.pathOf(name), "utf8"), languageId);
  }

  async hide(name: string): Promise<void> {
    await this.editor.hide(this.uri(name));
  }

  async write(name: string, text: string): Promise<void> {
    await writeFile(this.pathOf(name), text);
  }

  pathOf(name: string): string {
    return join(this.path, name);
  }

  uri(name: string): string {
    return uriOf(this.pathOf(name));
  }

  async changed(...names: readonly string[]): Promise<void> {
    await this.editor.changedOnDisk(...names.map((name) => this.uri(name)));
  }

  hasCodes(name: string, ...codes: readonly string[]): Promise<void> {
    return this.editor.hasCodes(this.uri(name), ...codes);
  }
}

test("two leaders are underlined in the open log, with a link to the other log", async (t) => {
  const folder = await Folder.with(t, { "n1.log": leads(1), "n2.log": leads(2), "n3.log": "" });
  await folder.open("n1.log");
  await folder.hasCodes("n1.log", "election-safety");
  const [found] = folder.editor.diagnostics(folder.uri("n1.log"));
  assert.equal(found?.range.start.line, 1);
  assert.match(
    JSON.stringify(found.message),
    /^"Line 2 of n2\.log: node 2 and node 1 both lead in term 1\./,
  );
  const [link] = found.relatedInformation ?? [];
  assert.equal(link?.location.uri, folder.uri("n2.log"));
  assert.equal(link.location.range.start.line, 1);
  // The finding stands once in the list of problems.
  await folder.hasCodes("n2.log");
});

test("a closed log is followed without file events", async (t) => {
  const files = { "a.log": leads(1), "b.log": leads(2) };
  const folder = await Folder.with(t, files, { ...testTiming, poll: 20 });
  await folder.open("a.log");
  await folder.hasCodes("a.log", "election-safety");
  await folder.write("b.log", leads(2, 10));
  await folder.hasCodes("a.log");
  await folder.write("c.log", leads(3));
  await folder.hasCodes("a.log", "election-safety");
});

test("of closed logs only broken rules are listed that several logs show", async (t) => {
  const folder = await Folder.with(t, {
    "n1.log": "[1] becomes follower, term 1\n",
    "n2.log": `${leads(2)}[2] votes for [3], term 2\n[2] votes for [1], term 2\n`,
    "n3.log": leads(3),
  });
  await folder.open("n1.log");
  await folder.hasCodes("n3.log", "election-safety");
  await folder.hasCodes("n1.log");
  await folder.hasCodes("n2.log");
  await folder.open("n2.log");
  await folder.hasCodes("n2.log", "one-vote-per-term", "election-safety");
  await folder.hasCodes("n3.log");
  await folder.hide("n2.log");
  await folder.hasCodes("n3.log", "election-safety");
  await folder.hasCodes("n2.log");
});

test("a closed log that grows, is rotated or is deleted is followed", async (t) => {
  const folder = await Folder.with(t, {
    "n1.log": leads(1),
    "n2.log": "[2] becomes follower, term 1\n[2] starts election, term 1\n",
  });
  await folder.open("n1.log");
  await waitUntilQuiet();
  await folder.hasCodes("n1.log");
  await appendFile(folder.pathOf("n2.log"), "[2] becomes leader, term 1\n");
  await folder.changed("n2.log");
  await folder.hasCodes("n1.log", "election-safety");
  // In an older part of a log, node 2 may be a node of another run.
  await rename(folder.pathOf("n2.log"), folder.pathOf("n2.log.1"));
  await folder.changed("n2.log", "n2.log.1");
  await folder.hasCodes("n1.log");
  await folder.write("n2.log", leads(2));
  await folder.changed("n2.log");
  await folder.hasCodes("n1.log", "election-safety");
  await rm(folder.pathOf("n2.log"));
  await folder.changed("n2.log");
  await folder.hasCodes("n1.log");
  assert.deepEqual(folder.editor.errors, []);
});

test("half a line that a program is writing does not count", async (t) => {
  const unhurried = { ...testTiming, settleMillis: 60_000 };
  const half = "[2] becomes follower, term 1\n[2] becomes leader, term 1";
  const folder = await Folder.with(t, { "n1.log": leads(1), "n2.log": half }, unhurried);
  await folder.open("n1.log");
  await waitUntilQuiet();
  await folder.hasCodes("n1.log");
  await appendFile(folder.pathOf("n2.log"), "2\n");
  await folder.changed("n2.log");
  await waitUntilQuiet();
  await folder.hasCodes("n1.log");
  await folder.write("n2.log", leads(2));
  await folder.changed("n2.log");
  await folder.hasCodes("n1.log", "election-safety");
});

test("a file whose beginning says nothing of Raft is not read on", async (t) => {
  const other = "GET /index.html 200\n".repeat(60_000);
  const folder = await Folder.with(t, { "n1.log": leads(1), "n2.log": other + leads(2) });
  await folder.open("n1.log");
  await waitUntilQuiet();
  await folder.hasCodes("n1.log");
  await folder.write("n2.log", other.slice(0, 200_000) + leads(2));
  await folder.changed("n2.log");
  await folder.hasCodes("n1.log", "election-safety");
});

longTest(
  "logs that are too long for the editor are named once, and other long files are not",
  async (t) => {
    const folder = await Folder.with(t, {
      "n1.log": leads(1),
      "n2.log": leads(2),
      "web.log": "GET\n",
    });
    const lengthen = async (name: string) => {
      await truncate(folder.pathOf(name), 51 * 1024 * 1024);
      await folder.changed(name);
    };
    await folder.open("n1.log");
    await folder.hasCodes("n1.log", "election-safety");
    await lengthen("web.log");
    await waitUntilQuiet();
    await folder.hasCodes("n1.log", "election-safety");
    await lengthen("n2.log");
    await folder.hasCodes("n1.log", "not-compared");
    const [notice] = folder.editor.diagnostics(folder.uri("n1.log"));
    assert.match(
      JSON.stringify(notice?.message),
      /not compared with n2\.log\. .*"raft-lab check FOLDER/,
    );
    await folder.write("n3.log", leads(3, 7));
    await folder.open("n3.log");
    await waitUntilQuiet();
    await folder.hasCodes("n3.log");
  },
);

test("the definition of a vote that arrives is the line that gives it, also in a closed log", async (t) => {
  const folder = await Folder.with(t, {
    "n1.log": `${leads(1)}[1] gets vote from [2], term 1\n`,
    "n2.log": "[2] becomes follower, term 1\n[2] votes for [1], term 1\n",
  });
  await folder.open("n1.log");
  let found: Location | null = null;
  for (let turn = 0; found === null && turn < 100; turn++) {
    const uri = folder.uri("n1.log");
    found = await folder.editor.ask<Location | null>("textDocument/definition", uri, {
      position: { line: 2, character: 0 },
    });
    await setTimeout(20);
  }
  assert.equal(found?.uri, folder.uri("n2.log"));
  assert.deepEqual(found.range, {
    start: { line: 1, character: 0 },
    end: { line: 1, character: "[2] votes for [1], term 1".length },
  });
});

longTest(
  "of very many files only some are read, which is said if one of them is about Raft",
  async (t) => {
    const many = Array.from({ length: 401 }, (_, at) => [`web-${at}.log`, "GET\n"]);
    const folder = await Folder.with(t, { ...Object.fromEntries(many), "x1.log": leads(1) });
    await folder.open("x1.log");
    await waitUntilQuiet();
    await folder.hasCodes("x1.log");
    // A log with a similar name is read first.
    await folder.write("x2.log", leads(2));
    await folder.hide("x1.log");
    await folder.open("x1.log");
    await folder.hasCodes("x1.log", "election-safety", "not-compared");
    const notice = folder.editor.diagnostics(folder.uri("x1.log")).at(-1);
    assert.match(JSON.stringify(notice?.message), /not compared with 2 files\./);
  },
);

test("a folder that is checked by command shows the problems of all logs", async (t) => {
  const vote = (node: number) => `[2] votes for [${node}], term 2\n`;
  const stands = (node: number) => `[${node}] starts election, term 2\n`;
  const folder = await Folder.with(t, {
    "notes.txt": "Buy milk.\n",
    "n1.log": leads(1) + stands(1),
    "n3.log": `[3] becomes follower, term 1\n${stands(3)}`,
    "n2.log": leads(2) + vote(3) + vote(1),
  });
  const { connection } = folder.editor;
  const asked = { folder: uriOf(folder.path) };
  const checked = await connection.sendRequest<CheckFolderResponse>("raftLab/checkFolder", asked);
  const { read, ...counts } = checked;
  assert.deepEqual(counts, { files: 3, errors: 2, warnings: 0, skipped: ["notes.txt"] });
  assert.deepEqual(read, (await checkFolder(folder.path)).read);
  assert.deepEqual([read?.logs, read?.understood, read?.leaderships], [3, 9, 2]);
  await folder.hasCodes("n2.log", "election-safety", "one-vote-per-term");
});

test("a checked folder with a folder for each node is one cluster, also while a log is open", async (t) => {
  const folder = await Folder.with(t, {});
  for (const node of [1, 2]) {
    await mkdir(folder.pathOf(`node${node}`));
    await folder.write(`node${node}/output`, leads(node));
  }
  const asked = { folder: uriOf(folder.path) };
  const checked = await folder.editor.connection.sendRequest<CheckFolderResponse>(
    "raftLab/checkFolder",
    asked,
  );
  assert.deepEqual([checked.files, checked.errors], [2, 1]);
  await folder.hasCodes("node2/output", "election-safety");
  await folder.open("node2/output");
  await waitUntilQuiet();
  await folder.hasCodes("node2/output", "election-safety");
  await folder.write("node2/output", leads(2, 2));
  await folder.changed("node2/output");
  await folder.hasCodes("node2/output");
});

test("a checked folder gets no error from folders whose names do not tell nodes", async (t) => {
  const folder = await Folder.with(t, {});
  for (const [at, name] of ["ann", "bob"].entries()) {
    await mkdir(folder.pathOf(name));
    await folder.write(`${name}/output`, leads(at + 1));
  }
  const checked = await folder.editor.connection.sendRequest<CheckFolderResponse>(
    "raftLab/checkFolder",
    { folder: uriOf(folder.path) },
  );
  assert.deepEqual([checked.files, checked.errors, checked.warnings], [2, 0, 0]);
  await folder.hasCodes("bob/output", "election-safety");
});

test("a checked folder says if all its skipped files are of supported programs", async (t) => {
  const line = '{"level":"info","logger":"raft","msg":"a1 sent MsgPreVote request to b2"}\n';
  const check = async (files: Record<string, string>) => {
    const { editor, path } = await Folder.with(t, files);
    const { skipped, skipsOnlySupported } =
      await editor.connection.sendRequest<CheckFolderResponse>("raftLab/checkFolder", {
        folder: uriOf(path),
      });
    return [skipped, skipsOnlySupported];
  };
  const etcd = { "etcd.log": line + line };
  assert.deepEqual(await check(etcd), [["etcd.log"], true]);
  assert.deepEqual(await check({ ...etcd, "own.log": "zq leader zq\nzq vote zq\n" }), [
    ["etcd.log", "own.log"],
    undefined,
  ]);
});

test("a checked folder names the same skipped files as raft-lab check", async (t) => {
  const files = { "n1.log": leads(1), res2: "zq leader zq\nzq vote zq\n", todo: "Buy milk.\n" };
  const folder = await Folder.with(t, files);
  await writeFile(folder.pathOf("n3.log.gz"), gzipSync(leads(3)).subarray(0, 12));
  const { skipped } = await folder.editor.connection.sendRequest<CheckFolderResponse>(
    "raftLab/checkFolder",
    { folder: uriOf(folder.path) },
  );
  assert.deepEqual(skipped, ["n3.log.gz", "res2"]);
  assert.deepEqual(
    skipped,
    (await checkFolder(folder.path)).skipped.map(({ file }) => file),
  );
  await folder.hasCodes("n3.log.gz", "torn-file");
});

test("a damaged log is named, and its leader counts", async (t) => {
  const folder = await Folder.with(t, { "n1.log": leads(1) });
  const packed = gzipSync(leads(2));
  packed.writeUInt32LE(0, packed.length - 8);
  await writeFile(folder.pathOf("n2.log.gz"), packed);
  await folder.open("n1.log");
  await folder.hasCodes("n1.log", "election-safety");
  await folder.hasCodes("n2.log.gz", "torn-file");
});

const fixtures = join(import.meta.dirname, "../../../fixtures");
const cases = ["mit-votes-of-an-old-term", "own-node-logs-two-leaders", "trap-term-in-copied-text"];
const folders = ["dialects", ...cases.map((name) => join("cases", name))];

for (const name of folders) {
  test(`the editor finds the same as raft-lab check: ${name}`, async (t) => {
    const path = join(fixtures, name);
    const { findings } = await checkFolder(path);
    const files = (await readdir(path)).filter((file) => file.endsWith(".log"));
    const expected = files.map((file) => findings.flatMap((each) => locationIn(file, each)));
    const editors = await Promise.all(
      files.map(async (file) => {
        const editor = await TestEditor.open(t);
        const uri = uriOf(join(path, file));
        await editor.show(uri, await readFile(join(path, file), "utf8"), languageId);
        return { editor, uri };
      }),
    );
    const shown = () =>
      editors.map(({ editor, uri }) =>
        editor.diagnostics(uri).map(({ range, code }) => `${range.start.line + 1} ${code}`),
      );
    await until(
      () => isDeepStrictEqual(shown(), expected),
      () => `${JSON.stringify(expected)}; there is ${JSON.stringify(shown())}`,
    );
    await waitUntilQuiet();
    assert.deepEqual(shown(), expected);
  });
}

const checkedFolders = [
  "dialects",
  ...visibleNamesIn(join(fixtures, "cases")).map((name) => join("cases", name)),
];

/** These logs agree with each other. The editor shows only the third one, which differs from both. */
const outvoting = new Set(["127.0.0.1_8001.log.txt", "127.0.0.1_8002 - Copy.log"]);

for (const name of checkedFolders) {
  test(`a folder that is checked by command shows the same as raft-lab check: ${name}`, async (t) => {
    const path = join(fixtures, name);
    const { files, findings } = await checkFolder(path);
    const editor = await TestEditor.open(t);
    const asked = { folder: uriOf(path) };
    const checked = await editor.connection.sendRequest<CheckFolderResponse>(
      "raftLab/checkFolder",
      asked,
    );
    assert.equal(checked.files, files);
    const shown = (await readdir(path)).flatMap((file) =>
      editor
        .diagnostics(uriOf(join(path, file)))
        .map(({ range, code }) => `${file}:${range.start.line + 1} ${code}`),
    );
    const expected = findings
      .filter(({ file }) => !outvoting.has(file))
      .map(({ file, line, code }) => `${file}:${line ?? 1} ${code}`);
    assert.deepEqual(shown.toSorted(), expected.toSorted());
  });
}

/** The line of an open log at which the editor shows a finding, with its code. */
function locationIn(
  file: string,
  { file: own, line, code, related }: PrintedFinding,
): readonly string[] {
  const at = own === file ? line : related.find((each) => each.file === file)?.line;
  return at == null ? [] : [`${at} ${code}`];
}
